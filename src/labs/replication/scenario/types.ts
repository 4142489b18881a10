// What only scenarios about a replicated partition have.

import { letterOf } from '../../../core/text/letter.ts'
import type { Node } from '../../../scenario/scenario.ts'
import type { ReplicationBehavior } from '../behavior/behavior.ts'
import type { Assignment } from './world.ts'

declare module '../../../scenario/scenario.ts' {
  interface Workloads {
    readonly replication: Replication
  }
  interface Switches extends Partial<ReplicationBehavior> {}
}

/**
 * One partition on the brokers A, B and C, step by step, without a clock: A leads and all are in sync with empty logs. `order`: the
 * replicas as they are assigned, the preferred leader first. `schedule`: the steps, `p; f B; c A[h=0]` (partitionSteps.ts), the same for
 * every variant; one that is impossible in a variant is told there and skipped.
 */
export type Replication = {
  readonly kind: 'replication'
  readonly order: Assignment
  readonly schedule: string
}

/** A replica goes by its letter, from A. */
export const newReplica = (n: number): Node => ({ name: letterOf(n - 1), bootstrap: true, addresses: 1 })
