// Gives the key that an expression in source code stands for.

import { isKafkaKey, keyNamed } from '../../keys.ts'
import { stringIn } from './values.ts'

const KAFKA_CLASS =
  /^((Producer|Consumer|AdminClient|Streams|Topic|Kafka)Config|(CommonClient|Ssl|Sasl|Server|ServerLog|Replication)Configs)$/
const CONSTANT = /^(?:[a-z]+\.)*(?:([A-Z]\w*)\.)?([A-Z][A-Z\d_]+)$/
/** From StreamsConfig: `producerPrefix(key)` and `PRODUCER_PREFIX + key`. */
const PREFIXED = /^(?:StreamsConfig\.)?(?:(\w+)Prefix\(\s*([^()\s]+)\s*\)|(\w+)_PREFIX\s*\+\s*(\S+))$/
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
const IRREGULAR = new Map([
  ['SEND_BUFFER', 'send.buffer.bytes'],
  ['RECEIVE_BUFFER', 'receive.buffer.bytes'],
  ['MIN_IN_SYNC_REPLICAS', 'min.insync.replicas'],
])

export type Name = {
  readonly key: string
  /** Kafka's class, if the name is one of its constants. Empty after a static import. */
  readonly owner?: string
}

function constantName(expression: string): Name | undefined {
  const [, owner = '', constant] = CONSTANT.exec(expression) ?? []
  if (!constant || !(owner ? KAFKA_CLASS.test(owner) : /_CONFIG$|^MAX_IN_FLIGHT_REQ/.test(constant))) return undefined
  const name = constant.replace(/(?<!JAAS)_CONFIG$/, '').replace(/(?<=SERIALIZER|SERDE)_CLASS$/, '')
  const spelled = IRREGULAR.get(name) ?? name.toLowerCase().replaceAll('_', '.')
  const key = isKafkaKey(spelled) ? spelled : keyNamed(spelled)
  if (key) return { key, owner }
  const isStreams = owner === 'StreamsConfig' || /^(application\.id|processing\.guarantee)$/.test(spelled)
  return isStreams ? { key: spelled, owner: 'StreamsConfig' } : undefined
}

function plainName(expression: string): Name | undefined {
  // A symbol in Ruby starts with a colon.
  const key = stringIn(expression.replace(/^:|\.(to_string|into|to_owned)\(\)$/g, ''))?.content
  return key === undefined ? constantName(expression) : { key }
}

/** Undefined unless the expression is a string or one of Kafka's constants, with or without a prefix of Streams. */
export function nameOf(expression: string): Name | undefined {
  const [, method, argument, constant, operand] = PREFIXED.exec(expression) ?? []
  const prefix = STREAMS_PREFIXES.get((method ?? constant)?.toLowerCase().replace('_', ''))
  if (!prefix) return plainName(expression)
  const name = plainName(argument ?? operand)
  return name && { key: prefix + name.key, owner: 'StreamsConfig' }
}
