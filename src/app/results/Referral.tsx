import { useEffect, useMemo, useState } from 'react'
import { labOf } from '../../labs/index.ts'
import { referralOf } from '../../results/caveats.ts'
import { navigateToScenario } from '../state/addressBar.ts'
import { reportLoadError } from '../state/loadError.ts'
import { comparedIn } from '../state/results.ts'
import { type Run, useAppState } from '../state/state.ts'

/** Opens the scenario in the lab that simulates what this run leaves out, if there is one. */
export function Referral({ run }: { readonly run: Run }) {
  const compared = useAppState((state) => state.compared)
  const lab = useMemo(() => referralOf(run, comparedIn(run, compared)), [run, compared])
  const [conversions, setConversions] = useState<typeof import('../../labs/conversions.ts')>()
  useEffect(() => {
    if (lab) import('../../labs/conversions.ts').then(setConversions, reportLoadError)
  }, [lab])
  const scenario = useMemo(() => lab && conversions?.convertedTo(lab, run.scenario), [lab, conversions, run])
  if (!scenario) return null
  return (
    <>
      {' '}
      <button type="button" className="link" onClick={() => void navigateToScenario(scenario)}>
        Show this in {labOf(scenario).title}
      </button>
    </>
  )
}
