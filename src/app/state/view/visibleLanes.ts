// The lanes that the page draws, cached per run.

import { FAULT_LANE, faultLaneOf } from '../../../analysis/results/faultLane.ts'
import { figureLaneId } from '../../../analysis/results/figureLane.ts'
import { statedMeasures } from '../../../analysis/results/headline.ts'
import type { LaneChoice } from '../../../analysis/results/shownLanes.ts'
import {
  drawnLanes,
  drawnVariants,
  mainLaneIds,
  type Revealed,
  withRevealed,
} from '../../../analysis/results/shownLanes.ts'
import type { Lane, LaneGroup } from '../../../base/core/lanes/lane.ts'
import { selectLanes } from '../../../base/core/lanes/selectLanes.ts'
import type { Spacing } from '../../../drawing/timeline/laneRows.ts'
import { USUAL_SPACING } from '../../../drawing/timeline/laneRows.ts'
import type { LabPage } from '../../labPage.ts'
import { allLanesOf, comparedIn } from '../results.ts'
import type { AppState, EventRef, Run } from '../state.ts'
import { fitLanes, type LaneFit } from './fitLanes.ts'
import { inKeptLanes, inPlaceOf, newlyFailing, withEarlierResult } from './keptLanes.ts'
import type { KeptLanes } from './viewState.ts'

export const drawnVariantsIn = (run: Run, { view: { chosen } }: AppState): number[] =>
  drawnVariants(run.variants.length, comparedIn(run, chosen.compared), chosen.selected?.variant, chosen.allVariants)

function choiceOf(run: Run, state: AppState): LaneChoice {
  const { allLanes, opened } = state.view.chosen
  const { revealed, isUnfolded } = state.view.fitted
  const measures = statedMeasures(run, comparedIn(run, state.view.chosen.compared))
  const choice = { open: drawnVariantsIn(run, state), measures, allLanes, opened, revealed }
  const kept = keptLanesIn(state)
  if (!kept) return { ...choice, folded: isUnfolded ? [] : laneFitIn(state).folded }
  const needed = kept.groups.flatMap(({ lanes }) => lanes.map(({ id }) => id))
  return { ...choice, measures: [...new Set([...kept.measures, ...measures])], needed }
}

/** When one of these changes, the lanes are chosen again. Other nodes have other lanes. */
function viewOptionsOf(run: Run, state: AppState): string {
  const { allLanes, opened, realRun } = state.view.chosen
  const { isUnfolded } = state.view.fitted
  const { room } = state
  const { world, measure } = run.scenario
  return JSON.stringify([
    drawnVariantsIn(run, state),
    allLanes,
    opened,
    isUnfolded,
    room,
    realRun,
    world.nodes.length,
    measure,
  ])
}

function keptLanesIn(state: AppState): KeptLanes | undefined {
  const { run } = state
  const { kept } = state.view.fitted
  return run && kept?.lanes && kept.lanes.choice === viewOptionsOf(run, state) ? kept.lanes : undefined
}

/** The lanes that are in view, for the run after an edit. The node of a new fault gets its lane too. */
export function lanesToKeep(state: AppState, next: Run): KeptLanes | undefined {
  const { run } = state
  const { tab, opened } = state.view.chosen
  if (!run || tab !== undefined || opened) return undefined
  const { groups, faults } = shownIn(state)
  const added = newlyFailing(run.scenario, next.scenario)
  const keep = ({ lanes }: LaneGroup, variant: number): LaneGroup => {
    const ids = added.filter((id) => lanes.length > 0 && lanes.every((lane) => lane.id !== id))
    return {
      lanes: [...lanes.map((lane) => lane.first ?? lane), ...selectLanes(next.variants[variant].group, ids).lanes],
    }
  }
  return {
    choice: viewOptionsOf(run, state),
    groups: groups.map(keep),
    faults: faults?.first && faults.first.tracks.length >= faults.tracks.length ? faults.first : faults,
    measures: choiceOf(run, state).measures,
    spacing: spacingIn(state),
  }
}

export const spacingIn = (state: AppState): Spacing => (keptLanesIn(state) ?? laneFitIn(state)).spacing

const evidenceIn = ({ view, draft }: AppState): LabPage['evidence'] =>
  view.chosen.realRun ? draft.page.evidence : undefined

const UNFOLDED: LaneFit = { folded: [], spacing: USUAL_SPACING }
let lastFit: { readonly inputs: readonly unknown[]; readonly fit: LaneFit } | undefined

/**
 * The folded lanes and the spacing with which the compared variants fit into the room. What the user has opened folds no
 * other lane.
 */
