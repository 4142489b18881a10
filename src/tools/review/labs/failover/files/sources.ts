// Chooses the sections of the files that describe the system, which has 1 producer, 1 topic and 1 group of consumers.

import { componentWithArticle } from '../../../../../analysis/configFiles/componentNames.ts'
import { COMPUTED } from '../../../../../analysis/configFiles/computedValues.ts'
import { isJavaClientKey } from '../../../../../analysis/configFiles/keys.ts'
import { PROFILE_FILE } from '../../../../../analysis/configFiles/otherSources.ts'
import { IGNORED_LINE } from '../../../../../analysis/configFiles/syntax/detect.ts'
import {
  type ConfigInput,
  isForLibrdkafka,
  isGuessed,
  type Section,
} from '../../../../../analysis/configFiles/types.ts'
import { formatList } from '../../../../../base/core/text/grammar.ts'
import type { Client } from '../../../../../base/kafka/clients.ts'
import { definitionOf } from '../../../../../base/kafka/librdkafka/definitions.ts'
import { consumerKey } from '../../../../../base/kafka/settings/consumerKeys.ts'
import { javaEquivalents } from '../../../../../base/kafka/settings/librdkafkaKeys.ts'
import { isAmpleLimit } from '../../../../../base/kafka/settings/upperLimits.ts'
import type { GivenConfig, Settings } from '../../../../../base/kafka/verdicts/types.ts'
import { numberIn, rejectionsOf, valueIn } from '../../../../../base/kafka/verdicts/verdict.ts'
import { unreadLines } from '../../../../../base/scenario/edit/openSettings.ts'
import { couldChangeOutcome } from '../../../../../base/scenario/unsimulated.ts'
import { keys } from '../../../../../simulation/cluster/input/settingKeys.ts'
import { unreadNotes } from '../../../../doctor/certainty.ts'
import { librdkafkaSettingsOf, withoutHarmlessDefaults } from './librdkafka.ts'
import type { ReadFile, Remarks } from './remarks.ts'

/** The part of a user's file that configures one process or topic. */
export type Source = {
  readonly file: string
  readonly section: Section
  /** With the defaults of its framework, and without the values that are not known. */
  readonly config: GivenConfig
  /** The component, or `controller`. */
  readonly owner: string
  /** True if its keys are those of librdkafka. */
  readonly isLibrdkafka: boolean
  /** The library that reads it. Undefined if the file does not show that. */
  readonly client: Client | undefined
}

/** In the order in which their values count. */
const COMPONENTS = ['producer', 'consumer', 'topic', 'broker'] as const

/** Undefined if both libraries could read the section. */
export function clientShownBy({ context }: ConfigInput, section: Section): Client | undefined {
  if (isForLibrdkafka(context, section)) return 'librdkafka'
  const hasJavaKey = section.entries.some(({ key }) => isJavaClientKey(key) && !definitionOf(key))
  return context.library.basis !== 'default' || hasJavaKey ? 'java' : undefined
}

export const ignoredLineOf = ({ notes }: ConfigInput): number | undefined =>
  notes.find(({ topic }) => topic === IGNORED_LINE)?.line

/**
 * Java ignores a first line that follows a byte order mark. With librdkafka, that depends on the application that reads
 * the file, so the line counts as unread if it matters.
 */
function withoutIgnoredLine(section: Section, input: ConfigInput, remarks: Remarks): Section {
  const line = ignoredLineOf(input)
  const ignored = section.entries.find((entry) => entry.line === line)
  if (!ignored) return section
  if (isForLibrdkafka(input.context, section) && couldChangeOutcome(javaEquivalents.get(ignored.key) ?? ignored.key))
    remarks.open.push(unreadLines)
  return { ...section, entries: section.entries.filter((entry) => entry !== ignored) }
}

