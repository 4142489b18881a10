// Explains the time in which a waiting client makes no connection attempt. Its thread then sleeps in one poll after
// another, and each poll records the rule that set its timeout. So the polls become the parts of the wait.
//
// Polls alone can mislead. For example, the only broker has a reconnect backoff of 1 s, and the client polls for 50 ms
// at a time until that has passed. It really waits for the backoff, so one part replaces those polls. Times are in ms.

import { partsWithin, type WaitPart } from '../../../../analysis/results/waits/wait.ts'
import { LATENCY, ruleByNumber } from '../../../../base/core/trace/rules.ts'
import {
  causeOf,
  type EventIndex,
  eventsOfKind,
  fieldOf,
  hasRule,
  kindOf,
  NO_EVENT,
  ruleOf,
  type Trace,
  timeOf,
} from '../../../../base/core/trace/trace.ts'
import { usesLibrdkafka } from '../../../../base/kafka/clients.ts'
import { CHOSEN, POLL, SEND } from '../../../../simulation/client/trace/events.ts'
import { SLEEP } from '../../../../simulation/client/trace/producerEvents.ts'
import { WAIT_BACKOFF, WAIT_RECONNECT } from '../../../../simulation/client/trace/rules.ts'
import { CHOSEN_UNTRIED, WAIT_ATTEMPT_INTERVAL } from '../../../../simulation/client/trace/sparseRules.ts'
import { isBackoffDropped, isBackoffRule, stateAfter } from './backoffs.ts'
import { type ConnectionAttempt, connectionAttemptsIn } from './connectionAttempts.ts'

/** A wait consists of the first `eventCount` events of its trace, and ends at `endAt`. */
export type WaitExtent = { readonly eventCount: number; readonly endAt: number }

/** A part is `open` if the run ends during it. */
type IdlePart = WaitPart & { readonly state?: 'open' }

const AS_BACKOFF = { label: 'a backoff', tone: 'backoff' } as const
const AS_RESPONSE = { label: 'a response' } as const

/** Returns the parts of a wait that lie outside of `attemptParts`, which are the parts of its attempts. */
export function listPartsBetweenAttempts(
  trace: Trace,
  attempts: readonly ConnectionAttempt[],
  attemptParts: readonly WaitPart[],
  extent: WaitExtent,
): IdlePart[] {
  const pollParts = listPollParts(trace, attemptParts, extent)
  return replacePollsWithBackoffs(trace, mergeAttemptIntervals(trace, pollParts), attempts)
}

/** Returns the reconnect backoffs between the attempts to a single node. The last one lasts until `endAt`. */
export function listBackoffParts(trace: Trace, attempts: readonly ConnectionAttempt[], endAt: number): WaitPart[] {
  const parts: WaitPart[] = []
  for (const [index, attempt] of attempts.entries()) {
    if (attempt.end === 'open') continue
    const nextAttempt = attempts.at(index + 1)
    const backoffStart = findBackoffStart(trace, attempt)
    // librdkafka counts a backoff from the start of the attempt, so none may be left. It then waits only for metadata.
    const isOver = backoffStart !== NO_EVENT && fieldOf(trace, backoffStart, 'until') <= attempt.endAt
    const waitsForMetadata = isOver && usesLibrdkafka(trace, 'producer')
    const part = {
      ...(waitsForMetadata ? AS_RESPONSE : AS_BACKOFF),
      from: attempt.endAt,
      to: nextAttempt?.at ?? endAt,
      event: nextAttempt?.event ?? attempt.endEvent,
      rule: ruleByNumber(waitsForMetadata ? LATENCY : WAIT_RECONNECT),
    }
    // A backoff is dropped if it ends before its deadline, as when the client gets a new list of nodes.
    const isCutShort = isBackoffDropped(trace, backoffStart)
    parts.push(isCutShort ? { ...part, isCutShort } : part)
  }
  return parts
}

/** Returns the event that starts the reconnect backoff after an attempt and has its deadline, or `NO_EVENT`. */
function findBackoffStart(trace: Trace, attempt: ConnectionAttempt | undefined): EventIndex {
  if (!attempt || attempt.endEvent === NO_EVENT) return NO_EVENT
  return stateAfter(trace, attempt)
}

/** Returns the polls and sleeps outside of `attemptParts`. Adjacent ones with the same rule become one part. */
function listPollParts(trace: Trace, attemptParts: readonly WaitPart[], { eventCount, endAt }: WaitExtent): IdlePart[] {
  const polls = eventsOfKind(trace, POLL, SLEEP).filter((event) => event < eventCount)
  const sortedAttemptParts = attemptParts.filter(({ from, to }) => to > from).sort((a, b) => a.from - b.from)
  const lastsWholeRun = eventCount >= trace.eventCount
  // This is when the client sent the request whose response ends the wait.
  const finalRequestAt = lastsWholeRun ? Infinity : findRequestTime(trace, eventCount - 1)
  const unfinishedAttempt = connectionAttemptsIn(trace, eventCount).find(
    ({ end, readyAt }) => end === 'open' && readyAt === undefined,
  )
  const connectingSince = unfinishedAttempt?.at ?? Infinity

  const parts: IdlePart[] = []
  let from = 0
  let attemptIndex = 0
  for (const [index, poll] of polls.entries()) {
    // The part starts with the poll, or after the attempts that cover that instant.
    from = Math.max(from, timeOf(trace, poll))
    while (attemptIndex < sortedAttemptParts.length && sortedAttemptParts[attemptIndex].from <= from) {
      from = Math.max(from, sortedAttemptParts[attemptIndex].to)
      attemptIndex += 1
    }
    const nextPoll = polls.at(index + 1)
    const to = nextPoll === undefined ? endAt : timeOf(trace, nextPoll)
    if (to <= from) continue

    // In three cases, the client has waited for the network, and not for the poll's timeout: a packet wakes the poll
    // early; or the poll is one of a series in which nothing else happens while an attempt is connecting; or the
    // request that ends the wait is already on its way.
    const isOpen = nextPoll === undefined && lastsWholeRun
    const wakesEarly = !isOpen && kindOf(trace, poll) === POLL && to < fieldOf(trace, poll, 'wakesAt')
    const onlyChecksAttempt = from >= connectingSince && hasRule(trace, poll, WAIT_BACKOFF) && nextPoll === poll + 1
    const awaitsFinalResponse = from >= finalRequestAt
    const rule = wakesEarly || onlyChecksAttempt || awaitsFinalResponse ? ruleByNumber(LATENCY) : ruleOf(trace, poll)

    const previous = parts.at(-1)
    if (previous?.rule === rule && previous.to === from) {
      parts[parts.length - 1] = { ...previous, to }
      continue
    }
    const words = isBackoffRule(rule) ? AS_BACKOFF : AS_RESPONSE
    const part = { ...words, from, to, event: poll, rule }
    parts.push(isOpen ? { ...part, state: 'open' } : part)
  }
  return parts
}

