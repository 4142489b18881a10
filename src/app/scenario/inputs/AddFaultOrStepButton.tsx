import { isStepBased } from '../../../analysis/results/text/instantText.ts'
import { AddFaultButton } from '../../faults/AddFaultButton.tsx'
import { useAppState } from '../../state/state.ts'
import { AddStepButton } from '../../steps/AddStepButton.tsx'

/** Adds a step in a lab that counts steps, and a fault in the others. */
export function AddFaultOrStepButton() {
  const hasSteps = useAppState(({ draft }) => isStepBased(draft.scenario))
  return hasSteps ? <AddStepButton /> : <AddFaultButton />
}