function laneFitIn(state: AppState): LaneFit {
  const { run, room } = state
  if (run === undefined || room === undefined) return UNFOLDED
  const compared = comparedIn(run, state.view.chosen.compared)
  const evidence = evidenceIn(state)
  const inputs = [run, room, compared, evidence]
  if (lastFit?.inputs.every((input, i) => input === inputs[i])) return lastFit.fit
  const choice = {
    open: compared,
    measures: statedMeasures(run, compared),
    allLanes: false,
    revealed: [],
    opened: undefined,
  }
  lastFit = {
    inputs,
    fit: fitLanes(run, lanesFor(run, choice), choice, room, evidence && ((shown) => evidence.withRealRuns(shown, run))),
  }
  return lastFit.fit
}

/** The lanes from the worker, unless they lack one that is shown. */
function lanesFor(run: Run, choice: LaneChoice): readonly LaneGroup[] {
  const groups = run.variants.map(({ group }) => group)
  const added = [FAULT_LANE, ...choice.measures.map(figureLaneId)]
  const main = mainLaneIds(groups, choice).filter((id) => !added.includes(id))
  const lacksOne = ({ isPartial, lanes }: LaneGroup, variant: number): boolean =>
    isPartial === true && choice.open.includes(variant) && main.some((id) => lanes.every((lane) => lane.id !== id))
  return choice.allLanes || choice.revealed.length > 0 || groups.some(lacksOne) ? allLanesOf(run) : groups
}

/** What must be open to show an event. Returns `state.view.fitted.revealed` itself if nothing is hidden. */
export function revealedFor(state: AppState, event: EventRef): readonly Revealed[] {
  const { run } = state
  const { revealed } = state.view.fitted
  if (!run?.variants[event.variant]) return revealed
  const all = allLanesOf(run)
  const folded = keptLanesIn(state)?.groups.flatMap(({ lanes }, variant) =>
    all[variant].lanes.flatMap(({ id }) =>
      lanes.length === 0 || lanes.some((lane) => lane.id === id) ? [] : { id, variant },
    ),
  )
  return withRevealed(all, { ...choiceOf(run, state), ...(folded && { folded }) }, event)
}

type Shown = { readonly groups: readonly LaneGroup[]; readonly faults?: Lane | undefined; readonly foldedCount: number }
type CacheEntry = Shown & { readonly inputs: readonly unknown[]; readonly key: string }

const cache = new WeakMap<Run, CacheEntry>()
const nothing: Shown = { groups: [], foldedCount: 0 }

function shownIn(state: AppState): Shown {
  const { run, before } = state
  const { compared, allLanes, opened } = state.view.chosen
  const { isUnfolded } = state.view.fitted
  if (run === undefined) return nothing
  const kept = keptLanesIn(state)
  // A selection can also come from a link. One that only follows the cursor or an edit opens nothing.
  const selected = state.view.chosen.playhead === undefined && !kept ? state.view.chosen.selected : undefined
  const evidence = evidenceIn(state)
  const drawn = drawnVariantsIn(run, state).join()
  const inputs = [
    compared,
    allLanes,
    opened,
    state.view.fitted.revealed,
    selected,
    kept ?? laneFitIn(state),
    isUnfolded,
    before,
    evidence,
    drawn,
  ]
  const found = cache.get(run)
  if (found?.inputs.every((input, i) => input === inputs[i])) return found
  const choice = {
    ...choiceOf(run, state),
    revealed: selected ? revealedFor(state, selected) : state.view.fitted.revealed,
  }
  const key = JSON.stringify([choice, !evidence, !before])
  const build = (): Shown => {
    const all = lanesFor(run, choice)
    const simulated = drawnLanes(run, all, choice)
    const unfolded = choice.folded?.length ? drawnLanes(run, all, { ...choice, folded: [] }) : simulated
    const complete = evidence?.withRealRuns(simulated, run) ?? simulated
    const groups = complete.map((group, variant) => {
      const revealed = choice.revealed.flatMap((each) => (each.variant === variant ? each.lanes : []))
      const lanes =
        kept && kept.groups[variant].lanes.length > 0 ? inKeptLanes(group, kept.groups[variant], revealed) : group
      return before ? withEarlierResult(lanes, variant, before, run) : lanes
    })
    const faults = faultLaneOf(run, groups)
    const hidden = unfolded.flatMap(({ lanes }, variant) =>
      lanes.filter(({ id }) => groups[variant].lanes.every((lane) => lane.id !== id)),
    )
    return { groups, faults: kept?.faults ? inPlaceOf(kept.faults, faults) : faults, foldedCount: hidden.length }
  }
  const entry = { ...(found?.key === key ? found : build()), inputs, key }
  cache.set(run, entry)
  return entry
}

/** The lane of the faults that the drawn variants share. */
export const visibleFaultLane = (state: AppState): Lane | undefined => shownIn(state).faults

/** A lane group per variant. Returns the same object until the lanes change. */
export const visibleLaneGroups = (state: AppState): readonly LaneGroup[] => shownIn(state).groups

/** The number of lanes, in all drawn variants together, that are left out for lack of room. */
export const foldedLaneCount = (state: AppState): number => shownIn(state).foldedCount
