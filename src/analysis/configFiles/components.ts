// Decides which component each setting of a user's file belongs to: a producer, a consumer, an admin client, a topic or a broker.
//
// Some files name it, as `spring.kafka.producer.acks` does. Otherwise the keys have to show it: a file with `acks` and
// `linger.ms` is a producer's. One file can also be for several components. If it has `group.id` and `max.poll.records` too,
// it gives a group for a producer and one for a consumer, and both get a common key such as `bootstrap.servers`.
//
// An exclusive key is one that only a single component has, which is its owner.

import { formatList } from '../../base/core/text/grammar.ts'
import type { ConfigComponent } from '../../base/kafka/verdicts/types.ts'
import { componentWithArticle } from './componentNames.ts'
import { type Fact, type FrameworkId, guessed, shown } from './context.ts'
import { findComponentInName, hasKey, intendedKey } from './keys.ts'
import type { Pair, Source } from './pair.ts'
import type { StreamsSettings } from './types.ts'

type Evidence = Omit<Fact<unknown>, 'value'>

/** The settings of one component, with duplicates. It later becomes a section of the report. */
export type PairGroup = {
  readonly component: ConfigComponent
  readonly pairs: readonly Pair[]
  /** Why it is this component. */
  readonly identified: Evidence
  /** The pair that gives the group its line, its format and its deployment, also if it has no settings. */
  readonly origin: Pair
  readonly framework?: Fact<FrameworkId> | undefined
  /** Whether it gets a section even without a checked setting: `certainly`, or only if it is `alone` in the file. */
  readonly exists?: 'certainly' | 'alone'
  /** The framework uses transactions. */
  readonly exactlyOnce?: boolean
  readonly ofStreams?: StreamsSettings
  /** The prefixes under which the framework passes any key to this client, so that no other key of the file overrides it. */
  readonly prefixes?: readonly string[]
  /** The channel, the binding or the flow that the client belongs to. */
  readonly unit?: string | undefined
}

/** If the keys fit several components equally well, the first of these lists wins. */
const CLIENTS = ['producer', 'admin', 'consumer'] as const
const CURRENT_COMPONENTS = [...CLIENTS, 'topic', 'broker'] as const
const SCALA_CLIENTS = ['old-producer', 'old-consumer'] as const

/** A single key of another component is a mistake, not a second configuration. */
const MIN_EXCLUSIVE_KEYS = 2

const SHOWN_BY_KEYS: Evidence = { basis: 'file', evidence: 'We can tell from the keys.' }

/** Groups pairs whose component the file does not name. If they are for several components, it adds a note that says so. */
export function groupUnnamed(pairs: readonly Pair[], { options, note }: Source): PairGroup[] {
  const guess = guessComponent(pairs, options.name)
  const components = findComponentsWithExclusiveKeys(pairs)
  // The old Scala clients have keys such as zookeeper.connect that now belong to other components, so their files are
  // never split.
  const isScalaClient = guess.value.startsWith('old-')
  if (components.length < 2 || isScalaClient) return [createGroup(guess.value, pairs, guess)]

  // The user may have pasted several files, one after the other. A repeated key suggests that, and so does a broker,
  // which shares no file with a client. Otherwise it is one file, whose common keys go to each component.
  const hasRepeatedKey = listKeys(pairs).length < pairs.length
  const mayBeJoinedFiles = hasRepeatedKey || components.includes('broker')
  const separateFiles = mayBeJoinedFiles ? cutIntoFiles(pairs, components) : undefined
  const groups = separateFiles ?? distributePairs(pairs, components)

  const says = `These settings are for ${formatList(components.map(componentWithArticle))}. Each of them gets its own report if it has a setting that we check.`
  note(groups[1].pairs[0].line, says)
  return groups
}

/** Groups pairs that name their component. If some are for all clients, the client that the user has chosen gets a group too. */
export function groupNamed(pairs: readonly Pair[], chosenComponent: ConfigComponent | undefined): PairGroup[] {
  const components = new Set(pairs.map(findNamedComponent).filter((component) => component !== undefined))
  const pairsForAllClients = pairs.filter(({ component }) => component === 'clients')
  if (pairsForAllClients.length > 0) {
    const owners = [...findOwnersOfKeys(pairsForAllClients).values()]
    for (const client of CLIENTS) {
      if (owners.includes(client) || client === chosenComponent) components.add(client)
    }
  }
  if (components.size > 0) return distributePairs(pairs, [...components])
  const guess = guessComponent(pairs, '', CLIENTS)
  return [createGroup(guess.value, pairs, guess)]
}

