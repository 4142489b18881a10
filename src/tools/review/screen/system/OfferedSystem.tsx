import { navigateToScenario } from '../../../../app/state/addressBar.ts'
import { useAppState } from '../../../../app/state/state.ts'
import { labOf } from '../../../../base/scenario/labs.ts'
import { findOfferedScenario, takeOver } from '../state/chooseSystem.ts'
import './system.css'

/** Offers to review the scenario that the user has left in a lab, in place of their system. */
export function OfferedSystem() {
  // The offer changes only when a scenario is opened, which also changes the store.
  const offered = useAppState(findOfferedScenario)
  if (!offered) return null
  return (
    <p className="assumed-sizes">
      <button type="button" className="link" onClick={() => void navigateToScenario(takeOver(offered))}>
        Review the system of the {labOf(offered).title} lab instead
      </button>
    </p>
  )
}
