// Finds the settings that Kafka Streams passes to its clients (StreamsConfig.getProducerConfigs and getMainConsumerConfigs).
//
// A more specific prefix wins, so here the producer gets 10 s and the consumer 30 s:
//
//   request.timeout.ms=10000
//   consumer.request.timeout.ms=20000
//   main.consumer.request.timeout.ms=30000

import { streamsValues } from '../../../base/kafka/platforms.ts'
import type { PairGroup } from '../components.ts'
import { type Fact, type FrameworkId, guessed } from '../context.ts'
import { hasKey, isChecked, isSerializerKey } from '../keys.ts'
import type { Pair } from '../pair.ts'
import type { FileReading } from '../settings.ts'
import type { StreamsSettings } from '../types.ts'
import { buildClientGroups, citeFramework, type FrameworkResult, ignoreIfFixed, placeInLayer } from './layers.ts'

/** Matches the keys that show an application of Kafka Streams. */
const STREAMS_KEY =
  /^(application\.id|processing\.guarantee|num\.stream\.threads|default\.(key|value)\.serde|(main|restore|global)\.consumer\..+)$/

const COMMON_LAYER = /^(?<key>.+)/
const CLIENT_LAYER = /^(?<client>producer|consumer|admin|topic)\.(?<key>.+)/
const MAIN_CONSUMER_LAYER = /^main\.(?<client>consumer)\.(?<key>.+)/
const LAYERS = [COMMON_LAYER, CLIENT_LAYER, MAIN_CONSUMER_LAYER]
const CLIENTS = ['producer', 'consumer'] as const

/** The settings that Kafka Streams sets itself with exactly-once processing. A value is undefined if it is computed. */
const FIXED_WITH_EXACTLY_ONCE = new Map([
  ...streamsValues,
  ['isolation.level', 'read_committed'],
  ['enable.idempotence', 'true'],
  ['transactional.id', undefined],
])
const DEFAULT_TRANSACTION_TIMEOUT_MS = 10_000

const STREAMS_PROTOCOL_NOTE =
  'With group.protocol=streams, from Kafka 4.1, the broker sets the session and the heartbeats. The simulations use the classic protocol.'

/** Returns the clients of an application of Kafka Streams, or undefined if the pairs are not for one. */
export function readStreams(pairs: readonly Pair[], reading: FileReading): FrameworkResult | undefined {
  const hasPrefixesInCode = pairs[0].format === 'code' && /StreamsConfig\.\w+(Prefix|_PREFIX)/.test(reading.text)
  const streamsPairs = pairs.filter((pair) => showsStreams(pair, hasPrefixesInCode))
  const unambiguousPairs = streamsPairs.filter(({ key }) => key !== 'application.id')
  // application.id is the weakest sign. Streams has serdes instead of serializers, so a file with a serializer is a
  // plain client's, which ignores a copied application.id. Such a file needs another sign of Streams.
  const isPlainClient = pairs.some(({ key }) => isSerializerKey(key))
  const telltalePair = isPlainClient ? unambiguousPairs.at(0) : streamsPairs.at(0)
  // Other programs have an application.id too, so that key needs a setting of Kafka next to it.
  const isForKafka = unambiguousPairs.length > 0 || pairs.some(({ key }) => isChecked(withoutClientPrefix(key)))
  const isRecognized = telltalePair !== undefined && isForKafka
  if (!isRecognized && reading.options.framework !== 'streams') return undefined
  const framework = citeFramework('streams', telltalePair ?? pairs[0], 'a setting of Kafka Streams')
  return { groups: buildStreamsGroups(pairs, reading, framework), rest: [] }
}

/** Returns whether a pair suggests Kafka Streams. `hasPrefixesInCode` is true after a call such as `StreamsConfig.producerPrefix`. */
function showsStreams({ key, written, scope }: Pair, hasPrefixesInCode: boolean): boolean {
  if (STREAMS_KEY.test(key)) return true
  // The scope of a pair in YAML has its path, joined by commas.
  const isBelowKafkaStreams = / kafka,streams\b/.test(scope) || written.startsWith('kafka.streams.')
  if (isBelowKafkaStreams && isChecked(key)) return true
  // Code for a plain client sometimes borrows `StreamsConfig.BOOTSTRAP_SERVERS_CONFIG`, so that constant shows nothing.
  if (written.startsWith('StreamsConfig.') && key !== 'bootstrap.servers') return true
  return hasPrefixesInCode && CLIENT_LAYER.test(key)
}

function withoutClientPrefix(key: string): string {
  return key.replace(/^(producer|consumer)\./, '')
}

/**
 * Returns the clients of an application with these settings, and its internal topics if it configures them. `outerPrefix`
 * is the one under which another framework passes the settings to Kafka Streams, such as `kafka-streams.`.
 */
