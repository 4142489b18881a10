// Explains why writes are accepted, and why no acknowledged record is lost.

import { restFieldsOf, rowsOfKind, subjectAt } from '../../../base/core/trace/trace.ts'
import { REPLICAS } from '../../../simulation/replication/brokerSet.ts'
import * as kind from '../../../simulation/replication/trace/events.ts'
import { isUncleanElection, lastRowOfKind, lastRowOfRule } from '../results/history.ts'
import { ackedRecords } from '../results/recordOutcomes.ts'
import { isrBefore } from '../trace/isr.ts'
import { MIN_ISR, type PartitionEntry, type PartitionFacts } from './facts.ts'

export const noRecordIsSent: PartitionEntry = ({ records, refused, leaderless }) => {
  if (records.length + refused.length + leaderless.length > 0) return undefined
  return { text: 'The producer does not send a record in these steps, so there is nothing to reject or to lose.' }
}

export const leaderAcceptsWriteAlone: PartitionEntry = ({ trace, config }) => {
  const isAlone = (row: number): boolean => isrBefore(trace, row).length === 1
  if (config.acks >= 0 || !rowsOfKind(trace, kind.RECORD_APPENDED).some(isAlone)) return undefined
  return {
    text: 'The leader is the only in-sync replica, and this variant does not ask for more. So the leader accepts the write, although no other broker has the record.',
  }
}

export const leaderAcceptsEveryWrite: PartitionEntry = ({ config, behavior, records }) => {
  if (records.length === 0) return undefined
  if (!behavior.minInsyncReplicas)
    return {
      text: 'This release does not have min.insync.replicas, so the leader accepts a write however small the ISR is.',
    }
  if (config.acks >= 0)
    return {
      text: `min.insync.replicas applies only to acks=all. With acks=${config.acks}, the leader accepts a write however small the ISR is.`,
    }
  return {
    text: `The ISR is large enough for min.insync.replicas=${config[MIN_ISR]} whenever a record arrives, so the leader has no reason to reject a write.`,
  }
}

export const WATERMARK_NEEDS_MIN_ISR =
  'Since KAFKA-15583, the leader does not commit records while the ISR is smaller than min.insync.replicas.'

export const writeWaitsInsteadOfFailing: PartitionEntry = ({ trace, config }) => {
  if (config.acks >= 0 || lastRowOfRule(trace, 'watermark-frozen') < 0) return undefined
  return { text: `${WATERMARK_NEEDS_MIN_ISR} So a write that is already in the log waits, instead of failing.` }
}

export const eligibleReplicaIsElected: PartitionEntry = ({ trace }) => {
  const row = lastRowOfRule(trace, 'elected-eligible')
  if (row < 0) return undefined
  const leader = subjectAt(trace, row).name
  return {
    text: `${leader} has every committed record when it leaves the ISR, and the ISR is then too small to commit more. So ${leader} is safe to elect (an eligible leader replica, ELR), and becomes the leader.`,
  }
}

export const followerMustReachEpoch: PartitionEntry = ({ trace }) => {
  const row = lastRowOfRule(trace, 'stays-out-of-epoch')
  if (row < 0) return undefined
  return {
    text: `Since KAFKA-7128, a follower joins the ISR only when it has all records that the leader had at its election. So ${subjectAt(trace, row).name} stays out while it may lack acknowledged records.`,
  }
}

const followerMustReachWatermark: PartitionEntry = ({ trace }) => {
  const row = lastRowOfRule(trace, 'stays-out')
  if (row < 0) return undefined
  return {
    text: `A follower joins the ISR only when it has all committed records, however small its lag is. So ${subjectAt(trace, row).name} stays out while it lacks committed records.`,
  }
}

