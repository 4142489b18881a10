// Keeps findings from claiming more than the check knows about the file.

import { releasesOf } from '../../base/kafka/verdicts/definitions.ts'
import { configComponents, type GivenConfig } from '../../base/kafka/verdicts/types.ts'
import { rejectionsOf } from '../../base/kafka/verdicts/verdict.ts'
import type { Configuration, FindingSeverity } from './check.ts'
import { codeDoubtsOf, restsOnOverridable } from './codeDoubts.ts'
import { guessedKeyHarm } from './guessedKeys.ts'
import { componentWithArticle } from './headline.ts'
import { type Fact, frameworkNames, libraryNames, syntaxNames } from './input/context.ts'
import { hasExactKey, hasKey } from './input/keys.ts'
import { type ConfigInput, type InputNote, isGuessed, type Section } from './input/types.ts'
import type { MayBeBroken, ReportedFinding, SectionReport, UpgradeChange } from './report.ts'
import { unknownKeyTexts } from './unknownKeys.ts'
import { hasComponent } from './upgrade/releases.ts'

export const unreadNotes = ({ notes }: Pick<ConfigInput, 'notes'>): InputNote[] => notes.filter(({ unread }) => unread)

/** Something that is not known. `mattersFor` is false for a finding that holds in any case. */
type Doubt = { readonly says: string; mattersFor(finding: ReportedFinding): boolean }

function doubtsOf(
  input: Pick<ConfigInput, 'context' | 'notes'>,
  { context, component, entries }: Section,
  config: GivenConfig,
): Doubt[] {
  const { syntax, library, kafka } = input.context
  const isCompletedElsewhere = input.notes.some(({ elsewhere }) => elsewhere)
  const always = (): boolean => true
  /** Only a rejection can be compared without a run. */
  const unlessAllReject =
    (others: readonly GivenConfig[]) =>
    ({ keys }: ReportedFinding): boolean =>
      library.value !== 'java' ||
      !others.every((other) => rejectionsOf(other).some(({ involved }) => involved[0] === keys[0]))
  const components = configComponents
    .filter((each) => each === component || (!each.startsWith('old-') && entries.every(({ key }) => hasKey(each, key))))
    .map((each) => ({ ...config, component: each }))
    .filter(hasComponent)
  const newest = { ...config, kafka: releasesOf(component).at(-1) ?? config.kafka }
  const guesses: readonly [Fact<unknown>, string, Doubt['mattersFor']][] = [
    [syntax, `the file is ${syntaxNames[syntax.value]}`, always],
    [library, `the library is ${libraryNames[library.value]}`, always],
    [
      context.framework,
      context.framework.value === 'none'
        ? 'Kafka gets the settings as they are written'
        : `the framework is ${frameworkNames[context.framework.value]}`,
      always,
    ],
    [
      context.component,
      `the settings are for ${componentWithArticle(component)}`,
      (finding) => finding.id === unknownKeyTexts.id || unlessAllReject(components)(finding),
    ],
    [kafka, `the release is ${config.kafka}`, unlessAllReject([config, newest])],
  ]
  return [
    ...guesses.flatMap(([{ basis }, what, mattersFor]) =>
      basis === 'guess' ? { says: `This rests on the guess that ${what}.`, mattersFor } : [],
    ),
    {
      says: 'The file names no release, and an older one has this setting.',
      mattersFor: ({ id, severity, keys }) =>
        kafka.basis === 'default' &&
        kafka.value === config.kafka &&
        component === 'topic' &&
        id === unknownKeyTexts.id &&
        severity === 'broken' &&
        hasKey(component, keys[0]),
    },
    {
      says: 'This depends on a value that is not in this file.',
      mattersFor: (finding) =>
        isCompletedElsewhere &&
        finding.severity === 'broken' &&
        finding.keys.some((key) => entries.every((entry) => entry.key !== key)),
    },
    {
      says: 'If the application fills in the empty address, this does not apply.',
      mattersFor: ({ keys }) => keys[0] === 'bootstrap.servers' && config.given[keys[0]] === '',
    },
    ...codeDoubtsOf(entries),
    ...(unreadNotes(input).length > 0
      ? [{ says: 'The part of the file that was not read can change this.', mattersFor: always }]
      : []),
  ]
}

