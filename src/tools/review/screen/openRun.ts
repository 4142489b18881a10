import { navigateToScenario } from '../../../app/state/addressBar.ts'
import { linkIfItFits } from '../../../app/state/keptScreen.ts'
import { appState } from '../../../app/state/state.ts'
import { scenarioWithView } from '../../../app/state/view/storedView.ts'
import { currentWayBack } from '../../../app/state/wayBack.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { titleOf } from '../words.ts'
import { rememberRun } from './state/chooseSystem.ts'

/** Opens a run of the review in the lab, with a way back to the element that has the id `opener`. */
export function openRun(scenario: Scenario, opener?: string): void {
  const system = scenarioWithView(appState())
  rememberRun(scenario)
  void navigateToScenario(scenario, {
    wayBack: {
      page: 'review',
      label: titleOf({ system }),
      system: linkIfItFits(system),
      opener,
      earlier: currentWayBack(),
    },
  })
}
