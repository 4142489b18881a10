import { Outcomes, useTableAnswer } from '../results/table/Outcomes.tsx'
import type { StoredRun } from '../state/state.ts'
import '../results/table/results.css'

/** The table beside the picture of a comparison's slide. */
export function ComparisonTable({ run }: { readonly run: StoredRun }) {
  const answer = useTableAnswer(run)
  return <div className="talk-table">{answer && <Outcomes {...{ run, answer }} />}</div>
}
