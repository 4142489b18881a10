// The lanes that the page draws, cached per run.

import { statedMeasures } from '../../../analysis/results/headline.ts'
import type { LaneChoice } from '../../../analysis/results/shownLanes.ts'
import {
  drawnLanes,
  drawnVariants,
  mainLaneIds,
  type Revealed,
  withRevealed,
} from '../../../analysis/results/shownLanes.ts'
import { isEqual } from '../../../base/core/isEqual.ts'
import type { LaneGroup } from '../../../base/core/lanes/lane.ts'
import { USUAL_SPACING } from '../../../drawing/timeline/laneRows.ts'
import type { LabPage } from '../../labPage.ts'
import { allLanesOf, comparedIn } from '../results.ts'
import type { AppState, EventRef, Run } from '../state.ts'
import { fitLanes, type LaneFit } from './fitLanes.ts'

export const drawnVariantsIn = (run: Run, { compared, selected, allVariants }: AppState): number[] =>
  drawnVariants(run.variants.length, comparedIn(run, compared), selected?.variant, allVariants)

function choiceOf(run: Run, state: AppState): LaneChoice {
  const { allLanes, opened, revealed, isUnfolded, keptLanes } = state
  const measures = statedMeasures(run, comparedIn(run, state.compared))
  const folded = (isUnfolded ? [] : laneFitIn(state).folded)
    .flatMap(({ id, variant }) =>
      variant === undefined ? run.variants.map((_, each) => ({ id, variant: each })) : { id, variant },
    )
    .filter((lane) => !keptLanes.some((kept) => isEqual(kept, lane)))
  return { open: drawnVariantsIn(run, state), measures, allLanes, opened, revealed, folded }
}

const evidenceIn = ({ realRun, draft }: AppState): LabPage['evidence'] => (realRun ? draft.page.evidence : undefined)

const UNFOLDED: LaneFit = { folded: [], spacing: USUAL_SPACING }
let lastFit: { readonly inputs: readonly unknown[]; readonly openings: number; readonly fit: LaneFit } | undefined

/**
 * The folded lanes and the spacing with which the compared variants fit into the room. What the user has opened folds no
 * other lane, and nothing changes while the user drags or types.
 */
export function laneFitIn(state: AppState): LaneFit {
  const { run, room, gesture } = state
  if (run === undefined || room === undefined) return UNFOLDED
  const compared = comparedIn(run, state.compared)
  const evidence = evidenceIn(state)
  const inputs = [run, room, compared, evidence]
  if (
    lastFit &&
    ((gesture !== undefined && lastFit.openings === run.openings) ||
      lastFit.inputs.every((input, i) => input === inputs[i]))
  )
    return lastFit.fit
  const choice = {
    open: compared,
    measures: statedMeasures(run, compared),
    allLanes: false,
    revealed: [],
    opened: undefined,
  }
  lastFit = {
    inputs,
    openings: run.openings,
    fit: fitLanes(run, lanesFor(run, choice), choice, room, evidence && ((shown) => evidence.withRealRuns(shown, run))),
  }
  return lastFit.fit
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

type Shown = { readonly groups: readonly LaneGroup[]; readonly foldedCount: number }
type CacheEntry = Shown & { readonly inputs: readonly unknown[]; readonly key: string }

const cache = new WeakMap<Run, CacheEntry>()
const nothing: Shown = { groups: [], foldedCount: 0 }

function shownIn(state: AppState): Shown {
  const { run, compared, allLanes, opened, isUnfolded } = state
  if (run === undefined) return nothing
  // A selection can also come from a link. One that only follows the cursor opens nothing.
  const selected = state.playhead === undefined ? state.selected : undefined
  const evidence = evidenceIn(state)
  const drawn = drawnVariantsIn(run, state).join()
  const inputs = [
    compared,
    allLanes,
    opened,
    state.revealed,
    selected,
    laneFitIn(state),
    isUnfolded,
    state.keptLanes,
    evidence,
    drawn,
  ]
  const found = cache.get(run)
  if (found?.inputs.every((input, i) => input === inputs[i])) return found
  const choice = { ...choiceOf(run, state), revealed: selected ? revealedFor(state, selected) : state.revealed }
  const key = JSON.stringify([choice, !evidence])
  const build = (): Shown => {
    const all = lanesFor(run, choice)
    const simulated = drawnLanes(run, all, choice)
    const unfolded = choice.folded?.length ? drawnLanes(run, all, { ...choice, folded: [] }) : simulated
    return {
      groups: evidence?.withRealRuns(simulated, run) ?? simulated,
      foldedCount: laneCount(unfolded) - laneCount(simulated),
    }
  }
  const entry = { ...(found?.key === key ? found : build()), inputs, key }
  cache.set(run, entry)
  return entry
}

const laneCount = (groups: readonly LaneGroup[]): number => groups.reduce((sum, { lanes }) => sum + lanes.length, 0)

/** A lane group per variant. Returns the same object until the lanes change. */
export const visibleLaneGroups = (state: AppState): readonly LaneGroup[] => shownIn(state).groups

/** The number of lanes, in all drawn variants together, that are left out for lack of room. */
export const foldedLaneCount = (state: AppState): number => shownIn(state).foldedCount
