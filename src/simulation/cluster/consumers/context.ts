// What the consumers of a cluster and the brokers that serve them share.

import type { EventIndex } from '../../../base/core/trace/trace.ts'
import type { Process } from '../../group/consumer/process.ts'
import type { GroupContext } from '../../group/context.ts'
import type { Cluster } from '../cluster.ts'
import type { GroupInput } from '../input/world.ts'
import type { BrokerProcess } from '../process.ts'
import type { ConsumerRequest } from './requests.ts'

export type ClusterGroupContext = GroupContext & {
  readonly cluster: Cluster
  readonly input: GroupInput
  /** A running broker handles a request, and calls `respond` when it has filled in the response. */
  serve(call: ConsumerRequest, broker: BrokerProcess, respond: () => void): void
  /** Called after a consumer's network client has polled, which can change whether the consumer reads. */
  noteTurn(self: Process): void
  /** A poll returns the offsets from `from` up to `to`. `event` is its DELIVERED event. */
  noteDelivery(event: EventIndex, partition: number, from: number, to: number): void
}
