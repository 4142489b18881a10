// Totals the time of a run up to a row by what decided each wait. Connection setup time is attributed to what ended the
// attempt. The rest is attributed to the rule that set the poll timeout.

import { type DecidedBy, LATENCY, NO_RULE, type Rule, ruleByNumber } from '../../../core/trace/rules.ts'
import { fieldOf, kindOf, ruleOf, type Trace, timeOfRow } from '../../../core/trace/trace.ts'
import { previousPoll } from '../explain/previousPoll.ts'
import { POLL } from '../trace/events.ts'
import { SLEEP } from '../trace/producerEvents.ts'
import { KERNEL_GAVE_UP, WAIT_RECONNECT } from '../trace/rules.ts'
import {
  attemptDeadlineOf,
  type ConnectionAttempt,
  connectionAttemptsIn,
  isSetupTimeoutFirst,
  setupDeadlineOf,
} from './connectionAttempts.ts'

/**
 * The waits decided by one setting or other source: their total, count and maximum. `late` is the time between a
 * deadline and its detection. `open` is the time in unfinished waits. `ended` is the number of attempts that it ended.
 */
export type WaitTotals = {
  readonly owner: DecidedBy
  readonly setting: string | undefined
  total: number
  times: number
  longest: number
  late: number
  open: number
  ended: number
}

/** The totals of a run that did not wait at all. */
export const noWait: Readonly<WaitTotals> = {
  owner: 'world',
  setting: undefined,
  total: 0,
  times: 0,
  longest: 0,
  late: 0,
  open: 0,
  ended: 0,
}

/**
 * The wait totals of the first `rows` rows, largest first.
 * @param setupRule the rule by which a setup timeout would end an unfinished attempt, or undefined if it is never
 * checked
 */
export function waitsWithin(trace: Trace, rows: number, setupRule: number | undefined): WaitTotals[] {
  const totals = new WaitAccumulator()
  const end = rows < trace.rows ? timeOfRow(trace, rows - 1) : trace.until
  const attempts = connectionAttemptsIn(trace, rows).filter(
    (attempt) => rows === trace.rows || !isStillConnecting(attempt),
  )
  for (const attempt of attempts) addAttempt(totals, trace, attempt, { rows, end, setupRule })
  addPolls(totals, trace, rows, end, setupRangesOf(attempts, end))
  return totals.entries()
}

/**
 * The wait totals for one node since a connection to it was lost: its attempts and the reconnect backoffs between them.
 * Only the first `rows` rows count.
 */
export function waitsSinceLost(
  trace: Trace,
  rows: number,
  setupRule: number | undefined,
  lost: ConnectionAttempt,
): WaitTotals[] {
  const totals = new WaitAccumulator()
  const end = rows < trace.rows ? timeOfRow(trace, rows - 1) : trace.until
  const later = connectionAttemptsIn(trace, rows).filter(({ name, at }) => name === lost.name && at >= lost.endAt)
  let idleFrom = lost.endAt
  for (const attempt of later) {
    totals.add(ruleByNumber(WAIT_RECONNECT), attempt.at - idleFrom)
    addAttempt(totals, trace, attempt, { rows, end, setupRule })
    idleFrom = attempt.endAt
  }
  if (later.at(-1)?.end !== 'open') totals.addUnfinished(ruleByNumber(WAIT_RECONNECT), end - idleFrom)
  return totals.entries()
}

/**
 * Whether an attempt is still connecting. If another attempt has already reached the goal, nothing waited for this one.
 */
const isStillConnecting = ({ end, readyAt }: ConnectionAttempt): boolean => end === 'open' && readyAt === undefined

class WaitAccumulator {
  private readonly waits: WaitTotals[] = []

  /** Adds an attempt that the rule ended. */
  addEnded(rule: Rule, length: number): void {
    this.add(rule, length)
    this.totalsFor(rule).ended++
  }

  /** Adds an unfinished wait that the rule would end. */
  addUnfinished(rule: Rule, length: number): void {
    this.add(rule, length)
    if (length > 0) this.totalsFor(rule).open += length
  }

  add(rule: Rule, length: number): void {
    if (length <= 0) return
    const waited = this.totalsFor(rule)
    waited.total += length
    waited.times++
    if (length > waited.longest) waited.longest = length
  }

  /** Adds the time between a timeout's deadline and its detection. */
  addLate(rule: Rule, length: number): void {
    if (length <= 0) return
    const waited = this.totalsFor(rule)
    waited.total += length
    waited.late += length
  }

  /** Like `addLate`, for a timeout that has still not been detected. */
  addUndetected(rule: Rule, length: number): void {
    this.addLate(rule, length)
    if (length > 0) this.totalsFor(rule).open += length
  }

  private totalsFor({ owner, setting }: Rule): WaitTotals {
    const known = this.waits.find((each) => each.owner === owner && each.setting === setting)
    if (known) return known
    const fresh = { ...noWait, owner, setting }
    this.waits.push(fresh)
    return fresh
  }

  entries(): WaitTotals[] {
    return this.waits.sort((a, b) => b.total - a.total)
  }
}

