// The names and units of librdkafka's settings, next to those of the Java clients.
//
// Inputs, timers and rules name a setting by its id, which is the key of the Java client. A variant with librdkafka stores
// the value under librdkafka's key and in its unit. For example, the id buffer.memory with 1048576 is stored as
// queue.buffering.max.kbytes=1024. A setting that only librdkafka has is its own id.

import { INT_MAX } from './numberLimits.ts'
import type { Value } from './types.ts'

/**
 * librdkafka's request.timeout.ms is only the time that the broker may wait for acknowledgments. Java's setting of that
 * name corresponds to socket.timeout.ms. librdkafka also accepts its own setting with the prefix `topic.`, so a scenario
 * stores it under that name, and no stored key has 2 meanings.
 */
export const ACK_TIMEOUT_KEY = 'topic.request.timeout.ms'
export const API_VERSION_TIMEOUT_KEY = 'api.version.request.timeout.ms'
export const QUEUE_RECORDS_KEY = 'queue.buffering.max.messages'
export const QUEUE_KBYTES_KEY = 'queue.buffering.max.kbytes'
export const OFFSET_STORE_KEY = 'enable.auto.offset.store'

/** A consumer's setting in a cluster can have the prefix `consumer.`. */
const withPrefixed = (id: string, key: string): [string, string][] => [
  [id, key],
  [`consumer.${id}`, `consumer.${key}`],
]

const nativeKeys: ReadonlyMap<string, string> = new Map([
  ...withPrefixed('request.timeout.ms', 'socket.timeout.ms'),
  ...withPrefixed('metadata.max.age.ms', 'topic.metadata.refresh.interval.ms'),
  ['delivery.timeout.ms', 'message.timeout.ms'],
  ['buffer.memory', QUEUE_KBYTES_KEY],
  ['fetch.max.wait.ms', 'fetch.wait.max.ms'],
])

const ids: ReadonlyMap<string, string> = new Map([...nativeKeys].map(([id, key]) => [key, id]))

/** The key under which a librdkafka client stores a setting, if it has the setting. */
export const nativeKeyOf = (id: string): string => nativeKeys.get(id) ?? id

/** The id of a stored key. */
export const settingIdOf = (key: string): string => ids.get(key) ?? key

/** The name of a stored key in librdkafka's documentation. */
export const documentedKeyOf = (key: string): string => (key === ACK_TIMEOUT_KEY ? 'request.timeout.ms' : key)

const withTopicPrefix = (name: string, key: string): [string, string][] => [
  [name, key],
  [`topic.${name}`, key],
]

const aliases: ReadonlyMap<string, string> = new Map([
  ...['message.timeout.ms', 'delivery.timeout.ms'].flatMap((name) => withTopicPrefix(name, 'message.timeout.ms')),
  ...['acks', 'request.required.acks'].flatMap((name) => withTopicPrefix(name, 'acks')),
  ['request.timeout.ms', ACK_TIMEOUT_KEY],
  ['queue.buffering.max.ms', 'linger.ms'],
  ['message.send.max.retries', 'retries'],
  ['max.in.flight', 'max.in.flight.requests.per.connection'],
])

/** The stored key of any name that librdkafka has for a setting. A setting of a topic can have the prefix `topic.`. */
export const storedKeyOf = (name: string): string => aliases.get(name) ?? name

const KBYTE = 1024
const ASSIGNOR = 'partition.assignment.strategy'
const isCooperative = (value: Value): boolean => /^cooperative/i.test(String(value))
const isIdleLimit = (id: string): boolean => id.endsWith('connections.max.idle.ms')

/**
 * The value of the Java setting `id` that means the same as a value of librdkafka. Java has no fractions of a ms.
 * The clients write "no limit" differently. For the idle time, it is 0 in librdkafka and -1 in Java. For the delivery
 * timeout and the metadata age, it is 0 and -1 in librdkafka, and Java gets the largest integer.
 */
export function toJavaValue(id: string, value: Value): Value {
  if (id === ASSIGNOR) return isCooperative(value) ? 'CooperativeStickyAssignor' : 'RangeAssignor'
  if (typeof value !== 'number') return value
  if (id === 'buffer.memory') return value * KBYTE
  if (isIdleLimit(id)) return value || -1
  if (id === 'delivery.timeout.ms' || id.endsWith('metadata.max.age.ms')) return value > 0 ? value : INT_MAX
  return Math.ceil(value)
}

/** The value of librdkafka that means the same as a value of the Java setting `id`. It can be out of range. */
export function toNativeValue(id: string, value: Value): Value {
  if (id === ASSIGNOR) return isCooperative(value) ? 'cooperative-sticky' : 'range,roundrobin'
  if (id === 'buffer.memory') return Math.ceil(Number(value) / KBYTE)
  if (isIdleLimit(id)) return Number(value) < 0 ? 0 : value
  const isUnlimited = Number(value) >= INT_MAX
  if (id.endsWith('metadata.max.age.ms')) return isUnlimited ? -1 : Math.max(1, Number(value))
  return id === 'delivery.timeout.ms' && isUnlimited ? 0 : value
}
