// Removes the parts of a wait that made no difference, because something slower was running at the same time.
//
// A frozen leader is replaced after 9 s, but the producer's request to it times out only after 30 s. The lab lists 9 s
// for the detection and 21 s for the response. But the timeout has run from the start, and a faster election would
// change nothing. So the timeout "covers" the detection, and these 30 s become one part:
//
//   the lab's parts   |- detection -|---------- response ----------|
//   request timeout   |--------------------------------------------|
//   the result        |----------------- response -----------------|
//
// Work, such as filling a batch, covers earlier parts in the same way. A timer that starts in the middle of an earlier
// part leaves that part as it is.

import { lengthOf } from '../../../base/core/range.ts'
import { NO_RULE, rules } from '../../../base/core/trace/rules.ts'
import type { Wait, WaitPart, WaitTimer } from './wait.ts'

/** A timer that starts within an earlier part cuts it only if what remains is at most this share of the timer's time. */
const MAX_REMAINDER_SHARE = 0.2

/** Returns the parts of a wait, in which each timer or work has replaced the earlier parts that it has run beside. */
export function withoutCoveredParts(wait: Wait): WaitPart[] {
  const kept: WaitPart[] = []
  for (const part of wait.parts) {
    const timer = findCoveringTimer(part, wait)
    const startAt = timer ? timer.armedAt : (part.workFrom ?? part.from)
    const coverFrom = Math.max(startAt, wait.parts[0].from)

    // The part takes over all parts that began after its timer or work did.
    let from = part.from
    while (kept.length > 0 && kept[kept.length - 1].from >= coverFrom) {
      from = kept[kept.length - 1].from
      kept.pop()
    }

    // The timer or work can also start within the part before those. That part is cut at this instant only if little of it
    // remains. Otherwise, it stays whole.
    const previous = kept.at(-1)
    if (previous && previous.to > coverFrom) {
      if (timer) clearRuleOfLeadIn(kept, part)
      const remainderMs = coverFrom - previous.from
      if (remainderMs <= MAX_REMAINDER_SHARE * (part.to - coverFrom)) {
        const label = timer ? 'the timer to start' : previous.label
        kept[kept.length - 1] = { ...previous, to: coverFrom, rule: rules[NO_RULE], label }
        from = coverFrom
      }
    }
    kept.push({ ...part, from })
  }
  return kept
}

/** Returns the timer of a part if it covers earlier parts. It does if it ends with the part, or with the whole wait. */
function findCoveringTimer(part: WaitPart, wait: Wait): WaitTimer | undefined {
  const { timer } = part
  if (!timer) return undefined
  if (timer.to <= part.to) return timer
  // The timer outlasts its part, so it has not decided anything, unless the whole wait ends here.
  if (part !== wait.parts.at(-1)) return undefined
  // The wait fails at a limit while the timer still runs.
  if (wait.deadline !== undefined) return timer
  // The wait ends while the timer still runs, as for a request without a response. The timer covers the earlier parts if
  // they were over in the first half of its time so far.
  const timerMsBeforePart = part.from - timer.armedAt
  return lengthOf(part) > timerMsBeforePart ? timer : undefined
}

/**
 * Removes the blame from a lead-in, and changes `kept` in place. The lead-in is the part before the last one, if its end
 * starts the last one's timer.
 *
 * For example, a backoff of 1 s ends, and starts a timeout that expires at 11 s. `coveringPart` goes on until 30 s. A
 * shorter backoff would not end the wait sooner, so the backoff loses its rule.
 */
function clearRuleOfLeadIn(kept: WaitPart[], coveringPart: WaitPart): void {
  const outlasted = kept[kept.length - 1]
  const leadIn = kept.at(-2)
  if (!leadIn || leadIn.to !== outlasted.timer?.armedAt) return
  const outlastedByMs = coveringPart.to - outlasted.to
  if (lengthOf(leadIn) < outlastedByMs) kept[kept.length - 2] = { ...leadIn, rule: rules[NO_RULE] }
}