/** Returns the candidate that has the most of the keys. Among equals, a name in the file or the name of the file decides. */
export function guessComponent(
  pairs: readonly Pair[],
  fileName = '',
  candidates: readonly ConfigComponent[] = CURRENT_COMPONENTS,
): Fact<ConfigComponent> {
  // A typo counts as the setting that it means.
  const keys = listKeys(pairs)
    .map((key) => intendedKey(key))
    .filter((key) => key !== undefined)
  const scalaClient = findScalaClient(keys)
  if (scalaClient) return { value: scalaClient, ...SHOWN_BY_KEYS }

  const tellingKeys = withoutKeysOfChart(keys, pairs)
  const keyCounts = candidates.map((component) => tellingKeys.filter((key) => hasKey(component, key)).length)
  const highestCount = Math.max(...keyCounts)
  const bestFits = candidates.filter((_, index) => keyCounts[index] === highestCount)
  if (bestFits.length === 1) return { value: bestFits[0], ...SHOWN_BY_KEYS }
  return breakTie(bestFits, pairs, fileName)
}

/** Returns the old Scala producer or consumer if the keys show one. Neither of them has bootstrap.servers. */
function findScalaClient(keys: readonly string[]): ConfigComponent | undefined {
  if (keys.includes('bootstrap.servers')) return undefined
  if (keys.includes('metadata.broker.list') || keys.includes('producer.type')) return 'old-producer'
  const hasConsumerKey = keys.includes('group.id') || keys.includes('auto.offset.reset')
  if (keys.includes('zookeeper.connect') && hasConsumerKey) return 'old-consumer'

  const obsoleteKeys = keys.filter((key) => !CURRENT_COMPONENTS.some((component) => hasKey(component, key)))
  if (obsoleteKeys.length < MIN_EXCLUSIVE_KEYS) return undefined
  return SCALA_CLIENTS.find((client) => keys.every((key) => hasKey(client, key)))
}

/**
 * Leaves out the keys that a Helm chart spells in its own way (`isRenamed`), such as `minInsyncReplicas`, if the other
 * keys are in a map for a broker. The chart's own names say little about who reads that map.
 */
function withoutKeysOfChart(keys: readonly string[], pairs: readonly Pair[]): readonly string[] {
  const keysOfChart = new Set(pairs.filter(({ isRenamed }) => isRenamed).map(({ key }) => key))
  const otherKeys = keys.filter((key) => !keysOfChart.has(key))
  const hasMapForBroker = otherKeys.length > 0 && pairs.some(({ hint }) => hint === 'broker')
  return hasMapForBroker ? otherKeys : keys
}

/**
 * Chooses among components that fit equally well: by a name around a pair, then by the file's name, and then by a
 * guess.
 */
function breakTie(
  components: readonly ConfigComponent[],
  pairs: readonly Pair[],
  fileName: string,
): Fact<ConfigComponent> {
  // A hint comes from a name around a pair, such as that of a map called `producerConfig`.
  const hintedPair = pairs.findLast(({ hint }) => hint && components.includes(hint))
  if (hintedPair?.hint) return shown(hintedPair.hint, `We can tell from the name around line ${hintedPair.line}.`)

  const inFileName = findComponentInName(fileName)
  if (inFileName && components.includes(inFileName)) return shown(inFileName, 'We can tell from the name of the file.')

  // Most variables with this prefix are for a broker's image.
  const isBroker = components.includes('broker') && pairs.some(({ written }) => written.startsWith('KAFKA_'))
  return guessed(isBroker ? 'broker' : components[0], 'The keys fit several components.')
}

/** Returns the components for which the pairs have enough keys that no other component has, in the order of the file. */
function findComponentsWithExclusiveKeys(pairs: readonly Pair[]): ConfigComponent[] {
  // Each file of a client has its own address. With several addresses, one key is enough to show another client.
  const hasSeveralAddresses = pairs.filter(({ key }) => key === 'bootstrap.servers').length > 1
  const minKeys = hasSeveralAddresses ? 1 : MIN_EXCLUSIVE_KEYS
  const owners = [...findOwnersOfKeys(pairs).values()]
  const countKeys = (component: ConfigComponent): number => owners.filter((owner) => owner === component).length
  return [...new Set(owners)].filter((component) => countKeys(component) >= minKeys)
}

