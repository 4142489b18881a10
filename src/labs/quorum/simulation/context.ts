// What all nodes of one run share.

import type { RandomSource } from '../../../core/engine/randomSource.ts'
import type { TraceWriter } from '../../../core/trace/writer.ts'
import type { QuorumBehavior } from '../behavior/behavior.ts'
import type { QuorumConfig } from '../scenario/world.ts'
import type { Clock } from './clock.ts'
import type { MessagePool } from './messages.ts'
import type { Network } from './network.ts'

export type QuorumContext = {
  /** The row of the run itself. */
  readonly firstRow: number
  readonly clock: Clock
  readonly writer: TraceWriter
  readonly chance: RandomSource
  readonly messages: MessagePool
  readonly network: Network
  readonly config: QuorumConfig
  readonly behaviour: QuorumBehavior
  /** The nodes' ids by index, ascending; and the indices of the voters. */
  readonly ids: readonly number[]
  readonly voters: readonly number[]
  /** checkQuorumTimeoutMs: one and a half fetch timeouts, as an int. */
  readonly checkQuorum: number
}
