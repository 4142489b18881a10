// Timeouts that only fill the time until a fault ends belong to the part of that fault.
//
// All brokers stall their handshakes for 45 s. The client's attempts time out after 10, 20, 30 and 50 s, and the next
// one succeeds. No setup timeout gets it a connection within those 45 s. So the wait is 45 s of fault, and 5 s until a
// timeout. A trace shows in 2 ways that a wait has needed the end of a fault: a part ends with it, or the node that
// responds at last is the one that had it. If no timer expires during the fault, the parts stay as they are. A request
// that is lost in a fault of 8 s waits for its whole timeout of 30 s.

import { memoize } from '../../../base/core/memoize.ts'
import { lengthOf, type Range, totalLengthOf } from '../../../base/core/range.ts'
import { INJECTED_FAULT, rules } from '../../../base/core/trace/rules.ts'
import { partsWithin, type Wait } from './wait.ts'
import type { WaitContext } from './waitContext.ts'
import { type EndedPart, endedPartsOf, isTimed, withoutFillingBackoffs } from './waitEnds.ts'

/** A time is negligible next to another if it is at most this share of it. */
const NEGLIGIBLE_SHARE = 0.02

/** The parts that all outputs show, in order of time. They are computed once, because a wait can have 100,000 refused connections. */
export const shownPartsOf = memoize(findShownParts)

function findShownParts(wait: Wait, context: WaitContext): EndedPart[] {
  let parts = endedPartsOf(wait, context)
  for (const { on, node, at, until: to } of context.faults) {
    const last = to === undefined ? -1 : parts.findIndex((part) => part.from < to && to <= part.to)
    if (!on || to === undefined || last < 0) continue
    const time = { from: Math.max(at, startOfAdjacent(parts, last)), to }
    // A fault that is twice as long would still end within the same timeout.
    if (isTimed(parts[last]) && parts[last].to - to > lengthOf(time)) continue
    if (resumesSoon(parts[last], parts[last + 1], time)) continue
    const isNeeded =
      needsFaultEnd(parts[last], time) || (wait.respondingNode !== undefined && node === wait.respondingNode)
    const filled = totalLengthOf(parts.filter((part) => expiresIn(part, time)))
    if (isNeeded && filled > NEGLIGIBLE_SHARE * lengthOf(time)) parts = withFaultPart(parts, time, parts[last].row)
  }
  return withoutFillingBackoffs(wait, parts)
}

/** A time is brief if it is at most this share of the fault's time. */
const BRIEF_SHARE = 0.1

/**
 * Whether the end of a fault only interrupts a wait for timers. A paused leader works again for 76 ms, and then the
 * voters wait for an election timeout. A longer pause would add only those 76 ms.
 */
function resumesSoon({ to, rule }: EndedPart, next: EndedPart | undefined, fault: Range): boolean {
  if (!next || !isTimed(next) || rule === rules[INJECTED_FAULT]) return false
  return next.from > to && next.from - to <= BRIEF_SHARE * lengthOf(fault)
}

/** Whether a part ends with a fault, and its own timeout would not end it soon anyway. */
const needsFaultEnd = ({ end, timer }: EndedPart, fault: Range): boolean =>
  end === 'fault' && !(timer && timer.deadline > fault.to && timer.deadline - fault.to <= BRIEF_SHARE * lengthOf(fault))

/** A total consists of several waits. This is the start in ms of the one that has the part at `index`. */
const startOfAdjacent = (parts: readonly EndedPart[], index: number): number =>
  parts.findLast(({ from }, n) => n <= index && parts[n - 1]?.to !== from)?.from ?? 0

const expiresIn = (part: EndedPart, { from, to }: Range): boolean =>
  (isTimed(part) || part.tone === 'backoff') && part.to > from && part.to - to <= NEGLIGIBLE_SHARE * lengthOf(part)

const withFaultPart = (parts: readonly EndedPart[], time: Range, row: number): EndedPart[] => [
  ...parts
    .filter(({ from }) => from < time.from)
    .map(
      (part): EndedPart => (part.to > time.from ? { ...part, to: time.from, end: 'other', timerId: undefined } : part),
    ),
  { ...time, row, label: 'the end of the fault', rule: rules[INJECTED_FAULT], end: 'fault' },
  ...partsWithin(parts, { from: time.to, to: Infinity }).map((part) =>
    part.from === time.to ? { ...part, isRest: true } : part,
  ),
]
