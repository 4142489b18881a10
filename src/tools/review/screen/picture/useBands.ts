import { useMemo } from 'react'
import { type Runs, useRuns } from '../../../../app/frame/useRuns.ts'
import { useAppState } from '../../../../app/state/state.ts'
import {
  bandOf,
  bandTrialOf,
  type DrawnCase,
  type DrawnFailure,
  drawnCaseOf,
  type PlannedBand,
} from '../../failurePicture.ts'
import { caseOfDraft } from '../../sharedDraft.ts'
import type { Review } from '../../types.ts'
import { useStable } from './useStable.ts'

/** `drawn` is undefined if there is no band. */
export function useBands(
  review: Review,
  failures: readonly DrawnFailure[],
  measure: string,
): Runs<PlannedBand> & { readonly drawn: DrawnCase | undefined } {
  const draft = useAppState((state) => state.view.chosen.draft)
  const drawn =
    failures.length > 0
      ? drawnCaseOf(review, failures, measure, caseOfDraft(draft, failures[0].failure.failure.id))
      : undefined
  const wanted = useStable(
    drawn ? failures.map(({ name, failure }) => ({ name, declared: failure.declared, where: drawn.where })) : [],
  )
  const requests = useMemo(() => {
    const bands = wanted.map(({ name, declared, where }) => bandOf(name, declared, where))
    return bands.map((band) => ({ ...band, trial: bandTrialOf(band.scenario) }))
  }, [wanted])
  return { ...useRuns(requests), drawn }
}
