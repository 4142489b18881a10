// Keeps the findings about a configuration file from claiming more than the check knows about that file.
//
// A finding with the status "broken" says that Kafka rejects the settings or cannot work with them, so it must be
// certain. There are three reasons why it may not be:
//
// - A doubt: the finding rests on something that is not known, such as the release. It is then at most risky, and ends
//   with a sentence such as "This finding depends on our guess that the release is 3.9."
// - A guessed section: a section has the settings of one client or broker. It is guessed if its keys only look like Kafka's,
//   as `app.lingerMs` does. They may never reach Kafka, so its findings are at most risky too.
// - An unresolved key: its value is not in the file, as with `acks=${ACKS}`. A finding that depends on it is left out.

import { componentWithArticle } from '../../analysis/configFiles/componentNames.ts'
import {
  type Fact,
  type FrameworkId,
  frameworkNames,
  libraryNames,
  syntaxNames,
} from '../../analysis/configFiles/context.ts'
import { hasExactKey, hasKey } from '../../analysis/configFiles/keys.ts'
import { type ConfigInput, type InputNote, isGuessed, type Section } from '../../analysis/configFiles/types.ts'
import { hasComponent, releasesOf } from '../../base/kafka/verdicts/definitions.ts'
import { type ConfigComponent, configComponents, type GivenConfig } from '../../base/kafka/verdicts/types.ts'
import { rejectionsOf } from '../../base/kafka/verdicts/verdict.ts'
import type { Configuration, FindingSeverity } from './check.ts'
import { codeDoubtsOf, restsOnOverridable } from './codeDoubts.ts'
import { findHarmInGuessedSection } from './guessedKeys.ts'
import type { MayBeBroken, ReportedFinding, SectionReport, UpgradeChange } from './report.ts'
import { unknownKeyTexts } from './unknownKeys.ts'

/** What the reader has found out about the file as a whole. */
type FileReading = Pick<ConfigInput, 'context' | 'notes'>

/** Something that is not known, as a sentence. `mattersFor` is false for a finding that holds in any case. */
type Doubt = { readonly says: string; mattersFor(finding: ReportedFinding): boolean }

/** Returns the findings of a section, weakened or left out as far as they are not certain. */
export function withCertainty(
  findings: readonly ReportedFinding[],
  file: FileReading,
  section: Section,
  config: Configuration,
): ReportedFinding[] {
  const doubts = [...listGuesses(file, section, config), ...listOtherDoubts(file, section, config)]
  return findings
    .filter((finding) => followsFromFile(finding, file, section, config))
    .map((finding) => withoutBlindFix(finding, section, config))
    .map((finding) => weakenIfUncertain(finding, doubts, section))
}

/** Returns whether the file has the values that a finding rests on. If it does not, the finding is left out. */
function followsFromFile(
  finding: ReportedFinding,
  file: FileReading,
  section: Section,
  config: Configuration,
): boolean {
  const { keys, severity } = finding
  const hasUnresolvedKey = keys.some((key) => section.unresolved?.includes(key))
  if (hasUnresolvedKey && !holdsForAnyValue(finding, file, config)) return false
  if (severity === 'fine' || !isGuessed(section)) return true
  // The application of a guessed section can set any other key, so nothing follows from defaults alone.
  const writtenSettings = [...section.entries, ...section.ignored]
  return writtenSettings.some(({ key }) => keys.includes(key))
}

/** Returns whether a finding about an unresolved key is true, whatever the value of that key is. */
function holdsForAnyValue({ id, keys, severity }: ReportedFinding, file: FileReading, config: GivenConfig): boolean {
  // The rules of librdkafka skip an unknown value, so their findings cannot depend on one.
  if (file.context.library.value !== 'java') return true
  // A key that Kafka does not know, or that the framework does not pass on, is wrong with any value.
  const isAboutNameOnly = id === 'not-passed-on' || id === unknownKeyTexts.id
  if (isAboutNameOnly) return true
  // A rejection that depends on an unknown value was left out together with its line. So if Kafka still rejects this
  // setting, the unknown values do not matter.
  return severity === 'broken' && isRejectedFor(config, keys[0])
}