function sourcesIn({ name, input }: ReadFile, kafka: string, remarks: Remarks): Source[] {
  // A review has its own note for each missing value that matters (values.ts).
  for (const { line, says, unread } of input.notes.filter(({ topic }) => topic !== COMPUTED))
    if (unread) remarks.problem(name, `Line ${line} was not read.`, says)
    else if (input.sections.length > 0) remarks.note(name, `Line ${line}: ${says}`)
  if (input.sections.length === 0 && unreadNotes(input).length === 0)
    remarks.problem(name, 'No Kafka settings could be read from this file.', input.notes[0]?.says ?? '')
  return input.sections.flatMap((whole) => {
    const section = withoutIgnoredLine(whole, input, remarks)
    const { component, context, defaults, entries, ignored, unresolved = [] } = section
    if (!COMPONENTS.some((each) => each === component)) {
      const what = `The settings of ${componentWithArticle(component)} are not used.`
      if (component === 'admin') remarks.note(name, what)
      else remarks.problem(name, what, 'Use the settings of a current client.')
      return []
    }
    const values = [...defaults, ...entries].filter(({ key }) => !unresolved.includes(key))
    const isLibrdkafka = isForLibrdkafka(input.context, whole)
    const given = isLibrdkafka
      ? librdkafkaSettingsOf(withoutHarmlessDefaults(section))
      : Object.fromEntries(values.map(({ key, value }) => [key, value]))
    if (entries.length > 0 && ['guess', 'default'].includes(context.component.basis))
      remarks.note(
        name,
        `The review guesses that ${formatNames(entries.map(({ key }) => key))} ${entries.length === 1 ? 'is' : 'are'} for ${componentWithArticle(component)}. To confirm that, add the line "# ${component}" above the settings.`,
      )
    if (isGuessed(section) && !section.place)
      remarks.note(
        name,
        'This file does not show where a new setting would go, so the review writes its changes with Kafka’s own keys.',
      )
    if (section.unseen) remarks.open.push(unreadLines)
    if (context.framework.basis === 'guess') remarks.note(name, context.framework.evidence)
    for (const { written, says } of ignored) remarks.note(name, `${written} does not reach Kafka. ${says}`)
    const owner = given['process.roles']?.trim() === 'controller' ? 'controller' : component
    return {
      file: name,
      section,
      config: { component, kafka, given },
      owner,
      isLibrdkafka,
      client: clientShownBy(input, whole),
    }
  })
}

/** The keys of bindings and channels can be in any order. That must not decide which of 2 equally risky clients counts. */
function inFixedOrder(sources: Source[]): Source[] {
  const textOf = ({ config, section }: Source): string =>
    ['spring-cloud-stream', 'quarkus'].includes(section.context.framework.value)
      ? Object.entries(config.given).sort().join()
      : ''
  return sources.toSorted(
    (a, b) => textOf(a).length - textOf(b).length || Number(textOf(a) > textOf(b)) - Number(textOf(a) < textOf(b)),
  )
}

const BASE_FILE = /(^|[/\\])application\.(properties|ya?ml)$/

/** Joins an application's client with that of its only profile file, whose values count. `sources` are of 1 component. */
function withProfile(sources: readonly Source[], remarks: Remarks): readonly Source[] {
  const [bases, profiles] = [BASE_FILE, PROFILE_FILE].map((name) => sources.filter(({ file }) => name.test(file)))
  if (bases.length !== 1 || profiles.length !== 1) return sources
  const [[base], [profile]] = [bases, profiles]
  const { entries, unresolved = [] } = profile.section
  const isInherited = (key: string): boolean => !unresolved.includes(key) && !entries.some((each) => each.key === key)
  const inherited = Object.entries(base.config.given).filter(([key]) => isInherited(key))
  const unknown = (base.section.unresolved ?? []).filter(isInherited)
  const own = Object.entries(profile.config.given).filter(([key]) => !unknown.includes(key))
  remarks.note(
    profile.file,
    `The review assumes that this profile is active, so its values replace those of ${base.file}.`,
  )
  const joined: Source = {
    ...profile,
    section: {
      ...profile.section,
      entries: [...entries, ...base.section.entries.filter(({ key }) => isInherited(key))],
      unresolved: [...unresolved, ...unknown],
    },
    config: { ...profile.config, given: Object.fromEntries([...own, ...inherited]) },
  }
  return [joined, ...sources.filter((each) => each !== base && each !== profile)]
}

