// Explains why a write does not succeed: it is rejected, it fails, it finds no leader, or it is never acknowledged.

import { formatCount, formatList } from '../../../base/core/text/grammar.ts'
import { letterOf } from '../../../base/core/text/letter.ts'
import { eventsOfKind, fieldOf, hasKind, restFieldsOf, ruleOf, timeOf } from '../../../base/core/trace/trace.ts'
import { REPLICAS } from '../../../simulation/replication/brokerSet.ts'
import { STEP_MS } from '../../../simulation/replication/input/world.ts'
import * as kind from '../../../simulation/replication/trace/events.ts'
import { refusalCodes } from '../../../simulation/replication/trace/refusals.ts'
import { brokersDownAt, lastEventOfKind, restartedWithoutFetching } from '../results/history.ts'
import type { RecordOutcome } from '../results/recordOutcomes.ts'
import { isrBefore } from '../trace/isr.ts'
import { ELR, LAG_MAX, MIN_ISR, type PartitionEntry, type PartitionFacts, UNCLEAN } from './facts.ts'

const describeImpossibleMinIsr = (minIsr: number): string =>
  `min.insync.replicas=${minIsr} asks for more than the ${REPLICAS} replicas that the partition has, so the leader can never accept a write with acks=all.`

/** A release that does not reject every write with a larger value limits it to the number of replicas (Partition.effectiveMinIsr). */
function describeShrunkIsr(minIsr: number, record: number): string {
  if (minIsr > REPLICAS)
    return `This release limits min.insync.replicas=${minIsr} to the ${REPLICAS} replicas of the partition, and fewer than that are in sync after the leader has appended m${record}.`
  return `The number of in-sync replicas (ISR) falls below min.insync.replicas=${minIsr} after the leader has appended m${record}.`
}

export const leaderRejectsWrite: PartitionEntry = ({ trace, config, refused }) => {
  const event = refused.at(0)
  if (event === undefined) return undefined
  if (fieldOf(trace, event, 'minIsr') > REPLICAS)
    return { text: describeImpossibleMinIsr(config[MIN_ISR]), suspects: [MIN_ISR, 'acks'] }
  const isr = formatCount(restFieldsOf(trace, event).length, 'replica')
  return {
    text: `The set of in-sync replicas (ISR) has only ${isr}, fewer than min.insync.replicas=${config[MIN_ISR]}. So the leader rejects the write, and the producer knows that the record is not stored.`,
    suspects: [MIN_ISR, 'acks'],
  }
}

export const writeFailsAfterAppend: PartitionEntry = ({ config, records }) => {
  const record = records.find(({ failed }) => failed !== undefined)
  if (!record) return undefined
  return {
    text: `${describeShrunkIsr(config[MIN_ISR], record.id)} The producer gets an error, but m${record.id} stays in the log, so a retry without idempotence stores it twice.`,
    suspects: [MIN_ISR, 'acks'],
  }
}

export const writeFindsNoLeader: PartitionEntry = ({ leaderless }) => {
  if (leaderless.length === 0) return undefined
  return { text: 'Only the leader accepts writes, and no leader is running when the producer wants to send a record.' }
}

export const electionIsNotAllowed: PartitionEntry = ({ config, leaderless }) => {
  if (leaderless.length === 0 || config[UNCLEAN]) return undefined
  const text = 'No leader is running, and the controller is not allowed to elect an out-of-sync replica.'
  return { text, suspects: [UNCLEAN] }
}

export const noReplicaIsEligible: PartitionEntry = ({ behavior, leaderless }) => {
  if (leaderless.length === 0 || !behavior.eligibleLeaders) return undefined
  return {
    text: 'No leader is running. A replica that leaves the ISR can still be elected only if the ISR is then smaller than min.insync.replicas.',
    suspects: [MIN_ISR, ...ELR],
  }
}

/** Returns the settings that decide how many replicas a write needs. */
const listWriteLimits = ({ acks }: PartitionFacts['config']): string[] => (acks < 0 ? [MIN_ISR, 'acks'] : ['acks'])

export const tooFewReplicasRemain: PartitionEntry = ({ trace, config, blockedEvent: event }) => {
  if (event === undefined || fieldOf(trace, event, 'led') !== 1) return undefined
  const remaining = formatCount(restFieldsOf(trace, event).length, 'replica')
  if (config.acks >= 0)
    return {
      text: `With acks=${config.acks}, a write needs ${config.acks} in-sync replicas. The partition has only ${remaining} running, so writes cannot succeed.`,
      suspects: listWriteLimits(config),
    }
  const needed = fieldOf(trace, event, 'minIsr')
  if (needed > REPLICAS) return { text: describeImpossibleMinIsr(needed), suspects: listWriteLimits(config) }
  if (needed < config[MIN_ISR])
    return {
      text: `min.insync.replicas=${config[MIN_ISR]} asks for more replicas than the partition has, so a write needs all ${needed} replicas in sync. Only ${remaining} can be in sync from step ${timeOf(trace, event) / STEP_MS} on, so writes cannot succeed.`,
      suspects: listWriteLimits(config),
    }
  return {
    text: `With min.insync.replicas=${config[MIN_ISR]}, a write needs ${needed} in-sync replicas. Only ${remaining} can be in sync from step ${timeOf(trace, event) / STEP_MS} on, so writes cannot succeed.`,
    suspects: listWriteLimits(config),
  }
}

