// Finds the settings that Quarkus passes to its Kafka clients, through SmallRye's connector (KafkaConnector) or Kafka Streams.
//
// Each channel of SmallRye has a client of its own. Here, the producer of the channel `orders` gets acks and linger.ms:
//
//   kafka.acks=all
//   mp.messaging.outgoing.orders.connector=smallrye-kafka
//   mp.messaging.outgoing.orders.linger.ms=5

import type { PairGroup } from '../components.ts'
import { isChecked, isJavaClientKey } from '../keys.ts'
import type { Pair } from '../pair.ts'
import type { FileReading } from '../settings.ts'
import {
  buildClientGroups,
  citeFramework,
  clientKeyNamed,
  type FrameworkResult,
  type PlacedPair,
  placeInLayer,
} from './layers.ts'
import { buildStreamsGroups } from './streams.ts'

/** The start of a channel's keys, such as `mp.messaging.outgoing.new.orders.` and `mp.messaging.outgoing.new-orders.`. */
type ChannelPrefix = { readonly withPeriods: string; readonly withHyphens: string }

const LAYERS = [
  /^kafka\.(?<key>.+)/,
  /^mp\.messaging\.connector\.smallrye[.-]kafka\.(?<key>.+)/,
  /^mp\.messaging\.(?<client>incoming|outgoing)\.(?<unit>"[^"]+"|[^.]+)\.(?<key>.+)/,
]
/** This prefix has only the settings of the extension itself. */
const EXTENSION_LAYER = /^quarkus\.kafka\.(?<key>.+)/
const STREAMS_PREFIX = /^(quarkus\.)?kafka-streams\./
/** Matches SmallRye's own attributes, such as `topic` or `dead-letter-queue.topic`, which look like Kafka's settings. */
const SMALLRYE_ATTRIBUTE = /^(throttled|checkpoint|dead-letter-queue|delayed-retry-topic|reply)\.|^[^.]*$/
/** Captures `mp.messaging.outgoing.` and what follows it. */
const CHANNEL_KEY = /^(mp\.messaging\.(?:incoming|outgoing)\.)(.+)/

/** Returns the clients of a Quarkus application, or undefined if the pairs have neither a channel nor Kafka Streams. */
export function readQuarkus(pairs: readonly Pair[], reading: FileReading): FrameworkResult | undefined {
  const placedPairs = withHyphensInChannelNames(pairs).flatMap(placePair)
  const streamsPairs = pairs.filter(({ key }) => STREAMS_PREFIX.test(key))
  const hasChannel = placedPairs.some(({ unit }) => unit)
  if (!hasChannel && streamsPairs.length === 0) return undefined

  const kafkaPairs = withoutOtherConnectors(placedPairs)
  // A fix gets a prefix such as `%prod.` too, because the settings of a profile override those without one. The pairs
  // of a profile come after those that it inherits, so the last pair shows the profile.
  const profile = pairs.at(-1)?.profile
  const profilePrefix = profile ? `%${profile}.` : ''
  const channelGroups = buildChannelGroups(kafkaPairs, profilePrefix, reading)
  const streamsGroups = buildGroupsOfStreams(streamsPairs, kafkaPairs, profilePrefix, reading)
  return { groups: [...channelGroups, ...streamsGroups], rest: pairs.filter((pair) => !isReadHere(pair)) }
}

/**
 * Repairs the keys that come from variables, in which an underscore also stands for a hyphen. So far,
 * MP_MESSAGING_OUTGOING_NEW_ORDERS_ACKS has the key `mp.messaging.outgoing.new.orders.acks`, but its channel is `new-orders`.
 */
function withHyphensInChannelNames(pairs: readonly Pair[]): Pair[] {
  const isFromVariable = ({ format }: Pair): boolean => format === 'environment'
  const prefixes = pairs
    .filter(isFromVariable)
    .map(({ key }) => findSplitChannelName(key))
    .filter((prefix) => prefix !== undefined)
  const longestFirst = prefixes.toSorted((a, b) => b.withPeriods.length - a.withPeriods.length)
  return pairs.map((pair) => {
    if (!isFromVariable(pair)) return pair
    const prefix = longestFirst.find(({ withPeriods }) => pair.key.startsWith(withPeriods))
    if (!prefix) return pair
    return { ...pair, key: prefix.withHyphens + pair.key.slice(prefix.withPeriods.length) }
  })
}

/** Returns the prefix of a key whose channel has a name of several words. The name ends where a known key starts. */
function findSplitChannelName(key: string): ChannelPrefix | undefined {
  const match = CHANNEL_KEY.exec(key)
  if (!match) return undefined
  const [, path, channelAndKey] = match
  const words = channelAndKey.split('.')
  const isKnownKey = (name: string): boolean => name === 'connector' || (isChecked(name) && isJavaClientKey(name))
  const keyStart = words.findIndex((_, index) => index > 0 && isKnownKey(words.slice(index).join('.')))
  // Either no known key was found, or the name has a single word and needs no repair.
  if (keyStart < 2) return undefined

  const nameWords = words.slice(0, keyStart)
  // In `orders.dead.letter.queue.acks`, the words after the first are an attribute, and no part of the name.
  if (SMALLRYE_ATTRIBUTE.test(`${nameWords.slice(1).join('-')}.`)) return undefined
  return { withPeriods: `${path}${nameWords.join('.')}.`, withHyphens: `${path}${nameWords.join('-')}.` }
}

