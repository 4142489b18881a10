// Finds the key that an expression in source code stands for, without running the code. For example:
//
//   "linger.ms"                                   linger.ms
//   ProducerConfig.LINGER_MS_CONFIG               linger.ms
//   StreamsConfig.producerPrefix("linger.ms")     producer.linger.ms

import { findKeyByLooseName, isKafkaKey } from '../../keys.ts'
import { stringIn } from './values.ts'

export type CodeKey = {
  readonly key: string
  /** Kafka's class, if the expression is one of its constants. It is empty after a static import. */
  readonly owner?: string
}

/** Matches `ProducerConfig` or `CommonClientConfigs`. */
const KAFKA_CLASS =
  /^((Producer|Consumer|AdminClient|Streams|Topic|Kafka)Config|(CommonClient|Ssl|Sasl|Server|ServerLog|Replication)Configs)$/
/** Matches `ProducerConfig.ACKS_CONFIG`, with or without the class and a package. It captures the class and the constant. */
const CONSTANT = /^(?:[a-z]+\.)*(?:([A-Z]\w*)\.)?([A-Z][A-Z\d_]+)$/
/** Matches a constant that looks like Kafka's even without its class, such as `ACKS_CONFIG`. */
const KAFKA_CONSTANT = /_CONFIG$|^MAX_IN_FLIGHT_REQ/
/** Matches the colon before a symbol of Ruby, or a conversion such as `.to_string()` after a string of Rust. */
const AROUND_STRING = /^:|\.(to_string|into|to_owned)\(\)$/g
/** Matches `producerPrefix(key)` or `PRODUCER_PREFIX + key` of StreamsConfig. Each form captures the client and the key. */
const PREFIXED_KEY = /^(?:StreamsConfig\.)?(?:(\w+)Prefix\(\s*([^()\s]+)\s*\)|(\w+)_PREFIX\s*\+\s*(\S+))$/

const STREAMS_PREFIXES = new Map([
  ['producer', 'producer.'],
  ['consumer', 'consumer.'],
  ['mainconsumer', 'main.consumer.'],
  ['restoreconsumer', 'restore.consumer.'],
  ['globalconsumer', 'global.consumer.'],
  ['adminclient', 'admin.'],
  ['topic', 'topic.'],
])
/** The constants whose names are not their keys. */
const IRREGULAR_CONSTANTS = new Map([
  ['SEND_BUFFER', 'send.buffer.bytes'],
  ['RECEIVE_BUFFER', 'receive.buffer.bytes'],
  ['MIN_IN_SYNC_REPLICAS', 'min.insync.replicas'],
])

/** Returns the key of a string or of one of Kafka's constants, with or without a prefix of Streams. Otherwise undefined. */
export function readCodeKey(expression: string): CodeKey | undefined {
  const prefixed = PREFIXED_KEY.exec(expression)
  if (!prefixed) return readPlainKey(expression)

  const [, clientInCall, keyInCall, clientInSum, keyInSum] = prefixed
  const client = (clientInCall ?? clientInSum).toLowerCase().replace('_', '')
  const prefix = STREAMS_PREFIXES.get(client)
  if (!prefix) return readPlainKey(expression)
  const inner = readPlainKey(keyInCall ?? keyInSum)
  if (!inner) return undefined
  return { key: prefix + inner.key, owner: 'StreamsConfig' }
}

function readPlainKey(expression: string): CodeKey | undefined {
  const literal = stringIn(expression.replace(AROUND_STRING, ''))
  return literal ? { key: literal.content } : readConstant(expression)
}

function readConstant(expression: string): CodeKey | undefined {
  const match = CONSTANT.exec(expression)
  if (!match) return undefined
  const [, owner = '', constant] = match
  const belongsToKafka = owner ? KAFKA_CLASS.test(owner) : KAFKA_CONSTANT.test(constant)
  if (!belongsToKafka) return undefined

  const dottedName = toDottedName(constant)
  // Some constants leave out the unit, such as METADATA_MAX_AGE_CONFIG. `findKeyByLooseName` adds it.
  const key = isKafkaKey(dottedName) ? dottedName : findKeyByLooseName(dottedName)
  if (key) return { key, owner }

  const isStreamsKey = dottedName === 'application.id' || dottedName === 'processing.guarantee'
  if (owner === 'StreamsConfig' || isStreamsKey) return { key: dottedName, owner: 'StreamsConfig' }
  return undefined
}

/** Turns `KEY_SERIALIZER_CLASS_CONFIG` into `key.serializer`. In `sasl.jaas.config`, the last word is part of the key. */
function toDottedName(constant: string): string {
  const name = constant.replace(/(?<!JAAS)_CONFIG$/, '').replace(/(?<=SERIALIZER|SERDE)_CLASS$/, '')
  return IRREGULAR_CONSTANTS.get(name) ?? name.toLowerCase().replaceAll('_', '.')
}
