// The lanes that the page draws, cached per run.

import type { LaneGroup } from '../../../core/lanes/lane.ts'
import { type Revealed, shownLanes, withRevealed } from '../../../results/shownLanes.ts'
import { allLanesOf, comparedIn } from '../results.ts'
import type { AppState, EventRef, Run } from '../state.ts'

/** What must be open to show an event. Returns `state.revealed` itself if nothing is hidden. */
export function revealedFor(state: AppState, event: EventRef): readonly Revealed[] {
  const { run, compared, revealed } = state
  const group = run && allLanesOf(run)[event.variant]
  return group ? withRevealed(group, { ...state, compared: comparedIn(run, compared) }, event) : revealed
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
  const revealed = selected ? revealedFor(state, selected) : state.revealed
  const key = JSON.stringify([compared, allLanes, opened, revealed])
  const choice = { compared: comparedIn(run, compared), allLanes, opened, revealed }
  const built = allLanes || revealed.length > 0 ? allLanesOf(run) : run.variants.map(({ group }) => group)
  const groups = found?.key === key ? found.groups : built.map((group, variant) => shownLanes(group, choice, variant))
  cache.set(run, { inputs, key, groups })
  return groups
}
