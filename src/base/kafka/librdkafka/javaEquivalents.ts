// The settings of the Java clients that are nearest to those of librdkafka. Source: librdkafka's CONFIGURATION.md.

import { INT_MAX } from '../settings/numberLimits.ts'

/** By the name that only librdkafka has. */
export const javaEquivalents: ReadonlyMap<string, string> = new Map([
  ['message.timeout.ms', 'delivery.timeout.ms'],
  ['socket.timeout.ms', 'request.timeout.ms'],
  ['queue.buffering.max.ms', 'linger.ms'],
  ['queue.buffering.max.kbytes', 'buffer.memory'],
  ['request.required.acks', 'acks'],
  ['message.send.max.retries', 'retries'],
  ['max.in.flight', 'max.in.flight.requests.per.connection'],
  ['fetch.wait.max.ms', 'fetch.max.wait.ms'],
  ['topic.metadata.refresh.interval.ms', 'metadata.max.age.ms'],
  ['metadata.broker.list', 'bootstrap.servers'],
  ['compression.codec', 'compression.type'],
  ['sasl.mechanisms', 'sasl.mechanism'],
])

/** Both have these names, with different meanings. In librdkafka, the first is only the time that the broker may take. */
export const keysWithOtherMeaning: readonly string[] = ['request.timeout.ms', 'metadata.max.age.ms']

/** The value that means the same in the Java setting. `key` is the name in librdkafka. */
export function javaValueOf<Written>(key: string, value: Written): Written | number {
  if (/^(message|delivery)\.timeout\.ms$/.test(key) && Number(value) === 0) return INT_MAX
  if (key === 'connections.max.idle.ms' && Number(value) === 0) return -1
  return key === 'queue.buffering.max.kbytes' && Number(value) > 0 ? 1024 * Number(value) : value
}
