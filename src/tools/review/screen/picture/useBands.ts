import { useMemo } from 'react'
import { type Runs, useRuns } from '../../../../app/frame/useRuns.ts'
import { useAppState } from '../../../../app/state/state.ts'
import { bandOf, bandTrialOf, type DrawnCase, type DrawnRow, drawnCaseOf, type PlannedBand } from '../../rowPicture.ts'
import { caseOfDraft } from '../../sharedDraft.ts'
import type { Review } from '../../types.ts'
import { useStable } from './useStable.ts'

/** `drawn` is undefined if there is no band. */
export function useBands(
  review: Review,
  rows: readonly DrawnRow[],
  measure: string,
): Runs<PlannedBand> & { readonly drawn: DrawnCase | undefined } {
  const draft = useAppState((state) => state.view.chosen.draft)
  const drawn =
    rows.length > 0 ? drawnCaseOf(review, rows, measure, caseOfDraft(draft, rows[0].row.failure.id)) : undefined
  const wanted = useStable(
    drawn ? rows.map(({ name, row }) => ({ name, declared: row.declared, where: drawn.where })) : [],
  )
  const requests = useMemo(() => {
    const bands = wanted.map(({ name, declared, where }) => bandOf(name, declared, where))
    return bands.map((band) => ({ ...band, trial: bandTrialOf(band.scenario) }))
  }, [wanted])
  return { ...useRuns(requests), drawn }
}
