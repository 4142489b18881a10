// Tells the rest of the page what the Sweep tab shows. That tab runs the scenario with many values of one input.
//
// It shows one of three things:
// - A curve of a measure over the input.
// - The safe ranges, if the scenario has a requirement such as `outage <= 10 s`.
// - The safe range between both sides of a timeout, which can be too short or too long. This has a screen of its own.

import { sourcePresetOf } from '../../base/scenario/findPreset.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { type AppState, useAppState } from './state.ts'

const isSweepTab = ({ view }: Pick<AppState, 'view'>): boolean => view.chosen.tab === 'sweep'

export const useIsSweep = (): boolean => useAppState(isSweepTab)

/** Returns whether safe ranges, of either kind, take the place of the run's answer. */
export function showsSafeRange(state: Pick<AppState, 'view'> & Partial<AppState>): boolean {
  if (!isSweepTab(state)) return false
  // While the page starts, the view of a link is there before its draft.
  return Boolean(state.shownSides) || state.draft?.scenario.requirements !== undefined
}

export const useShowsSafeRange = (): boolean => useAppState(showsSafeRange)

/** Returns whether the page shows the screen for both sides of a timeout. */
export const showsSides = ({ view }: Pick<AppState, 'view'>): boolean => view.chosen.screen === 'choose'

export const useShowsSides = (): boolean => useAppState(showsSides)

/** Returns whether that screen has no tabs, because the scenario is only a healthy system, with nothing on its timeline. */
function showsOnlySides(state: AppState): boolean {
  const { scenario } = state.draft
  const isOnlySystem = scenario.world.faults.length === 0 && scenario.bothSides !== undefined
  // A preset that still has its title is an example, and keeps its tabs even without a fault.
  const isExample = sourcePresetOf(scenario)?.scenario.title === scenario.title
  return showsSides(state) && isOnlySystem && !isExample
}

export const useShowsOnlySides = (): boolean => useAppState(showsOnlySides)

/** Returns whether other work with many runs should wait, because the Sweep tab is still empty. */
export const awaitsCurve = (state: AppState): boolean => isSweepTab(state) && !state.hasFirstCurve

/**
 * Returns the draft's scenario with what the tab has chosen by itself, such as the axis `linger.ms=0..100`. That choice is
 * no edit, so the draft does not have it.
 */
export function withShownCurve(state: AppState): Scenario {
  const { curveAxis, shownSides } = state
  const { scenario } = state.draft
  if (!isSweepTab(state)) return scenario
  if (shownSides) return { ...scenario, ...shownSides }
  // An address with this tab and `bothSides` would open Choose a timeout.
  const { bothSides: _, ...withoutSides } = scenario
  const swept = showsSides(state) ? scenario : withoutSides
  if (showsSafeRange(state) || curveAxis === undefined) return swept
  const furtherAxes = scenario.vary?.slice(1) ?? []
  return { ...swept, vary: [curveAxis, ...furtherAxes] }
}
