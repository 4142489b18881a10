// Where real brokers came to another end than the model, in words beside the verdict.

import type { RichTextPart } from '../../../core/text/richText.ts'
import type { Scenario } from '../../../scenario/scenario.ts'
import { coversSchedule, realRunsOfVariant, realStepCount } from './realBrokers.ts'
import type { RealRun } from './realRun.ts'

/** What real brokers came to that took all steps of a variant, where that is not what its run says. */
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

/** How real brokers parted from the model, behind their release: `: ELR = BC, B leads`. */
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
