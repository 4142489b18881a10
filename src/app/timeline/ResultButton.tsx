import { changePrefix } from '../../analysis/results/headline/earlierFigure.ts'
import { chooseMainMeasure } from '../../analysis/results/mainMeasure.ts'
import { formatMeasured } from '../../analysis/results/measures.ts'
import { cellOf } from '../../analysis/results/table.ts'
import { labOf } from '../../base/scenario/labs.ts'
import { explainCell } from '../state/explained.ts'
import { useAppState } from '../state/state.ts'
import { shownUntilIn } from '../state/view/hiddenFuture.ts'

/** Keeps pointer presses from reaching the timeline, which uses native listeners rather than React's. */
const stopPointerPropagation = (element: HTMLElement | null): void =>
  element?.addEventListener('pointerdown', (event) => event.stopPropagation())

/** Makes the name of a result's lane a button that leads to its Why. Screen readers get the figure from it. */
export function ResultButton({ variant }: { readonly variant: number }) {
  const run = useAppState((state) => state.run)
  const baselineRun = useAppState((state) => state.baselineRun)

  const isHidden = useAppState((state) => shownUntilIn(state, variant) < Infinity)
  if (isHidden || !run?.readings[variant]) return null
  const id = chooseMainMeasure(run)
  const measure = labOf(run.scenario).measures[id]
  const { value } = cellOf(run, variant, id)
  const exact = formatMeasured(measure, run.readings[variant][id]?.value ?? 0)
  return (
    <button
      type="button"
      className="result-button"
      title={`${measure.label}: ${exact}`}
      ref={stopPointerPropagation}
      onClick={() => explainCell(run, variant, id)}
    >
      <span className="unseen">
        {`${measure.column} ${changePrefix(baselineRun, run, variant, id)}`}
        <span className="result-figure">{value}</span>
      </span>
    </button>
  )
}
