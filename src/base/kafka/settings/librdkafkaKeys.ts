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
/** librdkafka names the buffers of its socket as a broker does, so a scenario stores them with a prefix. */
const CLIENT_PREFIX = 'client.'
export const SEND_BUFFER_KEY = `${CLIENT_PREFIX}socket.send.buffer.bytes`
export const RECEIVE_BUFFER_KEY = `${CLIENT_PREFIX}socket.receive.buffer.bytes`
export const API_VERSION_TIMEOUT_KEY = 'api.version.request.timeout.ms'
export const KEEPALIVE_KEY = 'socket.keepalive.enable'
export const QUEUE_RECORDS_KEY = 'queue.buffering.max.messages'
export const QUEUE_KBYTES_KEY = 'queue.buffering.max.kbytes'
export const OFFSET_STORE_KEY = 'enable.auto.offset.store'

type Setting = {
  /** The names that librdkafka accepts. A scenario stores the value under the first. */
  readonly names: readonly string[]
  /** The nearest setting of the Java clients. */
  readonly java: string
  /** A setting of a topic can also have the prefix `topic.`. */
  readonly isOfTopic?: true
  /** In a cluster, the consumers have it too, with the prefix `consumer.`. */
  readonly isOfBothRoles?: true
}

/** The settings with a name that the Java clients lack. Source: librdkafka's CONFIGURATION.md. */
const renamed: readonly Setting[] = [
  { names: ['message.timeout.ms', 'delivery.timeout.ms'], java: 'delivery.timeout.ms', isOfTopic: true },
  { names: ['socket.timeout.ms'], java: 'request.timeout.ms', isOfBothRoles: true },
  { names: ['linger.ms', 'queue.buffering.max.ms'], java: 'linger.ms' },
  { names: [QUEUE_KBYTES_KEY], java: 'buffer.memory' },
  { names: ['acks', 'request.required.acks'], java: 'acks', isOfTopic: true },
  { names: ['retries', 'message.send.max.retries'], java: 'retries' },
  { names: ['max.in.flight.requests.per.connection', 'max.in.flight'], java: 'max.in.flight.requests.per.connection' },
  { names: ['fetch.wait.max.ms'], java: 'fetch.max.wait.ms' },
  { names: ['topic.metadata.refresh.interval.ms'], java: 'metadata.max.age.ms', isOfBothRoles: true },
  { names: [SEND_BUFFER_KEY], java: 'send.buffer.bytes' },
  { names: [RECEIVE_BUFFER_KEY], java: 'receive.buffer.bytes' },
  { names: ['bootstrap.servers', 'metadata.broker.list'], java: 'bootstrap.servers' },
  { names: ['compression.type', 'compression.codec'], java: 'compression.type' },
  { names: ['sasl.mechanism', 'sasl.mechanisms'], java: 'sasl.mechanism' },
]

/** Both have these names, with different meanings. */
export const keysWithOtherMeaning: readonly string[] = ['request.timeout.ms', 'metadata.max.age.ms']

/** The Java setting for each name that only librdkafka has. */
export const javaEquivalents: ReadonlyMap<string, string> = new Map(
  renamed.flatMap(({ names, java }) => names.filter((name) => name !== java).map((name) => [name, java])),
)

const librdkafkaKeys: ReadonlyMap<string, string> = new Map(
  renamed.flatMap(({ names: [key], java, isOfBothRoles }) =>
    (isOfBothRoles ? ['', 'consumer.'] : ['']).map((prefix) => [prefix + java, prefix + key]),
  ),
)

const ids: ReadonlyMap<string, string> = new Map([...librdkafkaKeys].map(([id, key]) => [key, id]))

/** The key under which a librdkafka client stores a setting, if it has the setting. */
export const librdkafkaKeyOf = (id: string): string => librdkafkaKeys.get(id) ?? id

/** The id of a stored key. */
export const settingIdOf = (key: string): string => ids.get(key) ?? key

/** The name of a stored key in librdkafka's documentation. */
export function documentedKeyOf(key: string): string {
  if (key === SEND_BUFFER_KEY || key === RECEIVE_BUFFER_KEY) return key.slice(CLIENT_PREFIX.length)
  return key === ACK_TIMEOUT_KEY ? 'request.timeout.ms' : key
}

const aliases: ReadonlyMap<string, string> = new Map([
  ['request.timeout.ms', ACK_TIMEOUT_KEY],
  ...renamed.flatMap(({ names, isOfTopic }) =>
    names.flatMap((name) => (isOfTopic ? [name, `topic.${name}`] : name)).map((name) => [name, names[0]] as const),
  ),
])

/** The stored key of any name that librdkafka has for a setting. A setting of a topic can have the prefix `topic.`. */
export const storedKeyOf = (name: string): string => aliases.get(name) ?? name

const KBYTE = 1024
const ASSIGNOR = 'partition.assignment.strategy'
const isCooperative = (value: Value): boolean => /^cooperative/i.test(String(value))
const isZeroForNone = (id: string): boolean => /(connections\.max\.idle\.ms|\.buffer\.bytes)$/.test(id)

/**
 * The value of the Java setting `id` that means the same as a value of librdkafka. Java has no fractions of a ms.
 * The clients write "no limit" differently. For the idle time and a buffer, it is 0 in librdkafka and -1 in Java. For the delivery
 * timeout and the metadata age, it is 0 and -1 in librdkafka, and Java gets the largest integer.
 */
export function toJavaValue(id: string, value: Value): Value {
  if (id === ASSIGNOR) return isCooperative(value) ? 'CooperativeStickyAssignor' : 'RangeAssignor'
  if (typeof value !== 'number') return value
  if (id === 'buffer.memory') return value * KBYTE
  if (isZeroForNone(id)) return value || -1
  if (id === 'delivery.timeout.ms' || id.endsWith('metadata.max.age.ms')) return value > 0 ? value : INT_MAX
  return Math.ceil(value)
}

/** The value of librdkafka that means the same as a value of the Java setting `id`. It can be out of range. */
export function toLibrdkafkaValue(id: string, value: Value): Value {
  if (id === ASSIGNOR) return isCooperative(value) ? 'cooperative-sticky' : 'range,roundrobin'
  if (id === 'buffer.memory') return Math.ceil(Number(value) / KBYTE)
  if (isZeroForNone(id)) return Number(value) < 0 ? 0 : value
  const isUnlimited = Number(value) >= INT_MAX
  if (id.endsWith('metadata.max.age.ms')) return isUnlimited ? -1 : Math.max(1, Number(value))
  return id === 'delivery.timeout.ms' && isUnlimited ? 0 : value
}
