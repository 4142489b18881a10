// Finds the part of a wait whose end lets the waiting side continue.
//
// It is rarely the last part: after a request timeout, a client still needs a backoff and a few round trips. So it is the last
// timeout or repair, unless a long interval follows, such as the time until the kernel sends a packet again.

import { lengthOf, totalLengthOf } from '../../../base/core/range.ts'
import type { Timer } from '../../../base/core/timers.ts'
import { type EndedPart, isTimed, timerOfPart } from './waitEnds.ts'

/** The steps after the ending part have less than this share of the wait. A longer interval is the ending part itself. */
const LAST_STEPS_SHARE = 0.25
/** A timer that expires this soon after a repair, as a share of the wait, decides nothing. */
const AFTER_REPAIR_SHARE = 0.1
/** A later step without a timer, such as a rebalance, waits for something else if it has this share of the wait. */
const OTHER_WAIT_SHARE = 0.15

/** The part that a timer or the end of a fault ends. Undefined if something else decides, such as a backlog. */
export function endingPartOf(parts: readonly EndedPart[], timers: readonly Timer[]): EndedPart | undefined {
  const whole = totalLengthOf(parts)
  // The late check of a timer belongs to that timer.
  const shareAfter = (index: number): number =>
    totalLengthOf(parts.slice(index + 1).filter(({ isLate }) => !isLate)) / whole
  const repair = parts.findLastIndex(({ end }) => end === 'fault')
  if (repair >= 0 && shareAfter(repair) < AFTER_REPAIR_SHARE) return parts[repair]
  const last = parts.findLastIndex(
    (part) => isTimed(part) && (!timerOfPart(timers, part)?.isInterval || lengthOf(part) >= LAST_STEPS_SHARE * whole),
  )
  const waitsAgain = parts
    .slice(last + 1)
    .some((part) => !isTimed(part) && !part.isLate && lengthOf(part) >= OTHER_WAIT_SHARE * whole)
  return last > repair && !waitsAgain && shareAfter(last) < LAST_STEPS_SHARE ? parts[last] : undefined
}
