import { useMemo } from 'react'
import { tableOf } from '../../analysis/results/table.ts'
import { cellAt } from '../../drawing/cluster/counters.ts'
import { useAnalysis } from '../state/analysis.ts'
import { appState, type Run, useAppState } from '../state/state.ts'
import { cursorTime } from '../state/view/view.ts'
import { VariantHead } from '../timeline/VariantHead.tsx'

type Props = { readonly run: Run; readonly variant: number; readonly isEditable: boolean }

/** The head of a variant, with the figures that its run has reached at the cursor. It renders only when one changes. */
export function CountingHead(props: Props) {
  const { run, variant } = props
  const analysis = useAnalysis((state) => state.analysis)
  const { columns } = useMemo(() => tableOf({ ...run, analysis }), [run, analysis])
  useAppState((state) => JSON.stringify(columns.map(({ id }) => cellAt(run, variant, id, cursorTime(state)))))
  return <VariantHead {...props} at={cursorTime(appState())} />
}