/** Maps each key that only one component has to that owner. The admin client has hardly any such keys, and is left out. */
function findOwnersOfKeys(pairs: readonly Pair[]): Map<string, ConfigComponent> {
  const ownerByKey = new Map<string, ConfigComponent>()
  for (const key of listKeys(pairs)) {
    const withKey = CURRENT_COMPONENTS.filter((component) => component !== 'admin' && hasKey(component, key))
    if (withKey.length === 1) ownerByKey.set(key, withKey[0])
  }
  return ownerByKey
}

/** Gives each pair to the component that it names. Any other pair goes to all components that have its key, or else to the first. */
function distributePairs(pairs: readonly Pair[], components: readonly ConfigComponent[]): PairGroup[] {
  const receiversByKey = new Map(listKeys(pairs).map((key) => [key, findReceivers(key, components)]))
  const belongsTo = (pair: Pair, component: ConfigComponent): boolean | undefined => {
    const namedComponent = findNamedComponent(pair)
    return namedComponent ? namedComponent === component : receiversByKey.get(pair.key)?.includes(component)
  }

  const groups: PairGroup[] = []
  for (const component of components) {
    const pairsOfComponent = pairs.filter((pair) => belongsTo(pair, component))
    if (pairsOfComponent.length === 0) continue
    const namingPair = pairsOfComponent.find((pair) => pair.component === component)
    const identified: Evidence = namingPair
      ? { basis: 'file', evidence: `Line ${namingPair.line} is in the part for this component.` }
      : SHOWN_BY_KEYS
    groups.push(createGroup(component, pairsOfComponent, identified))
  }
  return groups
}

/** Returns the components that have a key. If none has it, the first one gets it, so that it is still reported. */
function findReceivers(key: string, components: readonly ConfigComponent[]): ConfigComponent[] {
  const correctKey = intendedKey(key) ?? key
  const withKey = components.filter((component) => hasKey(component, correctKey))
  return withKey.length > 0 ? withKey : components.slice(0, 1)
}

/**
 * Cuts joined files apart, one for each component. The cut lies after the last key that only one component has, and at
 * the latest before the first such key of the next. Returns undefined if the components' keys are mixed.
 */
function cutIntoFiles(pairs: readonly Pair[], components: readonly ConfigComponent[]): PairGroup[] | undefined {
  const ownerByKey = findOwnersOfKeys(pairs)
  const ownerOfEachPair = pairs.map(({ key }) => ownerByKey.get(key))
  const fileStarts = [0]
  for (let file = 1; file < components.length; file++) {
    const earliestStart = ownerOfEachPair.lastIndexOf(components[file - 1]) + 1
    const latestStart = ownerOfEachPair.indexOf(components[file])
    if (earliestStart > latestStart) return undefined
    fileStarts.push(findStartOfFile(pairs, fileStarts[file - 1], earliestStart, latestStart))
  }
  return components.map((component, file) =>
    createGroup(component, pairs.slice(fileStarts[file], fileStarts[file + 1]), SHOWN_BY_KEYS),
  )
}

/**
 * Returns the index of the pair with which the next file starts, from `earliest` to `latest`. That is the first pair
 * that repeats a key of the previous file, or that follows a gap such as an empty line. Without one, it is `latest`.
 */
function findStartOfFile(pairs: readonly Pair[], previousStart: number, earliest: number, latest: number): number {
  const previousKeys = new Set(listKeys(pairs.slice(previousStart, earliest)))
  for (let index = earliest; index < latest; index++) {
    const { key, line } = pairs[index]
    const followsGap = line > pairs[index - 1].line + 1
    if (previousKeys.has(key) || followsGap) return index
    previousKeys.add(key)
  }
  return latest
}

/** Returns the one component that a pair names. `clients` is none, because it stands for every client that knows the key. */
const findNamedComponent = ({ component }: Pair): ConfigComponent | undefined =>
  component === 'clients' ? undefined : component

const listKeys = (pairs: readonly Pair[]): string[] => [...new Set(pairs.map(({ key }) => key))]

function createGroup(component: ConfigComponent, pairs: readonly Pair[], identified: Evidence): PairGroup {
  return { component, pairs, identified, origin: pairs[0] }
}