/** Returns the pair without its prefix, or an empty list if it has none of Quarkus's prefixes. */
function placePair(pair: Pair): PlacedPair[] {
  // KafkaRuntimeConfigProducer reads an underscore below `kafka.` as a period.
  const normalizedPair = pair.key.startsWith('kafka.') ? { ...pair, key: pair.key.replaceAll('_', '.') } : pair
  return [...placeInLayer(normalizedPair, LAYERS).map(ignoreIfQuoted), ...placeSettingOfExtension(pair)]
}

/** A YAML key with a period gets quotation marks, and the connector passes them on (JsonHelper.asJsonObject). */
function ignoreIfQuoted(pair: PlacedPair): PlacedPair {
  const { format, within = [], written } = pair
  const getsQuotes = format === 'yaml' && within.includes('messaging') && written.includes('.')
  if (!getsQuotes) return pair
  const says =
    'If a YAML key contains a period, Quarkus puts it in quotation marks, and Kafka does not recognize it. Nest the key, with one level for each word.'
  return { ...pair, ignored: { says } }
}

/** Returns a mistake such as `quarkus.kafka.linger.ms` as an ignored setting, and an empty list for any other pair. */
function placeSettingOfExtension(pair: Pair): PlacedPair[] {
  const setting = placeInLayer(pair, [EXTENSION_LAYER]).at(0)
  if (!setting) return []
  const key = clientKeyNamed(setting.key)
  if (!key) return []
  const says = 'Quarkus does not pass quarkus.kafka.* to the clients.'
  return [{ ...setting, key, ignored: { says, instead: `kafka.${key}` } }]
}

/** Drops the pairs of the channels whose connector is not Kafka's, such as `smallrye-amqp`. */
function withoutOtherConnectors(pairs: readonly PlacedPair[]): PlacedPair[] {
  const channelId = ({ component, unit }: PlacedPair): string => `${component} ${unit}`
  const connectorPairs = pairs.filter(({ key }) => key === 'connector')
  const connectorsByChannel = new Map(connectorPairs.map((pair) => [channelId(pair), pair.value]))
  const applicationUsesKafka = pairs.some(({ key, unit, value }) => !unit || isChecked(key) || value?.includes('kafka'))
  return pairs.filter((pair) => {
    if (!pair.unit) return true
    const connector = connectorsByChannel.get(channelId(pair))
    // A channel without a connector gets the only one that the application has. That is taken to be Kafka's if there is
    // a setting outside the channels, a key of Kafka, or a value that mentions Kafka.
    return connector === undefined ? applicationUsesKafka : connector.includes('kafka')
  })
}

function buildChannelGroups(pairs: readonly PlacedPair[], profilePrefix: string, reading: FileReading): PairGroup[] {
  const firstChannelPair = pairs.find(({ unit }) => unit)
  if (!firstChannelPair) return []
  // An attribute loses its key, but stays, because it still shows that its channel exists.
  const isAttribute = ({ key }: Pair): boolean => SMALLRYE_ATTRIBUTE.test(key) && !isChecked(key)
  const settings = pairs.map((pair) => (isAttribute(pair) ? { ...pair, key: '' } : pair))
  const framework = citeFramework('quarkus', firstChannelPair, 'a channel of SmallRye')
  return buildClientGroups(settings, reading, { framework }).map((group) => ({
    ...group,
    // A channel has a client even if the file sets nothing for it, so its group is always checked.
    exists: 'certainly',
    prefixes: [profilePrefix + choosePrefix(group)],
    exactlyOnce: group.pairs.some(({ key }) => key === 'transactional.id'),
  }))
}

/** Returns the prefix under which a fix can add a setting for this client. */
function choosePrefix({ component, unit }: PairGroup): string {
  if (!unit) return 'mp.messaging.connector.smallrye-kafka.'
  const direction = component === 'producer' ? 'outgoing' : 'incoming'
  return `mp.messaging.${direction}.${unit}.`
}

/** Returns the clients of Kafka Streams. They also get the settings outside the channels, at a lower priority. */
function buildGroupsOfStreams(
  streamsPairs: readonly Pair[],
  kafkaPairs: readonly PlacedPair[],
  profilePrefix: string,
  reading: FileReading,
): PairGroup[] {
  if (streamsPairs.length === 0) return []
  const settings = streamsPairs.map((pair) => ({ ...pair, key: pair.key.replace(STREAMS_PREFIX, ''), priority: 2 }))
  const commonSettings = kafkaPairs.filter(({ unit }) => !unit).map((pair) => ({ ...pair, priority: 0 }))
  const framework = citeFramework('streams', streamsPairs[0], 'a setting of Kafka Streams')
  return buildStreamsGroups([...settings, ...commonSettings], reading, framework, `${profilePrefix}kafka-streams.`)
}

/** Returns whether a pair has one of Quarkus's prefixes. The others are left to the readers of other frameworks. */
function isReadHere(pair: Pair): boolean {
  if (STREAMS_PREFIX.test(pair.key)) return true
  return LAYERS.some((layer) => layer.test(pair.key)) || placeSettingOfExtension(pair).length > 0
}
