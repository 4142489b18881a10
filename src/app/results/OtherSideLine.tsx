import { OnDemand, useOnDemand } from '../controls/useOnDemand.ts'
import { useAppState } from '../state/state.ts'
import { showsSafeRange } from '../state/sweepTab.ts'
import { baselineScenarioIn } from '../state/view/baseline.ts'

const otherSide = new OnDemand(() => import('./OtherSide.tsx'))

/** The line about the other side of an edited timeout. Its script is loaded with the first edit. */
export function OtherSideLine() {
  const isEdited = useAppState(
    (state) => baselineScenarioIn(state) !== undefined && !showsSafeRange(state) && !state.playing,
  )
  const loaded = useOnDemand(otherSide, isEdited)
  return isEdited && loaded && <loaded.OtherSide />
}