/**
 * The part of a run to analyze (row count and end time), and the rule by which a setup timeout would end an attempt.
 */
type Extent = { readonly rows: number; readonly end: number; readonly setupRule: number | undefined }

function addAttempt(totals: WaitAccumulator, trace: Trace, attempt: ConnectionAttempt, extent: Extent): void {
  const { at } = attempt
  if (attempt.readyAt !== undefined) {
    // The time until the successful SYN is attributed to the kernel's retransmission schedule.
    totals.add(ruleOf(trace, attempt.synRow), attempt.synAt - at)
    totals.add(ruleByNumber(LATENCY), attempt.readyAt - attempt.synAt)
    return
  }
  const { end: how, endRow } = attempt
  const closed = how === 'setup timeout' || how === 'request timeout'
  if (how === 'kernel' || how === 'rebootstrap' || how === 'idle timeout' || how === 'unreachable')
    totals.addEnded(ruleOf(trace, endRow), attempt.endAt - at)
  else if (closed)
    addTimeout(
      totals,
      ruleOf(trace, endRow),
      attemptDeadlineOf(trace, attempt),
      attempt,
      ruleOf(trace, previousPoll(trace, endRow)),
    )
  else if (how !== 'open') totals.add(ruleByNumber(LATENCY), attempt.endAt - at)
  else addUnfinishedAttempt(totals, trace, attempt, extent)
}

/**
 * An unfinished attempt is attributed to what would end it. That may be nothing: if TCP is connected with no request in
 * flight, or if the kernel never times out.
 */
function addUnfinishedAttempt(
  totals: WaitAccumulator,
  trace: Trace,
  attempt: ConnectionAttempt,
  { rows, end, setupRule }: Extent,
): void {
  const { at } = attempt
  const ender = expectedEndRule(attempt, setupRule)
  if (ender !== setupRule) {
    totals.addUnfinished(ruleByNumber(ender), end - at)
    return
  }
  const deadline = setupDeadlineOf(attempt)
  totals.addUnfinished(ruleByNumber(ender), Math.min(deadline, end) - at)
  const pollRule = ruleOf(trace, previousPoll(trace, rows))
  totals.addUndetected(pollRule, end - deadline)
}

/** The rule that would end an unfinished attempt, or NO_RULE. */
export function expectedEndRule(attempt: ConnectionAttempt, setupRule: number | undefined): number {
  if (attempt.asking) return Number.isFinite(attempt.expiresAt) ? attempt.expiryRule : NO_RULE
  if (attempt.checking) return NO_RULE
  if (setupRule !== undefined && isSetupTimeoutFirst(attempt)) return setupRule
  return attempt.tcpUp || !Number.isFinite(attempt.kernelGivesUpAfter) ? NO_RULE : KERNEL_GAVE_UP
}

/** The time up to the deadline is attributed to the timeout. The detection delay is attributed to the poll's rule. */
function addTimeout(
  totals: WaitAccumulator,
  timeout: Rule,
  deadline: number,
  { at, endAt }: { at: number; endAt: number },
  pollRule: Rule,
): void {
  totals.addEnded(timeout, Math.min(deadline, endAt) - at)
  totals.addLate(pollRule, endAt - deadline)
}

type SetupRange = readonly [from: number, to: number]

/** The time ranges in which any connection was being set up, with overlaps merged. */
function setupRangesOf(attempts: readonly ConnectionAttempt[], end: number): SetupRange[] {
  const busy: SetupRange[] = []
  for (const attempt of attempts) {
    const to = Math.min(attempt.readyAt ?? attempt.endAt, end)
    const last = busy.at(-1)
    if (last && attempt.at <= last[1]) busy[busy.length - 1] = [last[0], Math.max(last[1], to)]
    else busy.push([attempt.at, to])
  }
  return busy
}

/** Adds the polls and sleeps outside of connection setup. A wait that ended early is attributed to the network. */
function addPolls(totals: WaitAccumulator, trace: Trace, rows: number, end: number, busy: readonly SetupRange[]): void {
  let poll = -1
  let next = 0
  const freeUntil = (at: number): number => {
    const from = timeOfRow(trace, poll)
    while ((busy[next]?.[1] ?? Number.POSITIVE_INFINITY) <= from) next++
    const [busyFrom, busyTo] = busy[next] ?? [at, at]
    return at - from - Math.max(Math.min(at, busyTo) - Math.max(from, busyFrom), 0)
  }
  const close = (at: number) => {
    if (poll < 0) return
    const isEarly = kindOf(trace, poll) === POLL && at < fieldOf(trace, poll, 'wakesAt')
    totals.add(isEarly ? ruleByNumber(LATENCY) : ruleOf(trace, poll), freeUntil(at))
  }
  for (let r = 0; r < rows; r++) {
    if (kindOf(trace, r) !== POLL && kindOf(trace, r) !== SLEEP) continue
    close(timeOfRow(trace, r))
    poll = r
  }
  // At the end of the run, the last wait is unfinished.
  if (poll >= 0 && rows === trace.rows) totals.addUnfinished(ruleOf(trace, poll), freeUntil(end))
  else close(end)
}
