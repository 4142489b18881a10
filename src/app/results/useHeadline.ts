import { useMemo } from 'react'
import { headlineOf } from '../../analysis/answer/lead.ts'
import type { Headline } from '../../analysis/results/result.ts'
import { useAnalysis } from '../state/analysis.ts'
import { comparedIn } from '../state/results.ts'
import { useAppState } from '../state/state.ts'
import { hidesFuture } from '../state/view/hiddenFuture.ts'

/** The headline about the compared variants. Undefined until the first run has finished, and while the future is hidden. */
export function useHeadline(): Headline | undefined {
  const run = useAppState((state) => (hidesFuture(state) ? undefined : state.run))
  const compared = useAppState((state) => state.view.chosen.compared)
  const analysis = useAnalysis((state) => state.analysis)
  return useMemo(() => run && headlineOf({ ...run, analysis }, comparedIn(run, compared)), [run, analysis, compared])
}
