// Divides a gap, which is a time in which nobody reads some partitions, into parts that say what the partitions wait
// for.
//
// Each event has a cause, and a rule that says why it happens at its time. So the parts come from following the causes
// back from the event that ends the gap. After a crash, that gives 45 s for "the session timeout", 2 s for "a
// heartbeat" that tells the others to rebalance, and a few ms for "the network".
//
// That chain can miss a timeout that the group has waited for, if a restart or a second fault comes in between. The
// time up to that timeout is then divided separately. A stop, in which one member waits for its partitions, is divided
// like a gap.

import { partsWithin, sharesOf, type Wait, type WaitPart } from '../../../analysis/results/waits/wait.ts'
import { lengthOf } from '../../../base/core/range.ts'
import { FAULT, HEALED } from '../../../base/core/trace/eventKinds.ts'
import { NO_RULE, ruleByNumber } from '../../../base/core/trace/rules.ts'
import {
  causeOf,
  type EventIndex,
  eventsOfKind,
  fieldOf,
  hasKind,
  hasRule,
  NO_EVENT,
  ruleOf,
  subjectOf,
  type Trace,
  timeOf,
  wordAt,
} from '../../../base/core/trace/trace.ts'
import { keyInForce } from '../../../simulation/group/input/settingKeys.ts'
import type { GroupWorld } from '../../../simulation/group/input/world.ts'
import { POLL_TIMEOUT, REMOVED } from '../../../simulation/group/trace/events.ts'
import { PROCESSING, SESSION_LIMITS, SESSION_TIMEOUT } from '../../../simulation/group/trace/rules.ts'
import { batchBefore } from '../../shared/group/events/batchBefore.ts'
import { stopsOf } from './analysis.ts'
import type { GroupRun } from './groupRun.ts'
import type { Gap, Stop } from './metrics.ts'

/** What the partitions wait for, by the id of the rule that ends the wait. */
const LABEL_BY_RULE: { readonly [rule: string]: string | undefined } = {
  'session-timeout': 'the session timeout',
  'rebalance-timeout': 'the rebalance timeout',
  'max-poll-interval': 'the max poll interval',
  'skipped-poll-event': 'the max poll interval',
  'initial-rebalance-delay': 'more consumers',
  'assignment-interval': 'an assignment',
  'heartbeat-interval': 'a heartbeat',
  processing: 'a batch',
  'max-poll-records': 'a batch',
  'join-backoff': 'a backoff',
  'slow-commit': 'a commit',
  'commit-timeout': 'a commit',
  'no-coordinator': 'the coordinator',
  'fetch-retransmitted': 'a retransmission',
  'consumer-fetch-timed-out': 'the request timeout',
  'consumer-reconnected': 'a new connection',
  latency: 'the network',
  fault: 'the end of the fault',
}

/** A timer counts as running during all of a part if it starts within this share of that part. */
const LATE_START_SHARE = 0.05

/** The label and the rule of a part whose end no event explains. */
const UNEXPLAINED = { label: 'the next read', rule: ruleByNumber(NO_RULE) }

/** Returns the waits behind the measures `unread` and `stopped`, if the run has them. */
export function waitsOf({ trace, world, longestGap, longestStop }: GroupRun): Wait[] {
  const divide = (gap: Gap | Stop): WaitPart[] => splitGap(trace, gap).map((part) => withRuleInForce(part, world))
  const waits: Wait[] = []
  if (longestGap) waits.push({ measure: 'unread', parts: divide(longestGap) })
  // These are all stops of the member that waits longest in total. It can stop in several rebalances, and the measure
  // is their sum.
  const stops = longestStop ? stopsOf(trace, world) : []
  if (stops.length > 0) waits.push({ measure: 'stopped', parts: stops.flatMap(divide) })
  return waits
}

/** Returns the event whose rule decides most of a gap. For a gap that does not end, it is the event that starts it. */
export function findEventDecidingGap(trace: Trace, gap: Gap): EventIndex {
  // A share sums up the parts with the same label and rule, and has the event of the longest. The largest comes first.
  const largestShare = sharesOf(splitGap(trace, gap)).at(0)
  return largestShare?.event ?? gap.startEvent
}

/**
 * Returns a part whose rule names the setting that does the job in this run, such as the broker's own session timeout.
 */
function withRuleInForce(part: WaitPart, world: GroupWorld): WaitPart {
  // A consumer whose session timeout the broker rejects never joins, so that setting keeps a gap open.
  const isKeptOpenByRejection = world.rejectsSession && part.rule === UNEXPLAINED.rule
  const rule = isKeptOpenByRejection ? ruleByNumber(SESSION_LIMITS) : part.rule
  if (!rule.setting) return { ...part, rule }
  return { ...part, rule: { ...rule, setting: keyInForce(rule.setting, world) } }
}

/** Returns the parts of a gap in order. A gap that does not end is one part. */
function splitGap(trace: Trace, gap: Gap | Stop): WaitPart[] {
  if (gap.endEvent === NO_EVENT) return [{ ...gap, ...UNEXPLAINED, event: gap.startEvent }]
  const parts = followCauses(trace, gap)
  const missedExpiry = findExpiryAfterRestart(trace, parts, gap) ?? findExpiryOfEarlierFault(trace, parts, gap)
  if (missedExpiry === undefined) return withoutSplitAtSecondFault(trace, parts)

  // The gap is cut at that expiry. The time before it is divided as if the expiry ended the gap, and the rest keeps its
  // parts.
  const partsBefore = splitGap(trace, { ...gap, endEvent: missedExpiry })
  const partsAfter = partsWithin(parts, { from: timeOf(trace, missedExpiry), to: Infinity })
  return [...partsBefore, ...partsAfter]
}

