// Chooses the value that a sweep of both sides suggests. Times are in ms.

import { lengthOf } from '../../../base/core/range.ts'
import type { Experiment } from '../../../base/runs/trial.ts'
import { MARGIN, ROUND_TIMES } from '../../results/remedy.ts'
import { ceilToStep, roundValueBetween } from '../../trials/round.ts'
import type { Span, SweepLine } from '../findRanges.ts'
import type { Question } from '../question.ts'

type SafeRanges = { readonly safe: readonly Span[]; readonly ownPosition: number | undefined }

/** Each value that fails its full test changes the ranges. After this many, there is no suggestion. */
const MAX_ATTEMPTS = 4
/** The next of the usual round times is suggested above a lower bound, unless it is more than this many times the bound. */
const MAX_MARGIN = 1.7

/** Returns the safe range that the headline names: the one with the user's value, or else the widest. */
export function mainRangeOf({ safe, ownPosition }: SafeRanges): Span | undefined {
  const withOwnValue = safe.find(
    ({ from, to }) => ownPosition !== undefined && from <= ownPosition && ownPosition <= to,
  )
  return withOwnValue ?? safe.toSorted((a, b) => lengthOf(b) - lengthOf(a)).at(0)
}

/**
 * Returns a value that has passed the full test in each of the lines, from the main one of the ranges that `safeRanges`
 * returns. A value that fails corrects those ranges, and `onStep` is called while they are searched again.
 */
export function* suggestValue(
  question: Question,
  lines: readonly SweepLine[],
  safeRanges: () => readonly Span[],
  onStep: () => void,
): Experiment<number | undefined> {
  for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
    const range = mainRangeOf({ safe: safeRanges(), ownPosition: lines.at(0)?.ownPosition })
    if (!range) return undefined
    const hasLimit = question.sides?.limit !== undefined && lines.some((line) => !line.isFailureEndless)
    const hasUpperEnd = hasLimit || range.to < question.axes[0].to
    const usualValue = hasUpperEnd ? middleValueOf(range) : valueAboveStartOf(range)
    const value = ownValueWorthKeeping(lines, range) ?? usualValue
    const failing: SweepLine[] = []
    for (const line of lines) if (!(yield* line.confirm(value))) failing.push(line)
    if (failing.length === 0) return value
    for (const line of failing) yield* line.search(onStep)
  }
  return undefined
}

/** Returns the user's value if all lines have the same, and it has a margin to both ends. A change would then gain nothing. */
function ownValueWorthKeeping(lines: readonly SweepLine[], { from, to }: Span): number | undefined {
  const ownValue = lines.at(0)?.ownPosition
  if (ownValue === undefined || lines.some(({ ownPosition }) => ownPosition !== ownValue)) return undefined
  const hasMargins = MARGIN * from <= ownValue && MARGIN * ownValue <= to
  return hasMargins ? ownValue : undefined
}

/** Returns the roundest value in the middle half of a range. */
function middleValueOf(range: Span): number {
  const middle = (range.from + range.to) / 2
  const distanceOf = (at: number): number => Math.abs(at - middle)
  const [nearest] = ROUND_TIMES.toSorted((a, b) => distanceOf(a) - distanceOf(b))
  if (distanceOf(nearest) <= lengthOf(range) / 4) return nearest
  return roundValueBetween(range.from, range.to) ?? range.from
}

/** Returns a round value with a margin above the start of a range. A longer one would only delay the detection. */
function valueAboveStartOf({ from, to }: Span): number {
  const least = MARGIN * from
  const roundTime = ROUND_TIMES.find((at) => least <= at && at <= MAX_MARGIN * from)
  return Math.min(to, roundTime ?? ceilToStep(least))
}
