// Explains why a new leader lacks a record that was acknowledged, or that consumers could read.

import { formatCount } from '../../../base/core/text/grammar.ts'
import { letterOf } from '../../../base/core/text/letter.ts'
import { causeOf, type EventIndex, eventsOfKind, fieldOf, ruleOf, subjectAt } from '../../../base/core/trace/trace.ts'
import { REPLICAS } from '../../../simulation/replication/brokerSet.ts'
import * as kind from '../../../simulation/replication/trace/events.ts'
import {
  effectiveRule,
  isLastCopyLoss,
  isUncleanElection,
  lastEventOfKind,
  wasFetchedBefore,
} from '../results/history.ts'
import { isrBefore } from '../trace/isr.ts'
import { ELR, LAG_MAX, MIN_ISR, type PartitionEntry, type PartitionFacts, UNCLEAN } from './facts.ts'

export const noLeaderReceivesRecord: PartitionEntry = ({ trace }) => {
  const event = eventsOfKind(trace, kind.SENT_TO_NOBODY).at(0)
  if (event === undefined) return undefined
  return {
    text: `With acks=0, the producer does not wait for a response. So it does not notice that no leader is running when it sends m${fieldOf(trace, event, 'record')}.`,
    suspects: ['acks'],
  }
}

export const lastCopyIsLost: PartitionEntry = ({ trace, loss }) => {
  if (!loss || !isLastCopyLoss(trace, loss.lostEvent)) return undefined
  const { id, leader, removedBy } = loss
  const removal =
    removedBy === 'log-lost'
      ? `Kafka does not flush each record to disk, so ${leader} loses m${id} in its crash.`
      : `${leader} removes m${id} from its log.`
  return {
    text: `${removal} That was the last copy, so no election can bring it back.`,
    suspects: ['acks', MIN_ISR],
  }
}

export const lastInSyncReplicaLosesRecord: PartitionEntry = ({ trace, loss }) => {
  if (loss?.removedBy !== 'log-lost' || loss.isUnclean) return undefined
  const { id, leader, electionEvent } = loss
  const isr = isrBefore(trace, electionEvent)
  if (isr.length !== 1 || letterOf(isr[0]) !== leader) return undefined
  return {
    text: `Kafka does not flush each record to disk, so ${leader} loses m${id} in its crash. ${leader} is the last in-sync replica, so the controller still elects it when it is back.`,
    suspects: ELR,
  }
}

export const lastKnownLeaderLosesRecord: PartitionEntry = ({ trace, loss }) => {
  if (loss?.removedBy !== 'log-lost') return undefined
  if (effectiveRule(trace, loss.electionEvent).id !== 'elected-last-known') return undefined
  const { id, leader } = loss
  return {
    text: `Kafka does not flush each record to disk, so ${leader} loses m${id} in its crash. Neither an in-sync replica nor another safe (eligible) replica is left, so the controller elects its last known leader, ${leader}.`,
    suspects: ELR,
  }
}

export const crashLosesRecord: PartitionEntry = ({ loss }) => {
  if (loss?.removedBy !== 'log-lost') return undefined
  const { id, leader } = loss
  return {
    text: `Kafka does not flush each record to disk, so ${leader} loses m${id} in its crash. ${leader} later becomes the leader without m${id}.`,
    suspects: ELR,
  }
}

export const epochLookupTruncatesRecord: PartitionEntry = ({ loss }) => {
  if (loss?.removedBy !== 'cut-to-epoch-end') return undefined
  const { id, leader } = loss
  return {
    text: `Before KIP-279, a follower asks the leader only once where to truncate its log, and can remove too much. ${leader} removes m${id} that way, and then becomes the leader.`,
    suspects: ['truncation'],
  }
}

export const watermarkTruncatesRecord: PartitionEntry = ({ loss }) => {
  if (loss?.removedBy !== 'cut-to-watermark') return undefined
  const { id, leader } = loss
  return {
    text: `Before KIP-101, a follower removes all records that it does not know to be committed, and it learns of each commit late. ${leader} removes m${id} that way, and then becomes the leader.`,
    suspects: ['truncation', 'fetch'],
  }
}

export const producerDoesNotWait: PartitionEntry = ({ config, loss }) => {
  if (!loss || config.acks !== 0) return undefined
  const { id, leader } = loss
  return {
    text: `With acks=0, the producer treats the record m${id} as sent without waiting for any broker. ${leader} then becomes the leader without m${id}.`,
    suspects: ['acks'],
  }
}

/** With acks=1 and an unclean election, neither setting alone explains the loss. */
export const uncleanElectionLosesEarlyRecord: PartitionEntry = ({ config, loss }) => {
  if (!loss?.isUnclean || config.acks !== 1) return undefined
  const { id, leader } = loss
  return {
    text: `Only the leader has the record m${id} when it acknowledges it. Unclean election then lets ${leader} become the leader, although it is out of sync and does not have m${id}.`,
    suspects: [UNCLEAN, 'acks'],
  }
}

