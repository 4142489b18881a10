// Writes the captions of a result's lane: its figure, and where the time of a wait goes. For example, "254 s, spent on 2
// kernel timeouts", or "Fails after 30 s". Each time in them has passed, so none is a mere limit.
//
// Each function returns several forms from long to short, and the picture draws one that fits. waitCauses.ts chooses
// the parts of a wait that a caption names.

import { failureWords } from '../../../base/core/measure.ts'
import { joinRanges, totalLengthOf } from '../../../base/core/range.ts'
import { formatResultDuration } from '../../../base/core/text/duration.ts'
import { capitalize } from '../../../base/core/text/grammar.ts'
import { termWithArticle } from '../../../base/core/timers.ts'
import { highlightOf, neverEnds } from '../headline/readingWords.ts'
import { formatMeasureAmount, formatMeasureFigure, isInMillis } from '../measures.ts'
import type { Run } from '../run.ts'
import { type EndedPart, sumPartsByEnd } from '../waits/waitEnds.ts'
import type { ResultMarks } from './resultMarks.ts'
import { DOMINANT_FRACTION, describeWaitCauses, type WaitCauses } from './waitCauses.ts'

/** Returns the captions of a variant's result. */
export function writeResultCaptions(run: Run, variant: number, measureId: string, result: ResultMarks): string[] {
  const captions = listCaptions(run, variant, measureId, result).map(capitalize)
  return [...new Set(captions)]
}

function listCaptions(run: Run, variant: number, measureId: string, result: ResultMarks): string[] {
  const reading = run.readings[variant][measureId]
  if (!reading) return ['does not apply']
  // An amount is `600 ms`, and its figure is `600 ms margin`.
  const amount = formatMeasureAmount(run, measureId, variant)
  // The marks are the bars or dots of the lane. A result without any does not occur. Only a wait has causes to name.
  if (result.marks.length === 0) return [formatMeasureFigure(run, measureId, variant) || amount, 'none']
  if (result.form !== 'wait') return [formatMeasureFigure(run, measureId, variant) || amount, amount]
  // The highlight is the colored words of the headline, such as `waits forever`.
  if (neverEnds(reading)) return [highlightOf(run.scenario, reading, amount), amount]
  if (result.isInstant) return writeInstantCaptions(run, variant, measureId, result.parts)

  const failure = reading.fails ? `${failureWords(reading)} after ${amount}` : undefined
  // Some measures add up several separate waits, which the caption calls gaps.
  const gapCount = joinRanges(result.marks).length
  if (gapCount > 1) return [`${failure ?? amount} in ${gapCount} gaps`, `${amount} total`]

  const causes = describeWaitCauses(run, variant, measureId, result.parts)
  if (!failure) return [...appendCauses(amount, causes), amount]
  // A failure does not name the timeout that ends it. If one timeout takes the whole time, its lane says so right below.
  return [...causes.details.map((detail) => failure + detail), failure, amount]
}

/** Returns the captions of a result that is an instant: `at 19 s, after a wait of 14 s`, with the causes of that wait. */
function writeInstantCaptions(run: Run, variant: number, measureId: string, parts: readonly EndedPart[]): string[] {
  const length = formatResultDuration(totalLengthOf(parts), isInMillis(run, measureId))
  const instant = `at ${formatMeasureAmount(run, measureId, variant)}`
  // `atLeast` says that the run ends before the wait does.
  const isStillWaiting = run.readings[variant][measureId]?.atLeast
  const longForm = isStillWaiting ? `still waits after ${length}` : `${instant}, after a wait of ${length}`
  const shortForm = isStillWaiting ? 'still waits' : instant
  const causes = describeWaitCauses(run, variant, measureId, parts)
  return [...appendCauses(longForm, causes), longForm, shortForm]
}

/** Returns the captions of a wait that is not the longest one of its measure, and lasts `lengthMs`. */
export function writeShorterWaitCaptions(
  run: Run,
  variant: number,
  measureId: string,
  parts: readonly EndedPart[],
  lengthMs: number,
): string[] {
  const length = formatResultDuration(lengthMs, isInMillis(run, measureId))
  const causes = describeWaitCauses(run, variant, measureId, parts)
  // Of the forms with a cause, only the shortest is used.
  const captions = appendCauses(length, causes).slice(-1)
  // A share adds up the parts that end in the same way. Its label says what they wait for, such as `a response`.
  for (const share of sumPartsByEnd(parts)) {
    if (share.total >= DOMINANT_FRACTION * lengthMs) captions.push(`${length} for ${share.label}`)
  }
  captions.push(length)
  return captions
}

/**
 * Returns a figure with each form of its causes, such as `30 s, until the request timeout expires`. `details` are ready
 * words to append. With `hasOtherParts`, the wait is longer than the timeout that ends it, so "until" would mislead.
 */
function appendCauses(figure: string, { details, endingTimeout, hasOtherParts }: WaitCauses): string[] {
  const captions = details.map((detail) => figure + detail)
  if (!endingTimeout) return captions
  const timeoutName = termWithArticle(endingTimeout)
  if (hasOtherParts) return [...captions, `${figure}, ended by ${timeoutName}`]
  return [...captions, `${figure}, until ${timeoutName} expires`, `${figure}, until ${timeoutName}`]
}
