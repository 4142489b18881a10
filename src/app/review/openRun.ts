import type { Scenario } from '../../base/scenario/scenario.ts'
import { navigateToScenario } from '../state/addressBar.ts'
import { rememberRun } from '../state/chooseSystem.ts'

/** Opens a run of the review in the lab. Back returns to the review. */
export function openRun(scenario: Scenario): void {
  rememberRun(scenario)
  void navigateToScenario(scenario)
}
