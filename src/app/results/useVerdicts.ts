import { useEffect, useState } from 'react'
import type { Verdict } from '../../analysis/verify.ts'
import { verifyAdvice } from '../../analysis/verify.ts'
import type { Scenario } from '../../scenario/scenario.ts'
import { performInPool } from '../state/analysis.ts'
import type { Run } from '../state/state.ts'
import { useAppState } from '../state/state.ts'

type Verdicts = readonly (Verdict | undefined)[]

/**
 * Verifies advice for a variant of the current scenario. Undefined until that is done. A verdict is undefined if its
 * runs are too large or fail. `changesOf` must be a stable function.
 */
export function useVerdicts(
  variant: number,
  changesOf: (scenario: Scenario, variant: number) => readonly Scenario[],
): Verdicts | undefined {
  const run = useAppState((state) => (state.run?.scenario === state.draft.scenario ? state.run : undefined))
  const [found, setFound] = useState<{ readonly run: Run; readonly verdicts: Verdicts }>()
  useEffect(() => {
    const changed = run ? changesOf(run.scenario, variant) : []
    if (!run || changed.length === 0) return undefined
    const work = new AbortController()
    void performInPool(verifyAdvice(run, variant, changed), work.signal)
      .catch((): Verdicts => [])
      .then((verdicts) => work.signal.aborted || setFound({ run, verdicts }))
    return () => work.abort()
  }, [run, variant, changesOf])
  return found?.run === run ? found?.verdicts : undefined
}
