// Puts together the lanes of the timeline, for the page, its images and the command.
//
// In a lab with time, each variant has a "picture": a lane for its result, one for each chosen timer, and one for its
// state. So if the user shortens a timeout from 30 s to 10 s, lengths and figures change, but no lane comes or goes. The
// options `allTimers` and `eachNode` only add lanes below those. A lab that counts steps has only its own lanes. In both
// cases, the lanes of the faults come on top. A lane group has the lanes of one variant.

import type { Lane, LaneGroup } from '../../../base/core/lanes/lane.ts'
import { cutLaneAt } from '../../../base/core/lanes/laneUntil.ts'
import type { EventIndex } from '../../../base/core/trace/trace.ts'
import type { Run } from '../run.ts'
import { isStepBased } from '../text/instantText.ts'
import { emptyFaultLane, faultLaneOf, ownFaultLaneOf } from './faultLane.ts'
import { nodeLanesOf } from './nodeLanes.ts'
import { pictureOf } from './picture.ts'
import { questionOf } from './pictureQuestion.ts'
import { keepEventIfKnownAt, shownUntilOf } from './shownUntil.ts'

export type TimelineChoice = {
  /** The indexes of the variants to draw. */
  readonly open: readonly (number | undefined)[]
  /** In a table of steps: adds the epoch and the ISR. */
  readonly allLanes?: boolean
  /** Adds the lab's other timers, with each inner timer below its outer one. */
  readonly allTimers?: boolean
  /** Draws only the faults and the timers with these ids, as an indented outline with their settings. */
  readonly nested?: readonly string[] | undefined
  /** The result is drawn above that outline. */
  readonly hasResult?: boolean
  /** Adds the state and the timers of each node. */
  readonly eachNode?: boolean
  /** The ids of the timers that decide the result, and are drawn in addition to the chosen ones. */
  readonly extraTimers?: readonly string[] | undefined
  /** The baseline run, which is the one before the user's edits. */
  readonly was?: Run | undefined
  /** For each variant, the time in ms up to which its lanes are filled: -1 for nothing, Infinity for all. */
  readonly shownUntil?: readonly number[] | undefined
  /** Draws all faults and steps despite `shownUntil`, because a learner needs them to predict the result. */
  readonly showsAllFaults?: boolean
}

export type TimelineLanes = {
  /** A group for each variant. One that is not drawn has no lanes. */
  readonly groups: readonly LaneGroup[]
  /** The lane of the faults that the drawn variants share. */
  readonly faults: Lane | undefined
}

/** A time before the start of the run, up to which there is nothing to draw. */
const BEFORE_START_MS = -1

/** Returns the lanes to draw. `labGroups` has the lanes that the lab has built for each variant. */
export function timelineLanesOf(run: Run, labGroups: readonly LaneGroup[], choice: TimelineChoice): TimelineLanes {
  const groups = chooseLanes(run, labGroups, choice)
  const baselineRun = isStepBased(run.scenario) ? undefined : choice.was
  const timeline = addFaultLanes(run, groups, baselineRun)
  return choice.shownUntil ? cutAtShownTimes(run, timeline, choice) : timeline
}

/** Returns the lanes of each variant, without those of the faults. */
function chooseLanes(run: Run, labGroups: readonly LaneGroup[], choice: TimelineChoice): LaneGroup[] {
  const { open, allTimers, nested, hasResult, eachNode, extraTimers, was, shownUntil } = choice
  if (isStepBased(run.scenario))
    return labGroups.map((group, variant) => (open.includes(variant) ? group : { ...group, lanes: [] }))

  // The question names the measure and the timers that the picture is about.
  const question = questionOf(run, labGroups)
  const pictures = pictureOf(run, labGroups, {
    variants: open,
    question,
    allTimers,
    nested,
    hasResult,
    extraTimers,
    was,
    shownUntil,
  })
  if (!eachNode) return pictures

  return pictures.map((picture, variant) => {
    if (!isDrawn(picture)) return picture
    const nodeLanes = nodeLanesOf(run, variant, picture, question.measure, shownUntilOf(run, shownUntil, variant))
    return { ...picture, lanes: [...picture.lanes, ...nodeLanes] }
  })
}

const isDrawn = (group: LaneGroup): boolean => group.lanes.length > 0

/** Adds the lane of the shared faults, and above each variant a lane for the faults that another variant lacks. */
function addFaultLanes(run: Run, groups: readonly LaneGroup[], baselineRun: Run | undefined): TimelineLanes {
  function buildOrKeepLane(buildLane: (source: Run) => Lane | undefined): Lane | undefined {
    const lane = buildLane(run)
    if (lane) return lane
    // If the user has removed a fault, an empty lane stays, so that the lanes below it do not move.
    const hasSameVariants = baselineRun !== undefined && baselineRun.traces.length === groups.length
    return hasSameVariants && buildLane(baselineRun) ? emptyFaultLane : undefined
  }

  const groupsWithFaults = groups.map((group, variant): LaneGroup => {
    const faultLane = buildOrKeepLane((source) => ownFaultLaneOf(source, groups, variant))
    if (!faultLane || !isDrawn(group)) return group
    // Its bars say what the lane is, so a narrow timeline needs no name for it.
    return { ...group, lanes: [{ ...faultLane, isBrief: true }, ...group.lanes] }
  })
  return { groups: groupsWithFaults, faults: buildOrKeepLane((source) => faultLaneOf(source, groups)) }
}

/** Cuts the lanes of each variant at its time in `shownUntil`. The shared faults end at the latest of those times. */
function cutAtShownTimes(run: Run, { groups, faults }: TimelineLanes, choice: TimelineChoice): TimelineLanes {
  const cutTimes = groups.map((group, variant) =>
    isDrawn(group) ? shownUntilOf(run, choice.shownUntil, variant) : BEFORE_START_MS,
  )

  function cutLane(lane: Lane, variant: number): Lane {
    const at = cutTimes[variant]
    // `pictureOf` has already cut the lanes of the result and of the timers.
    const isAlreadyCut = lane.result !== undefined || lane.timer !== undefined
    if (at === Infinity || isAlreadyCut) return lane
    if (choice.showsAllFaults && lane.id === emptyFaultLane.id) return lane

    // `step` is set only in a lab that counts steps. `knownEvent` keeps a mark from linking to an event that is still to
    // come.
    const { step } = groups[variant]
    const knownEvent = (event: EventIndex): EventIndex => keepEventIfKnownAt(run.traces[variant], event, at)
    return cutLaneAt(lane, { at, step, knownEvent })
  }

  const latestVariant = cutTimes.indexOf(Math.max(...cutTimes))
  return {
    groups: groups.map((group, variant) => ({ ...group, lanes: group.lanes.map((lane) => cutLane(lane, variant)) })),
    faults: faults && cutLane(faults, latestVariant),
  }
}