/** Returns a part for each step in the chain of causes that ends a gap, if that step takes time. */
function followCauses(trace: Trace, gap: Gap | Stop): WaitPart[] {
  const parts: WaitPart[] = []
  let event = gap.endEvent
  while (event !== NO_EVENT && timeOf(trace, event) > gap.from) {
    const causeEvent = causeOf(trace, event)
    const causedAt = causeEvent === NO_EVENT ? 0 : timeOf(trace, causeEvent)
    const from = Math.max(gap.from, causedAt)
    if (timeOf(trace, event) > from) parts.unshift(buildPart(trace, event, from, gap))
    event = causeEvent
  }
  return parts
}

function buildPart(trace: Trace, endEvent: EventIndex, from: number, gap: Gap | Stop): WaitPart {
  const part = { ...findReason(trace, endEvent), from, to: timeOf(trace, endEvent), event: endEvent }
  if (!hasRule(trace, endEvent, PROCESSING)) return part
  // The part waits for a batch, which can have started before it. `workFrom` is that start. A timer that expires from
  // then on decides nothing, because the batch has to finish anyway.
  const batchEvent = batchBefore(trace, endEvent)
  const workFrom = batchEvent === NO_EVENT ? from : Math.max(gap.from, timeOf(trace, batchEvent))
  return { ...part, workFrom }
}

/** Returns the label and the rule of the part that an event ends. */
function findReason(trace: Trace, endEvent: EventIndex): Pick<WaitPart, 'label' | 'rule'> {
  // The start of a second fault changes what the partitions wait for, but ends no wait.
  if (hasKind(trace, endEvent, FAULT)) return UNEXPLAINED
  const rule = ruleOf(trace, endEvent)
  // HEALED is the end of a fault.
  const isRestart =
    hasKind(trace, endEvent, HEALED) && ['close', 'rolling restart'].includes(wordAt(trace, endEvent, 'what'))
  if (isRestart) return { label: 'the restart', rule }
  return { label: LABEL_BY_RULE[rule.id] ?? 'the rebalance', rule }
}

/**
 * Returns the expiry of a session just after a consumer is back: its old session, or that of the partitions' owner. The
 * chain of causes has the consumer's join, but the group has waited for that session.
 */
function findExpiryAfterRestart(trace: Trace, parts: readonly WaitPart[], gap: Gap | Stop): EventIndex | undefined {
  const restartEvent = parts.findLast(({ event }) => hasKind(trace, event, HEALED))?.event
  if (restartEvent === undefined) return undefined
  const restartedConsumer = subjectOf(trace, restartEvent)
  const formerOwner = subjectOf(trace, gap.startEvent)

  const laterRemovals = eventsOfKind(trace, REMOVED).filter((event) => restartEvent < event && event < gap.endEvent)
  return laterRemovals.find((event) => {
    if (!hasRule(trace, event, SESSION_TIMEOUT)) return false
    const removedConsumer = subjectOf(trace, event)
    return removedConsumer === restartedConsumer || removedConsumer === formerOwner
  })
}

/**
 * Returns the timeout that the partitions were waiting for when a second fault began. The chain of causes starts at
 * that second fault, so it does not explain the time before.
 */
function findExpiryOfEarlierFault(trace: Trace, parts: readonly WaitPart[], gap: Gap | Stop): EventIndex | undefined {
  const secondFaultAt = parts.find(({ event }) => hasKind(trace, event, FAULT))?.to
  if (secondFaultAt === undefined) return undefined
  // Only a timeout before the first one in the chain can be missing from it.
  const searchEndEvent = parts.find(({ event }) => isTimeout(trace, event))?.event ?? gap.endEvent
  const candidates = eventsOfKind(trace, REMOVED, POLL_TIMEOUT).filter(
    (event) => gap.startEvent < event && event < searchEndEvent,
  )
  return candidates.findLast((event) => isTimeout(trace, event) && findTimerStart(trace, event) < secondFaultAt)
}

/**
 * Joins the first two parts if a second fault divides them, but the timeout after that fault has run from the start.
 */
function withoutSplitAtSecondFault(trace: Trace, parts: WaitPart[]): WaitPart[] {
  if (parts.length < 2) return parts
  const [first, second, ...rest] = parts
  if (!hasKind(trace, first.event, FAULT) || !isTimeout(trace, second.event)) return parts
  // A heartbeat that is on its way when the gap begins restarts the timer a little later.
  const hasRunFromStart = findTimerStart(trace, second.event) <= first.from + LATE_START_SHARE * lengthOf(first)
  return hasRunFromStart ? [{ ...second, from: first.from }, ...rest] : parts
}

/** Returns whether a consumer's poll interval or its session expires at an event. */
function isTimeout(trace: Trace, event: EventIndex): boolean {
  if (hasKind(trace, event, POLL_TIMEOUT)) return true
  return hasKind(trace, event, REMOVED) && hasRule(trace, event, SESSION_TIMEOUT)
}

/** Returns the time in ms at which the timer that expires at an event last restarted. */
function findTimerStart(trace: Trace, expiryEvent: EventIndex): number {
  // `since` is how many ms the timer has run.
  return timeOf(trace, expiryEvent) - fieldOf(trace, expiryEvent, 'since')
}
