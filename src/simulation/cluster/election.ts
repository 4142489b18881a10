// Models      the controller's state of a partition, and how it changes with the ISR and the active brokers.
// Kafka       controller/PartitionChangeBuilder: electAnyLeader, maybePopulateTargetElr. With ZooKeeper: Election.
// Leaves out  reassignments.

import type { EventIndex } from '../../base/core/trace/trace.ts'
import type { ClusterConfig } from './input/world.ts'
import { NO_LEADER } from './trace/events.ts'
import * as rule from './trace/rules.ts'

export type PartitionState = {
  readonly leader: number
  readonly leaderEpoch: number
  readonly isr: readonly number[]
  /** The eligible leader replicas (KIP-966). */
  readonly elr: readonly number[]
  /** The latest leader, even if there is none now. */
  readonly lastLeader: number
  /** Its PARTITION event. It also serves as the partition epoch. */
  readonly event: EventIndex
}

export type LeaderChange = {
  readonly isr: readonly number[]
  /** A broker that has registered after an unclean shutdown. It may have lost records. */
  readonly unclean?: number | undefined
  isActive(broker: number): boolean
}

export type LeaderElection = Pick<PartitionState, 'leader' | 'isr' | 'elr'> & { readonly rule: number }

/** The leader, ISR and ELR after a change. `replicas` is the assignment. */
export function elect(
  before: PartitionState,
  replicas: readonly number[],
  change: LeaderChange,
  config: ClusterConfig,
  minIsr = config.minIsr,
): LeaderElection {
  const { isr, isActive } = change
  const keepsElr = config.hasElr && isr.length < Math.min(minIsr, replicas.length)
  const elr = keepsElr
    ? [...before.elr, ...before.isr].filter((each) => !isr.includes(each) && each !== change.unclean)
    : []
  const firstOf = (candidates: readonly number[]): number | undefined =>
    replicas.find((each) => candidates.includes(each) && isActive(each))
  const alone = (leader: number, why: number, rest: readonly number[] = []): LeaderElection => ({
    leader,
    isr: [leader],
    elr: rest,
    rule: why,
  })

  if (firstOf(isr.filter((each) => each === before.leader)) !== undefined)
    return { leader: before.leader, isr, elr, rule: rule.ISR_REMOVAL }
  const inSync = firstOf(isr)
  if (inSync !== undefined) return { leader: inSync, isr, elr, rule: rule.CLEAN_ELECTION }
  const eligible = isr.length === 0 ? firstOf(elr) : undefined
  if (eligible !== undefined)
    return alone(
      eligible,
      rule.ELR_ELECTION,
      elr.filter((each) => each !== eligible),
    )
  if (config.hasElr && isr.length + elr.length === 0 && isActive(before.lastLeader))
    return alone(before.lastLeader, rule.LAST_LEADER_ELECTION)
  const any = config.allowsUnclean ? firstOf(replicas) : undefined
  if (any !== undefined) return alone(any, rule.UNCLEAN_ELECTION)
  // Without ELR, the last member stays in the ISR.
  return { leader: NO_LEADER, isr: config.hasElr || isr.length > 0 ? isr : before.isr, elr, rule: rule.NO_CANDIDATE }
}
