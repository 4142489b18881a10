// What the Sweep tab shows, as derived from the store.

import { sourcePresetOf } from '../../base/scenario/findPreset.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { type AppState, useAppState } from './state.ts'

export const useIsSweep = (): boolean => useAppState((state) => state.view.chosen.tab === 'sweep')

/**
 * Whether safe ranges take the place of the run's answer. A sweep with neither a requirement nor 2 sides is only a curve. While the page
 * starts, the view of a link is there before its draft.
 */
export const showsSafeRange = ({ view, draft, shownSides }: Pick<AppState, 'view'> & Partial<AppState>): boolean =>
  view.chosen.tab === 'sweep' && (shownSides ?? draft?.scenario.requirements) !== undefined

export const useShowsSafeRange = (): boolean => useAppState(showsSafeRange)

/** Whether the screen is that for choosing a timeout. A stored key counts until the sweep has started, so that no other screen flashes up. */
function showsSides({ view, draft, shownSides, hasFirstCurve, curveAxis }: AppState): boolean {
  if (view.chosen.tab !== 'sweep') return false
  const hasStarted = hasFirstCurve || curveAxis !== undefined
  return shownSides !== undefined || (!hasStarted && draft.scenario.bothSides !== undefined)
}

export const useShowsSides = (): boolean => useAppState(showsSides)

/** Whether that screen has no tabs, because its scenario is only a healthy system, with nothing to see on its timeline. */
export const useShowsOnlySides = (): boolean =>
  useAppState((state) => {
    const { scenario } = state.draft
    const isOnlySystem = scenario.world.faults.length === 0 && scenario.bothSides !== undefined
    const isExample = sourcePresetOf(scenario)?.scenario.title === scenario.title
    return showsSides(state) && isOnlySystem && !isExample
  })

/** Whether other work with many runs should wait, because the Sweep tab is still empty. */
export const awaitsCurve = ({ view, hasFirstCurve }: AppState): boolean => view.chosen.tab === 'sweep' && !hasFirstCurve

/** The draft's scenario, with the input of the curve that is shown. */
export function withShownCurve(state: AppState): Scenario {
  const { curveAxis, draft, view } = state
  const { scenario } = draft
  if (view.chosen.tab === 'sweep' && state.shownSides) return { ...scenario, ...state.shownSides }
  if (view.chosen.tab !== 'sweep' || showsSafeRange(state) || curveAxis === undefined) return scenario
  return { ...scenario, vary: [curveAxis, ...(scenario.vary ?? []).slice(1)] }
}
