// Models      when the controller checks whether each partition is led by its preferred broker, the first of its replicas.
// Kafka       Since 4.0: QuorumController.registerElectPreferred. Before that: maybeScheduleNextBalancePartitionLeaders.
//             With ZooKeeper: KafkaController.processAutoPreferredReplicaLeaderElection.
// Leaves out  leader.imbalance.per.broker.percentage of ZooKeeper, and other topics, which can start the timer earlier.

import type { Context } from './context.ts'
import type { PartitionState } from './election.ts'
import { nextTick } from './input/phases.ts'

export class PreferredLeaderCheck {
  /** When the next check runs, in ms. It is Infinity while each partition has its preferred leader. */
  dueAt = Infinity
  /** The periodic checks count from here. */
  private activeSince: number

  constructor(
    private readonly context: Context,
    private readonly partitions: readonly PartitionState[],
    private readonly onCheck: () => void,
  ) {
    this.activeSince = -context.input.workload.controllerAge
  }

  /**
   * The earliest time in ms at which a check can run from `time` on, or Infinity if the checks are off. A steady run skips
   * the time until its end, and so the checks that would have moved nothing.
   */
  earliestFrom(time: number): number {
    const { leaderCheck } = this.context.input.config
    if (!leaderCheck || (time <= this.dueAt && this.dueAt < Infinity)) return this.dueAt
    if (this.dueAt < time) return nextTick(time - 1, this.dueAt, leaderCheck.interval)
    return leaderCheck.isPeriodic ? nextTick(time, this.activeSince, leaderCheck.interval) : time + leaderCheck.interval
  }

  /** Schedules a check if a partition lacks its preferred leader, and none is scheduled. */
  schedule(): void {
    const { assignments, input } = this.context
    if (!input.config.leaderCheck || this.dueAt < Infinity) return
    if (this.partitions.every(({ leader }, partition) => leader === assignments[partition][0])) return

    const dueAt = this.earliestFrom(this.context.now)
    this.dueAt = dueAt
    this.context.at(dueAt, () => {
      if (this.dueAt !== dueAt) return
      this.dueAt = Infinity
      this.onCheck()
      this.schedule()
    })
  }

  /** A newly elected controller starts the timer again. */
  restart(): void {
    this.activeSince = this.context.now
    this.dueAt = Infinity
    this.schedule()
  }
}
