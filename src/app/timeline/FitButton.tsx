import { useAppState } from '../state/state.ts'
import { fitResult, offersFit } from '../state/view/fitResult.ts'

/** Shown while the result is small or out of view. `onLeave` moves the focus, because a click removes the button. */
export function FitButton({ onLeave }: { readonly onLeave: () => void }) {
  if (!useAppState(offersFit)) return undefined
  const fit = (): void => {
    fitResult()
    onLeave()
  }
  return (
    <button type="button" className="link fit-result" title="Fit the axis to the result" onClick={fit}>
      Fit
    </button>
  )
}
