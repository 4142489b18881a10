import { useAppState } from '../../../../app/state/state.ts'
import { describeOrigin } from '../state/chooseSystem.ts'
import './system.css'

/** Says that the review has taken over the user's scenario, until the user changes the system. */
export function SystemOrigin() {
  const system = useAppState((state) => state.draft.scenario)
  const origin = describeOrigin(system)
  if (!origin) return null
  return (
    <p className="assumed-sizes">
      <b>Your scenario</b> {origin}
    </p>
  )
}
