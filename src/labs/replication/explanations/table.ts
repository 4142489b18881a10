// The written explanations of a partition's run, in the order in which they are tried.
//
// The measure that the headline starts with comes first. If it shows no problem, the line tells the worst other thing
// that happens, or else why the records are safe.

import {
  type DrawnRun,
  findExplanation,
  type WrittenExplanation,
} from '../../../analysis/results/explanations/table.ts'
import { ackedRecords } from '../results/recordOutcomes.ts'
import { type PartitionEntry, partitionFactsOf } from './facts.ts'
import * as failed from './failedWrites.ts'
import * as kept from './keptRecords.ts'
import * as lost from './losses.ts'

const losses: readonly PartitionEntry[] = [
  lost.lastInSyncReplicaLosesRecord,
  lost.lastKnownLeaderLosesRecord,
  lost.crashLosesRecord,
  lost.epochLookupTruncatesRecord,
  lost.watermarkTruncatesRecord,
  lost.producerDoesNotWait,
  lost.leaderDoesNotWait,
  lost.chosenUncleanElection,
  lost.leaderConfirmsAlone,
  lost.uncleanElectionLosesRecord,
  lost.leaderWaitsForSomeReplicas,
  lost.followerJoinsTooEarly,
  lost.newLeaderLacksRecord,
]

const blockedWrites: readonly PartitionEntry[] = [
  failed.tooFewReplicasRemain,
  failed.allBrokersAreDown,
  failed.restartedReplicaIsNotInSync,
  failed.partitionWaitsForInSyncReplica,
]

const unansweredWrites: readonly PartitionEntry[] = [failed.writeWaitsForLargerIsr, failed.writeWaitsForReplicas]

const writesStayBlocked: PartitionEntry = (facts) =>
  facts.blocked === undefined ? undefined : findExplanation(blockedWrites, facts)

const noWriteSucceeds: PartitionEntry = (facts) =>
  ackedRecords(facts.trace).length > 0
    ? undefined
    : findExplanation([...unansweredWrites, failed.writeFindsNoLeader], facts)

const entriesByMeasure: { readonly [measure: string]: readonly PartitionEntry[] | undefined } = {
  blocked: [writesStayBlocked],
  paused: blockedWrites,
  visible: [lost.readableRecordIsLost],
  rejected: [failed.leaderRejectsWrite, noWriteSucceeds, kept.leaderAcceptsWriteAlone, kept.leaderAcceptsEveryWrite],
  failed: [failed.writeFailsAfterAppend, failed.writeWaitsForLargerIsr, kept.writeWaitsInsteadOfFailing],
  leaderless: [failed.writeFindsNoLeader],
}

const entriesForAnyMeasure: readonly PartitionEntry[] = [
  ...losses,
  lost.noLeaderReceivesRecord,
  failed.leaderRejectsWrite,
  kept.electionSkipsLaggingFollower,
  kept.recordSurvivesSeveralElections,
  writesStayBlocked,
  failed.writeFailsAfterAppend,
  noWriteSucceeds,
  kept.eligibleReplicaIsElected,
  lost.readableRecordIsLost,
  ...blockedWrites,
  kept.noRecordIsSent,
  kept.leaderNeverChanges,
  ...unansweredWrites,
  kept.recordsComeAfterElection,
  kept.newLeaderHasRecords,
  kept.newLeaderIsDown,
]

export function explain({ trace, scenario, measure }: DrawnRun): WrittenExplanation | undefined {
  const table = [...(entriesByMeasure[measure] ?? []), ...entriesForAnyMeasure]
  return findExplanation(table, partitionFactsOf(trace, scenario, measure))
}
