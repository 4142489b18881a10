// The scenario types specific to a consumer group.

import type { Node } from '../../../scenario/scenario.ts'
import type { GroupBehavior } from '../behavior/behavior.ts'

declare module '../../../scenario/scenario.ts' {
  interface Workloads {
    readonly group: Group
  }
  interface Switches extends Partial<GroupBehavior> {}
}

/** A group that reads one topic. The nodes of the world are its consumers. */
export type Group = {
  readonly kind: 'group'
  /** 1 to 1000. */
  readonly partitions: number
  /** The time between 2 records of a partition: 1 to 3,600,000 ms. */
  readonly recordEvery: number
  /** How long the application processes a record: 0 to 3,600,000 ms. */
  readonly timePerRecord: number
  /** The records that wait in each partition at the start: up to 100,000,000. Absent if there are none. */
  readonly backlog?: number
  /** Absent if the application subscribes with a ConsumerRebalanceListener. */
  readonly rebalanceListener?: false
}

export const MAX_CONSUMERS = 200

export const defaultGroup: Group = { kind: 'group', partitions: 4, recordEvery: 100, timePerRecord: 1 }

/** The n-th consumer (1-based). */
export const defaultConsumerNode = (n: number): Node => ({ name: `consumer ${n}`, bootstrap: true, addresses: 1 })
