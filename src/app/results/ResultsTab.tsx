import { OnDemand, useOnDemand } from '../controls/useOnDemand.ts'
import { useAppState } from '../state/state.ts'

/** Its scripts also read pasted configuration files, so an example loads them only when the user opens the tab. */
export const resultsPanel = new OnDemand(() => import('./table/ResultsPanel.tsx'))

/** The differences between the variants, and the table of their outcomes. */
export function ResultsTab() {
  const ResultsPanel = useOnDemand(resultsPanel)?.ResultsPanel
  // Another scenario starts without what the user has typed or unfolded for this one.
  const openings = useAppState((state) => state.openings)
  return ResultsPanel && <ResultsPanel key={openings} />
}
