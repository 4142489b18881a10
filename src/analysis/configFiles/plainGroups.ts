// Groups the settings that no framework for clients reads: those of a server, of a topic or of the user's own code.
//
// If a container is known to start a broker, all its pairs are one group. Otherwise, the pairs are split into families
// by their prefixes, and each family is grouped alone. For example, this family has the prefix (`stem`) `app.kafka.`,
// and gives two groups:
//
//   app.kafka.request.timeout.ms=10000     Both clients get it. Such a pair has the component `clients`.
//   app.kafka.producer.acks=all
//   app.kafka.consumer.group.id=billing

import type { ConfigComponent } from '../../base/kafka/verdicts/types.ts'
import { groupNamed, groupUnnamed, guessComponent, type PairGroup } from './components.ts'
import type { Fact } from './context.ts'
import { findImageOfScript } from './deployment/image.ts'
import { type PairFamily, splitIntoFamilies } from './families.ts'
import { citeFramework, LAYER_PRIORITY } from './frameworks/layers.ts'
import { withMicronautPrefix } from './frameworks/micronaut.ts'
import { readStreams } from './frameworks/streams.ts'
import { throughImage } from './frameworks/variables.ts'
import { isChecked, isJavaClientKey, isSerializerKey, SERVER_VARIABLE } from './keys.ts'
import { lineNumberAt, type Pair } from './pair.ts'
import { type FileReading, MAX_GROUPS, TOO_MANY } from './settings.ts'

