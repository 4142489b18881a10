// Builds the section for one component of a user's file, such as a producer: the settings that Kafka really gets.
//
// The input is a group of pairs, each a key and its value as the file has them, including repeats and secrets. The
// section sorts them by what the check may do with them. For example, for a broker that Strimzi deploys:
//
//   min.insync.replicas: 2            is one of the `entries`, which are judged and hold no secrets
//   replica.lag.time.max.ms: ${LAG}   is `unresolved`, so no finding may rest on it
//   node.id: 1                        is `ignored`, because Strimzi does not pass it on
//
// The section also has the `defaults` that a framework or an image gives Kafka. A section is guessed if its keys only
// look like Kafka's, and follow no documented convention.

import { capitalize, formatList } from '../../base/core/text/grammar.ts'
import type { ConfigComponent } from '../../base/kafka/verdicts/types.ts'
import { componentNames } from './componentNames.ts'
import type { PairGroup } from './components.ts'
import { chosen, type Fact, type FrameworkId, noFramework } from './context.ts'
import { SAMPLE_KEYS } from './deployment/image.ts'
import { withEnumValue } from './enumNames.ts'
import { frameworkDefaults } from './frameworks/defaults.ts'
import { throughStrimzi } from './frameworks/strimzi.ts'
import type { JudgedGroup } from './groups.ts'
import { includedDefaults, noteUnseenKeys } from './includedValues.ts'
import { hasKey, isChecked, isPartitionCount } from './keys.ts'
import type { AddNote, Pair, Source } from './pair.ts'
import { keyPlaceOf } from './place.ts'
import { findQuorum } from './quorum.ts'
import { toRedactedEntry } from './redact.ts'
import { dropLoggedDefaults, dropOverriddenPairs, dropUndecidedEntries } from './settingsInEffect.ts'
import { type Default, type Entry, type Ignored, isGuess, type Section } from './types.ts'

/** What only the file as a whole can tell. */
export type WholeFile = {
  /** The release, which may have written a log. */
  readonly kafka: string
  brokersOf(group: PairGroup): Fact<number> | undefined
  /** Returns the keys that the file seems to set under other names. */
  lookalikesOf(group: PairGroup): readonly string[]
}

/** What the steps of building one section share. `kafka` is the release that applies to this group. */
type SectionInput = {
  readonly group: JudgedGroup
  readonly kafka: string
  readonly framework: FrameworkId
  readonly note: AddNote
}

