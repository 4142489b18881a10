// Decides whose socket a buffer of a file belongs to. Several processes have settings of the same name, and each sizes
// only its own sockets. For example:
//
//   written                      in the file of            stored as
//   socket.send.buffer.bytes     a broker                  socket.send.buffer.bytes
//   socket.send.buffer.bytes     a librdkafka producer     client.socket.send.buffer.bytes
//   receive.buffer.bytes         a Java producer           nothing, because a producer receives no records

import { usesLibrdkafka } from '../../kafka/clients.ts'
import { documentedKeyOf, RECEIVE_BUFFER_KEY, SEND_BUFFER_KEY } from '../../kafka/settings/librdkafkaKeys.ts'
import { throughputKeys } from '../../kafka/settings/socketBuffers.ts'
import type { ClientTarget, GivenSetting } from './librdkafkaAccounts.ts'
import { ownersOf } from './settingSections.ts'

const librdkafkaBuffers = [
  { owner: 'producer', role: 'producer', key: SEND_BUFFER_KEY },
  { owner: 'consumer', role: 'consumers', key: RECEIVE_BUFFER_KEY },
] as const

/** Returns the setting under the key of its own socket. Returns undefined for a buffer that no record passes through. */
export function withBufferOwner(given: GivenSetting, target: ClientTarget): GivenSetting | undefined {
  const { key, roles } = given
  if (!throughputKeys.includes(key)) return given
  if (target.component !== 'cluster') return undefined

  const own = librdkafkaBuffers.find((each) => roles.includes(each.owner) && key === documentedKeyOf(each.key))
  if (own && (given.isLibrdkafka ?? usesLibrdkafka(target, own.role))) return { ...given, key: own.key }
  if (given.isLibrdkafka) return undefined
  const isOfOwner = roles.length === 0 || ownersOf('cluster', key).some((owner) => roles.includes(owner))
  return isOfOwner ? given : undefined
}