/** A follower that stays out of the ISR matters only if the controller later looks for a leader. */
export const electionSkipsLaggingFollower: PartitionEntry = (facts) => {
  const { trace } = facts
  const staysOutRow = lastRowOfKind(trace, kind.STAYS_OUT)
  const electionRow = Math.max(lastRowOfKind(trace, kind.ELECTED), lastRowOfKind(trace, kind.OFFLINE))
  if (staysOutRow < 0 || electionRow < staysOutRow) return undefined
  return followerMustReachEpoch(facts) ?? followerMustReachWatermark(facts)
}

export const followersTruncateByEpoch: PartitionEntry = ({ behavior }) => {
  if (behavior.truncation === 'high watermark') return undefined
  if (behavior.truncation === 'one epoch round')
    return {
      text: 'Since KIP-101, a follower asks the new leader where to truncate its log. It no longer removes every record that it does not know to be committed.',
    }
  return {
    text: 'Since KIP-279, a follower truncates its log only where it differs from the new leader’s log. So it keeps the records that the leader has too.',
  }
}

/** Truncation matters only if a replica follows one new leader, and is elected afterward. */
export const recordSurvivesSeveralElections: PartitionEntry = (facts) => {
  const { trace, config } = facts
  const firstAckedRow = ackedRecords(trace).at(0)?.acked ?? trace.rows
  const elections = rowsOfKind(trace, kind.ELECTED).filter((row) => row > firstAckedRow)
  const hasSeveralLeaders = new Set(elections.map((row) => subjectAt(trace, row).name)).size > 1
  if (config.acks >= 0 || !hasSeveralLeaders || !hasLeaderWithAllRecords(facts)) return undefined
  return followersTruncateByEpoch(facts)
}

export const leaderNeverChanges: PartitionEntry = ({ trace }) => {
  if (lastRowOfKind(trace, kind.ELECTED) >= 0) return undefined
  return {
    text: 'A record is lost only when a replica that does not have it becomes the leader. No new leader is elected in these steps.',
  }
}

export const recordsComeAfterElection: PartitionEntry = ({ trace }) => {
  const firstAckedRow = ackedRecords(trace).at(0)?.acked
  if (firstAckedRow === undefined || firstAckedRow < lastRowOfKind(trace, kind.ELECTED)) return undefined
  return {
    text: 'The leader changes before any write has succeeded, so the election cannot lose an acknowledged record.',
  }
}

/** Returns whether the last elected leader has each record that was acknowledged before its election. */
function hasLeaderWithAllRecords({ trace }: PartitionFacts): boolean {
  const row = lastRowOfKind(trace, kind.ELECTED)
  if (row < 0) return false
  const log = restFieldsOf(trace, row)
  return ackedRecords(trace).every(({ id, acked = 0 }) => acked > row || log.includes(id))
}

/** Returns whether the settings would have allowed the last election to lose a record. */
export function isLastElectionRisky({ trace, config }: PartitionFacts): boolean {
  const row = lastRowOfKind(trace, kind.ELECTED)
  const waitsForAll = config.acks < 0 || config.acks >= REPLICAS
  return row >= 0 && (!waitsForAll || isUncleanElection(trace, row))
}

export const newLeaderHasRecords: PartitionEntry = (facts) => {
  const { trace } = facts
  if (!hasLeaderWithAllRecords(facts)) return undefined
  const leader = subjectAt(trace, lastRowOfKind(trace, kind.ELECTED)).name
  if (isLastElectionRisky(facts))
    return {
      text: `The settings would allow a loss, and only the order of the steps prevents it. The new leader ${leader} happens to have every acknowledged record.`,
    }
  return {
    text: `The leader acknowledges a record only when every in-sync replica has it. So ${leader} has every acknowledged record when it becomes the leader.`,
  }
}

export const newLeaderIsDown: PartitionEntry = (facts) => {
  const { trace } = facts
  const row = lastRowOfKind(trace, kind.ELECTED)
  if (row < 0 || hasLeaderWithAllRecords(facts)) return undefined
  return {
    text: `The new leader ${subjectAt(trace, row).name} lacks an acknowledged record, but is itself down. The record counts as lost only when a running leader lacks it.`,
  }
}