export function buildStreamsGroups(
  pairs: readonly Pair[],
  reading: FileReading,
  recognizedFramework: Fact<FrameworkId>,
  outerPrefix = '',
): PairGroup[] {
  const guarantee = findLastPair(pairs, 'processing.guarantee')
  const exactlyOnce = /exactly_once/i.test(guarantee?.value ?? guarantee?.writtenValue ?? '')
  const framework = doubtIfGuaranteeUnknown(recognizedFramework, guarantee)
  const protocol = findLastPair(pairs, 'group.protocol')
  if (protocol && /^streams$/i.test(protocol.value?.trim() ?? '')) reading.note(protocol.line, STREAMS_PROTOCOL_NOTE)

  const settings = pairs.filter(({ key }) => key !== 'group.protocol').flatMap((pair) => placeInLayer(pair, LAYERS))
  // Streams sets some keys itself, such as enable.auto.commit=false. A line with another value is marked as ignored.
  const fixedValues = exactlyOnce ? FIXED_WITH_EXACTLY_ONCE : streamsValues
  const clientSettings = settings
    .filter(isForClient)
    .map((setting) => ignoreIfFixed(setting, fixedValues, 'Kafka Streams'))
  // Streams validates some settings itself. Those are reported with the producer, except for the group protocol.
  const producerChecks = { ...readCommitTiming(pairs, exactlyOnce), ...checkGuarantee(guarantee) }
  const clientGroups = buildClientGroups(clientSettings, reading, { framework, always: CLIENTS }).map(
    (group): PairGroup => ({
      ...group,
      origin: pairs[0],
      prefixes: [outerPrefix + choosePrefix(group, pairs)],
      exactlyOnce,
      // Streams always has a producer and a consumer, so both are checked even without a setting.
      exists: 'certainly',
      ofStreams: group.component === 'producer' ? producerChecks : checkProtocol(protocol),
    }),
  )

  const topicPairs = findTopicSettings(settings)
  if (topicPairs.length === 0) return clientGroups
  // The group of the topics borrows its framework and its evidence from the first client.
  return [...clientGroups, { ...clientGroups[0], ofStreams: {}, prefixes: [], component: 'topic', pairs: topicPairs }]
}

function findLastPair(pairs: readonly Pair[], key: string): Pair | undefined {
  return pairs.findLast((pair) => pair.key === key)
}

/** Turns the framework into a guess if the guarantee is a placeholder, because the clients' settings depend on it. */
function doubtIfGuaranteeUnknown(framework: Fact<FrameworkId>, guarantee: Pair | undefined): Fact<FrameworkId> {
  if (!guarantee || guarantee.value !== undefined) return framework
  // In code, a constant such as `StreamsConfig.EXACTLY_ONCE_V2` shows the value.
  if (/exactly_once|at_least_once/i.test(guarantee.writtenValue ?? '')) return framework
  return guessed(framework.value, `The processing guarantee in line ${guarantee.line} is not in the file.`)
}

/** Returns whether a setting reaches a client. One without a prefix does if the producer or the consumer has that key. */
function isForClient({ component, key }: Pair): boolean {
  if (component === 'clients') return CLIENTS.some((client) => hasKey(client, key))
  return component !== 'topic'
}

/** Returns the prefix under which a fix can add a setting for this client. */
function choosePrefix({ component }: PairGroup, pairs: readonly Pair[]): string {
  const isMainConsumer = component === 'consumer' && pairs.some(({ key }) => MAIN_CONSUMER_LAYER.test(key))
  return isMainConsumer ? 'main.consumer.' : `${component}.`
}

/** Returns the settings of the internal topics, or none unless one has the prefix `topic.`. */
function findTopicSettings(settings: readonly Pair[]): Pair[] {
  const prefixedSettings = settings.filter(({ component, key }) => component === 'topic' && hasKey('topic', key))
  if (prefixedSettings.length === 0) return []
  // With -1, the default of the broker applies.
  const factors = settings.filter(({ key, value }) => key === 'replication.factor' && value?.trim() !== '-1')
  return [...factors, ...prefixedSettings]
}

/** Returns the commit interval and the transaction timeout that StreamsConfig compares with exactly-once processing. */
function readCommitTiming(pairs: readonly Pair[], exactlyOnce: boolean): StreamsSettings {
  const interval = findLastPair(pairs, 'commit.interval.ms')
  if (!exactlyOnce || !interval) return {}
  // StreamsConfig looks only at the timeout with the prefix `producer.`, and not at a plain transaction.timeout.ms.
  const timeout = findLastPair(pairs, 'producer.transaction.timeout.ms')
  const transactionTimeout = timeout ? Number(timeout.value) : DEFAULT_TRANSACTION_TIMEOUT_MS
  return { commit: { line: interval.line, interval: Number(interval.value), transactionTimeout } }
}

/**
 * Returns a group.protocol that Kafka Streams rejects, with the first release that does so (`from`). Otherwise it
 * returns `{}`.
 */
function checkProtocol(protocol: Pair | undefined): StreamsSettings {
  if (!protocol?.value || /^(classic|streams)$/i.test(protocol.value.trim())) return {}
  return { invalid: { key: protocol.key, line: protocol.line, from: '4.1', allowed: 'classic or streams' } }
}

/** Does the same for the guarantees exactly_once and exactly_once_beta, which Kafka 4.0 has removed. */
function checkGuarantee(guarantee: Pair | undefined): StreamsSettings {
  if (!guarantee?.value || !/^exactly_once(_beta)?$/.test(guarantee.value.trim())) return {}
  const { key, line } = guarantee
  return { invalid: { key, line, from: '4.0', allowed: 'at_least_once or exactly_once_v2' } }
}
