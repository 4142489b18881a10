// Decides whose socket a buffer of a file belongs to. Several processes have settings of the same name, and each sizes
// only its own sockets. For example:
//
//   written                      in the file of            stored as
//   socket.send.buffer.bytes     a broker                  socket.send.buffer.bytes
//   socket.send.buffer.bytes     a librdkafka producer     send.buffer.bytes
//   receive.buffer.bytes         a Java producer           nothing, because a producer receives no records

import { usesLibrdkafka } from '../../kafka/clients.ts'
import { bufferKeys, KERNEL_SIZE, librdkafkaBufferNames, throughputKeys } from '../../kafka/settings/socketBuffers.ts'
import type { ClientTarget, GivenSetting, LibrdkafkaAccount } from './librdkafkaAccounts.ts'
import { ownersOf } from './settingSections.ts'

const clients = [
  { owner: 'producer', role: 'producer', key: bufferKeys.producerSend },
  { owner: 'consumer', role: 'consumers', key: bufferKeys.consumerReceive },
] as const

/** Returns the account of a setting that limits throughput, or undefined for any other setting. */
export function accountForBuffer(given: GivenSetting, target: ClientTarget): LibrdkafkaAccount | undefined {
  const { key, value, roles } = given
  if (!throughputKeys.includes(key)) return undefined
  const withoutEffect: LibrdkafkaAccount = { fate: 'no effect', key, value }
  if (target.component !== 'cluster') return withoutEffect

  const client = clients.find(({ owner }) => roles.includes(owner))
  if (client && key === librdkafkaBufferNames[client.key]) {
    const isLibrdkafka = given.isLibrdkafka ?? usesLibrdkafka(target, client.role)
    if (!isLibrdkafka) return withoutEffect
    return { fate: 'applied', key: client.key, value: String(value).trim() === '0' ? KERNEL_SIZE : value }
  }
  if (given.isLibrdkafka) return withoutEffect
  const isOfOwner = roles.length === 0 || ownersOf('cluster', key).some((owner) => roles.includes(owner))
  return isOfOwner ? { fate: 'applied', key, value } : withoutEffect
}
