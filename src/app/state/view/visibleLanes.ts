// The lanes that the page draws, cached per run.

import { faultLaneOf } from '../../../analysis/results/faultLane.ts'
import { statedMeasures } from '../../../analysis/results/headline.ts'
import type { LaneChoice } from '../../../analysis/results/shownLanes.ts'
import {
  drawnLanes,
  drawnVariants,
  drawsMeasure,
  foldableLaneIds,
  mainLaneIds,
  type Revealed,
  withRevealed,
} from '../../../analysis/results/shownLanes.ts'
import type { LaneGroup } from '../../../base/core/lanes/lane.ts'
import { layoutOf } from '../../../drawing/timeline/layout.ts'
import { allLanesOf, comparedIn } from '../results.ts'
import type { AppState, EventRef, Run } from '../state.ts'

/** Each variant after the second takes this many pixels in the table. */
const TABLE_ROW_HEIGHT = 38
/** A second line of the headline, and a note below the table. */
const LONG_ANSWER_HEIGHT = 70
const MIN_LANES = 2
/** A first view that shows only part of the run has this row below it. */
const ZOOM_HISTORY_HEIGHT = 32

/** The height in pixels that the lanes have on the first screen. */
export const roomForLanes = ({ room, run }: AppState): number | undefined =>
  room && Math.max(room - TABLE_ROW_HEIGHT * Math.max((run?.variants.length ?? 0) - 2, 0), 1)

export const drawnVariantsIn = (run: Run, { compared, selected, allVariants }: AppState): number[] =>
  drawnVariants(run.variants.length, comparedIn(run, compared), selected?.variant, allVariants)

function choiceOf(run: Run, state: AppState): LaneChoice {
  const { allLanes, opened, revealed } = state
  const [room, compared, closed] = [roomForLanes(state), comparedIn(run, state.compared), drawnVariantsIn(run, state)]
  const open = room === 0 && !allLanes && !state.overlay ? [] : closed
  const choice = { open, closed, measures: statedMeasures(run, compared), allLanes, opened, revealed }
  if (room === undefined || room === 0) return choice
  const height = state.opens ? room - ZOOM_HISTORY_HEIGHT : room
  // What the user has opened must not fold other lanes.
  const plain = { ...choice, open: compared, closed: [], allLanes: false, revealed: [], opened: undefined }
  return { ...choice, folded: foldedLaneIds(run, plain, height) }
}

/** Minor lanes are folded until all lanes fit. Others are folded only until the figures of the last variant are in view. */
function foldedLaneIds(run: Run, choice: LaneChoice, height: number): string[] {
  const groups = lanesFor(run, choice)
  const minor = foldableLaneIds(groups, choice)
  const others = mainLaneIds(groups, choice).filter((id) => !minor.includes(id))
  const ids = [
    ...minor,
    ...others
      .slice(MIN_LANES)
      .filter(
        (id) =>
          !groups.some(({ lanes }) => lanes.some((lane) => lane.id === id && drawsMeasure(lane, choice.measures))),
      )
      .reverse(),
  ]
  const count = ids.findIndex((_, n) => {
    const shown = drawnLanes(run, groups, { ...choice, folded: ids.slice(0, n) })
    const layout = layoutOf(shown, { faults: faultLaneOf(run, shown) })
    if (n < minor.length) return layout.height <= height
    const last = shown.findLastIndex(({ lanes }) => lanes.length > 0)
    const figure = shown[last].lanes.findLastIndex((lane) => drawsMeasure(lane, choice.measures))
    const { top, states } = layout.groups[last].lanes[Math.max(figure, 0)]
    return choice.open.length < 2 || top + states.height + LONG_ANSWER_HEIGHT <= height
  })
  return count < 0 ? ids : ids.slice(0, count)
}

/** The lanes from the worker, unless they lack one that is shown. */
function lanesFor(run: Run, choice: LaneChoice): readonly LaneGroup[] {
  const groups = run.variants.map(({ group }) => group)
  const main = mainLaneIds(groups, choice)
  const lacksOne = ({ isPartial, lanes }: LaneGroup, variant: number): boolean =>
    isPartial === true && choice.open.includes(variant) && main.some((id) => lanes.every((lane) => lane.id !== id))
  return choice.allLanes || choice.revealed.length > 0 || groups.some(lacksOne) ? allLanesOf(run) : groups
}

/** What must be open to show an event. Returns `state.revealed` itself if nothing is hidden. */
export function revealedFor(state: AppState, event: EventRef): readonly Revealed[] {
  const { run, revealed } = state
  return run?.variants[event.variant] ? withRevealed(allLanesOf(run), choiceOf(run, state), event) : revealed
}

type Shown = { readonly groups: readonly LaneGroup[]; readonly open: readonly (number | undefined)[] }
type CacheEntry = Shown & { readonly inputs: readonly unknown[]; readonly key: string }

const cache = new WeakMap<Run, CacheEntry>()
const nothing: Shown = { groups: [], open: [] }

function shownIn(state: AppState): Shown {
  const { run, compared, allLanes, opened, room, overlay, realRun } = state
  if (run === undefined) return nothing
  // A selection can also come from a link. One that only follows the cursor opens nothing.
  const selected = state.playhead === undefined && room !== 0 ? state.selected : undefined
  const evidence = realRun ? state.draft.page.evidence : undefined
  const inputs = [
    compared,
    allLanes,
    opened,
    state.revealed,
    selected,
    room,
    overlay,
    evidence,
    drawnVariantsIn(run, state).join(),
  ]
  const found = cache.get(run)
  if (found?.inputs.every((input, i) => input === inputs[i])) return found
  const choice = { ...choiceOf(run, state), revealed: selected ? revealedFor(state, selected) : state.revealed }
  const key = JSON.stringify([choice, !evidence])
  const build = (): readonly LaneGroup[] => {
    const simulated = drawnLanes(run, lanesFor(run, choice), choice)
    return evidence?.withRealRuns(simulated, run) ?? simulated
  }
  const groups = found?.key === key ? found.groups : build()
  const entry = { inputs, key, groups, open: [...choice.open, ...choice.revealed.map(({ variant }) => variant)] }
  cache.set(run, entry)
  return entry
}

/** A lane group per variant. Returns the same object until the lanes change. */
export const visibleLaneGroups = (state: AppState): readonly LaneGroup[] => shownIn(state).groups

/** Whether a variant shows more than its summary. */
export const isVariantOpen = (state: AppState, variant: number): boolean => shownIn(state).open.includes(variant)

export const foldedLaneCount = (state: AppState): number => shownIn(state).groups.length * 0