const isRejectedFor = (config: GivenConfig, key: string): boolean =>
  rejectionsOf(config).some(({ involved }) => involved[0] === key)

/** Withdraws a fix that would replace a value that the check has not seen, or add or remove a key of the application. */
function withoutBlindFix(finding: ReportedFinding, section: Section, config: Configuration): ReportedFinding {
  const noFix = explainBlindFix(finding, section, config)
  if (!noFix) return finding
  const { fix, diff, withFix, ...withoutFix } = finding
  return { ...withoutFix, noFix }
}

/** Returns the reason why the fix of a finding must not be offered, or undefined if there is none. */
function explainBlindFix({ id, fix }: ReportedFinding, section: Section, config: Configuration): string | undefined {
  if (!fix) return undefined
  const unseenChange = fix.changes.find(({ key }) => section.unresolved?.includes(key))
  if (unseenChange) return `A fix would have to change ${unseenChange.key}, but its value is not in this file.`
  if (config.isGuessed && id === 'invalid-value') {
    return 'The application may convert this value, or use a client that accepts it, so we do not propose a change.'
  }
  return findHarmInGuessedSection(config, fix.changes)
}

/** Adds the first doubt that matters to a finding. With a doubt or in a guessed section, a broken finding becomes risky. */
function weakenIfUncertain(finding: ReportedFinding, doubts: readonly Doubt[], section: Section): ReportedFinding {
  if (finding.severity === 'fine') return finding
  const severity = finding.severity === 'broken' ? 'risky' : finding.severity
  const doubt = doubts.find((candidate) => candidate.mattersFor(finding))
  if (doubt) {
    const allDoubts = `${finding.doubt ?? ''} ${doubt.says}`.trim()
    return { ...finding, doubt: allDoubts, severity, sentence: [...finding.sentence, ` ${doubt.says}`] }
  }
  if (!isGuessed(section)) return { ...finding }
  return { ...finding, ...markIfBrokenAsWritten(finding, section), severity }
}

/** Returns the mark for a finding of a guessed section that is broken as soon as its keys reach Kafka as they are written. */
function markIfBrokenAsWritten(
  { severity, keys = [] }: Pick<UpgradeChange, 'severity' | 'keys'>,
  section: Section,
): MayBeBroken {
  if (severity !== 'broken') return {}
  const concernedEntries = section.entries.filter(({ key }) => keys.length === 0 || keys.includes(key))
  // An application that has names of its own, such as `lingerMs`, is likely to convert their values too.
  return concernedEntries.every(hasExactKey) ? { mayBeBroken: true } : {}
}

const always = (): boolean => true

/** Returns a doubt for each fact that the reader had to guess. */
function listGuesses(file: FileReading, section: Section, config: GivenConfig): Doubt[] {
  const { syntax, library, kafka } = file.context
  const { framework, component } = section.context
  const doubts: Doubt[] = []
  const addIfGuessed = (fact: Fact<unknown>, guess: string, mattersFor: Doubt['mattersFor'] = always): void => {
    if (fact.basis === 'guess') doubts.push({ says: `This finding depends on our guess that ${guess}.`, mattersFor })
  }
  // A guess does not matter if each alternative has the same finding. For example, `linger.ms=x` is rejected in any
  // release. Only a rejection can be compared like this, because the other findings would need further runs.
  const isRejectedByAll = (alternatives: readonly GivenConfig[], { keys }: ReportedFinding): boolean =>
    library.value === 'java' && alternatives.every((alternative) => isRejectedFor(alternative, keys[0]))

  addIfGuessed(syntax, `the file is ${syntaxNames[syntax.value]}`)
  addIfGuessed(library, `the library is ${libraryNames[library.value]}`)
  addIfGuessed(framework, describeFrameworkGuess(framework.value))

  const asEachComponent = listPossibleComponents(section, config)
  addIfGuessed(
    component,
    `the settings are for ${componentWithArticle(section.component)}`,
    (finding) => finding.id === unknownKeyTexts.id || !isRejectedByAll(asEachComponent, finding),
  )

  const inNewestRelease = { ...config, kafka: releasesOf(section.component).at(-1) ?? config.kafka }
  addIfGuessed(
    kafka,
    `the release is ${config.kafka}`,
    (finding) => !isRejectedByAll([config, inNewestRelease], finding),
  )
  return doubts
}

