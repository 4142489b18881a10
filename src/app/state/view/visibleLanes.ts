// The lanes that the page draws, cached per run.

import { slideVariantsOf } from '../../../analysis/present/toldVariants.ts'
import { drawnVariants } from '../../../analysis/results/picture/drawnVariants.ts'
import { type TimelineLanes, timelineLanesOf } from '../../../analysis/results/picture/timelineLanes.ts'
import type { LaneGroup } from '../../../base/core/lanes/lane.ts'
import { cutLaneAt } from '../../../base/core/lanes/laneUntil.ts'
import { comparedIn } from '../results.ts'
import type { AppState, StoredRun } from '../state.ts'
import { shownUntilIn } from './hiddenFuture.ts'

export function drawnVariantsIn(run: StoredRun, { view: { chosen, fitted } }: AppState): readonly number[] {
  const compared = comparedIn(run, chosen.compared)
  const drawn = drawnVariants(run.variants.length, compared, chosen.selected?.variant, chosen.allVariants)
  return slideVariantsOf(drawn, fitted.shownUntil)
}

/** Returns the variants that stay open once an event of this variant is selected. It is the same list if none is added. */
export function revealedFor(state: AppState, variant: number): readonly number[] {
  const { run } = state
  const { revealed } = state.view.fitted
  if (!run?.variants[variant]) return revealed
  const isOpen = drawnVariantsIn(run, state).includes(variant) || revealed.includes(variant)
  return isOpen ? revealed : [...revealed, variant]
}

/** The lane of a real run would tell the result. */
const withEmptyAdditions = (group: LaneGroup, simulated: LaneGroup): LaneGroup => ({
  ...group,
  lanes: group.lanes.map((lane) =>
    simulated.lanes.some(({ id }) => id === lane.id) ? lane : cutLaneAt(lane, { at: -1, knownEvent: () => -1 }),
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
  const evidence = chosen.realRun ? draft.page.evidence : undefined
  const { compared, allTimers, eachNode } = chosen
  const { revealed, extraTimers, shownUntil, showsAllFaults } = fitted
  const drawn = drawnVariantsIn(run, state).join()
  const inputs = [
    drawn,
    compared,
    allTimers,
    eachNode,
    revealed,
    extraTimers,
    baselineRun,
    evidence,
    shownUntil,
    showsAllFaults,
  ]
  const found = cache.get(run)
  if (found?.inputs.every((input, i) => input === inputs[i])) return found.lanes
  const choice = {
    open: [...new Set([...drawnVariantsIn(run, state), ...revealed])],
    allTimers,
    eachNode,
    extraTimers,
    shownUntil,
    showsAllFaults,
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
