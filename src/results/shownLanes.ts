// The lanes to draw. Compared variants are open and the others show their summary lane. A selected event opens the
// variant and the lane that it is in.

import { innerLanesOf } from '../core/lanes/innerLanes.ts'
import type { LaneGroup } from '../core/lanes/lane.ts'
import { selectLanes } from '../core/lanes/selectLanes.ts'
import type { Compared, EventRef } from './result.ts'

/** The id of the expanded lane and the index of the first inner lane shown. */
export type ExpandedLane = { readonly lane: string; readonly first: number }

/** A variant that was opened to show a selected event, and the ids of the detail lanes that this needed. */
export type Revealed = { readonly variant: number; readonly lanes: readonly string[] }

type LaneChoice = {
  readonly compared: Compared
  readonly allLanes: boolean
  readonly revealed: readonly Revealed[]
  readonly opened: ExpandedLane | undefined
}

/** The visible lanes of a variant. `group` has all its lanes. */
export function shownLanes(
  group: LaneGroup,
  { compared, allLanes, revealed, opened }: LaneChoice,
  variant: number,
): LaneGroup {
  const own = revealed.filter((each) => each.variant === variant)
  if (own.length === 0 && !compared.includes(variant)) return selectLanes(group, 'summary')
  const shown = selectLanes(
    group,
    allLanes ? 'all' : 'main',
    own.flatMap(({ lanes }) => lanes),
  )
  return opened ? withInnerLanes(shown, opened) : shown
}

function withInnerLanes(group: LaneGroup, { lane, first }: ExpandedLane): LaneGroup {
  const lanes = group.lanes.flatMap((each) => (each.id === lane ? [each, ...innerLanesOf(each, first)] : [each]))
  return { ...group, lanes }
}

/** Adds what must be opened to show an event. Returns `choice.revealed` itself if nothing is hidden. */
export function withRevealed(group: LaneGroup, choice: LaneChoice, { variant, row }: EventRef): readonly Revealed[] {
  const { compared, revealed } = choice
  if (lanesWithEvent(shownLanes(group, choice, variant), row).length > 0) return revealed
  const lanes = lanesWithEvent(selectLanes(group, 'main'), row).length > 0 ? [] : lanesWithEvent(group, row)
  const isOpen = compared.includes(variant) || revealed.some((each) => each.variant === variant)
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
