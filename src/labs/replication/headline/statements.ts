// Which settings and behaviors act in a partition's run. The words come from the lab's explanations.

import type { Statement } from '../../../analysis/results/analysis.ts'
import { findExplanation } from '../../../analysis/results/explanations/table.ts'
import type { LabModel } from '../../../analysis/results/labModel.ts'
import { causeOf, type EventIndex, fieldOf } from '../../../base/core/trace/trace.ts'
import * as kind from '../../../simulation/replication/trace/events.ts'
import { MIN_ISR, type PartitionEntry, type PartitionFacts, partitionFactsOf, UNCLEAN } from '../explanations/facts.ts'
import * as failed from '../explanations/failedWrites.ts'
import * as kept from '../explanations/keptRecords.ts'
import * as lost from '../explanations/losses.ts'
import type { PartitionMeasure } from '../measures.ts'
import { isUncleanElection, lastEventOfKind } from '../results/history.ts'
import { ackedRecords } from '../results/recordOutcomes.ts'
import { listCountedEvents } from './readings.ts'

const ELR = 'eligible.leader.replicas.version'
const LAG_MAX = 'replica.lag.max.messages'

export const statements: LabModel['statements'] = (trace, scenario, measure) => {
  const facts = partitionFactsOf(trace, scenario, measure)
  const [event] = listCountedEvents(trace)[measure as PartitionMeasure]
  const own = event === undefined ? [] : [...aboutProblem(measure as PartitionMeasure, facts, event)]
  // The first statement also says what happens if no setting is its cause.
  return [
    ...own,
    ...aboutProtections(facts),
    ...own.slice(0, 1).map(({ text }) => ({ suspects: [], text })),
    ...(measure === 'lost' ? aboutSparedRecords(facts) : []),
    ...fromEntries(facts, [], kept.noRecordIsSent),
    { suspects: [], text: [describeAcks(facts.config.acks)] },
  ]
}

/** Returns a statement with the text of the first entry that fits, or none. */
function fromEntries(facts: PartitionFacts, suspects: readonly string[], ...entries: PartitionEntry[]): Statement[] {
  const explanation = findExplanation(entries, facts)
  return explanation ? [{ suspects, text: [explanation.text] }] : []
}

function* aboutProblem(measure: PartitionMeasure, facts: PartitionFacts, event: EventIndex): Generator<Statement> {
  const { trace } = facts
  switch (measure) {
    case 'lost':
      return yield* aboutLoss(facts)
    case 'blocked':
    case 'paused':
      return yield* aboutBlockedWrites(facts, event)
    case 'visible':
      yield* fromEntries(
        facts,
        isUncleanElection(trace, causeOf(trace, event)) ? [UNCLEAN] : [],
        lost.readableRecordIsLost,
      )
      // Such a record is usually lost for the same reason as an acknowledged one.
      return yield* aboutLoss(facts)
    case 'rejected':
      return yield* fromEntries(facts, [MIN_ISR, 'acks'], failed.leaderRejectsWrite)
    case 'failed':
      return yield* fromEntries(facts, [MIN_ISR, 'acks'], failed.writeFailsAfterAppend)
    case 'leaderless':
      return yield* aboutMissingLeader(facts)
    case 'acked':
  }
}

function* aboutMissingLeader(facts: PartitionFacts): Generator<Statement> {
  yield* fromEntries(facts, [], failed.writeFindsNoLeader)
  if (!facts.config[UNCLEAN])
    yield {
      suspects: [UNCLEAN],
      text: ['No leader is running, and the controller is not allowed to elect an out-of-sync replica.'],
    }
  if (facts.behavior.eligibleLeaders)
    yield {
      suspects: [MIN_ISR, ELR],
      text: [
        'No leader is running. A replica that leaves the ISR can still be elected only if the ISR is then smaller than min.insync.replicas.',
      ],
    }
}

function* aboutLoss(facts: PartitionFacts): Generator<Statement> {
  const { trace, loss } = facts
  if (!loss) return
  yield* fromEntries(
    facts,
    [ELR, 'eligibleLeaders'],
    lost.lastInSyncReplicaLosesRecord,
    lost.lastKnownLeaderLosesRecord,
    lost.crashLosesRecord,
  )
  yield* fromEntries(facts, ['truncation'], lost.epochLookupTruncatesRecord)
  yield* fromEntries(facts, ['truncation', 'fetch'], lost.watermarkTruncatesRecord)
  yield* fromEntries(facts, [UNCLEAN], lost.uncleanElectionLosesRecord)
  yield* fromEntries(facts, ['acks'], lost.producerDoesNotWait, lost.leaderDoesNotWait, lost.leaderWaitsForSomeReplicas)
  if (!loss.isUnclean && loss.removedBy === undefined)
    yield* fromEntries(facts, ['join'], lost.followerJoinsTooEarly, lost.newLeaderLacksRecord)
  if (lastEventOfKind(trace, kind.TOO_FAR_BEHIND, loss.ackedEvent) >= 0)
    yield* fromEntries(facts, [LAG_MAX, 'lagMaxMessages'], lost.smallIsrConfirmsRecord, lost.newLeaderLacksRecord)
  yield* fromEntries(facts, [MIN_ISR], lost.leaderConfirmsAlone, lost.smallIsrConfirmsRecord)
}

function* aboutBlockedWrites(facts: PartitionFacts, event: EventIndex): Generator<Statement> {
  const { trace, config } = facts
  if (fieldOf(trace, event, 'led') === 1)
    return yield* fromEntries(facts, [config.acks < 0 ? MIN_ISR : 'acks', 'acks'], failed.tooFewReplicasRemain)
  if (config[UNCLEAN]) yield* fromEntries(facts, [], failed.allBrokersAreDown, failed.partitionWaitsForInSyncReplica)
  else {
    yield* fromEntries(facts, [], failed.allBrokersAreDown)
    yield* fromEntries(facts, [UNCLEAN], failed.restartedReplicaIsNotInSync, failed.partitionWaitsForInSyncReplica)
  }
  yield* fromEntries(facts, [LAG_MAX, 'lagMaxMessages'], failed.laggingFollowersCannotLead)
}

/** Yields what a newer release does differently in this run. */
function* aboutProtections(facts: PartitionFacts): Generator<Statement> {
  yield* fromEntries(facts, [ELR, 'eligibleLeaders'], kept.eligibleReplicaIsElected)
  yield* fromEntries(facts, ['join'], kept.followerMustReachEpoch)
  yield* fromEntries(facts, ['truncation'], kept.followersTruncateByEpoch)
  if (facts.behavior.watermarkNeedsMinIsr)
    yield { suspects: ['watermarkNeedsMinIsr'], text: [kept.WATERMARK_NEEDS_MIN_ISR] }
}

/** Returns why no acknowledged record is lost, if the steps decide that and not the settings. */
function aboutSparedRecords(facts: PartitionFacts): Statement[] {
  if (facts.loss || ackedRecords(facts.trace).length === 0) return []
  if (kept.isLastElectionRisky(facts)) return fromEntries(facts, [], kept.newLeaderHasRecords, kept.newLeaderIsDown)
  return fromEntries(facts, [], kept.leaderNeverChanges)
}

function describeAcks(acks: number): string {
  if (acks === 0) return 'With acks=0, the producer does not wait for a response.'
  if (acks === 1) return 'With acks=1, the leader acknowledges a record without waiting for the followers.'
  if (acks < 0) return 'With acks=all, the leader waits until all in-sync replicas have a record.'
  return `With acks=${acks}, the leader waits until ${acks} in-sync replicas have a record.`
}