export const allBrokersAreDown: PartitionEntry = ({ trace, blockedEvent: event }) => {
  if (event === undefined || brokersDownAt(trace, event) < REPLICAS) return undefined
  return { text: 'All three brokers are down, so the partition has no leader that could accept a write.' }
}

export const restartedReplicaIsNotInSync: PartitionEntry = ({ trace, config, blockedEvent: event }) => {
  if (event === undefined || fieldOf(trace, event, 'led') === 1 || config[UNCLEAN]) return undefined
  const broker = restartedWithoutFetching(trace, event)
  if (broker === undefined) return undefined
  return {
    text: `${broker} has restarted, but it must fetch from a leader before it is in sync again. No in-sync replica is running and unclean election is off, so writes are blocked.`,
    suspects: [UNCLEAN],
  }
}

export const crashedReplicaIsElected: PartitionEntry = ({ trace, blockedEvent: event }) => {
  if (event === undefined || fieldOf(trace, event, 'led') === 1) return undefined
  const lastChange = eventsOfKind(trace, kind.ELECTED, kind.OFFLINE, kind.RESTARTED).at(-1)
  if (lastChange === undefined || !hasKind(trace, lastChange, kind.ELECTED)) return undefined
  if (fieldOf(trace, lastChange, 'up') === 1) return undefined
  return {
    text: 'No in-sync replica is running. The controller elects one of them anyway, because it has not noticed that crash yet. A leader that is down cannot accept writes.',
    suspects: [UNCLEAN],
  }
}

export const partitionWaitsForInSyncReplica: PartitionEntry = ({ trace, config, behavior, blockedEvent: event }) => {
  if (event === undefined || fieldOf(trace, event, 'led') === 1) return undefined
  if (config[UNCLEAN])
    return { text: 'No running replica can become the leader, so the partition does not accept writes.' }
  const hasRestarted = eventsOfKind(trace, kind.RESTARTED).some((restart) => restart > event)
  if (behavior.eligibleLeaders && hasRestarted)
    return {
      text: 'No replica that is known to have all committed records (the ISR and the eligible leader replicas) is running. A replica that is back from a crash can lack records, so the partition waits instead of electing it.',
      suspects: [UNCLEAN, ...ELR],
    }
  return {
    text: 'No in-sync replica is running, and unclean election is off. So the partition stops accepting writes, instead of electing a replica that may lack records.',
    suspects: [UNCLEAN],
  }
}

/** Returns the first record that the leader appends, but never answers. */
const findUnanswered = ({ records }: PartitionFacts): RecordOutcome | undefined =>
  records.find(({ acked, failed }) => acked === undefined && failed === undefined)

export const writeWaitsForLargerIsr: PartitionEntry = (facts) => {
  const { trace, config, behavior } = facts
  const record = findUnanswered(facts)
  if (!record || config.acks >= 0 || !behavior.watermarkNeedsMinIsr) return undefined
  const isrSize = isrBefore(trace, record.unknown ?? trace.eventCount).length
  if (isrSize >= Math.min(config[MIN_ISR], REPLICAS)) return undefined
  return {
    text: `${describeShrunkIsr(config[MIN_ISR], record.id)} The leader does not commit records while the ISR is that small, so m${record.id} is not acknowledged.`,
    suspects: [MIN_ISR, 'watermarkNeedsMinIsr'],
  }
}

/** Returns a sentence about followers that the steps remove from the ISR in vain, or an empty text. It starts with a space. */
function describeKeptFollowers({ trace, skipped }: PartitionFacts): string {
  const keptEvents = skipped.filter((event) => fieldOf(trace, event, 'why') === refusalCodes['caught up'])
  const followers = [...new Set(keptEvents.map((event) => letterOf(fieldOf(trace, event, 'broker'))))]
  if (followers.length === 0) return ''
  return ` That includes ${formatList(followers)}, because this release does not remove a follower that has the leader’s entire log.`
}

export const writeWaitsForReplicas: PartitionEntry = (facts) => {
  const { trace, config } = facts
  const record = findUnanswered(facts)
  if (!record) return undefined
  const { id, unknown } = record
  if (config.acks >= 0)
    return {
      text: `With acks=${config.acks}, the leader acknowledges the record m${id} only when it knows that ${config.acks} in-sync replicas have it. In these steps, m${id} is never acknowledged.`,
    }
  const rule = `With acks=all, the leader acknowledges the record m${id} only when every in-sync replica has confirmed it.${describeKeptFollowers(facts)}`
  if (unknown === undefined)
    return {
      text: `${rule} The write is still waiting for that when the steps end.`,
    }
  if (ruleOf(trace, unknown).id === 'leader-gone')
    return {
      text: `${rule} The leader crashes before that, so the producer gets no acknowledgment and can retry.`,
    }
  return {
    text: `${rule} The leader changes before that, so the producer gets an error and can retry.`,
  }
}

export const laggingFollowersCannotLead: PartitionEntry = ({ trace, blockedEvent: event }) => {
  if (event === undefined || lastEventOfKind(trace, kind.TOO_FAR_BEHIND, event) < 0) return undefined
  return {
    text: 'A follower leaves the ISR because it lags by too many records. After that, none of the running replicas can be elected, so writes are blocked.',
    suspects: LAG_MAX,
  }
}
