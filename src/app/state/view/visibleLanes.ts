// The lanes to draw. Compared variants are open and the others show their summary lane. A selected event opens the
// variant and the lane that it is in.

import { innerLanesOf } from '../../../core/lanes/innerLanes.ts'
import type { LaneGroup } from '../../../core/lanes/lane.ts'
import { selectLanes } from '../../../core/lanes/selectLanes.ts'
import { comparedIn } from '../results.ts'
import type { AppState, EventRef, ExpandedLane, Revealed, Run } from '../state.ts'

function lanesOf(run: Run, { compared, allLanes, revealed, opened }: AppState, variant: number): LaneGroup {
  const { group } = run.answers[variant]
  const own = revealed.filter((each) => each.variant === variant)
  if (own.length === 0 && !comparedIn(run, compared).includes(variant)) return selectLanes(group, 'summary')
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

/** Adds what must be opened to show an event. Returns `state.revealed` itself if nothing is hidden. */
export function withRevealed(state: AppState, { variant, row }: EventRef): readonly Revealed[] {
  const { run, compared, revealed } = state
  const group = run?.answers[variant]?.group
  if (!run || !group || lanesWithEvent(lanesOf(run, state, variant), row).length > 0) return revealed
  const lanes = lanesWithEvent(selectLanes(group, 'main'), row).length > 0 ? [] : lanesWithEvent(group, row)
  const isOpen = comparedIn(run, compared).includes(variant) || revealed.some((each) => each.variant === variant)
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

type CacheEntry = { readonly inputs: readonly unknown[]; readonly key: string; readonly groups: readonly LaneGroup[] }

const cache = new WeakMap<Run, CacheEntry>()

const noGroups: readonly LaneGroup[] = []

/** A lane group per variant. Returns the same object until the lanes change. */
export function visibleLaneGroups(state: AppState): readonly LaneGroup[] {
  const { run, compared, allLanes, opened } = state
  if (run === undefined) return noGroups
  // A selection can also come from a link. One that only follows the cursor opens nothing.
  const selected = state.playhead === undefined ? state.selected : undefined
  const inputs = [compared, allLanes, opened, state.revealed, selected]
  const found = cache.get(run)
  if (found?.inputs.every((input, i) => input === inputs[i])) return found.groups
  const revealed = selected ? withRevealed(state, selected) : state.revealed
  const key = JSON.stringify([compared, allLanes, opened, revealed])
  const groups =
    found?.key === key ? found.groups : run.answers.map((_, variant) => lanesOf(run, { ...state, revealed }, variant))
  cache.set(run, { inputs, key, groups })
  return groups
}