/** A fix must not replace a value that the check has not seen, or add or remove a key of the application. */
function withoutBlindFix(finding: ReportedFinding, { unresolved }: Section, config: Configuration): ReportedFinding {
  const isConverted = config.isGuessed && finding.fix && finding.id === 'invalid-value'
  const { fix, diff, withFix, ...rest } = finding
  const unseen = fix?.changes.find(({ key }) => unresolved?.includes(key))
  const noFix = unseen
    ? `The fix needs ${unseen.key}, whose value is not in this file.`
    : isConverted
      ? 'The application may convert this value, or use a client that accepts it. So no fix changes it.'
      : guessedKeyHarm(config, fix?.changes ?? [])
  return noFix ? { ...rest, noFix } : finding
}

const isInFile = ({ entries, ignored }: Section, key: string): boolean =>
  [...entries, ...ignored].some((entry) => entry.key === key)

/** An application that has names of its own, such as `lingerMs`, is likely to convert their values too. */
function markOf({ severity, keys = [] }: Pick<UpgradeChange, 'severity' | 'keys'>, section: Section): MayBeBroken {
  if (severity !== 'broken' || !isGuessed(section)) return {}
  const written = section.entries.filter(({ key }) => keys.length === 0 || keys.includes(key))
  return written.every(hasExactKey) ? { mayBeBroken: true } : {}
}

/**
 * A finding that rests on a guess says so, and is at most risky. Nothing follows from a value that is not in the file. The
 * application of a guessed section can set any other key, so nothing follows from defaults alone there.
 */
export function withCertainty(
  findings: readonly ReportedFinding[],
  input: Pick<ConfigInput, 'context' | 'notes'>,
  section: Section,
  config: Configuration,
): ReportedFinding[] {
  const doubts = doubtsOf(input, section, config)
  // The rules of librdkafka skip an unknown value, and a rejection that depends on one was left out with its line.
  const holdsForAnyValue = ({ id, keys, severity }: ReportedFinding): boolean =>
    input.context.library.value !== 'java' ||
    id === 'not-passed-on' ||
    id === unknownKeyTexts.id ||
    (severity === 'broken' && rejectionsOf(config).some(({ involved }) => involved[0] === keys[0]))
  return findings
    .map((finding) => withoutBlindFix(finding, section, config))
    .flatMap((finding): ReportedFinding[] => {
      const { severity, keys, sentence } = finding
      if (keys.some((key) => section.unresolved?.includes(key)) && !holdsForAnyValue(finding)) return []
      if (severity === 'fine') return [finding]
      if (isGuessed(section) && !keys.some((key) => isInFile(section, key))) return []
      const doubt = doubts.find((each) => each.mattersFor(finding))
      const isCertain = !doubt && !isGuessed(section)
      return [
        {
          ...finding,
          ...(doubt ? { doubt: `${finding.doubt ?? ''} ${doubt.says}`.trim() } : markOf(finding, section)),
          severity: severity === 'broken' && !isCertain ? 'risky' : severity,
          sentence: doubt ? [...sentence, ` ${doubt.says}`] : sentence,
        },
      ]
    })
}

/** A headline, or a finding that is shown without one. In a guessed section, it starts with its condition. */
export const withCondition = (section: Section, text: string): string =>
  isGuessed(section) ? `If these reach Kafka: ${text}` : text

/** The page and the command complete it with how to name the component. */
export const ABOUT_GUESSES =
  'The file does not show that these keys reach Kafka. So a finding is at most risky, and no fix adds or removes a key. If they do reach it,'

/** The severity for the exit code. A value that Kafka may reject gets no pass. */
export const countingSeverity = ({ severity, findings, upgrade }: SectionReport): FindingSeverity =>
  [...findings, ...upgrade].some(({ mayBeBroken }) => mayBeBroken) ? 'broken' : severity

export function atMostRisky(change: UpgradeChange, section: Section): UpgradeChange {
  if (change.severity !== 'broken') return change
  const { entries } = section
  if (restsOnOverridable(entries, change.keys ?? entries.map(({ key }) => key))) return { ...change, severity: 'risky' }
  return isGuessed(section) ? { ...change, ...markOf(change, section), severity: 'risky' } : change
}