/** Matches the start of a placeholder, such as `{{` or `${`. A blank ends a key, so the rest of `{{ name }}` is not in it. */
const PLACEHOLDER_START = /\{[{%]|\$[{(a-z]|<%/i
const INVISIBLE_CHARACTER = /[\u00a0\u200b-\u200f\u202f\ufeff]/
const SPRING_LISTENER_IMPORT = /^import org\.springframework\.kafka\.(config|listener)\./m
/** Matches `KafkaConsumer<String, String>(`. */
const CONSUMER_CONSTRUCTOR = /\bKafkaConsumer(?:<[^>\n]{0,99}>)?\(/
/** Matches the address, the group or the topic of a client, such as `KAFKA_BROKERS` or `KAFKA_GROUP_ID`. */
const CLIENT_VARIABLE =
  /KAFKA_(BROKERS?(_(URLS?|LIST|HOSTS?|ADDRESS(ES)?))?|(BOOTSTRAP_)?SERVERS?|(GROUP|CLIENT)_ID|CONSUMER_GROUP\w*|TOPIC)$/

/** Returns the groups among the pairs of one file, map or container. */
export function buildPlainGroups(pairs: readonly Pair[], reading: FileReading): PairGroup[] {
  // A container or a resource runs either a component, such as a broker, or some application.
  const runs = pairs.find(({ deployment }) => deployment?.runs)?.deployment?.runs
  if (runs && runs !== 'application') return [buildDeployedGroup(pairs, runs, reading)]

  const families = splitIntoFamilies(pairs).filter(
    (family) => family.stem === '' || family.pairs.some(({ key }) => reading.isSetting(key)),
  )
  if (families.length > MAX_GROUPS) reading.note(families[MAX_GROUPS].pairs[0].line, TOO_MANY, 'unread')
  // A shared file has other things beside one component's settings, so an unknown name in it need not be a mistake.
  const isSharedFile = families.length > 1 || /^application\b/.test(reading.options.name ?? '')
  const rulesOutBroker = areVariablesOfClient(pairs, reading)

  const groups = families.slice(0, MAX_GROUPS).flatMap((family) => {
    // A log that was pasted next to an application's file is still Kafka's own output, and can be a broker's.
    const isOfApplication = runs === 'application' || (reading.isApplication && family.pairs[0].format !== 'log')
    if (isOfApplication) return groupApplicationFamily(family.pairs, reading)
    const familyGroups = groupFamily(family, isSharedFile, reading)
    const hasMistakenBroker = rulesOutBroker && familyGroups.some(({ component }) => component === 'broker')
    return hasMistakenBroker ? regroupForClients(family.pairs, reading) : familyGroups
  })
  return groups.map((group) => withMicronautPrefix(group, reading))
}

/** Returns the one group of a container or a resource that is known to run a component. */
function buildDeployedGroup(pairs: readonly Pair[], runs: Fact<ConfigComponent>, reading: FileReading): PairGroup {
  const origin = pairs.find(({ deployment }) => deployment?.runs === runs) ?? pairs[0]
  const framework = origin.deployment?.framework
  const areImageRulesKnown = framework?.basis !== 'guess'
  const group = applyImageRules({ component: runs.value, identified: runs, origin, pairs, framework }, reading)
  return {
    ...group,
    pairs: keepSettings(group.pairs, reading, { notesUnknownKeys: areImageRulesKnown }),
    // With `certainly`, the group is checked even without a setting. With `alone`, only if the file has nothing else.
    exists: areImageRulesKnown ? 'certainly' : 'alone',
  }
}

/** Returns whether variables such as KAFKA_PORT show no broker, since they are next to the address, group or topic of a client. */
function areVariablesOfClient(pairs: readonly Pair[], { options }: FileReading): boolean {
  if (options.component) return false
  const showsClient = ({ format, written }: Pair): boolean => format === 'environment' && CLIENT_VARIABLE.test(written)
  const showsServer = ({ written }: Pair): boolean =>
    SERVER_VARIABLE.test(written) || written === 'KAFKA_ZOOKEEPER_CONNECT'
  return pairs.some(showsClient) && !pairs.some(showsServer)
}

/** Returns the groups of an application. Its own variables and properties may only look like Kafka's, so it has no broker. */
function groupApplicationFamily(pairs: readonly Pair[], reading: FileReading): PairGroup[] {
  const groups = findStreamsGroups(pairs, reading) ?? groupByComponent(pairs.filter(isForClientOrTopic), reading)
  return groups.filter(({ component }) => component !== 'broker')
}

/** Returns the groups of a family that can be for any component. */
function groupFamily(family: PairFamily, isSharedFile: boolean, reading: FileReading): readonly PairGroup[] {
  // The reader of Kafka Streams has already seen the keys without a prefix, so only a family with one is tried again.
  const streamsGroups = family.stem === '' ? undefined : findStreamsGroups(family.pairs, reading)
  if (streamsGroups) return streamsGroups
  const settings = keepSettings(family.pairs, reading, { notesUnknownKeys: isForKafkaAlone(family, isSharedFile) })
  return groupByComponent(settings, reading).map((group) =>
    detectSpringListener(applyImageRules(group, reading), reading),
  )
}

/** Returns whether every name of a family is meant to be a setting. In a shared file, that takes a setting without a prefix. */
function isForKafkaAlone({ stem, pairs }: PairFamily, isSharedFile: boolean): boolean {
  if (stem !== '' || /^(environment|code|hocon)$/.test(pairs[0].format)) return false
  return !isSharedFile || pairs.some(({ key, component }) => !component && isChecked(key))
}

/** Groups a family again that was mistaken for a broker's. It keeps only the settings of clients and topics. */
function regroupForClients(pairs: readonly Pair[], reading: FileReading): PairGroup[] {
  const settings = pairs
    .filter(isForClientOrTopic)
    .map((pair): Pair => ({ ...pair, component: pair.component ?? 'clients' }))
  return groupByComponent(settings, reading)
}

function isForClientOrTopic({ key, component }: Pair): boolean {
  if (!isChecked(key) && !isSerializerKey(key)) return false
  return component === 'topic' || isJavaClientKey(key)
}

/** Returns the clients of Kafka Streams, or undefined if the settings of a family are not its own. */
function findStreamsGroups(pairs: readonly Pair[], reading: FileReading): readonly PairGroup[] | undefined {
  if (reading.options.framework === 'none') return undefined
  // Kafka Streams reads prefixes such as `producer.` itself, so they are put back.
  const prefixedPairs = pairs.map((pair) => (pair.component ? { ...pair, key: `${pair.component}.${pair.key}` } : pair))
  return readStreams(prefixedPairs, reading)?.groups
}

/**
 * Returns the groups of a family's settings. A pair is named if its prefix says whose it is, as `producer.acks` does.
 * If some pairs name a client, and the unnamed ones look like a client's too, all clients share the unnamed ones.
 */
function groupByComponent(settings: readonly Pair[], reading: FileReading): PairGroup[] {
  const unnamedPairs = settings.filter(({ component }) => !component)
  const clientPairs = settings.filter(({ component }) => isClient(component))
  const otherNamedPairs = settings.filter(({ component }) => component && !isClient(component))
  const areUnnamedCommon = clientPairs.length > 0 && isClient(guessComponent(unnamedPairs).value)

  const groups = otherNamedPairs.length > 0 ? groupNamed(otherNamedPairs, undefined) : []
  if (clientPairs.length > 0) {
    const commonPairs = areUnnamedCommon ? unnamedPairs.map((pair): Pair => ({ ...pair, component: 'clients' })) : []
    // A client's own setting wins over a common one, whichever line comes first.
    const overridingPairs = clientPairs.map((pair) => ({ ...pair, priority: (pair.priority ?? 0) + LAYER_PRIORITY }))
    groups.push(...groupNamed([...commonPairs, ...overridingPairs], reading.options.component))
  }
  if (unnamedPairs.length > 0 && !areUnnamedCommon) groups.push(...groupUnnamed(unnamedPairs, reading))
  return groups
}

function isClient(component: Pair['component']): boolean {
  return component === 'producer' || component === 'consumer' || component === 'admin' || component === 'clients'
}

/** Returns the pairs that are settings, or were meant to be. It notes each other name that has an invisible character. */
function keepSettings(
  pairs: readonly Pair[],
  { isSetting, note }: FileReading,
  { notesUnknownKeys }: { readonly notesUnknownKeys: boolean },
): Pair[] {
  const settings: Pair[] = []
  for (const pair of pairs) {
    const { key, line, written } = pair
    // Confluent's servers have many settings of their own.
    if (key.startsWith('confluent.')) continue
    if (isSetting(key)) settings.push(pair)
    else if (INVISIBLE_CHARACTER.test(key)) note(line, 'This name contains an invisible character. Type it again.')
    else if (notesUnknownKeys && written !== '') note(line, describeUnknownKey(key))
  }
  return settings
}

function describeUnknownKey(key: string): string {
  if (PLACEHOLDER_START.test(key)) return 'This name has a placeholder, so it is not checked.'
  return 'This is not a known Kafka setting.'
}

/** Marks the variables of a broker that its image does not pass on. The image of a broker counts as its framework. */
function applyImageRules(group: PairGroup, { text, options }: FileReading): PairGroup {
  if (group.component !== 'broker') return group
  const isInScript = group.origin.format === 'environment' && !group.origin.deployment
  const imageOfScript = isInScript ? findImageOfScript(text) : undefined
  const framework = group.framework ?? imageOfScript
  const image = options.framework ?? framework?.value ?? 'none'
  return { ...group, framework, pairs: throughImage(group.pairs, image) }
}

/** Code that builds Spring's listener containers gets their defaults, unless it also builds a consumer of its own. */
function detectSpringListener(group: PairGroup, { text }: FileReading): PairGroup {
  const isConsumerInCode = group.component === 'consumer' && group.origin.format === 'code'
  if (!isConsumerInCode || CONSUMER_CONSTRUCTOR.test(text)) return group
  const importOffset = text.search(SPRING_LISTENER_IMPORT)
  if (importOffset < 0) return group
  const line = lineNumberAt(text, importOffset)
  return { ...group, framework: citeFramework('spring-boot', { line }, 'an import of Spring’s listeners') }
}
