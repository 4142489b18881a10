// The time range that the axis must include to show the headline's result. Times are in ms.
//
// For a duration, the range is the whole wait, or only its start if it never ends. A count can grow until the run ends,
// so its range covers only the first occurrence and the recovery from it. For example, the first of 6 elections starts at
// 3.5 s, and the quorum has a leader again at 4.4 s. The range is then 3.5 to 4.4 s.

import { joinRanges, lengthOf, type Range, spanning } from '../../base/core/range.ts'
import { labOf } from '../../base/scenario/labs.ts'
import { addedLossOf } from './headline/losses.ts'
import { isBad, measureOf, rankOf } from './measures.ts'
import type { Compared } from './result.ts'
import { type Run, waitsIn } from './run.ts'
import { countedAt, extentOf } from './waits/extent.ts'

/** It includes the failed or lost records that the headline adds. Undefined if the result occurs in neither variant. */
export function resultRangeOf(run: Run, compared: Compared): Range | undefined {
  const loss = addedLossOf(run, compared)
  const ranges = [
    ...compared.map((variant) => (variant === undefined ? undefined : rangeIn(run, variant, measureOf(run)))),
    ...(loss?.variants.map((variant) => rangeIn(run, variant, loss.id)) ?? []),
  ].filter((range) => range !== undefined)
  return ranges.length > 0 ? spanning(ranges) : undefined
}

function rangeIn(run: Run, variant: number, id: string): Range | undefined {
  const reading = run.readings[variant][id]
  const extent = extentOf(run, variant, id)
  if (!extent || rankOf(reading) < 0 || (rankOf(reading) === 0 && !(reading?.noun && reading.value > 0)))
    return undefined
  if (labOf(run.scenario).measures[id].unit === 'ms')
    return reading?.isEndless ? { from: extent.from, to: extent.from } : extent
  const [first = extent.to] = countedAt(run, variant, id)
  return { from: Math.min(extent.from, first), to: recoveredAt(run, variant, first) }
}

/** When the waits in progress at `at` end, or else when the next wait ends. Returns `at` if no such wait ends. */
function recoveredAt(run: Run, variant: number, at: number): number {
  const waits = waitsIn(run, variant)
    .filter(({ measure, isOfCount }) => !isOfCount && isBad(run.readings[variant][measure]))
    .flatMap(({ parts }) => joinRanges(parts))
    .filter(({ to }) => at <= to && to < run.until)
  const start = Math.max(at, Math.min(...waits.map(({ from }) => from)))
  return Math.max(at, ...waits.flatMap(({ from, to }) => (from <= start ? to : [])))
}

/** A fitted range has this share of its length on each side, for the labels. */
const MARGIN = 0.15

/** The range that Fit zooms to. It starts at the last fault before the result, to show the timers that run in between. */
export function fittedRangeOf(run: Run, compared: Compared): Range | undefined {
  const result = resultRangeOf(run, compared)
  if (!result) return undefined
  const starts = run.scenario.world.faults.flatMap(({ on, at }) => (on && at <= result.to ? at : []))
  const earlier = starts.filter((at) => at <= result.from)
  // A wait for a response can begin just before its fault.
  const from = starts.length > 0 && earlier.length === 0 ? result.from : Math.max(0, ...earlier)
  const isOpen = run.readings.some((each, variant) => compared.includes(variant) && each[measureOf(run)]?.atLeast)
  // If a count stops growing, the range includes its last occurrence.
  const ends = run.readings.flatMap(({ [measureOf(run)]: reading }, variant) =>
    compared.includes(variant) && reading?.rows && !reading.isEndless
      ? countedAt(run, variant, measureOf(run)).slice(-1)
      : [],
  )
  const last = Math.max(result.to, ...ends)
  const to = isOpen || last === from ? run.until : last
  const margin = MARGIN * lengthOf({ from, to })
  return { from: Math.max(0, Math.floor(from - margin)), to: Math.min(run.until, Math.ceil(to + margin)) }
}
