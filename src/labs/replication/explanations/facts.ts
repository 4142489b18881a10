// Reads from the run of a partition what its explanations need.

import type { ExplanationEntry } from '../../../analysis/results/explanations/table.ts'
import { letterOf } from '../../../base/core/text/letter.ts'
import { causeOf, type EventIndex, fieldOf, ruleOf, type Trace } from '../../../base/core/trace/trace.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import type { ReplicationBehavior } from '../../../simulation/replication/input/behavior.ts'
import { effectiveBehavior, type PartitionConfig } from '../../../simulation/replication/input/world.ts'
import { findRecordRemoval, isUncleanElection } from '../results/history.ts'
import { lostRecords, type PartitionOutcomes, partitionOutcomes } from '../results/recordOutcomes.ts'
import { partitionSpecOf } from '../scenario/compile.ts'
import { replicationOf } from '../scenario/edit.ts'

export const MIN_ISR = 'min.insync.replicas'
export const UNCLEAN = 'unclean.leader.election.enable'

/** An acknowledged record that a new leader lacks. */
type Loss = {
  readonly id: number
  readonly ackedEvent: EventIndex
  readonly electionEvent: EventIndex
  /** The letter of the new leader. */
  readonly leader: string
  readonly isUnclean: boolean
  /** The id of the rule that took the record out of the new leader's log. Undefined if it never had the record. */
  readonly removedBy: string | undefined
}

export type PartitionFacts = PartitionOutcomes & {
  readonly trace: Trace
  /** The values that the simulation used. With `acks=all`, `acks` is negative. */
  readonly config: PartitionConfig
  readonly behavior: ReplicationBehavior
  /** The variant sets unclean.leader.election.enable itself, and does not leave it to its release. */
  readonly choosesElection: boolean
  /** The first lost record. */
  readonly loss: Loss | undefined
  /** The event from which writes are blocked: for good, or else until a broker is back. */
  readonly blockedEvent: EventIndex | undefined
}

export type PartitionEntry = ExplanationEntry<PartitionFacts>

/** Returns the facts of the first variant. If the measure is `paused`, they are about writes that are blocked for a while. */
export function partitionFactsOf(trace: Trace, scenario: Scenario, measure: string): PartitionFacts {
  const [variant] = scenario.variants
  const spec = partitionSpecOf(variant, replicationOf(scenario) ?? { order: 'ABC' })
  const outcomes = partitionOutcomes(trace)
  const firstBlockedEvent = outcomes.blockedIntervals.at(0)?.from
  return {
    ...outcomes,
    trace,
    config: spec.config,
    behavior: effectiveBehavior(spec),
    choosesElection: variant.config.topic?.[UNCLEAN] !== undefined,
    loss: findFirstLoss(trace),
    blockedEvent: measure === 'paused' ? firstBlockedEvent : (outcomes.blocked ?? firstBlockedEvent),
  }
}

function findFirstLoss(trace: Trace): Loss | undefined {
  const record = lostRecords(trace).at(0)
  if (!record) return undefined
  const electionEvent = causeOf(trace, record.lost)
  const removalEvent = findRecordRemoval(trace, record.lost, [record.id])
  return {
    id: record.id,
    ackedEvent: record.acked,
    electionEvent,
    leader: letterOf(fieldOf(trace, record.lost, 'leader')),
    isUnclean: isUncleanElection(trace, electionEvent),
    removedBy: removalEvent < 0 ? undefined : ruleOf(trace, removalEvent).id,
  }
}
