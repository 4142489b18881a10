// The written explanations of a partition's run. Lost records are explained by their most frequent cause. The lists have
// the entries of a measure in the order in which they are tried: why it occurs, or else why it does not.

import { countedEpisode, type Episode } from '../../../analysis/results/explanations/makeup.ts'
import type { MeasureExplanations, PortionExplanations } from '../../../analysis/results/explanations/table.ts'
import {
  type ExplanationTable,
  findExplanation,
  firstOf,
  withConclusion,
} from '../../../analysis/results/explanations/table.ts'
import { timeOf } from '../../../base/core/trace/trace.ts'
import type { PartitionMeasure } from '../measures.ts'
import { ackedRecords } from '../results/recordOutcomes.ts'
import { type Loss, listLosses, type PartitionEntry, type PartitionFacts, partitionFactsOf } from './facts.ts'
import * as failed from './failedWrites.ts'
import * as kept from './keptRecords.ts'
import * as lost from './losses.ts'

type LossEpisode = Episode & { readonly loss: Loss }

const losses: readonly PartitionEntry[] = [
  lost.lastCopyIsLost,
  lost.lastInSyncReplicaLosesRecord,
  lost.lastKnownLeaderLosesRecord,
  lost.crashLosesRecord,
  lost.epochLookupTruncatesRecord,
  lost.watermarkTruncatesRecord,
  lost.producerDoesNotWait,
  lost.uncleanElectionLosesEarlyRecord,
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
  failed.crashedReplicaIsElected,
  failed.partitionWaitsForInSyncReplica,
]

const unansweredWrites: readonly PartitionEntry[] = [failed.writeWaitsForLargerIsr, failed.writeWaitsForReplicas]

const writesStayBlocked: PartitionEntry = (facts) =>
  facts.blocked === undefined ? undefined : findExplanation(blockedWrites, facts)

const noWriteSucceeds: PartitionEntry = (facts) =>
  ackedRecords(facts.trace).length > 0
    ? undefined
    : findExplanation([...unansweredWrites, failed.writeFindsNoLeader], facts)

/** Why no record is acknowledged, if none is. */
const nothingIsAcknowledged: PartitionEntry = (facts) =>
  ackedRecords(facts.trace).length > 0
    ? undefined
    : findExplanation(
        [failed.leaderRejectsWrite, failed.writeFailsAfterAppend, noWriteSucceeds, kept.noRecordIsSent],
        facts,
      )

/** The record that an election could have lost was never acknowledged. */
const recordOfCrashIsNotAcknowledged: PartitionEntry = (facts) =>
  facts.records.some(({ unknown }) => unknown !== undefined) ? findExplanation(unansweredWrites, facts) : undefined

/** What keeps records safe. A write that is refused, and a partition that waits for its last in-sync replica, do that too. */
const safeguards: readonly PartitionEntry[] = [
  lost.noLeaderReceivesRecord,
  nothingIsAcknowledged,
  failed.leaderRejectsWrite,
  kept.electionSkipsLaggingFollower,
  kept.recordSurvivesSeveralElections,
  kept.eligibleReplicaIsElected,
  failed.restartedReplicaIsNotInSync,
  failed.partitionWaitsForInSyncReplica,
  kept.leaderNeverChanges,
  recordOfCrashIsNotAcknowledged,
  kept.recordsComeAfterElection,
  kept.newLeaderHasRecords,
  kept.newLeaderIsDown,
]

const portionsOfLoss: PortionExplanations<PartitionFacts, LossEpisode> = {
  episodesOf: ({ trace }) =>
    listLosses(trace).map((loss) => {
      const mechanism = loss.removedBy ?? `election ${loss.electionEvent}`
      return { ...countedEpisode(mechanism, loss.lostEvent, timeOf(trace, loss.lostEvent)), loss }
    }),
  explain: (facts, { main }) => findExplanation(losses, { ...facts, loss: main.loss }),
  mention: (_, { main: { loss } }) => ({
    text: `The partition also loses m${loss.id} when ${loss.leader} is elected.`,
  }),
}

const staysWritable = firstOf(kept.eligibleReplicaIsElected, kept.partitionStaysWritable)
const writesNeverResume: PartitionEntry = (facts) =>
  withConclusion(writesStayBlocked(facts), 'That is no pause, because writes do not resume in these steps.')
const ofAcknowledgments = firstOf(...losses, ...safeguards)

const byMeasure: { readonly [measure in PartitionMeasure]: MeasureExplanations<PartitionFacts, LossEpisode> } = {
  lost: { portions: portionsOfLoss, absent: firstOf(...safeguards) },
  acked: { present: ofAcknowledgments, absent: ofAcknowledgments },
  blocked: { present: writesStayBlocked, absent: staysWritable },
  paused: { present: firstOf(...blockedWrites), absent: firstOf(writesNeverResume, staysWritable) },
  visible: { present: lost.readableRecordIsLost, absent: firstOf(...safeguards) },
  rejected: {
    present: failed.leaderRejectsWrite,
    absent: firstOf(noWriteSucceeds, kept.leaderAcceptsWriteAlone, kept.leaderAcceptsEveryWrite, kept.noRecordIsSent),
  },
  failed: {
    present: failed.writeFailsAfterAppend,
    absent: firstOf(
      failed.writeWaitsForLargerIsr,
      kept.writeWaitsInsteadOfFailing,
      nothingIsAcknowledged,
      kept.noWriteFailsAfterAppend,
    ),
  },
  leaderless: { present: failed.writeFindsNoLeader, absent: firstOf(kept.noRecordIsSent, kept.partitionStaysWritable) },
}

/** Several settings usually act in one loss, and another value of any of them can prevent it. */
const lossFactors: readonly PartitionEntry[] = [
  lost.crashLosesRecord,
  lost.epochLookupTruncatesRecord,
  lost.watermarkTruncatesRecord,
  lost.uncleanElectionLosesRecord,
  lost.producerDoesNotWait,
  lost.leaderDoesNotWait,
  lost.leaderWaitsForSomeReplicas,
  lost.followerJoinsTooEarly,
  lost.smallIsrConfirmsRecord,
]

const sideEntriesByMeasure: { readonly [measure: string]: readonly PartitionEntry[] | undefined } = {
  lost: lossFactors,
  visible: lossFactors,
  blocked: [failed.laggingFollowersCannotLead],
  paused: [failed.laggingFollowersCannotLead],
  leaderless: [failed.electionIsNotAllowed, failed.noReplicaIsEligible],
}

/** What a newer release does differently. */
const protections: readonly PartitionEntry[] = [kept.eligibleReplicaIsElected, kept.followerMustReachEpoch]

export const explanations: ExplanationTable<PartitionFacts, LossEpisode> = {
  factsOf: ({ trace, scenario, measure }) => partitionFactsOf(trace, scenario, measure),
  byMeasure,
  listSideReasons: (facts) =>
    [...(sideEntriesByMeasure[facts.measure] ?? []), ...protections].map((entry) => entry(facts)),
}
