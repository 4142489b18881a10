import { useMemo } from 'react'
import { isLoaded, labOf } from '../../base/scenario/labs.ts'
import { useLabPart } from '../controls/useLabPart.ts'
import { navigateToScenario } from '../state/addressBar.ts'
import { useAnalysis } from '../state/analysis.ts'
import type { Run } from '../state/state.ts'

/** Opens the scenario in the lab that simulates what this run leaves out. */
export function Referral({ run, lab }: { readonly run: Run; readonly lab: string }) {
  const hasTable = useAnalysis(({ analysis, isTesting }) => analysis?.tested !== undefined || !isTesting)
  // Only the other lab knows whether it can run the scenario. Its scripts must not delay the answer.
  const convert = useLabPart(hasTable || isLoaded(lab, 'convert') ? lab : undefined, 'convert')
  const scenario = useMemo(() => convert?.(run.scenario), [convert, run])
  if (!scenario) return null
  return (
    <button type="button" className="link" onClick={() => void navigateToScenario(scenario)}>
      Show this in {labOf(scenario).title}
    </button>
  )
}
