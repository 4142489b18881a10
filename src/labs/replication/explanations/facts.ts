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
/** Each of these is a setting with the switch that says whether a release has it. */
export const ELR = ['eligible.leader.replicas.version', 'eligibleLeaders']
export const LAG_MAX = ['replica.lag.max.messages', 'lagMaxMessages']

/** An acknowledged record that a new leader lacks. */
export type Loss = {
  readonly id: number
  readonly lostEvent: EventIndex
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
  readonly measure: string
  /** The lost record to explain. */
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
    measure,
    loss: listLosses(trace).at(0),
    blockedEvent: measure === 'paused' ? firstBlockedEvent : (outcomes.blocked ?? firstBlockedEvent),
  }
}

export function listLosses(trace: Trace): Loss[] {
  return lostRecords(trace).map(({ id, acked, lost }) => {
    const electionEvent = causeOf(trace, lost)
    const removalEvent = findRecordRemoval(trace, lost, [id])
    return {
      id,
      lostEvent: lost,
      ackedEvent: acked,
      electionEvent,
      leader: letterOf(fieldOf(trace, lost, 'leader')),
      isUnclean: isUncleanElection(trace, electionEvent),
      removedBy: removalEvent < 0 ? undefined : ruleOf(trace, removalEvent).id,
    }
  })
}
