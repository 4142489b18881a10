import { Outcomes, useTableAnswer } from '../results/table/Outcomes.tsx'
import type { StoredRun } from '../state/state.ts'
import '../results/table/results.css'

/** The table beside the picture of a comparison's slide. */
export function ComparisonTable({ run }: { readonly run: StoredRun }) {
  const answer = useTableAnswer(run)
  return (
    answer && (
      <div className="results talk-table">
        <p className="table-caption">{answer.caption} The picture shows one run.</p>
        <Outcomes {...{ run, answer }} />
      </div>
    )
  )
}
