import type { CSSProperties } from 'react'
import { changePrefix } from '../../analysis/results/headline/earlierFigure.ts'
import { asHeading, variantName } from '../../analysis/results/headline/variantNames.ts'
import { chooseMainMeasure } from '../../analysis/results/mainMeasure.ts'
import { columnNameOf } from '../../analysis/results/measures.ts'
import { cellOf } from '../../analysis/results/table.ts'
import { comparedIn } from '../state/results.ts'
import { endsRun, type StoredRun, useAppState } from '../state/state.ts'
import { showsSafeRange } from '../state/sweepTab.ts'
import { hidesFuture } from '../state/view/hiddenFuture.ts'
import './outcomeBars.css'

/** The headline's measure as a bar for each compared variant. A phone has them where the picture is out of view. */
export function OutcomeBars() {
  const run = useAppState((state) => (showsSafeRange(state) || hidesFuture(state) ? undefined : state.run))
  const baselineRun = useAppState((state) => state.baselineRun)
  const compared = useAppState((state) => state.view.chosen.compared)
  const isOutdated = useAppState((state) => endsRun(state.notice))
  if (!run || isOutdated) return null
  const id = chooseMainMeasure(run)
  const variants = comparedIn(run, compared).filter((variant) => variant !== undefined)
  const valueIn = (readings: StoredRun['readings'] | undefined, variant: number): number =>
    readings?.[variant]?.[id]?.value ?? 0
  const most = Math.max(
    1,
    ...[run.readings, baselineRun?.readings].flatMap((each) => variants.map((variant) => valueIn(each, variant))),
  )
  const widthOf = (of: StoredRun | undefined, variant: number): CSSProperties => ({
    width: `${(100 * Math.max(valueIn(of?.readings, variant), 0)) / most}%`,
  })
  const column = columnNameOf(run, id)
  return (
    <ul className="outcome-bars" aria-label={column}>
      {variants.map((variant) => {
        const { value, tone } = cellOf(run, variant, id)
        const earlier = changePrefix(baselineRun, run, variant, id)
        return (
          <li key={variant} className={`tone-${tone}`}>
            <span>{asHeading(variantName(run.scenario, variant))}</span>
            <span>
              <span className="earlier">
                {column} {earlier}
              </span>
              <b>{value}</b>
            </span>
            <i style={widthOf(run, variant)} />
            {earlier && <i className="outline" style={widthOf(baselineRun, variant)} />}
          </li>
        )
      })}
    </ul>
  )
}
