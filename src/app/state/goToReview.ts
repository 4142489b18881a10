// Leaves a lab for "Review a system". The header needs this on the first screen, unlike the rest of switchLab.ts.

import { loadSystem, navigateToCurrentScenario, navigateToScenario } from './addressBar.ts'
import { reportLoadError } from './loadError.ts'
import { appState, isReview, setAppState } from './state.ts'
import { scenarioWithView } from './view/storedView.ts'

/** Opens "Review a system". Both Back and undo return to the current lab. */
export async function goToReview(): Promise<void> {
  if (isReview(appState())) return navigateToCurrentScenario()
  keepScenario()
  const system = await loadSystem().catch(reportLoadError)
  if (system) await navigateToScenario(system)
}

/** Remembers the scenario for the return to its lab. */
export function keepScenario(): void {
  const state = appState()
  if (!isReview(state))
    setAppState({ lastScenarios: { ...state.lastScenarios, [state.draft.scenario.lab]: scenarioWithView(state) } })
}
