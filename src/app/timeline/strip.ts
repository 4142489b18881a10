// The lanes of the strip below a cluster: the result of each variant, under the variant's name.

import { variantName } from '../../analysis/results/headline/variantNames.ts'
import { asOneRow } from '../../analysis/results/picture/shownLanes.ts'
import { type TimelineChoice, timelineLanesOf } from '../../analysis/results/picture/timelineLanes.ts'
import { hasSteps } from '../../analysis/results/steps/stepRun.ts'
import { stepsLaneOf } from '../../analysis/results/steps/stepsLane.ts'
import { isStepBased } from '../../analysis/results/text/instantText.ts'
import type { Lane } from '../../base/core/lanes/lane.ts'
import type { TimelineProps } from '../../drawing/timeline/Timeline.tsx'
import type { StoredRun } from '../state/state.ts'

type StripOptions = Pick<TimelineChoice, 'open' | 'was' | 'shownUntil'> & {
  /** The timers of the question have their lanes too. */
  readonly hasTimers?: boolean
  /** No headline says what is measured, so the lane does. */
  readonly namesMeasure?: boolean
  readonly isBrief: boolean
}

export function stripOf(
  run: StoredRun,
  { hasTimers, namesMeasure, isBrief, ...choice }: StripOptions,
): Pick<TimelineProps, 'groups' | 'faults'> {
  const all = run.variants.map(({ group }) => group)
  const eachNode = isStepBased(run.scenario)
  const { groups, faults } = timelineLanesOf(run, all, { ...choice, eachNode })
  // The names of later steps would tell what comes.
  const stepsLane = hasSteps(run) && !choice.shownUntil ? stepsLaneOf(run) : undefined
  return {
    faults: eachNode ? stepsLane : faults,
    groups: groups.map((group, variant) => {
      const name = variantName(run.scenario, variant)
      const nameOf = (lane: Lane): string =>
        !namesMeasure ? name : groups.length > 1 ? `${lane.name}: ${name}` : lane.name
      const named = (lane: Lane): Lane => ({ ...lane, name: nameOf(lane), about: '', ...(isBrief && { isBrief }) })
      const lanes = group.lanes.flatMap((lane) => {
        if (eachNode) return lane.role === 'summary' && !lane.kind ? named(asOneRow(lane)) : []
        return lane.kind === 'result' ? named(lane) : lane.bars || (hasTimers && lane.timer) ? lane : []
      })
      return { name, group: { ...group, lanes } }
    }),
  }
}
