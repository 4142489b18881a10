import { nameVariants } from '../../analysis/results/headline/statements.ts'
import { chooseMainMeasure, comparedOf } from '../../analysis/results/mainMeasure.ts'
import { columnNameOf } from '../../analysis/results/measures.ts'
import type { Run } from '../../analysis/results/run.ts'
import { cellOf } from '../../analysis/results/table.ts'
// What the card of an example shows. cards.json has this for each example, so that the gallery needs no runs.

export type CardResult = {
  readonly measure: string
  /** `share` is the length of the bar, from 0 to 1. */
  readonly bars: readonly {
    readonly name: string
    readonly value: string
    readonly share: number
    readonly tone: string
  }[]
}

export function cardResultOf(run: Run): CardResult {
  const id = chooseMainMeasure(run)
  const variants = nameVariants(run.scenario, comparedOf(run))
  const amountIn = (variant: number): number => run.readings[variant][id]?.value ?? 0
  const most = Math.max(1, ...variants.map(({ index }) => amountIn(index)))
  return {
    measure: columnNameOf(run, id),
    bars: variants.map(({ index, name }) => {
      const { value, tone } = cellOf(run, index, id)
      return {
        name,
        value,
        share: Number((amountIn(index) / most).toFixed(3)),
        tone,
      }
    }),
  }
}
