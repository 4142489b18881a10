// Switches between labs. Each lab keeps its last scenario.

import { labOf } from '../../labs/lab.ts'
import { loadLabPage } from '../../labs/loadPage.ts'
import type { Scenario } from '../../scenario/scenario.ts'
import { navigateToScenario, reportLoadError, scenarioWithView } from './addressBar.ts'
import { edit } from './edits.ts'
import { appState } from './state.ts'

const lastScenarioByLab = new Map<string, Scenario>()

/** Opens a lab with its last scenario, or else its first preset. Both Back and undo return to the current lab. */
export async function goToLab(name: string): Promise<void> {
  const { scenario } = appState().draft
  if (scenario.lab === name) return
  try {
    await loadLabPage(name)
  } catch (error) {
    return reportLoadError(error)
  }
  const next = lastScenarioByLab.get(name) ?? labOf({ lab: name }).presets[0]?.scenario
  if (next === undefined) return
  lastScenarioByLab.set(scenario.lab, scenarioWithView(appState()))
  navigateToScenario(next)
}

/** Converts the scenario to its lab's sibling, as an edit that can be undone. */
export async function convertToSibling(): Promise<void> {
  const { sibling } = labOf(appState().draft.scenario)
  if (sibling) await loadLabPage(sibling.name).then(() => edit(sibling.convert), reportLoadError)
}
