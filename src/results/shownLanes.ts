// The lanes to draw. Open variants have the same lanes, and the others show 1 lane. A selected event opens the variant
// and the lane that it is in.

import { innerLanesOf } from '../core/lanes/innerLanes.ts'
import type { Lane, LaneGroup } from '../core/lanes/lane.ts'
import { selectLanes } from '../core/lanes/selectLanes.ts'
import type { EventRef } from './result.ts'

/** The id of the expanded lane and the index of the first inner lane shown. */
export type ExpandedLane = { readonly lane: string; readonly first: number }

/** A variant that was opened to show a selected event, and the ids of the detail lanes that this needed. */
export type Revealed = { readonly variant: number; readonly lanes: readonly string[] }

export type LaneChoice = {
  /** The indexes of the open variants. */
  readonly open: readonly (number | undefined)[]
  /** The id of the headline's measure. */
  readonly measure: string
  /** The minor lanes are left out. */
  readonly isTight?: boolean
  readonly allLanes: boolean
  readonly revealed: readonly Revealed[]
  readonly opened: ExpandedLane | undefined
}

const idsOf = (lanes: readonly Lane[]): string[] => lanes.map(({ id }) => id)

const drawsMeasure = ({ measures }: Lane, measure: string): boolean => measures?.includes(measure) ?? false

/** The lane that stands for a whole variant. */
function summaryLane(group: LaneGroup, measure: string): LaneGroup {
  const lane = group.lanes.find((each) => drawsMeasure(each, measure))
  return selectLanes(group, idsOf(lane ? [lane] : group.lanes.filter(({ role }) => role === 'summary')))
}

/** The ids of the lanes that play a part in any of the open variants. */
export function mainLaneIds(groups: readonly LaneGroup[], { open, revealed, measure, isTight }: LaneChoice): string[] {
  const isFolded = ({ role }: Lane): boolean => role === 'detail' || (role === 'minor' && isTight === true)
  const variants = [...open, ...revealed.map(({ variant }) => variant)]
  const lanes = groups.flatMap((group, variant) => (variants.includes(variant) ? group.lanes : []))
  // A lane that draws the measure makes the summary a minor lane.
  const hasMeasure = lanes.some((lane) => drawsMeasure(lane, measure))
  const isReplaced = ({ role }: Lane): boolean => role === 'summary' && hasMeasure && isTight === true
  return idsOf(lanes.filter((lane) => !(isFolded(lane) || isReplaced(lane)) || drawsMeasure(lane, measure)))
}

/** The visible lanes of each variant. `groups` has all lanes. */
export function shownLanes(groups: readonly LaneGroup[], choice: LaneChoice): LaneGroup[] {
  const { open, measure, allLanes, revealed, opened } = choice
  const main = mainLaneIds(groups, choice)
  return withEqualScales(groups).map((group, variant) => {
    const own = revealed.filter((each) => each.variant === variant)
    if (own.length === 0 && !open.includes(variant)) return summaryLane(group, measure)
    const detailed = allLanes ? idsOf(group.lanes) : own.flatMap(({ lanes }) => lanes)
    const first = group.lanes.filter((lane) => drawsMeasure(lane, measure))
    const rest = group.lanes.filter(({ id }) => main.includes(id) || detailed.includes(id))
    const shown = selectLanes(group, idsOf([...first, ...rest]), detailed)
    return opened ? withInnerLanes(shown, opened) : shown
  })
}

/** Gives the curves of all variants the scale of the highest one. */
function withEqualScales(groups: readonly LaneGroup[]): readonly LaneGroup[] {
  const curves = groups.flatMap(({ lanes }) => lanes.flatMap(({ tracks }) => tracks.filter(({ value }) => value)))
  if (curves.length < 2) return groups
  const full = Math.max(...curves.map((curve) => curve.full ?? 0))
  const scaled = (lane: Lane): Lane => ({
    ...lane,
    tracks: lane.tracks.map((track) => (track.value ? { ...track, full } : track)),
  })
  return groups.map((group) => ({ ...group, lanes: group.lanes.map(scaled) }))
}

function withInnerLanes(group: LaneGroup, { lane, first }: ExpandedLane): LaneGroup {
  const lanes = group.lanes.flatMap((each) => (each.id === lane ? [each, ...innerLanesOf(each, first)] : [each]))
  return { ...group, lanes }
}

/** Adds what must be opened to show an event. Returns `choice.revealed` itself if nothing is hidden. */
export function withRevealed(
  groups: readonly LaneGroup[],
  choice: LaneChoice,
  { variant, row }: EventRef,
): readonly Revealed[] {
  const { open, revealed } = choice
  const isShownWith = (some: readonly Revealed[]): boolean =>
    lanesWithEvent(shownLanes(groups, { ...choice, revealed: some })[variant], row).length > 0
  if (isShownWith(revealed)) return revealed
  const lanes = isShownWith([...revealed, { variant, lanes: [] }]) ? [] : lanesWithEvent(groups[variant], row)
  const isOpen = open.includes(variant) || revealed.some((each) => each.variant === variant)
  return isOpen && lanes.length === 0 ? revealed : [...revealed, { variant, lanes }]
}

/** The id of the first lane that draws an event, and for an arrow that of its destination. Empty if no lane draws it. */
function lanesWithEvent({ lanes }: LaneGroup, row: number): readonly string[] {
  for (const { id, tracks } of lanes) {
    const track = tracks.find((each) => each.row.includes(row) || each.arrival?.includes(row))
    if (track) return track.other === undefined ? [id] : [id, lanes[track.other].id]
  }
  return []
}
