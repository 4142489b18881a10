// The lanes that the page draws, cached per run.

import { statedMeasures } from '../../../analysis/results/headline/topics.ts'
import {
  drawnVariants,
  type LaneChoice,
  type Revealed,
  withRevealed,
} from '../../../analysis/results/picture/shownLanes.ts'
import { type TimelineLanes, timelineLanesOf } from '../../../analysis/results/picture/timelineLanes.ts'
import { isStepBased } from '../../../analysis/results/text/instantText.ts'
import type { LaneGroup } from '../../../base/core/lanes/lane.ts'
import { cutLaneAt } from '../../../base/core/lanes/laneUntil.ts'
import { allLanesOf, comparedIn } from '../results.ts'
import type { AppState, EventRef, StoredRun } from '../state.ts'
import { shownUntilIn } from './hiddenFuture.ts'

export const drawnVariantsIn = (run: StoredRun, { view: { chosen } }: AppState): number[] =>
  drawnVariants(run.variants.length, comparedIn(run, chosen.compared), chosen.selected?.variant, chosen.allVariants)

/** Whether the timeline has the lanes by node. A lab without time has no others. */
export const hasNodeLanes = ({ run, view }: AppState): boolean =>
  view.chosen.eachNode || (run !== undefined && isStepBased(run.scenario))

function choiceOf(run: StoredRun, state: AppState): LaneChoice {
  const { allLanes, opened, compared } = state.view.chosen
  const measures = hasNodeLanes(state) ? statedMeasures(run, comparedIn(run, compared)) : []
  return { open: drawnVariantsIn(run, state), measures, allLanes, opened, revealed: state.view.fitted.revealed }
}

/** What must be open to show an event: its variant, and among the lanes by node its lane. The same list if nothing is hidden. */
export function revealedFor(state: AppState, event: EventRef): readonly Revealed[] {
  const { run } = state
  if (!run?.variants[event.variant]) return state.view.fitted.revealed
  const nodeLanes = hasNodeLanes(state) ? allLanesOf(run) : run.variants.map(() => ({ lanes: [] }))
  return withRevealed(nodeLanes, choiceOf(run, state), event)
}

/** The lane of a real run would tell the result. */
const withEmptyAdditions = (group: LaneGroup, simulated: LaneGroup): LaneGroup => ({
  ...group,
  lanes: group.lanes.map((lane) =>
    simulated.lanes.some(({ id }) => id === lane.id) ? lane : cutLaneAt(lane, { at: -1, knownRow: () => -1 }),
  ),
})

type CacheEntry = Pick<AppState, 'baselineRun'> & {
  readonly inputs: readonly unknown[]
  readonly key: string
  readonly lanes: TimelineLanes
}

const cache = new WeakMap<StoredRun, CacheEntry>()
const nothing: TimelineLanes = { groups: [], faults: undefined }

/** The lanes of the timeline. Returns the same object until they change. */
export function visibleLanes(state: AppState): TimelineLanes {
  const { run, baselineRun, draft } = state
  if (run === undefined) return nothing
  const { chosen, fitted } = state.view
  const eachNode = hasNodeLanes(state)
  // A selection can also come from a link. One that only follows the cursor or an edit opens nothing.
  const selected = eachNode && chosen.playhead === undefined && !fitted.kept ? chosen.selected : undefined
  const evidence = chosen.realRun ? draft.page.evidence : undefined
  const { compared, allTimers, allLanes, opened } = chosen
  const { revealed, extraTimers, shownUntil, showsAllFaults } = fitted
  const drawn = drawnVariantsIn(run, state).join()
  const inputs = [
    drawn,
    compared,
    allTimers,
    eachNode,
    allLanes,
    opened,
    revealed,
    selected,
    extraTimers,
    baselineRun,
    evidence,
    shownUntil,
    showsAllFaults,
  ]
  const found = cache.get(run)
  if (found?.inputs.every((input, i) => input === inputs[i])) return found.lanes
  const choice = {
    ...choiceOf(run, state),
    allTimers,
    eachNode,
    extraTimers,
    shownUntil,
    showsAllFaults,
    revealed: selected ? revealedFor(state, selected) : revealed,
  }
  const key = JSON.stringify([choice, !evidence])
  const build = (): TimelineLanes => {
    const sent = run.variants.map(({ group }) => group)
    const { groups, faults } = timelineLanesOf(run, sent, { ...choice, was: baselineRun })
    const withReal = evidence
      ?.withRealRuns(groups, run, baselineRun)
      .map((group, variant) =>
        shownUntilIn(state, variant) < Infinity ? withEmptyAdditions(group, groups[variant]) : group,
      )
    return { groups: withReal ?? groups, faults }
  }
  const lanes = found?.key === key && found.baselineRun === baselineRun ? found.lanes : build()
  cache.set(run, { inputs, key, baselineRun, lanes })
  return lanes
}

/** A lane group per variant. */
export const visibleLaneGroups = (state: AppState): readonly LaneGroup[] => visibleLanes(state).groups
