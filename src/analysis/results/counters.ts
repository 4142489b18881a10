// The value that a measure has reached at an instant.

import { countUpTo } from '../../base/core/binarySearch.ts'
import { failureWords } from '../../base/core/measure.ts'
import { totalLengthOf } from '../../base/core/range.ts'
import { formatResultDuration } from '../../base/core/text/duration.ts'
import { formatNumber } from '../../base/core/text/number.ts'
import { labOf } from '../../base/scenario/labs.ts'
import { toneOf } from './headline/resultTone.ts'
import { amountOf, isInMillis } from './measures.ts'
import { type Run, waitsIn } from './run.ts'
import { type Cell, cellOf } from './table.ts'
import { countedAt, extentOf } from './waits/extent.ts'
import { partsOf, partsWithin } from './waits/wait.ts'

/** The figure of a cell at an instant in ms: `25 s so far`. Undefined if the measure does not apply. */
export function cellAt(run: Run, variant: number, id: string, at: number): Pick<Cell, 'value' | 'tone'> | undefined {
  const reading = run.readings[variant][id]
  if (!reading) return undefined
  const { unit, isFlag, isTotal, isClause } = labOf(run.scenario).measures[id]
  const { value, atLeast, fails, severity } = reading
  const end = value === 0 ? 0 : run.until
  const { from, to } = extentOf(run, variant, id) ?? { from: end, to: end }
  const final = toneOf(run, id, variant)
  const tone = at >= from && final !== 'good' ? final : 'plain'
  const counter = (amount: string) => ({ value: amount, tone }) as const
  const soFar = at < run.until ? run.model.valueAt?.(run.traces[variant], id, at) : undefined
  if (soFar !== undefined && (unit === 'count' || soFar < value))
    return counter(unit === 'count' ? `${formatNumber(soFar)} now` : `${formatResultDuration(soFar)} so far`)
  if (isFlag) return counter(value > 0 && at >= from ? 'yes' : 'no')
  if (unit === 'count') {
    const times = countedAt(run, variant, id)
    if (at >= to) return counter(formatNumber(value))
    // An event can stand for several records.
    const isKnown = times.length === value || (times.length > 0 && at < from)
    return counter(
      isKnown ? `${formatNumber(countUpTo(times, at, (time) => time))} so far` : `${formatNumber(value)} by the end`,
    )
  }
  // Without a wait to follow, the figure is that of the whole run.
  if (severity === 'none' || partsOf(waitsIn(run, variant), id).length === 0)
    return counter(cellOf(run, variant, id).value)
  if (at >= to && !atLeast)
    return counter(`${fails ? `${failureWords(reading, 'failed')} after ` : ''}${amountOf(run, id, variant)}`)
  const lengths = waitsIn(run, variant).flatMap(({ measure, parts }) =>
    measure === id ? totalLengthOf(partsWithin(parts, { from: 0, to: at })) : [],
  )
  const waited = Math.max(...lengths)
  if (waited === 0) return counter(isTotal || isClause || at >= from ? '0 so far' : '–')
  return counter(`${formatResultDuration(waited, isInMillis(run, id))} so far`)
}