/** Returns when the client sent the request whose response caused an event, or Infinity if there is no such request. */
function findRequestTime(trace: Trace, event: EventIndex): number {
  for (let cause = event; cause !== NO_EVENT; cause = causeOf(trace, cause)) {
    if (kindOf(trace, cause) === SEND) return timeOf(trace, cause)
  }
  return Infinity
}

/**
 * Extends each wait for librdkafka's interval between attempts back to the previous attempt. If the client has to wait
 * for the end of that interval, the other timers that have ended its polls in the meantime make no difference.
 */
function mergeAttemptIntervals(trace: Trace, pollParts: IdlePart[]): IdlePart[] {
  const intervalRule = ruleByNumber(WAIT_ATTEMPT_INTERVAL)
  if (!pollParts.some((part) => part.rule === intervalRule)) return pollParts

  // These are the times at which librdkafka chooses a broker that it has not tried yet.
  const attemptTimes = eventsOfKind(trace, CHOSEN)
    .filter((event) => hasRule(trace, event, CHOSEN_UNTRIED))
    .map((event) => timeOf(trace, event))
  const previousTimeByTime = new Map<number, number>()
  for (let index = 1; index < attemptTimes.length; index++) {
    previousTimeByTime.set(attemptTimes[index], attemptTimes[index - 1])
  }

  const parts: IdlePart[] = []
  for (const part of pollParts) {
    const previousAttemptAt = previousTimeByTime.get(part.to)
    if (previousAttemptAt === undefined || part.rule !== intervalRule) {
      parts.push(part)
      continue
    }
    // This wait for the interval ends with an attempt. It swallows the adjacent parts since the previous attempt.
    let from = part.from
    let earlier = parts.at(-1)
    while (earlier?.to === from && earlier.from >= previousAttemptAt) {
      from = earlier.from
      parts.pop()
      earlier = parts.at(-1)
    }
    parts.push({ ...part, from })
  }
  return parts
}

/**
 * Replaces the polls before each attempt with the reconnect backoff of its node, where that is what the client waits
 * for. A client without an available node polls again and again, each time for a short backoff.
 */
function replacePollsWithBackoffs(
  trace: Trace,
  pollParts: readonly IdlePart[],
  attempts: readonly ConnectionAttempt[],
): IdlePart[] {
  const lastAttemptByNode = new Map<string, ConnectionAttempt>()
  const parts: IdlePart[] = []
  let pollIndex = 0
  for (const attempt of attempts) {
    while (pollIndex < pollParts.length && pollParts[pollIndex].to <= attempt.at) {
      parts.push(pollParts[pollIndex])
      pollIndex += 1
    }
    const backoffStart = findBackoffStart(trace, lastAttemptByNode.get(attempt.name))
    if (backoffStart !== NO_EVENT) replaceLastPolls(trace, parts, backoffStart, attempt)
    lastAttemptByNode.set(attempt.name, attempt)
  }
  return [...parts, ...pollParts.slice(pollIndex)]
}

/** Replaces the short backoffs at the end of `parts` with the reconnect backoff, if that takes most of their time. */
function replaceLastPolls(trace: Trace, parts: IdlePart[], backoffStart: EventIndex, attempt: ConnectionAttempt): void {
  // Find the short backoffs that lead up to the attempt without a gap.
  let firstIndex = parts.length
  let from = attempt.at
  while (parts[firstIndex - 1]?.tone === 'backoff' && parts[firstIndex - 1].to === from) {
    firstIndex -= 1
    from = parts[firstIndex].from
  }

  // The node's backoff must be over when the attempt starts. It explains the polls only if it fills more than half of
  // their time. The polls after its end are kept.
  const backoffEndAt = fieldOf(trace, backoffStart, 'until')
  if (backoffEndAt > attempt.at) return
  const takesMostOfTime = backoffEndAt - from > attempt.at - backoffEndAt
  if (!takesMostOfTime || isBackoffDropped(trace, backoffStart)) return

  const replacedPolls = parts.splice(firstIndex)
  parts.push({
    ...AS_BACKOFF,
    from,
    to: backoffEndAt,
    event: attempt.event,
    rule: ruleByNumber(WAIT_RECONNECT),
    // This is the whole length of the backoff, which can have begun before the part.
    backoff: backoffEndAt - timeOf(trace, backoffStart),
  })
  parts.push(...partsWithin(replacedPolls, { from: backoffEndAt, to: attempt.at }))
}
