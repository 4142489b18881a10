// Describes where real brokers ended differently from the model. The text is shown next to the result.

import type { TextPiece } from '../../../base/core/text/richText.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { coversSchedule, realRunsOfVariant, realStepCount } from './realBrokers.ts'
import type { RealRun } from './realRun.ts'

/**
 * Describes the real runs of a variant's full schedule that had a different outcome, and any that elected a different
 * leader.
 */
export function describeRealDifferences(scenario: Scenario, variant: number): TextPiece[][] {
  const { workload } = scenario.world
  if (workload.kind !== 'replication') return []
  return realRunsOfVariant(scenario, variant).flatMap((run) => {
    const ends = coversSchedule(run, workload.schedule) ? differingOutcomes(run) : []
    if (ends.length > 0) return [[`Real Kafka ${run.release} ${ends.join(' and ')} with this schedule.`]]
    return run.leads === undefined ? [] : [[`${describeRealDifference(run)} at step ${realStepCount(run)}.`]]
  })
}

/** How a real run differed from the simulation, as a sentence without its period. */
export function describeRealDifference({ release, differs = [], eligible, leads }: RealRun): string {
  if (differs.some((what) => what !== 'steps')) return `Real Kafka ${release} has a different result`
  const facts = [
    ...(eligible ? [`has the ELR [${[...eligible].join(', ')}]`] : []),
    ...(leads ? [`elects ${leads}`] : []),
  ]
  return `Real Kafka ${release} ${facts.join(' and ') || 'reaches the same result through different states'}`
}

function differingOutcomes({ differs = [], loss, blocked }: RealRun): string[] {
  return [
    ...(differs.includes('loss') ? [loss ? 'loses a record' : 'loses nothing'] : []),
    ...(differs.includes('blocked') ? [blocked ? 'stays blocked' : 'accepts writes'] : []),
  ]
}
