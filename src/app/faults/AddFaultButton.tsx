import { faultKindsIn } from '../../base/scenario/faultFields.ts'
import { askForFault } from '../state/faultMenu.ts'
import { useAppState } from '../state/state.ts'

/** A lab without faults has no such button. */
export function AddFaultButton({ className }: { readonly className?: string }) {
  const hasFaults = useAppState(({ draft }) => faultKindsIn(draft.scenario).length > 0)
  return (
    hasFaults && (
      <button
        type="button"
        className={className}
        data-adds-fault
        aria-haspopup="dialog"
        onClick={({ nativeEvent }) => askForFault(nativeEvent)}
      >
        Add a fault
      </button>
    )
  )
}
