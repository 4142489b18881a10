// The state that all nodes of a run share.

import type { RandomSource } from '../../base/core/engine/randomSource.ts'
import type { EventIndex } from '../../base/core/trace/trace.ts'
import type { TraceWriter } from '../../base/core/trace/writer.ts'
import type { Clock } from './clock.ts'
import type { QuorumBehavior } from './input/behavior.ts'
import type { QuorumConfig } from './input/world.ts'
import type { MessagePool } from './messages.ts'
import type { Network } from './network.ts'

export type QuorumContext = {
  /** The RUN event. */
  readonly firstEvent: EventIndex
  readonly clock: Clock
  readonly writer: TraceWriter
  readonly random: RandomSource
  readonly messages: MessagePool
  readonly network: Network
  readonly config: QuorumConfig
  readonly behavior: QuorumBehavior
  /** The node ids by index, in ascending order. `voters` holds indexes. */
  readonly ids: readonly number[]
  readonly voters: readonly number[]
  /** By index: how many ms later than the first follower a node fetches, at the start and after new records. */
  readonly offsetsMs: readonly number[]
  /** checkQuorumTimeoutMs: 1.5 times the fetch timeout, truncated to an integer. */
  readonly checkQuorum: number
}
