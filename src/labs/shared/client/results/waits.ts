// Divides the wait of a client for metadata or for its leader. The time of a connection attempt belongs to what ends
// the attempt, and the rest to the rule that set the poll timeout.

import { endsAtLimit, partsWithin, type Wait, type WaitPart } from '../../../../analysis/results/waits/wait.ts'
import { LATENCY, NO_RULE, ruleByNumber } from '../../../../base/core/trace/rules.ts'
import {
  causeOf,
  fieldOf,
  hasRule,
  kindOf,
  rowsOfKind,
  ruleOf,
  subjectAt,
  type Trace,
  timeOfRow,
} from '../../../../base/core/trace/trace.ts'
import { CHOSEN, POLL, SEND } from '../../../../simulation/client/trace/events.ts'
import { SLEEP } from '../../../../simulation/client/trace/producerEvents.ts'
import {
  KERNEL_GAVE_UP,
  UNBOUNDED_WAIT,
  WAIT_BACKOFF,
  WAIT_RECONNECT,
} from '../../../../simulation/client/trace/rules.ts'
import { CHOSEN_UNTRIED, WAIT_ATTEMPT_INTERVAL } from '../../../../simulation/client/trace/sparseRules.ts'
import { previousPoll } from '../explain/previousPoll.ts'
import { isBackoffDropped, isBackoffRule, stateAfter } from './backoffs.ts'
import {
  attemptDeadlineOf,
  type ConnectionAttempt,
  connectionAttemptsIn,
  isSetupBeforeVersions,
  isSetupTimeoutFirst,
  setupDeadlineOf,
} from './connectionAttempts.ts'

/** `ended`: its rule ends an attempt. `late`: a deadline has passed unnoticed. `open`: the run ends first. */
export type ConnectionPart = WaitPart & { readonly state?: 'ended' | 'late' | 'open' }

/**
 * The first `rows` rows count, which end at `end` ms. `setupRule` is the rule by which a setup timeout would end an
 * attempt, if the client checks one.
 */
type Extent = { readonly rows: number; readonly end: number; readonly setupRule: number | undefined }

/** The parts of the first `rows` rows. With `lost`, only the attempts to its node and their backoffs since then. */
export function connectionPartsOf(
  trace: Trace,
  rows: number,
  setupRule: number | undefined,
  lost?: ConnectionAttempt,
): ConnectionPart[] {
  const extent = { rows, setupRule, end: rows < trace.rows ? timeOfRow(trace, rows - 1) : trace.until }
  // If another attempt has reached the goal, nothing waited for one that is still connecting.
  const attempts = connectionAttemptsIn(trace, rows).filter(({ name, at, end, readyAt }) =>
    lost ? name === lost.name && at >= lost.endAt : rows === trace.rows || end !== 'open' || readyAt !== undefined,
  )
  const own = attempts.flatMap((attempt) => attemptParts(trace, attempt, extent))
  const between = lost
    ? backoffParts(trace, [lost, ...attempts], extent.end)
    : withReconnectBackoffs(trace, withAttemptIntervals(trace, pollParts(trace, own, extent)), attempts)
  return [...own, ...between].filter(({ from, to }) => to > from).sort((a, b) => a.from - b.from)
}

/** Adds the node of the wait's last connection, unless that connection times out or the wait fails. */
export function withRespondingNode(trace: Trace, wait: Wait): Wait {
  const last = wait.parts.findLast(({ row }) => row >= 0 && subjectAt(trace, row).kind === 'connection')
  const hasResponded = last?.rule.owner === 'world' && !endsAtLimit(wait) && !wait.exhaustsRetries
  return hasResponded ? { ...wait, respondingNode: subjectAt(trace, last.row).host } : wait
}

const backoff = { label: 'a backoff', tone: 'backoff' } as const

