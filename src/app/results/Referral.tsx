import { useMemo } from 'react'
import { referralOf } from '../../analysis/results/caveats.ts'
import { labOf } from '../../base/scenario/labs.ts'
import { useLabPart } from '../controls/useLabPart.ts'
import { navigateToScenario } from '../state/addressBar.ts'
import { comparedIn } from '../state/results.ts'
import { type Run, useAppState } from '../state/state.ts'

/** Opens the scenario in the lab that simulates what this run leaves out, if there is one. */
export function Referral({ run }: { readonly run: Run }) {
  const compared = useAppState((state) => comparedIn(run, state.compared))
  const lab = useMemo(() => referralOf(run, compared), [run, compared])
  const convert = useLabPart(lab, 'convert')
  const scenario = useMemo(() => convert?.(run.scenario), [convert, run])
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
