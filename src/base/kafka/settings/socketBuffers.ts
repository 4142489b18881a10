// The settings that limit what a connection carries in one round trip.

import { newestVersion } from '../versions.ts'
import type { RecordedRange } from './recorded.ts'

export const bufferKeys = {
  followerReceive: 'replica.socket.receive.buffer.bytes',
  brokerSend: 'socket.send.buffer.bytes',
  brokerReceive: 'socket.receive.buffer.bytes',
  producerSend: 'send.buffer.bytes',
  consumerReceive: 'receive.buffer.bytes',
} as const

/** With this size, Kafka leaves a buffer to the kernel (Selectable.USE_DEFAULT_BUFFER_SIZE). */
export const KERNEL_SIZE = -1

/** A follower has this many connections to each leader. */
export const FETCHERS_KEY = 'num.replica.fetchers'

/** A follower gets about this many bytes of one partition in a Fetch. */
export const REPLICA_FETCH_KEY = 'replica.fetch.max.bytes'

export const throughputKeys: readonly string[] = [...Object.values(bufferKeys), FETCHERS_KEY, REPLICA_FETCH_KEY]

const bufferOf = (bytes: number): RecordedRange[] => [
  { from: '2.5.0', to: newestVersion, type: 'int', default: bytes, min: KERNEL_SIZE },
]

/** The buffers have no recording. The sources are SocketServerConfigs, ReplicationConfigs, ProducerConfig and ConsumerConfig. */
export const bufferRanges: { readonly [key: string]: readonly RecordedRange[] } = {
  [bufferKeys.followerReceive]: bufferOf(65_536),
  [bufferKeys.brokerSend]: bufferOf(102_400),
  [bufferKeys.brokerReceive]: bufferOf(102_400),
  [bufferKeys.producerSend]: bufferOf(131_072),
  [bufferKeys.consumerReceive]: bufferOf(65_536),
}