const backoffParts = (trace: Trace, attempts: readonly ConnectionAttempt[], end: number): ConnectionPart[] =>
  attempts.flatMap(({ end: how, endAt: from, endRow }, n) => {
    const { at: to = end, row = endRow } = attempts[n + 1] ?? {}
    if (how === 'open') return []
    const isCutShort = endRow >= 0 && isBackoffDropped(trace, stateAfter(trace, attempts[n]))
    return { ...backoff, from, to, row, rule: ruleByNumber(WAIT_RECONNECT), ...(isCutShort && { isCutShort }) }
  })

/**
 * A client without an available node polls again and again, each time for a short backoff. What it waits for is the
 * reconnect backoff of the node that it tries next. So that backoff replaces the polls, if it takes most of their time.
 */
function withReconnectBackoffs(
  trace: Trace,
  polls: readonly ConnectionPart[],
  attempts: readonly ConnectionAttempt[],
): ConnectionPart[] {
  const previous = new Map<string, ConnectionAttempt>()
  const parts: ConnectionPart[] = []
  let next = 0
  for (const attempt of attempts) {
    const failed = previous.get(attempt.name)
    previous.set(attempt.name, attempt)
    while (polls[next]?.to <= attempt.at) parts.push(polls[next++])
    const row = failed && failed.endRow >= 0 ? stateAfter(trace, failed) : -1
    if (row < 0) continue
    let [first, from] = [parts.length, attempt.at]
    while (parts[first - 1]?.tone === 'backoff' && parts[first - 1].to === from) from = parts[--first].from
    const to = fieldOf(trace, row, 'until')
    if (to > attempt.at || to - from <= attempt.at - to || isBackoffDropped(trace, row)) continue
    const rest = partsWithin(parts.splice(first), { from: to, to: attempt.at })
    parts.push(
      {
        ...backoff,
        from,
        to,
        row: attempt.row,
        rule: ruleByNumber(WAIT_RECONNECT),
        backoff: to - timeOfRow(trace, row),
      },
      ...rest,
    )
  }
  return [...parts, ...polls.slice(next)]
}

/**
 * librdkafka may start its next attempt only after an interval. If it has to wait for the end of that interval, the other
 * timers that have ended its polls since the previous attempt make no difference.
 */
function withAttemptIntervals(trace: Trace, polls: ConnectionPart[]): ConnectionPart[] {
  const rule = ruleByNumber(WAIT_ATTEMPT_INTERVAL)
  if (!polls.some((part) => part.rule === rule)) return polls
  const starts = rowsOfKind(trace, CHOSEN).filter((row) => hasRule(trace, row, CHOSEN_UNTRIED))
  const previousStarts = new Map(starts.slice(1).map((row, n) => [timeOfRow(trace, row), timeOfRow(trace, starts[n])]))
  const parts: ConnectionPart[] = []
  for (const part of polls) {
    const since = previousStarts.get(part.to)
    if (since === undefined || part.rule !== rule) {
      parts.push(part)
      continue
    }
    let { from } = part
    for (let last = parts.at(-1); last?.to === from && last.from >= since; last = parts.at(-1)) {
      from = last.from
      parts.pop()
    }
    parts.push({ ...part, from })
  }
  return parts
}