/** Returns the section of a group, and the pairs whose values are only known when the application runs. */
export function buildSection(
  group: JudgedGroup,
  file: WholeFile,
  source: Source,
): { readonly section: Section; readonly computedPairs: readonly Pair[] } {
  const { options, note } = source
  const { component, origin, identified, convention } = group
  // A release that the user has chosen wins over that of the container's image.
  const imageRelease = options.kafka ? undefined : findImageRelease(group, file)
  const kafka = imageRelease?.value ?? file.kafka
  const framework = options.framework ? chosen(options.framework) : (group.framework ?? noFramework)
  const input: SectionInput = { group, kafka, framework: framework.value, note }

  // Find what Kafka gets.
  const builtInDefaults = listBuiltInDefaults(input)
  const writtenPairs = listWrittenPairs(input)
  const pairs = findPairsInEffect(writtenPairs, input)
  // Values from an included file, such as an `env_file`, count as defaults, because a fix cannot edit their lines.
  const defaults = overrideDefaults(builtInDefaults, includedDefaults(pairs))
  const knownEntries = listEntries(pairs)
  const given = Object.fromEntries([...defaults, ...knownEntries].map(({ key, value }) => [key, value]))

  // Find what is not known. There are five reasons why a key is unresolved. An unseen key may be set by a file with
  // variables that was not read. A computed key has a placeholder or an expression as its value, and so gets no entry.
  // An undecided key is valid or not depending on one of those. The image may have its own default for a key. And a
  // lookalike is a key that a nearby line seems to set under another name.
  const unseenKeys = noteUnseenKeys({ component, origin, pairs }, source)
  const computedPairs = pairs.filter((pair) => isChecked(pair.key) && !toRedactedEntry(pair))
  const computedKeys = computedPairs.map(({ key }) => key)
  const unknownKeys = [...computedKeys, ...unseenKeys]
  const entries = dropUndecidedEntries(knownEntries, unknownKeys, { component, kafka, given }, note)
  const undecidedKeys = knownEntries.filter((entry) => !entries.includes(entry)).map(({ key }) => key)
  const keysOfImage = listKeysThatImageMaySet(input).filter((key) => !(key in given))
  const isKraftWithoutDefaults = Boolean(given['process.roles']) && builtInDefaults.length === 0
  const lacksControllerListener = isKraftWithoutDefaults && noteMissingControllerListener(writtenPairs, input)
  const lookalikeKeys = noteLookalikes(file, input)

  const brokers = file.brokersOf(group)
  // The place is the syntax and the prefix with which a fix can add a key to this file.
  const place = keyPlaceOf(group, framework.value, convention.value)
  const partitions = findPartitionCount(group)
  const quorum = component === 'broker' ? findQuorum(pairs) : []
  const { layout, lacksRack, msk } = origin.deployment ?? {}
  // A field that does not apply is left out.
  const section: Section = {
    title: capitalize(componentNames[component]),
    format: (pairs.at(0) ?? origin).format,
    component,
    entries,
    context: {
      component: { ...identified, value: component },
      framework,
      convention,
      ...(brokers && { brokers }),
      ...(imageRelease && { kafka: imageRelease }),
    },
    defaults,
    ignored: listIgnored(writtenPairs),
    unresolved: [...new Set([...computedKeys, ...undecidedKeys, ...keysOfImage, ...lookalikeKeys, ...unseenKeys])],
    ...(unseenKeys.length > 0 && { unseen: unseenKeys }),
    ...(computedPairs.length > 0 && { hasComputed: true }),
    ...(group.ofStreams && { ofStreams: group.ofStreams }),
    ...(partitions > 0 && { partitions }),
    ...(layout && { layout }),
    ...(lacksRack && { lacksRack: true }),
    ...(quorum.length > 0 && { quorum }),
    ...(lacksControllerListener && { lacksControllerListener }),
    ...(msk && { msk }),
    ...(place && { place }),
    copies: [],
  }
  return { section, computedPairs }
}

/** Returns the release of the container's own image, if that is certain and differs from the release of the file. */
function findImageRelease({ origin }: PairGroup, file: WholeFile): Fact<string> | undefined {
  const release = origin.deployment?.kafka
  if (!release || release.basis === 'guess') return undefined
  return release.value === file.kafka ? undefined : release
}

/** Returns whether this is a broker whose image or chart counts. It does not if the user has chosen another framework. */
function isBrokerAsDeployed({ group, framework }: SectionInput): boolean {
  const frameworkInFile = group.framework?.value ?? 'none'
  return group.component === 'broker' && framework === frameworkInFile
}

/** Returns the defaults of the framework and of the image. */
function listBuiltInDefaults(input: SectionInput): Default[] {
  const { group, kafka, framework } = input
  const defaults: Default[] = [...frameworkDefaults(framework, group, kafka)]
  if (group.convention.value === 'alpakka' && group.component === 'consumer') {
    // The reference.conf of both connectors has this value.
    defaults.push({ key: 'enable.auto.commit', value: 'false', source: 'Alpakka or Pekko' })
  }
  if (isBrokerAsDeployed(input)) defaults.push(...(group.origin.deployment?.defaults ?? []))
  return defaults
}

function overrideDefaults(defaults: readonly Default[], overrides: readonly Default[]): Default[] {
  const overriddenKeys = new Set(overrides.map(({ key }) => key))
  return [...defaults.filter(({ key }) => !overriddenKeys.has(key)), ...overrides]
}

/** Returns the pairs that are meant as settings, including repeats. Those that Strimzi drops are marked as ignored. */
function listWrittenPairs({ group, kafka, framework, note }: SectionInput): Pair[] {
  const { component, convention } = group
  const pairs = group.pairs.filter(({ key, written }) => {
    if (isTopicPartitionCount(key, component)) return false
    // An application may give any name to a key of its own, so a guessed name counts only if the component has it.
    const isGuessedName = isGuess(convention) && !written.includes(key)
    return !isGuessedName || hasKey(component, key)
  })
  const isStrimziBroker = component === 'broker' && framework === 'strimzi'
  return isStrimziBroker ? pairs.map((pair) => throughStrimzi(pair, kafka, note)) : pairs
}

