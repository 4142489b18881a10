// A sweep has found the ranges in which a timeout is safe. This file chooses the one value that is suggested to the user.
//
// It should be round, and away from the ends. For 11 s to 27 s, that is 20 s. For "11 s or more", it is 15 s, because a
// longer timeout would only delay the detection of a failure. Most values of a range have had only a few runs, or none,
// so the chosen value then gets the full test.

import { lengthOf } from '../../../base/core/range.ts'
import type { Experiment } from '../../../base/runs/trial.ts'
import { MARGIN, ROUND_TIMES } from '../../results/remedy.ts'
import { ceilToStep, roundValueBetween } from '../../trials/round.ts'
import type { Span, SweepLine } from '../findRanges.ts'
import type { SweepQuestion } from '../question.ts'

/** The safe ranges of a variant, and the value that the user has set. All are in ms. */
type SafeRanges = { readonly safe: readonly Span[]; readonly ownPosition: number | undefined }

/** Each value that fails its full test changes the ranges. After this many, there is no suggestion. */
const MAX_ATTEMPTS = 4
/** The next of the usual round times is suggested above a lower bound, unless it is more than this many times the bound. */
const MAX_MARGIN = 1.7

/**
 * Returns a value in ms that has passed the full test in all lines, or undefined if none is found. A value that fails
 * corrects the ranges, so `getSafeRanges` is called for each attempt. `onStep` is called while they are searched again.
 */
export function* suggestValue(
  question: SweepQuestion,
  lines: readonly SweepLine[],
  getSafeRanges: () => readonly Span[],
  onStep: () => void,
): Experiment<number | undefined> {
  for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
    const range = mainRangeOf({ safe: getSafeRanges(), ownPosition: lines.at(0)?.ownPosition })
    if (!range) return undefined
    const valueMs = chooseValue(question, lines, range)

    const failingLines: SweepLine[] = []
    for (const line of lines) {
      const passes = yield* line.confirm(valueMs)
      if (!passes) failingLines.push(line)
    }
    if (failingLines.length === 0) return valueMs
    for (const line of failingLines) yield* line.search(onStep)
  }
  return undefined
}

/** Returns the safe range that the headline names: the one with the user's value, or else the widest. */
export function mainRangeOf({ safe, ownPosition: userValueMs }: SafeRanges): Span | undefined {
  if (userValueMs !== undefined) {
    const rangeWithUserValue = safe.find(({ from, to }) => from <= userValueMs && userValueMs <= to)
    if (rangeWithUserValue) return rangeWithUserValue
  }
  const widestFirst = safe.toSorted((a, b) => lengthOf(b) - lengthOf(a))
  return widestFirst.at(0)
}

/**
 * Returns the value to test in a range: the user's own if it is good, the middle if the range has a real upper end, and
 * otherwise a value a little above its start.
 */
function chooseValue(question: SweepQuestion, lines: readonly SweepLine[], range: Span): number {
  const userValueMs = findUserValueWorthKeeping(lines, range)
  if (userValueMs !== undefined) return userValueMs

  // The user's limit for the wait after a failure bounds nothing if no value ends that failure.
  const isBoundByLimit = question.sides?.limit !== undefined && lines.some((line) => !line.isFailureEndless)
  const endsBeforeAxis = range.to < question.axes[0].to
  return isBoundByLimit || endsBeforeAxis ? chooseMiddleValue(range) : chooseValueAboveStart(range)
}

/** Returns the user's value if all lines have the same, and it has a margin to both ends. A change would then gain nothing. */
function findUserValueWorthKeeping(lines: readonly SweepLine[], { from, to }: Span): number | undefined {
  const userValueMs = lines.at(0)?.ownPosition
  if (userValueMs === undefined) return undefined
  const isSameInAllLines = lines.every((line) => line.ownPosition === userValueMs)
  const hasMargins = MARGIN * from <= userValueMs && MARGIN * userValueMs <= to
  return isSameInAllLines && hasMargins ? userValueMs : undefined
}

/** Returns the usual round time that is nearest to the middle of a range, or a less round value if its middle half has none. */
function chooseMiddleValue(range: Span): number {
  const middleMs = (range.from + range.to) / 2
  const distanceToMiddle = (valueMs: number): number => Math.abs(valueMs - middleMs)
  const [nearestMs] = ROUND_TIMES.toSorted((a, b) => distanceToMiddle(a) - distanceToMiddle(b))
  const isInMiddleHalf = distanceToMiddle(nearestMs) <= lengthOf(range) / 4
  if (isInMiddleHalf) return nearestMs
  return roundValueBetween(range.from, range.to) ?? range.from
}

/** Returns a round value with a margin above the start of a range. */
function chooseValueAboveStart({ from, to }: Span): number {
  const leastMs = MARGIN * from
  const mostMs = MAX_MARGIN * from
  const roundMs = ROUND_TIMES.find((timeMs) => leastMs <= timeMs && timeMs <= mostMs) ?? ceilToStep(leastMs)
  return Math.min(to, roundMs)
}