/** A client that the code builds does not get Spring Boot's properties, unless it asks for them. */
const replacesSpringClient = (...pair: readonly Source[]): boolean =>
  pair.some(({ section }) => section.format === 'code') &&
  pair.some(({ section }) => section.format.startsWith('spring-'))

const MAX_NAMED = 5

export const formatNames = (names: readonly string[]): string =>
  formatList(
    names.length > MAX_NAMED + 1 ? [...names.slice(0, MAX_NAMED), `${names.length - MAX_NAMED} more settings`] : names,
  )

/** Higher if the settings are more likely to lose or fail records. */
function riskOf({ config: own, isLibrdkafka }: Source): number {
  const named = Object.entries(own.given).map(([key, value]) => [javaEquivalents.get(key) ?? key, value])
  const config = isLibrdkafka ? { ...own, given: Object.fromEntries(named) } : own
  const has = (key: string, value: string): number => Number(valueIn(config, key)?.toLowerCase() === value)
  const small = (key: string, usual: number): number => -Math.min(numberIn(config, key) || usual, usual)
  return (
    200 * has('acks', '0') +
    100 * has('acks', '1') +
    10 * (has(keys.unclean, 'true') + has('enable.auto.commit', 'true') + small('replication.factor', 3)) +
    small(keys.minIsr, 2) +
    small('delivery.timeout.ms', 120_000) / 120_000
  )
}

/**
 * The sections that count, the first for a key first. Files of one component add up, unless they contradict each other.
 * Two clients or topics in one file never do. The one that risks the most is then reviewed, so that its acks=1 is not
 * hidden behind the acks=all of another.
 */
export function sourcesOf(files: readonly ReadFile[], kafka: string, remarks: Remarks): Source[] {
  const all = files.flatMap((file) => inFixedOrder(sourcesIn(file, kafka, remarks)))
  return COMPONENTS.flatMap((component) => {
    const ofComponent = all.filter(({ config }) => config.component === component)
    const own = withProfile(ofComponent, remarks).toSorted((a, b) => riskOf(b) - riskOf(a))
    // Each server has the settings of its roles.
    if (component === 'broker') return own
    const used = own.slice(0, 1)
    for (const next of own.slice(1)) {
      const [{ file, section, config }] = used
      const before: Settings = Object.assign({}, ...used.map((each) => each.config.given))
      const { given } = next.config
      const differing = Object.keys({ ...before, ...given }).filter(
        (key) =>
          before[key] !== given[key] &&
          !(isAmpleLimit(key, before[key]) && isAmpleLimit(key, given[key])) &&
          couldChangeOutcome(javaEquivalents.get(key) ?? key),
      )
      const isSameClient = next.isLibrdkafka === used[0].isLibrdkafka
      const addsUp =
        isSameClient &&
        used.every((each) => each.file !== next.file && !replacesSpringClient(each, next)) &&
        !differing.some((key) => key in before && key in given) &&
        (next.isLibrdkafka || rejectionsOf({ ...config, given: { ...before, ...given } }).length === 0)
      if (addsUp || (isSameClient && differing.length === 0)) used.push(next)
      if (!isSameClient) {
        remarks.note(
          next.file,
          `The ${component} in this file uses a different client library, and is not reviewed. The review tests the ${component} in ${file}.`,
        )
        remarks.open.push({ key: 'library', reason: 'differs', detail: component })
        continue
      }
      if (differing.length === 0) continue
      if (addsUp) remarks.note(next.file, `The review reads this file and ${file} as the settings of one ${component}.`)
      else {
        const where = `${file}${section.entries.length > 0 ? `, line ${section.entries[0].line}` : ''}`
        remarks.note(
          next.file,
          `Another ${component} differs in ${formatNames(differing)}, and is not reviewed. The review tests the ${component} in ${where}.`,
        )
        for (const key of differing)
          remarks.open.push({
            key: component === 'consumer' ? consumerKey(key) : key,
            reason: 'differs',
            detail: component,
          })
      }
    }
    return used
  })
}
