// Chooses the lanes of the strip, which is the small timeline below the picture of a cluster. It has the faults, and the
// result of each variant under the variant's name. For example, a lane that the full timeline calls "Writes stop" is called
// "Kafka 3.9" here, because the headline already says what is measured.
//
// A lab that counts steps instead of time has no such lane. Its strip has the list of steps, and each variant's summary.

import { variantName } from '../../analysis/results/headline/variantNames.ts'
import { type TimelineChoice, timelineLanesOf } from '../../analysis/results/picture/timelineLanes.ts'
import { hasSteps } from '../../analysis/results/steps/stepRun.ts'
import { stepsLaneOf } from '../../analysis/results/steps/stepsLane.ts'
import { isStepBased } from '../../analysis/results/text/instantText.ts'
import type { Lane } from '../../base/core/lanes/lane.ts'
import type { TimelineProps } from '../../drawing/timeline/Timeline.tsx'
import type { StoredRun } from '../state/state.ts'

/** `open` has the variants to draw, `was` is the baseline run, and `shownUntil` hides what comes after a time. */
type StripOptions = Pick<TimelineChoice, 'open' | 'was' | 'shownUntil'> & {
  /** The timers that the full timeline shows keep their lanes too. */
  readonly hasTimers?: boolean
  /** No headline says what is measured, so the name of the lane does. */
  readonly namesMeasure?: boolean
  /** The lanes of the results are lower, because they have no room for labels. */
  readonly isBrief: boolean
}

/** Returns the lane of the faults, and a group of lanes for each variant. */
export function buildStrip(run: StoredRun, options: StripOptions): Pick<TimelineProps, 'groups' | 'faults'> {
  const { hasTimers, namesMeasure, isBrief, ...choice } = options
  const countsSteps = isStepBased(run.scenario)
  // A group is the lanes of one variant. This takes the lanes of the full timeline, and filters them below.
  const simulatedGroups = run.variants.map(({ group }) => group)
  const timeline = timelineLanesOf(run, simulatedGroups, choice)

  const chooseName = (lane: Lane, nameOfVariant: string): string => {
    if (!namesMeasure) return nameOfVariant
    return timeline.groups.length > 1 ? `${lane.name}: ${nameOfVariant}` : lane.name
  }
  const rename = (lane: Lane, nameOfVariant: string): Lane => {
    // `about` is the lane's subtitle.
    const renamed = { ...lane, name: chooseName(lane, nameOfVariant), about: '' }
    // The name of a measure has room in the column, as in the full timeline. That of a variant can have any length.
    return isBrief && renamed.name !== lane.name ? { ...renamed, isBrief } : renamed
  }

  const groups = timeline.groups.map((group, variant) => {
    const name = variantName(run.scenario, variant)
    const lanes: Lane[] = []
    for (const lane of group.lanes) {
      if (countsSteps) {
        if (!hasFaults(lane)) lanes.push(rename(lane, name))
      } else if (lane.kind === 'result') {
        lanes.push(rename(lane, name))
      } else if (hasFaults(lane) || (hasTimers && lane.timer)) {
        lanes.push(lane)
      }
    }
    return { name, group: { ...group, lanes } }
  })

  if (!countsSteps) return { faults: timeline.faults, groups }
  // While the future is hidden, the names of later steps would tell what comes.
  const showsSteps = hasSteps(run) && !choice.shownUntil
  return { faults: showsSteps ? stepsLaneOf(run) : undefined, groups }
}

/** A variant has its own lane of faults if it differs from the others in them. */
const hasFaults = (lane: Lane): boolean => lane.bars !== undefined