function describeFrameworkGuess(framework: FrameworkId): string {
  if (framework === 'none') return 'Kafka gets the settings as they are written'
  return `the framework is ${frameworkNames[framework]}`
}

/** Returns the settings as those of each component that has all of the section's keys. */
function listPossibleComponents(section: Section, config: GivenConfig): GivenConfig[] {
  const isPossible = (component: ConfigComponent): boolean => {
    if (component === section.component) return true
    const isScalaClient = component.startsWith('old-')
    return !isScalaClient && section.entries.every(({ key }) => hasKey(component, key))
  }
  return configComponents
    .filter(isPossible)
    .map((component) => ({ ...config, component }))
    .filter(hasComponent)
}

/** Returns the doubts about what the file leaves out. */
function listOtherDoubts(file: FileReading, { component, entries }: Section, config: GivenConfig): Doubt[] {
  const doubts: Doubt[] = []
  const { kafka } = file.context
  const isReleaseAssumed = kafka.basis === 'default' && kafka.value === config.kafka
  if (isReleaseAssumed && component === 'topic') {
    doubts.push({
      says: 'The file does not say which Kafka release you use, and an older release has this setting.',
      mattersFor: ({ id, severity, keys }) =>
        id === unknownKeyTexts.id && severity === 'broken' && hasKey(component, keys[0]),
    })
  }

  const isCompletedByOtherFile = file.notes.some(({ elsewhere }) => elsewhere)
  if (isCompletedByOtherFile) {
    const isMissing = (key: string): boolean => entries.every((entry) => entry.key !== key)
    doubts.push({
      says: 'This depends on a value that is not in this file.',
      mattersFor: ({ severity, keys }) => severity === 'broken' && keys.some(isMissing),
    })
  }

  if (config.given['bootstrap.servers'] === '') {
    doubts.push({
      says: 'If the application fills in the empty address, this does not apply.',
      mattersFor: ({ keys }) => keys[0] === 'bootstrap.servers',
    })
  }

  // Settings in source code have doubts of their own. For example, they can be in a test, or later code can override
  // them.
  doubts.push(...codeDoubtsOf(entries))
  if (unreadNotes(file).length > 0) {
    doubts.push({ says: 'The part of the file that was not read can change this.', mattersFor: always })
  }
  return doubts
}

/** Returns the notes about parts of the file that could not be read. */
export const unreadNotes = ({ notes }: Pick<ConfigInput, 'notes'>): InputNote[] => notes.filter(({ unread }) => unread)

/** Turns a broken result of an upgrade into a risky one, if later code can override its values or its section is guessed. */
export function atMostRisky(change: UpgradeChange, section: Section): UpgradeChange {
  if (change.severity !== 'broken') return change
  const { entries } = section
  const concernedKeys = change.keys ?? entries.map(({ key }) => key)
  if (restsOnOverridable(entries, concernedKeys)) return { ...change, severity: 'risky' }
  if (!isGuessed(section)) return change
  return { ...change, ...markIfBrokenAsWritten(change, section), severity: 'risky' }
}

/** Returns the severity for the exit code. A value that Kafka may reject counts as broken. */
export function countingSeverity({ severity, findings, upgrade }: SectionReport): FindingSeverity {
  const mayBeBroken = [...findings, ...upgrade].some((result) => result.mayBeBroken)
  return mayBeBroken ? 'broken' : severity
}

/** Starts a text about a guessed section with its condition. The text is a headline, or a finding that is shown without one. */
export const withCondition = (section: Section, text: string): string =>
  isGuessed(section) ? `If these settings reach Kafka: ${text}` : text

/** The page and the command each complete this with how to name the component. */
export const ABOUT_GUESSES =
  'The file does not show whether these settings reach Kafka. So we rate a finding as risky at worst, and our fixes do not add or remove keys. If Kafka gets the settings as they are written,'
