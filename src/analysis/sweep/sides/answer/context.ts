// What each part of an answer about both sides starts from: one variant of a sweep.

import { formatPreciseDuration } from '../../../../base/core/text/duration.ts'
import { ceilToSeconds } from '../../../../base/core/time.ts'
import type { Input } from '../../../../base/scenario/inputs/input.ts'
import { readableDuration } from '../../../../base/scenario/inputs/readableValue.ts'
import { realKeyOf } from '../../../results/applied.ts'
import { ceilToStep } from '../../../trials/round.ts'
import type { SweepAxis } from '../../axis.ts'
import type { Span } from '../../findRanges.ts'
import type { Question } from '../../question.ts'
import type { Sweep, VariantSweep } from '../../sweep.ts'
import type { Sides } from '../tradeOff.ts'

export type AnswerContext = {
  /** The sweep with only this variant. */
  readonly sweep: Sweep
  readonly question: Question
  readonly axis: SweepAxis
  readonly sides: Sides
  readonly variant: VariantSweep
}

/** Whether only the delay bounds the range, so that it has no upper end. */
export function hasOnlyLowerBound({ sides, variant, question }: AnswerContext): boolean {
  // If even a value above the limit meets it, something else ends the failure, as when librdkafka tries other brokers.
  const longest = variant.safe.at(-1)?.to ?? 0
  const isUnbounded = longest === question.axes[0].to && longest > (sides.limit ?? 0)
  const hasLimit = sides.limit !== undefined && !isUnbounded && !variant.sidesFindings?.isFailureEndless
  return !hasLimit && question.scenario.requirements === undefined
}

/** `11 s to 27 s`, or `11 s or more` if nothing bounds it from above. */
export function formatSafeRange(context: AnswerContext, { from, to }: Span): string {
  if (to === context.axis.to && hasOnlyLowerBound(context)) return `${readableDuration(from)} or more`
  if (from === to) return readableDuration(from)
  return `${readableDuration(from)} to ${readableDuration(to)}`
}

/** Returns the key that the variant's user writes for an input. */
export const keyOfInput = ({ scenario }: VariantSweep, input: Input): string =>
  realKeyOf(input.keyIn?.(scenario, 0) ?? input.id)

/** Formats a wait that a sentence promises not to exceed. It is rounded up, but never beyond a limit that it meets. */
export function formatLongestWait(waitMs: number, limitMs = Infinity): string {
  const roundedMs = Math.min(ceilToStep(waitMs), ceilToSeconds(waitMs))
  return formatPreciseDuration(waitMs <= limitMs ? Math.min(roundedMs, limitMs) : roundedMs)
}
