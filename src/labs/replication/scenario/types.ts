// The scenario types that are specific to the replication lab.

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
 * One partition on brokers A, B and C, simulated in steps without a clock. Initially A is the leader, all replicas are
 * in sync and the logs are empty. `order` is the replica assignment, preferred leader first. `schedule` lists the steps
 * for all variants, such as `p; f B; c A[h=0]` (see schedule.ts). A variant reports and skips a step that is impossible
 * in it.
 */
export type Replication = {
  readonly kind: 'replication'
  readonly order: Assignment
  readonly schedule: string
}

/** Replicas are named by letter. Replica 1 is A. */
export const newReplica = (n: number): Node => ({ name: letterOf(n - 1), bootstrap: true, addresses: 1 })
