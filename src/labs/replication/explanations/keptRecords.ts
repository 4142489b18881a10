// Explains why writes are accepted, and why no acknowledged record is lost.

import { type EventIndex, eventsOfKind, restFieldsOf, subjectAt } from '../../../base/core/trace/trace.ts'
import { REPLICAS } from '../../../simulation/replication/brokerSet.ts'
import * as kind from '../../../simulation/replication/trace/events.ts'
import { isUncleanElection, lastEventOfKind, lastEventOfRule } from '../results/history.ts'
import { ackedRecords } from '../results/recordOutcomes.ts'
import { isrBefore } from '../trace/isr.ts'
import { ELR, MIN_ISR, type PartitionEntry, type PartitionFacts } from './facts.ts'

export const noRecordIsSent: PartitionEntry = ({ records, refused, leaderless }) => {
  if (records.length + refused.length + leaderless.length > 0) return undefined
  return { text: 'The producer does not send a record in these steps, so there is nothing to reject or to lose.' }
}

export const leaderAcceptsWriteAlone: PartitionEntry = ({ trace, config }) => {
  const isAlone = (event: EventIndex): boolean => isrBefore(trace, event).length === 1
  if (config.acks >= 0 || !eventsOfKind(trace, kind.RECORD_APPENDED).some(isAlone)) return undefined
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
  if (config.acks < 0)
    return {
      text: `The ISR is large enough for min.insync.replicas=${config[MIN_ISR]} whenever a record arrives, so the leader has no reason to reject a write.`,
    }
  const accepts = `With acks=${config.acks}, the leader accepts a write however small the ISR is.`
  if (!behavior.watermarkNeedsMinIsr)
    return { text: `In this release, min.insync.replicas applies only to acks=all. ${accepts}` }
  if (config[MIN_ISR] === 1) return { text: accepts }
  return {
    text: `${accepts} But consumers cannot read it while the ISR is smaller than min.insync.replicas=${config[MIN_ISR]}.`,
  }
}

const WATERMARK_NEEDS_MIN_ISR =
  'Since KAFKA-15583, the leader does not commit records while the ISR is smaller than min.insync.replicas.'

export const writeWaitsInsteadOfFailing: PartitionEntry = ({ trace, config }) => {
  if (config.acks >= 0 || lastEventOfRule(trace, 'watermark-frozen') < 0) return undefined
  return {
    text: `${WATERMARK_NEEDS_MIN_ISR} So a write that is already in the log waits, instead of failing.`,
    suspects: ['watermarkNeedsMinIsr'],
  }
}

export const eligibleReplicaIsElected: PartitionEntry = ({ trace }) => {
  const event = lastEventOfRule(trace, 'elected-eligible')
  if (event < 0) return undefined
  const leader = subjectAt(trace, event).name
  return {
    text: `${leader} has every committed record when it leaves the ISR, and the ISR is then too small to commit more. So ${leader} is safe to elect (an eligible leader replica, ELR), and becomes the leader.`,
    suspects: ELR,
  }
}

export const followerMustReachEpoch: PartitionEntry = ({ trace }) => {
  const event = lastEventOfRule(trace, 'stays-out-of-epoch')
  if (event < 0) return undefined
  return {
    text: `Since KAFKA-7128, a follower joins the ISR only when it has all records that the leader had at its election. So ${subjectAt(trace, event).name} stays out while it may lack acknowledged records.`,
    suspects: ['join'],
  }
}

const followerMustReachWatermark: PartitionEntry = ({ trace }) => {
  const event = lastEventOfRule(trace, 'stays-out')
  if (event < 0) return undefined
  return {
    text: `A follower joins the ISR only when it has all committed records, however small its lag is. So ${subjectAt(trace, event).name} stays out while it lacks committed records.`,
  }
}

/** A follower that stays out of the ISR matters only if the controller later looks for a leader. */
export const electionSkipsLaggingFollower: PartitionEntry = (facts) => {
  const { trace } = facts
  const staysOutEvent = lastEventOfKind(trace, kind.STAYS_OUT)
  const electionEvent = Math.max(lastEventOfKind(trace, kind.ELECTED), lastEventOfKind(trace, kind.OFFLINE))
  if (staysOutEvent < 0 || electionEvent < staysOutEvent) return undefined
  return followerMustReachEpoch(facts) ?? followerMustReachWatermark(facts)
}