export const leaderDoesNotWait: PartitionEntry = ({ config, loss }) => {
  if (!loss || config.acks !== 1) return undefined
  const { id, leader } = loss
  return {
    text: `With acks=1, the leader acknowledges the record m${id} before any follower has it. ${leader} then becomes the leader without m${id}.`,
    suspects: ['acks'],
  }
}

export const leaderWaitsForSomeReplicas: PartitionEntry = ({ config, loss }) => {
  if (!loss || config.acks < 2) return undefined
  const { id, leader } = loss
  return {
    text: `With acks=${config.acks}, the leader acknowledges the record m${id} when ${config.acks} replicas have it. The controller does not compare logs, so it elects ${leader}, which does not have m${id}.`,
    suspects: ['acks'],
  }
}

/** Returns whether `acks=all` has acknowledged the lost record while only the leader had it. */
function isConfirmedAlone({ trace, config, loss }: PartitionFacts): boolean {
  if (!loss || config.acks >= 0) return false
  return isrBefore(trace, loss.ackedEvent).length === 1 && !wasFetchedBefore(trace, loss.id, loss.ackedEvent)
}

export const leaderConfirmsAlone: PartitionEntry = (facts) => {
  if (!isConfirmedAlone(facts)) return undefined
  return {
    text: 'acks=all waits only for the replicas that are in sync. Both followers have fallen behind, so the leader confirms a write that no other broker has.',
    // That write is lost only if a broker without it may be elected.
    suspects: facts.loss?.isUnclean ? [UNCLEAN, MIN_ISR] : [MIN_ISR],
  }
}

/** The election is the subject if the variant has asked for it. */
export const chosenUncleanElection: PartitionEntry = (facts) =>
  facts.choosesElection ? uncleanElectionLosesRecord(facts) : undefined

export const uncleanElectionLosesRecord: PartitionEntry = ({ loss }) => {
  if (!loss?.isUnclean) return undefined
  const { id, leader } = loss
  return {
    text: `No in-sync replica is running, and unclean election is allowed. So the controller elects ${leader}, which is out of sync and does not have m${id}.`,
    suspects: [UNCLEAN],
  }
}

export const followerJoinsTooEarly: PartitionEntry = ({ trace, config, loss }) => {
  if (!loss || loss.isUnclean || config.acks >= 0) return undefined
  const { id, leader, ackedEvent, electionEvent } = loss
  const joinsWithoutRecord = (event: EventIndex): boolean =>
    ackedEvent < event &&
    event < electionEvent &&
    ruleOf(trace, event).id === 'joins' &&
    subjectAt(trace, event).name === leader
  if (loss.removedBy !== undefined || !eventsOfKind(trace, kind.IN_SYNC).some(joinsWithoutRecord)) return undefined
  return {
    text: `Before KAFKA-7128, a follower only needs the records that the leader knows to be committed, and a new leader may not know them all. So ${leader} joins the ISR without m${id}, and is then elected.`,
    suspects: ['join'],
  }
}

export const smallIsrConfirmsRecord: PartitionEntry = ({ trace, loss }) => {
  if (!loss) return undefined
  const isrSize = isrBefore(trace, loss.ackedEvent).length
  if (isrSize >= REPLICAS) return undefined
  const lagsByRecords = lastEventOfKind(trace, kind.TOO_FAR_BEHIND, loss.ackedEvent) >= 0
  const { id, leader } = loss
  return {
    text: `The ISR has only ${formatCount(isrSize, 'replica')} when m${id} is acknowledged. ${leader} later becomes the leader without m${id}.`,
    suspects: lagsByRecords ? [...LAG_MAX, MIN_ISR] : [MIN_ISR],
  }
}

export const newLeaderLacksRecord: PartitionEntry = ({ loss }) => {
  if (!loss) return undefined
  const { id, leader } = loss
  return {
    text: `The controller does not compare logs, so it elects ${leader}, which does not have m${id}. The leader’s log decides which records the partition has.`,
    suspects: ['join'],
  }
}

export const readableRecordIsLost: PartitionEntry = ({ trace, records }) => {
  const record = records.find(({ unseen }) => unseen !== undefined)
  if (record?.unseen === undefined) return undefined
  const leader = letterOf(fieldOf(trace, record.unseen, 'leader'))
  if (isUncleanElection(trace, causeOf(trace, record.unseen)))
    return {
      text: `Consumers could already read m${record.id}, although it was not acknowledged. An unclean election then makes ${leader} the leader, which does not have m${record.id}.`,
      suspects: [UNCLEAN],
    }
  return {
    text: `Consumers could already read m${record.id}, although it was not acknowledged. ${leader} then becomes the leader without m${record.id}.`,
  }
}
