// Divides the value of a measure into the parts of its wait, so that pictures, texts and reports all show the same parts.
// For example, a wait of 31 s can be 30 s of request timeout, followed by 1 s of retry backoff.
//
// In each function, `variant` is the index of a variant, and `measureId` is an id such as `outage`.

import type { Input } from '../../../base/scenario/inputs/input.ts'
import { inputsOf } from '../../../base/scenario/inputs/inputs.ts'
import { type Run, waitsIn } from '../run.ts'
import { shownPartsOf } from './faultTime.ts'
import { endsAtLimit, type Wait } from './wait.ts'
import { waitContextOf } from './waitContext.ts'
import { type EndedPart, isTimed, sumPartsByEnd } from './waitEnds.ts'
import { nameOfShare } from './waitSummary.ts'

/** A part of a wait with its words, such as 30000 ms and `request timeout`. */
type NamedPart = {
  readonly ms: number
  /** The words that follow the time. */
  readonly label: string
  /** The id of the input whose timer ends the part. It is absent if a limit ends the whole wait. */
  readonly input?: string
}

/**
 * Returns the wait whose length is the value of a measure. A count of failures has none: its wait (`isOfCount`) is only
 * that of its first failure.
 */
export function measuredWaitOf(run: Run, variant: number, measureId: string): Wait | undefined {
  return waitsIn(run, variant).find((wait) => wait.measure === measureId && !wait.isOfCount)
}

/**
 * Returns the parts of a measure's wait in order of time, or none for a count. Together with `countedBeforeOf`, their
 * lengths add up to the value of the measure.
 */
export function measuredPartsOf(run: Run, variant: number, measureId: string): readonly EndedPart[] {
  const wait = measuredWaitOf(run, variant, measureId)
  return wait ? shownPartsOf(wait, waitContextOf(run, variant)) : []
}

/**
 * Returns the ms that a measure counts before its wait starts. This is 0 unless its value is an instant: a client that
 * loses its connection at 5 s and reconnects at 19 s has the value 19 s, but waits only 14 s.
 */
export function countedBeforeOf(run: Run, variant: number, measureId: string, parts: readonly EndedPart[]): number {
  const lastPart = parts.at(-1)
  if (!lastPart) return 0
  const isValueAnInstant = run.readings[variant][measureId]?.value === lastPart.to
  return isValueAnInstant ? parts[0].from : 0
}

/** Returns the parts with their words, in order of time. Parts that end for the same reason are added up. */
export function namedPartsOf(run: Run, variant: number, measureId: string): NamedPart[] {
  const wait = measuredWaitOf(run, variant, measureId)
  if (!wait) return []
  const parts = measuredPartsOf(run, variant, measureId)
  const namedParts: NamedPart[] = []

  const beforeWaitMs = countedBeforeOf(run, variant, measureId, parts)
  if (beforeWaitMs > 0) namedParts.push({ ms: beforeWaitMs, label: 'for the earlier connection' })

  const sumsByTime = sumPartsByEnd(parts).sort((a, b) => a.from - b.from)
  for (const sum of sumsByTime) {
    const namedPart = { ms: sum.total, label: nameOfShare(sum, waitContextOf(run, variant)) }
    // If the wait fails at a limit, its length does not depend on the timers of its parts, so none of them names an input.
    const input = endsAtLimit(wait) ? undefined : findEndingInput(run, variant, sum)
    namedParts.push(input ? { ...namedPart, input: input.id } : namedPart)
  }
  return namedParts
}

/** Returns the input that sets the timer which ends a part. Returns undefined if no timer ends the part. */
function findEndingInput({ scenario }: Run, variant: number, part: EndedPart): Input | undefined {
  const key = part.rule.setting
  if (!isTimed(part) || !key) return undefined
  // The rule has the key that this variant's client uses (`keyIn`), which can differ from the id of the input.
  return inputsOf(scenario).find((input) => input.id === key || input.keyIn?.(scenario, variant) === key)
}
