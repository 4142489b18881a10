// The Kafka binders of Spring Cloud Stream (BindingUtils and KafkaBinderConfigurationProperties).

import type { PairGroup } from '../components.ts'
import type { FileKey, Pair } from '../pair.ts'
import { clientKeyNamed, ignoreIfFixed, LAYER_PRIORITY, type PlacedPair, placeInLayer } from './layers.ts'

const layer = (rest: string): RegExp => new RegExp(`^spring\\.cloud\\.stream\\.kafka\\.${rest}\\.(?<key>.+)`, 'i')
const CLIENT = '(?<client>producer|consumer)'

const BINDER = [layer('binder\\.configuration'), layer(`binder\\.${CLIENT}[.-]?properties`)]
const LAYERS = [
  ...BINDER,
  layer(`default\\.${CLIENT}\\.configuration`),
  layer(`bindings\\.(?<unit>.+?)\\.${CLIENT}\\.configuration`),
  layer('binder\\.(?<unit>transaction)\\.(?<client>producer)\\.configuration'),
]
const REQUIRED_ACKS = /^spring\.cloud\.stream\.kafka\.binder\.required[.-]?acks$/i
const TRANSACTION_PREFIX = /^spring\.cloud\.stream\.kafka\.binder\.transaction\.transaction[.-]?id[.-]?prefix$/i
const STREAMS =
  /^spring\.cloud\.stream\.kafka\.streams\.binder\.(?:configuration|(producer|consumer)[.-]?properties)\./i

/** The binder removes these from the settings that its bindings share. */
const FIXED = new Map([['enable.auto.commit', 'false']])

/** Places that look like those of `LAYERS`, but lack `kafka` or `configuration`. */
const UNBOUND = [
  layer(`binder(?:\\.${CLIENT})?(?:\\.properties|\\.configuration)?`),
  new RegExp(
    `^spring\\.cloud\\.stream\\.(?:kafka\\.)?(?:default|bindings\\.(?<unit>.+?))\\.${CLIENT}(?:\\.properties|\\.configuration)?\\.(?<key>.+)`,
  ),
]

function unbound(pair: Pair): PlacedPair[] {
  return placeInLayer(pair, UNBOUND).flatMap((placed) => {
    const { component, unit } = placed
    const key = clientKeyNamed(placed.key)
    // KafkaProducerProperties has a compression type of its own.
    if (!key || key === 'compression.type') return []
    const path = component === 'clients' ? 'binder' : `${unit ? 'bindings.NAME' : 'default'}.${component}`
    const instead = `spring.cloud.stream.kafka.${path}.configuration.${key}`
    return { ...placed, key, ignored: { says: 'The binder does not read Kafka’s settings in this place.', instead } }
  })
}

/** Spring Boot finds the variables of a map only if the hyphens of its name are dropped (MapBinder). */
function withSplitNameIgnored(pair: PlacedPair): PlacedPair {
  const rename = pair.written.replace(/(?<=_BINDER_(?:PRODUCER|CONSUMER))_(?=PROPERTIES_)/, '')
  const says = 'In a variable, the name of this map has no underscore before PROPERTIES.'
  return rename === pair.written ? pair : { ...pair, ignored: { says, rename } }
}

export const isBinderKey = (key: string): boolean => /^spring\.cloud\.stream\.kafka\.(?!streams\.)/.test(key)

const OTHER_BINDER = /rabbit|solace|pubsub|kinesis|pulsar|kstream|kafka\.streams/i

/** Bindings use the binder on the class path, which is Kafka's unless the file names another. It needs no property. */
export const impliesBinder = (keys: readonly FileKey[]): boolean =>
  keys.some(({ name }) => name.includes('spring.cloud.stream.bindings.')) &&
  !keys.some(({ name, value = '' }) => OTHER_BINDER.test(name) || (!value.includes('\n') && OTHER_BINDER.test(value)))

/** The settings of the bindings. Those of Spring Boot (`boot`) come after required-acks and before all others. */
export function binderSettings(pairs: readonly Pair[], boot: readonly PlacedPair[]): PlacedPair[] {
  const fix = (pair: PlacedPair): PlacedPair => ignoreIfFixed(pair, FIXED, 'The binder')
  const own = pairs.flatMap((pair): PlacedPair[] => {
    if (REQUIRED_ACKS.test(pair.key)) return [{ ...pair, key: 'acks', component: 'producer', priority: -1 }]
    if (TRANSACTION_PREFIX.test(pair.key))
      return [{ ...pair, key: 'transactional.id', component: 'producer', unit: 'transaction' }]
    const placed = placeInLayer(pair, LAYERS).map((each) => ({
      ...each,
      priority: (each.priority ?? 0) + LAYER_PRIORITY,
    }))
    if (placed.length === 0) return unbound(pair)
    return BINDER.some((each) => each.test(pair.key)) ? placed.map(withSplitNameIgnored).map(fix) : placed
  })
  return [...boot.map(fix), ...own]
}

/**
 * The most general place that no setting of this client overrides. `settings` are those of `binderSettings`. A named binder
 * can override the common binder's properties, but not the defaults of the bindings.
 */
export function binderPrefixOf({ component, unit, pairs }: PairGroup, settings: readonly PlacedPair[]): string {
  const path = 'spring.cloud.stream.kafka'
  if (unit === 'transaction') return `${path}.binder.transaction.producer.configuration.`
  if (unit && settings.some((each) => each.unit === unit)) return `${path}.bindings.${unit}.${component}.configuration.`
  const isAboveBinder = ({ priority = 0, binder }: Pair): boolean =>
    priority >= (BINDER.length + 1) * LAYER_PRIORITY || binder !== undefined
  return pairs.some(isAboveBinder)
    ? `${path}.default.${component}.configuration.`
    : `${path}.binder.${component}-properties.`
}

/** The settings that the binder for Kafka Streams passes on, with the names of Kafka Streams. */
export const streamsBinderSettings = (pairs: readonly Pair[]): Pair[] =>
  pairs
    .filter(({ key }) => STREAMS.test(key))
    .map((pair) => ({
      ...pair,
      priority: 6,
      key: pair.key.replace(STREAMS, (_, client) => (client ? `${client}.` : '')),
    }))
