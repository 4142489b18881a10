// Finds the time range that the axis must include to show the headline's result. Times are in ms.
//
// For a duration, the range is the whole wait, or only its start if it never ends. A count can grow until the run ends,
// so its range covers only the first occurrence and the recovery from it. For example, the first of 6 elections starts at
// 3.5 s, and the quorum has a leader again at 4.4 s. The range is then 3.5 to 4.4 s.

import type { Reading } from '../../../base/core/measure.ts'
import { findCoveringRange, joinRanges, lengthOf, type Range } from '../../../base/core/range.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import { chooseMainMeasure } from '../mainMeasure.ts'
import { isBad } from '../measures.ts'
import type { Compared } from '../result.ts'
import { type Run, waitsIn } from '../run.ts'
import { countedAt, extentOf } from '../waits/extent.ts'

/** A fitted range has this share of its length on each side, for the labels. */
const MARGIN_SHARE = 0.15

/** Returns the range of the result in the compared variants, or undefined if the result occurs in neither. */
export function resultRangeOf(run: Run, compared: Compared): Range | undefined {
  const measureId = chooseMainMeasure(run)
  const variants = compared.filter((variant) => variant !== undefined)
  const ranges = variants.map((variant) => findRangeOfMeasure(run, variant, measureId))

  const foundRanges = ranges.filter((range) => range !== undefined)
  return foundRanges.length > 0 ? findCoveringRange(foundRanges) : undefined
}

function findRangeOfMeasure(run: Run, variant: number, measureId: string): Range | undefined {
  const reading = run.readings[variant][measureId]
  if (!reading || !hasOccurred(reading)) return undefined
  // The extent is the whole wait, or the time from the first counted event to the last.
  const extent = extentOf(run, variant, measureId)
  if (!extent) return undefined

  const isDuration = labOf(run.scenario).measures[measureId].unit === 'ms'
  if (isDuration) return reading.isEndless ? { from: extent.from, to: extent.from } : extent
  const firstEventAt = countedAt(run, variant, measureId).at(0) ?? extent.to
  return { from: Math.min(extent.from, firstEventAt), to: findRecoveryTime(run, variant, firstEventAt) }
}

/**
 * Returns whether the thing that a measure is about happens in the run at all. The severity `none` usually says that it
 * does not.
 */
function hasOccurred({ severity, noun, value }: Reading): boolean {
  if (severity !== 'none') return true
  // A count can be above 0 without a severity, as that of a single failed record is. Only a count has a noun.
  return Boolean(noun) && value > 0
}

/** Returns when the waits in progress at an event end, or else when the next wait ends. Without one, it is `eventAt`. */
function findRecoveryTime(run: Run, variant: number, eventAt: number): number {
  // Take the waits that are a problem, each as one range. A wait that `isOfCount` only belongs to a count of failures.
  const problemWaits = waitsIn(run, variant)
    .filter((wait) => !wait.isOfCount && isBad(run.readings[variant][wait.measure]))
    .flatMap((wait) => joinRanges(wait.parts))
  const endingLater = problemWaits.filter((wait) => eventAt <= wait.to && wait.to < run.until)
  const earliestStartAt = Math.min(...endingLater.map((wait) => wait.from))
  // If a wait is in progress at the event, this keeps all that are. Otherwise it keeps the one that starts next.
  const firstWaits = endingLater.filter((wait) => wait.from <= Math.max(eventAt, earliestStartAt))
  return Math.max(eventAt, ...firstWaits.map((wait) => wait.to))
}

/** Returns the range that the button Fit zooms to: the result with the fault before it, and a margin. */
export function fittedRangeOf(run: Run, compared: Compared): Range | undefined {
  const resultRange = resultRangeOf(run, compared)
  if (!resultRange) return undefined
  const from = findFittedStart(run, resultRange)
  const resultEndAt = findFittedEnd(run, compared, resultRange)
  // A range without a length cannot be zoomed to, so it goes on to the end of the run.
  const to = resultEndAt === from ? run.until : resultEndAt
  const marginMs = MARGIN_SHARE * lengthOf({ from, to })
  return { from: Math.max(0, Math.floor(from - marginMs)), to: Math.min(run.until, Math.ceil(to + marginMs)) }
}

/** Returns the start of the last fault before the result, to show the timers that run in between. Without one, it is 0. */
function findFittedStart({ scenario }: Run, resultRange: Range): number {
  const faultStarts = scenario.world.faults.filter((fault) => fault.on).map((fault) => fault.at)
  const startsBeforeResult = faultStarts.filter((at) => at <= resultRange.from)
  if (startsBeforeResult.length > 0) return Math.max(0, ...startsBeforeResult)
  // A wait for a response can begin just before its fault.
  const hasFaultDuringResult = faultStarts.some((at) => at <= resultRange.to)
  return hasFaultDuringResult ? resultRange.from : 0
}

/** Returns when the result is over. That is the end of the run if a compared variant has only a lower bound. */
function findFittedEnd(run: Run, compared: Compared, resultRange: Range): number {
  const measureId = chooseMainMeasure(run)
  let endAt = resultRange.to
  for (const [variant, readings] of run.readings.entries()) {
    const reading = readings[measureId]
    if (!reading || !compared.includes(variant)) continue
    if (reading.atLeast) return run.until
    // If a count stops growing, the range includes its last occurrence. Only a count has `events`.
    const isFinishedCount = reading.events !== undefined && !reading.isEndless
    if (isFinishedCount) endAt = Math.max(endAt, countedAt(run, variant, measureId).at(-1) ?? endAt)
  }
  return endAt
}