function attemptParts(trace: Trace, attempt: ConnectionAttempt, { rows, end, setupRule }: Extent): ConnectionPart[] {
  const { at: from, readyAt, synAt, synRow, end: how, endRow } = attempt
  const isOpen = how === 'open'
  const whole = { label: 'a connection', from, to: isOpen ? end : attempt.endAt, row: isOpen ? attempt.row : endRow }
  const rule = ruleByNumber(LATENCY)
  if (readyAt !== undefined)
    return [
      { label: 'a SYN retry', from, to: synAt, row: synRow, rule: ruleOf(trace, synRow) },
      { label: 'the network', from: synAt, to: readyAt, row: attempt.readyRow, rule },
    ]
  const timed = (part: ConnectionPart, deadline: number, before: number): ConnectionPart[] => [
    { ...part, to: Math.min(deadline, part.to) },
    {
      ...part,
      label: 'the timeout check',
      from: deadline,
      rule: ruleOf(trace, previousPoll(trace, before)),
      state: 'late',
      isLate: true,
    },
  ]
  if (isOpen) {
    const ender = expectedEndRule(attempt, setupRule)
    const open = { ...whole, rule: ruleByNumber(ender === NO_RULE ? UNBOUNDED_WAIT : ender), state: 'open' } as const
    return ender === setupRule ? timed(open, setupDeadlineOf(attempt), rows) : [open]
  }
  const ended = { ...whole, rule: ruleOf(trace, endRow), state: 'ended' } as const
  if (how === 'setup timeout' || how === 'request timeout')
    return timed(ended, attemptDeadlineOf(trace, attempt), endRow)
  return ['kernel', 'rebootstrap', 'idle timeout', 'unreachable'].includes(how)
    ? [ended]
    : [{ ...whole, label: 'the network', rule }]
}

/** The rule that would end an unfinished attempt, or NO_RULE. */
export function expectedEndRule(attempt: ConnectionAttempt, setupRule: number | undefined): number {
  if (setupRule !== undefined && isSetupBeforeVersions(attempt)) return setupRule
  if (attempt.asking) return Number.isFinite(attempt.expiresAt) ? attempt.expiryRule : NO_RULE
  if (attempt.checking) return NO_RULE
  if (setupRule !== undefined && isSetupTimeoutFirst(attempt)) return setupRule
  return attempt.tcpUp || !Number.isFinite(attempt.kernelGivesUpAfter) ? NO_RULE : KERNEL_GAVE_UP
}

/** When the request was sent whose response caused a row. Infinity if there is none. */
function requestTimeOf(trace: Trace, row: number): number {
  for (let cause = row; cause >= 0; cause = causeOf(trace, cause))
    if (kindOf(trace, cause) === SEND) return timeOfRow(trace, cause)
  return Infinity
}

/**
 * The polls and sleeps outside of the parts `busy`. A poll has waited for the network if it ends early, if the
 * request that ends the wait is in flight, or if it only checks an attempt and the next poll follows without an event.
 */
function pollParts(trace: Trace, busy: readonly WaitPart[], { rows, end }: Extent): ConnectionPart[] {
  const polls = rowsOfKind(trace, POLL, SLEEP).filter((row) => row < rows)
  const sorted = busy.filter(({ from, to }) => to > from).sort((a, b) => a.from - b.from)
  const parts: ConnectionPart[] = []
  const askedAt = rows < trace.rows ? requestTimeOf(trace, rows - 1) : Infinity
  const connectingFrom =
    connectionAttemptsIn(trace, rows).find((each) => each.end === 'open' && each.readyAt === undefined)?.at ?? Infinity
  let [from, next] = [0, 0]
  for (const [n, row] of polls.entries()) {
    for (from = Math.max(from, timeOfRow(trace, row)); sorted[next]?.from <= from; next++)
      from = Math.max(from, sorted[next].to)
    const isLast = n === polls.length - 1
    const to = isLast ? end : timeOfRow(trace, polls[n + 1])
    if (to <= from) continue
    const isOpen = isLast && rows === trace.rows
    const isEarly = !isOpen && kindOf(trace, row) === POLL && to < fieldOf(trace, row, 'wakesAt')
    const onlyChecks = from >= connectingFrom && hasRule(trace, row, WAIT_BACKOFF) && polls[n + 1] === row + 1
    const rule = isEarly || onlyChecks || from >= askedAt ? ruleByNumber(LATENCY) : ruleOf(trace, row)
    const words = isBackoffRule(rule) ? backoff : { label: 'a response' }
    const last = parts.at(-1)
    if (last?.rule === rule && last.to === from) parts[parts.length - 1] = { ...last, to }
    else parts.push({ ...words, from, to, row, rule, ...(isOpen && { state: 'open' }) })
  }
  return parts
}