const followersTruncateByEpoch: PartitionEntry = ({ behavior }) => {
  if (behavior.truncation === 'high watermark') return undefined
  if (behavior.truncation === 'one epoch round')
    return {
      text: 'Since KIP-101, a follower asks the new leader where to truncate its log. It no longer removes every record that it does not know to be committed.',
      suspects: ['truncation'],
    }
  return {
    text: 'Since KIP-279, a follower truncates its log only where it differs from the new leader’s log. So it keeps the records that the leader has too.',
    suspects: ['truncation'],
  }
}

/** Truncation matters only if a replica follows one new leader, and is elected afterward. */
export const recordSurvivesSeveralElections: PartitionEntry = (facts) => {
  const { trace, config } = facts
  const firstAckedEvent = ackedRecords(trace).at(0)?.acked ?? trace.eventCount
  const elections = eventsOfKind(trace, kind.ELECTED).filter((event) => event > firstAckedEvent)
  const hasSeveralLeaders = new Set(elections.map((event) => subjectAt(trace, event).name)).size > 1
  if (config.acks >= 0 || !hasSeveralLeaders || !hasLeaderWithAllRecords(facts)) return undefined
  return followersTruncateByEpoch(facts)
}

export const leaderNeverChanges: PartitionEntry = ({ trace }) => {
  if (lastEventOfKind(trace, kind.ELECTED) >= 0) return undefined
  return {
    text: 'A record is lost if no replica has it, or if a replica that does not have it becomes the leader. Neither happens in these steps.',
  }
}

export const recordsComeAfterElection: PartitionEntry = ({ trace }) => {
  const firstAckedEvent = ackedRecords(trace).at(0)?.acked
  if (firstAckedEvent === undefined || firstAckedEvent < lastEventOfKind(trace, kind.ELECTED)) return undefined
  return {
    text: 'The leader changes before any write has succeeded, so the election cannot lose an acknowledged record.',
  }
}

/** Returns whether the last elected leader has each record that was acknowledged before its election. */
function hasLeaderWithAllRecords({ trace }: PartitionFacts): boolean {
  const event = lastEventOfKind(trace, kind.ELECTED)
  if (event < 0) return false
  const log = restFieldsOf(trace, event)
  return ackedRecords(trace).every(({ id, acked = 0 }) => acked > event || log.includes(id))
}

/** Returns whether the settings would have allowed the last election to lose a record. */
function isLastElectionRisky({ trace, config }: PartitionFacts): boolean {
  const event = lastEventOfKind(trace, kind.ELECTED)
  const waitsForAll = config.acks < 0 || config.acks >= REPLICAS
  return event >= 0 && (!waitsForAll || isUncleanElection(trace, event))
}

export const newLeaderHasRecords: PartitionEntry = (facts) => {
  const { trace } = facts
  if (!hasLeaderWithAllRecords(facts)) return undefined
  const leader = subjectAt(trace, lastEventOfKind(trace, kind.ELECTED)).name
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
  const event = lastEventOfKind(trace, kind.ELECTED)
  if (event < 0 || hasLeaderWithAllRecords(facts)) return undefined
  return {
    text: `The new leader ${subjectAt(trace, event).name} lacks an acknowledged record, but is itself down. Another replica still has the record, so it counts as lost only when a running leader lacks it.`,
  }
}

export const partitionStaysWritable: PartitionEntry = ({ blockedIntervals }) => {
  if (blockedIntervals.length > 0)
    return { text: 'Writes are blocked only until a leader runs again, with enough in-sync replicas for a write.' }
  return { text: 'After each step, a leader is running or can be elected, and enough replicas are left for a write.' }
}

export const noWriteFailsAfterAppend: PartitionEntry = () => ({
  text: 'With acks=all, a write can still fail after the leader has appended it. That does not happen in these steps.',
})
