// Describes where real brokers ended differently from the model. The text is shown next to the result.

import type { RichTextPart } from '../../../core/text/richText.ts'
import type { Scenario } from '../../../scenario/scenario.ts'
import { coversSchedule, realRunsOfVariant, realStepCount } from './realBrokers.ts'
import type { RealRun } from './realRun.ts'

/**
 * Describes the real runs of a variant's full schedule that had a different outcome, and any that elected a different
 * leader.
 */
export function describeRealDifferences(scenario: Scenario, variant: number): RichTextPart[][] {
  const { workload } = scenario.world
  if (workload.kind !== 'replication') return []
  return realRunsOfVariant(scenario, variant).flatMap((run) => {
    const ends = coversSchedule(run, workload.schedule) ? differingOutcomes(run) : []
    if (ends.length > 0) return [[`real Kafka ${run.release} ${ends.join(' and ')} here`]]
    return run.leads === undefined
      ? []
      : [[`real Kafka ${run.release}${realDifferenceSuffix(run)}, at step ${realStepCount(run)}`]]
  })
}

/** How a real run differed from the model, as text that follows its release number: `: ELR = BC, B leads`. */
export function realDifferenceSuffix({ differs = [], eligible, leads }: RealRun): string {
  if (differs.some((what) => what !== 'steps')) return ' differs'
  const others = [...(eligible ? [`ELR = ${eligible}`] : []), ...(leads ? [`${leads} leads`] : [])]
  return others.length > 0 ? `: ${others.join(', ')}` : ' ends the same, by other steps'
}

function differingOutcomes({ differs = [], loss, blocked }: RealRun): string[] {
  return [
    ...(differs.includes('loss') ? [loss ? 'loses a record' : 'loses nothing'] : []),
    ...(differs.includes('blocked') ? [blocked ? 'stays blocked' : 'goes on'] : []),
  ]
}
