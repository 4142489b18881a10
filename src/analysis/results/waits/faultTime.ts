// Blames a fault, and not a timeout, for the time in which timeouts only fill the wait until that fault ends. This file
// replaces such parts of the wait with one that the end of the fault ends.
//
// For example, all brokers stall their handshakes for 45 s. The client's attempts time out after 10, 20, 30 and 50 s, and
// the next one succeeds. No setup timeout gets it a connection within those 45 s. So the wait is 45 s of fault, and 5 s
// until a timeout.
//
// A trace shows in two ways that a wait has needed the end of a fault: a part ends with it, or the node that responds at
// last is the one that had it. If no timer expires during the fault, the parts stay as they are. A request that is lost
// in a fault of 8 s waits for its whole timeout of 30 s. All times are in ms.

import { memoize } from '../../../base/core/memoize.ts'
import { lengthOf, type Range, totalLengthOf } from '../../../base/core/range.ts'
import { INJECTED_FAULT, rules } from '../../../base/core/trace/rules.ts'
import type { EventIndex } from '../../../base/core/trace/trace.ts'
import { partsWithin, type Wait } from './wait.ts'
import type { WaitContext } from './waitContext.ts'
import { type EndedPart, findPartEnds, isTimed, withoutFillingBackoffs } from './waitEnds.ts'

/** A time is negligible next to another if it is at most this share of it. */
const NEGLIGIBLE_SHARE = 0.02
/** A time is brief if it is at most this share of the fault's time. */
const BRIEF_SHARE = 0.1

/**
 * Returns the parts of a wait as all outputs show them, in order of time. They are computed once, because a wait can
 * have 100,000 refused connections.
 */
export const shownPartsOf = memoize((wait: Wait, context: WaitContext): EndedPart[] => {
  let parts = findPartEnds(wait, context)
  for (const { on, node, at, until } of context.faults) {
    if (!on || until === undefined) continue
    const isOnRespondingNode = wait.respondingNode !== undefined && node === wait.respondingNode
    parts = blameFault(parts, { from: at, to: until }, isOnRespondingNode)
  }
  return withoutFillingBackoffs(wait, parts)
})

/** Returns the parts with one for the time of a fault, or unchanged if the wait does not depend on the end of that fault. */
function blameFault(parts: EndedPart[], fault: Range, isOnRespondingNode: boolean): EndedPart[] {
  const indexAtFaultEnd = parts.findIndex((part) => part.from < fault.to && fault.to <= part.to)
  if (indexAtFaultEnd < 0) return parts
  const partAtFaultEnd = parts[indexAtFaultEnd]
  // This is the time of the fault that lies within the wait.
  const faultTime = { from: Math.max(fault.from, findStartOfWait(parts, indexAtFaultEnd)), to: fault.to }

  // The fault is not to blame if a timeout goes on for long after it. Even a fault that is twice as long would end within
  // that timeout, and the wait would be the same.
  const timeoutOutlastsFault = isTimed(partAtFaultEnd) && partAtFaultEnd.to - fault.to > lengthOf(faultTime)
  if (timeoutOutlastsFault) return parts
  if (resumesSoon(partAtFaultEnd, parts[indexAtFaultEnd + 1], faultTime)) return parts
  // One of the two signs that the header names must show that the wait has needed the end of the fault.
  if (!isOnRespondingNode && !needsFaultEnd(partAtFaultEnd, faultTime)) return parts

  // If hardly any time goes to timers that expire during the fault, no timeout gets a wrong blame, so there is nothing to
  // replace.
  const filledByTimersMs = totalLengthOf(parts.filter((part) => expiresDuring(part, faultTime)))
  if (filledByTimersMs <= NEGLIGIBLE_SHARE * lengthOf(faultTime)) return parts
  return insertFaultPart(parts, faultTime, partAtFaultEnd.event)
}

/** Returns the start of the wait that has a certain part. A measure can add up several waits, with gaps between them. */
function findStartOfWait(parts: readonly EndedPart[], partIndex: number): number {
  let firstIndex = partIndex
  while (firstIndex > 0 && parts[firstIndex - 1].to === parts[firstIndex].from) firstIndex--
  return parts[firstIndex].from
}

/**
 * Returns whether the end of a fault only interrupts a wait for timers. For example, a paused leader works again for
 * 76 ms, and then the voters wait for an election timeout. A longer pause would add only those 76 ms.
 */
function resumesSoon(part: EndedPart, nextPart: EndedPart | undefined, faultTime: Range): boolean {
  if (!nextPart || !isTimed(nextPart)) return false
  if (part.rule === rules[INJECTED_FAULT]) return false
  const gapMs = nextPart.from - part.to
  return gapMs > 0 && gapMs <= BRIEF_SHARE * lengthOf(faultTime)
}

/** Returns whether a part ends with a fault, and its own timeout would not end it soon anyway. */
function needsFaultEnd({ end, timer }: EndedPart, faultTime: Range): boolean {
  if (end !== 'fault') return false
  if (!timer) return true
  const timeLeftMs = timer.deadline - faultTime.to
  const wouldExpireSoon = timeLeftMs > 0 && timeLeftMs <= BRIEF_SHARE * lengthOf(faultTime)
  return !wouldExpireSoon
}

/** Returns whether a timer or a backoff ends a part during a fault, or a negligible time after it. */
function expiresDuring(part: EndedPart, faultTime: Range): boolean {
  if (!isTimed(part) && part.tone !== 'backoff') return false
  const afterFaultMs = part.to - faultTime.to
  return part.to > faultTime.from && afterFaultMs <= NEGLIGIBLE_SHARE * lengthOf(part)
}

/** Replaces all that happens during a fault with one part, and cuts the parts that reach into that time. */
function insertFaultPart(parts: readonly EndedPart[], faultTime: Range, endEvent: EventIndex): EndedPart[] {
  const partsBefore = parts
    .filter((part) => part.from < faultTime.from)
    .map((part): EndedPart => {
      if (part.to <= faultTime.from) return part
      // Its timer no longer ends it.
      return { ...part, to: faultTime.from, end: 'other', timerId: undefined }
    })
  const faultPart: EndedPart = {
    ...faultTime,
    event: endEvent,
    label: 'the end of the fault',
    rule: rules[INJECTED_FAULT],
    end: 'fault',
  }
  // The first part after the fault is only the rest of a timer that has started earlier.
  const partsAfter = partsWithin(parts, { from: faultTime.to, to: Infinity }).map((part) =>
    part.from === faultTime.to ? { ...part, isRest: true } : part,
  )
  return [...partsBefore, faultPart, ...partsAfter]
}