/** Returns the one pair that counts for each key. */
function findPairsInEffect(writtenPairs: readonly Pair[], { group, kafka, note }: SectionInput): Pair[] {
  const { component, convention } = group
  const passedOn = dropLoggedDefaults(writtenPairs, component, kafka).filter((pair) => !pair.ignored)
  const winners = dropOverriddenPairs(passedOn, note)
  // An application can have an enum of its own, with LATEST for Kafka's `latest`.
  const mayHaveEnums = isGuess(convention) && component !== 'broker'
  return mayHaveEnums ? winners.map((pair) => withEnumValue(pair, { component, kafka }, note)) : winners
}

/** Returns the entries for the pairs whose values are in this very file, and not in one that it includes. */
function listEntries(pairs: readonly Pair[]): Entry[] {
  const pairsOfFile = pairs.filter((pair) => !pair.isIncluded)
  return pairsOfFile.map((pair) => toRedactedEntry(pair)).filter((entry) => entry !== undefined)
}

/** Returns the settings of this file that never reach Kafka, each with its reason. A value that is not known is hidden. */
function listIgnored(pairs: readonly Pair[]): Ignored[] {
  const ignoredEntries: Ignored[] = []
  for (const { ignored: reason, ...pair } of pairs) {
    if (!reason || pair.isIncluded) continue
    // A pair with an unknown value gives no entry, but it must still be listed. So it gets an empty value.
    const entry = toRedactedEntry(pair) ?? toRedactedEntry({ ...pair, value: '' })
    if (!entry) continue
    const ignored = { ...entry, ...reason }
    ignoredEntries.push(pair.value === undefined ? { ...ignored, hidden: true } : ignored)
  }
  return ignoredEntries
}

/** Returns the keys for which a broker's image, chart or service may have defaults that are not known here. */
function listKeysThatImageMaySet(input: SectionInput): readonly string[] {
  if (!isBrokerAsDeployed(input)) return []
  const { deployment, format } = input.group.origin
  // A deployment is partial if an image, a chart or another file may add settings. A plain list of variables has no
  // deployment, but is partial too, because an unknown image reads it. `SAMPLE_KEYS` are the replication settings of
  // the internal topics, which images often lower to 1.
  const isForUnknownImage = format === 'environment' && input.framework === 'none'
  const isPartial = deployment?.isPartial ?? isForUnknownImage
  return isPartial ? [...SAMPLE_KEYS, ...(deployment?.ownDefaults ?? [])] : []
}

/** Returns whether a KRaft server without any defaults lacks the name of its controller listener, and adds a note if so. */
function noteMissingControllerListener(pairs: readonly Pair[], { group, framework, note }: SectionInput): boolean {
  const { deployment, line } = group.origin
  // These images write only their variables into the file of the server. So a missing variable is a missing setting, if
  // it is certain that nothing else adds settings (`isPartial` is false).
  const hasOnlyVariables = framework === 'apache-image' || framework === 'confluent-image'
  if (!hasOnlyVariables || deployment?.isPartial !== false) return false
  if (pairs.some(({ key }) => key === 'controller.listener.names')) return false
  const says = 'A KRaft server does not start without KAFKA_CONTROLLER_LISTENER_NAMES, which this container lacks.'
  note(line, says, 'skipped')
  return true
}

/** Returns the keys that a guessed section seems to set under other names, and adds a note about them. */
function noteLookalikes(file: WholeFile, { group, note }: SectionInput): readonly string[] {
  if (!isGuess(group.convention)) return []
  const keys = file.lookalikesOf(group)
  if (keys.length > 0) {
    const says = `A key nearby may set ${formatList(keys)}, so we skip the checks that depend on that.`
    note(group.origin.line, says, 'skipped', 'nearby key')
  }
  return keys
}

/** Returns the number of a topic's partitions, or NaN. Tools take it next to the settings, but it is not one of them. */
function findPartitionCount({ component, pairs }: PairGroup): number {
  return Number(pairs.findLast(({ key }) => isTopicPartitionCount(key, component))?.value)
}

function isTopicPartitionCount(key: string, component: ConfigComponent): boolean {
  return component === 'topic' && isPartitionCount(key)
}
