// Builds the time strip below the cluster for a run whose future is hidden, as when the user breaks a running system. If
// the playhead is at 12 s, the strip shows the faults and the system's activities up to 12 s, and nothing after that.
//
// The strip grows in each frame of playback, and painting the canvas that often would be wasteful. So the lanes on the
// canvas are empty. A `PhaseLayer` above them draws the bars, which are called phases. For each row of a lane, it has a
// `PhaseRow`, which is a function that returns the phases within a range of time.
//
// The lane of the faults has one row for each of its tracks.

import { asHeading, variantName } from '../../analysis/results/headline/variantNames.ts'
import { emptyFaultLane, faultLaneOf, ownFaultLaneOf } from '../../analysis/results/picture/faultLane.ts'
import type { Compared } from '../../analysis/results/result.ts'
import type { Lane, LaneGroup } from '../../base/core/lanes/lane.ts'
import { type Phase, phasesWithin } from '../../drawing/cluster/live/phases.ts'
import type { LayerFactory } from '../../drawing/timeline/overlay/layer.ts'
import type { TimelineProps } from '../../drawing/timeline/Timeline.tsx'
import { clusterIn } from '../state/clusters.ts'
import { appState, type Range, type StoredRun } from '../state/state.ts'
import { hidesFuture, shownUntilIn } from '../state/view/hiddenFuture.ts'
import { cursorTime } from '../state/view/view.ts'
import { PhaseLayer, type PhaseRow } from './phaseLayer.ts'

type LiveStrip = Pick<TimelineProps, 'groups' | 'faults'> & { readonly layer: LayerFactory }

/**
 * Returns the strip for one or two compared variants. With `hasGrips`, the faults can be dragged. Their controls draw
 * them then, so the layer leaves them out.
 */
export function liveStripOf(run: StoredRun, compared: Compared, hasGrips: boolean): LiveStrip {
  const comparedVariants = compared.filter((variant) => variant !== undefined)
  // Each lane that is created below adds its rows to this map, which the layer reads.
  const rowsByLane = new Map<Lane, readonly PhaseRow[]>()

  function createActivityLanes(variant: number): Lane[] {
    const { activities } = clusterIn(run, variant)
    return activities.map((activity) => {
      const name = nameActivityLane(variant, activity.name, activities.length)
      const lane: Lane = { id: activity.name, name, about: '', labels: [], tracks: [] }
      rowsByLane.set(lane, [limitToPast([variant], (range) => phasesWithin(activity, range))])
      return lane
    })
  }

  function nameActivityLane(variant: number, activityName: string, activityCount: number): string {
    const isComparison = comparedVariants.length > 1
    if (!isComparison) return activityName
    const heading = asHeading(variantName(run.scenario, variant))
    return activityCount > 1 ? `${heading}: ${activityName}` : heading
  }

  function createFaultLane(usualLane: Lane, variants: readonly number[]): Lane {
    // The lane has no texts, because a screen reader would read the labels of future faults too.
    const { placeholder: _, ...withoutPlaceholder } = usualLane
    const lane: Lane = { ...withoutPlaceholder, labels: [], isBrief: true }
    // Even a lane without faults has one row, as its background.
    const tracks = lane.tracks.length > 0 ? [...lane.tracks.keys()] : [0]
    const rows = tracks.map((track) => {
      const findPhases: PhaseRow = hasGrips ? () => [] : (range) => findFaultPhases(lane, track, range)
      return limitToPast(variants, findPhases)
    })
    rowsByLane.set(lane, rows)
    return lane
  }

  // A group is the lanes of one variant. Each variant needs one, even if it is not drawn.
  const activityGroups: LaneGroup[] = run.variants.map((_, variant) => ({
    lanes: compared.includes(variant) ? createActivityLanes(variant) : [],
  }))
  const sharedFaults = faultLaneOf(run, activityGroups) ?? emptyFaultLane
  const faults = createFaultLane(sharedFaults, comparedVariants)

  const groups: LiveStrip['groups'] = activityGroups.map((activityGroup, variant) => {
    const lanes = [...activityGroup.lanes]
    // A variant that is drawn can also have faults of its own, in a lane above its activities.
    const variantFaults = lanes.length > 0 ? ownFaultLaneOf(run, activityGroups, variant) : undefined
    if (variantFaults) lanes.unshift(createFaultLane(variantFaults, [variant]))
    return { name: variantName(run.scenario, variant), group: { lanes, toScale: true } }
  })
  return { faults, groups, layer: (host) => new PhaseLayer(host, rowsByLane) }
}

/**
 * Returns a row that leaves out the future. It ends at the playhead while the future is hidden. A presentation can also
 * show each variant only up to some time (`shownUntilIn`), and the row then ends at the latest of those times.
 */
function limitToPast(variants: readonly number[], findPhases: PhaseRow): PhaseRow {
  return (visibleRange) => {
    const state = appState()
    const furthestVariantAt = Math.max(...variants.map((variant) => shownUntilIn(state, variant)))
    const runEndAt = state.run?.until ?? 0
    const presentAt = hidesFuture(state) ? cursorTime(state) : runEndAt
    const to = Math.min(visibleRange.to, furthestVariantAt, presentAt)
    if (to < visibleRange.from) return []
    return findPhases({ from: visibleRange.from, to })
  }
}

/** Returns the faults in one track of a lane, cut to a range. */
function findFaultPhases({ bars = [] }: Lane, track: number, range: Range): Phase[] {
  const phases: Phase[] = []
  for (const bar of bars) {
    const from = Math.max(bar.from, range.from)
    const to = Math.min(bar.to, range.to)
    if (bar.track === track && from <= to) phases.push({ from, to, tone: 'fault', labels: [bar.label] })
  }
  return phases
}
