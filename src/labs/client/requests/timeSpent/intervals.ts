// Lays the stretches of a life, of a record or of a call: what a wait for a connection and for an answer was spent on, by whose rule, and the
// row that tells of it. They follow one another without a gap, so that they add up to the life to the millisecond.

import { type Rule, rules } from '../../../../core/trace/rules.ts'
import {
  armedByOf,
  causeOf,
  fieldOf,
  kindOf,
  ruleOf,
  subjectOf,
  type Trace,
  timeOfRow,
} from '../../../../core/trace/trace.ts'
import { wordAt } from '../../../../results/names.ts'
import { previousPoll } from '../../explain/previousPoll.ts'
import { type ConnectionAttempt, connectionAttemptsIn } from '../../results/connectionAttempts.ts'
import { expectedEndRule } from '../../results/waits.ts'
import * as kind from '../../trace/events.ts'
import * as rule from '../../trace/rules.ts'
import { closingRowOf } from '../results/recordIndex.ts'

/**
 * metadata, memory: send() waits for it. queued: in the accumulator, held by the rule. connection: in the accumulator, for the connection to the
 * leader is not ready, by what that one itself waits for. in flight: sent, and not answered yet. late: a timeout was over, and nobody had
 * looked yet. Of a call of a consumer or an admin client: backoff: between two attempts. no node: it is with none.
 */
export type IntervalKind =
  | 'metadata'
  | 'memory'
  | 'queued'
  | 'connection'
  | 'in flight'
  | 'late'
  | 'backoff'
  | 'no node'

export type WaitInterval = {
  readonly from: number
  readonly to: number
  readonly what: IntervalKind
  /** Who owns it: what ended it, or would. */
  readonly rule: Rule
  /** The row that tells of it. */
  readonly row: number
  /** -1: before there was one. */
  readonly batch: number
  /** The how-manieth attempt, from 1: the one in flight, else the next one. */
  readonly attempt: number
  /** The batch that stood before it in its partition, if one did. */
  readonly behind?: number
  /** Another request's row: that one had timed out, and the connection took this one with it. */
  readonly collateralOf?: number
  /** The call waits for the metadata that its client needs first, and this is an attempt at that. */
  readonly forMetadata?: true
}

/** A comparison that is strict, and a select that oversleeps, find a timeout no sooner than 1 ms after it is over. */
const MIN_DETECTION_DELAY_MS = 1

export type IntervalDetails = Omit<WaitInterval, 'from' | 'to'>

/** Lays stretches one after another: each begins where the one before ends, and none reaches beyond the end. */
export class IntervalBuilder {
  private readonly intervals: WaitInterval[] = []

  constructor(
    protected readonly trace: Trace,
    protected at: number,
    private readonly end: number,
  ) {}

  /** Up to an instant; one that is past by now adds nothing. */
  add(to: number, tile: IntervalDetails): void {
    const until = Math.min(to, this.end)
    if (until <= this.at) return
    const last = this.intervals.at(-1)
    if (last && isContinued(last, tile)) this.intervals[this.intervals.length - 1] = { ...last, to: until }
    else this.intervals.push({ from: this.at, to: until, ...tile })
    this.at = until
  }

  /** What a timeout took up to its deadline, and what came after it until somebody looked. */
  addTimeout(deadline: number, to: number, tile: IntervalDetails, look: number): void {
    this.add(to - deadline <= MIN_DETECTION_DELAY_MS ? to : deadline, tile)
    if (look >= 0) this.add(to, { ...tile, what: 'late', rule: this.pollRule(look), row: look })
    else this.add(to, tile)
  }

  /** Who kept the loop from looking sooner: what its poll waited for. */
  protected pollRule(look: number): Rule {
    return ruleOf(this.trace, look)
  }

  finish(): WaitInterval[] {
    return this.intervals
  }

  /** For a connection, by its subject (-1: none): attempts to open it, and backoffs between them; `held`: what nobody else owns. */
  addConnectionWait(subject: number, to: number, held: IntervalDetails): void {
    const { trace } = this
    const attempts = attemptsBySubject(trace).get(subject) ?? []
    for (let i = Math.max(lastStartedIndex(attempts, this.at), 0); i < attempts.length && this.at < to; i++) {
      const attempt = attempts[i] as ConnectionAttempt
      if (attempt.at > this.at) this.addReconnectWait(attempts[i - 1], attempt, to, held)
      if (this.at < Math.min(attempt.readyAt ?? attempt.endAt, to)) this.addConnectionAttempt(attempt, to, held)
    }
    const last = attempts[lastStartedIndex(attempts, this.at)]
    if (last && last.end !== 'open' && this.at >= last.endAt) this.addReconnectWait(last, undefined, to, held)
    this.add(to, held)
  }

  private addConnectionAttempt(attempt: ConnectionAttempt, to: number, held: IntervalDetails): void {
    const { trace } = this
    const { end, endRow, endAt, readyAt, synAt, synRow } = attempt
    const by = (owner: Rule, row: number): IntervalDetails => ({ ...held, rule: owner, row })
    if (readyAt !== undefined) {
      // The kernel's schedule owns the time until the SYN that got through.
      this.add(Math.min(synAt, to), by(ruleOf(trace, synRow), synRow))
      this.add(Math.min(readyAt, to), by(ruleByNumber(rule.LATENCY), attempt.readyRow))
    } else if (end === 'setup timeout' || end === 'request timeout') {
      const timeout = by(ruleOf(trace, endRow), endRow)
      this.addTimeout(deadlineOf(trace, attempt), Math.min(endAt, to), timeout, previousPoll(trace, endRow))
    } else if (end === 'open') {
      const ender = expectedEndRule(attempt, rule.SETUP_TIMED_OUT)
      if (ender === rule.NO_RULE) this.addUnboundedAttempt(attempt, to, by)
      else
        this.addTimeout(
          deadlineOf(trace, attempt),
          to,
          by(ruleByNumber(ender), attempt.row),
          previousPoll(trace, trace.rows),
        )
    } else {
      const turnedAway = end === 'refused' || end === 'reset' || end === 'rejected' || end === 'closed'
      this.add(Math.min(endAt, to), by(turnedAway ? ruleByNumber(rule.LATENCY) : ruleOf(trace, endRow), endRow))
    }
  }

  /** An attempt that goes on and that nothing would end: the network owns it up to TCP, and nobody what comes after. */
  private addUnboundedAttempt(
    attempt: ConnectionAttempt,
    to: number,
    by: (owner: Rule, row: number) => IntervalDetails,
  ): void {
    const { trace } = this
    const up = attempt.tcpUp ? connectedRow(trace, attempt) : -1
    if (up >= 0) {
      this.add(Math.min(attempt.synAt, to), by(ruleOf(trace, attempt.synRow), attempt.synRow))
      this.add(Math.min(timeOfRow(trace, up), to), by(ruleByNumber(rule.LATENCY), up))
    }
    this.add(to, by(ruleByNumber(rule.UNBOUNDED_WAIT), attempt.row))
  }

  /** From the end of an attempt to the next one: its reconnect backoff, and what the loop waited for after that. */
  private addReconnectWait(
    before: ConnectionAttempt | undefined,
    next: ConnectionAttempt | undefined,
    to: number,
    held: IntervalDetails,
  ): void {
    const { trace } = this
    const until = Math.min(next?.at ?? to, to)
    const state = before && before.endRow >= 0 ? stateAfter(trace, before) : -1
    if (state < 0) this.add(until, held)
    else {
      const backoff = { ...held, rule: ruleByNumber(rule.RECONNECT_BACKOFF), row: state }
      this.addTimeout(fieldOf(trace, state, 2), until, backoff, previousPoll(trace, next?.row ?? trace.rows))
    }
  }

  /** From a request, which nobody has answered yet. `tile`: whose rule ends it where it has a timeout. */
  addPendingRequest(sent: number, to: number, tile: IntervalDetails): void {
    const { trace } = this
    const expiresAt = fieldOf(trace, sent, 3)
    if (!Number.isFinite(expiresAt)) this.add(to, { ...tile, rule: ruleByNumber(rule.UNBOUNDED_WAIT) })
    else this.addTimeout(expiresAt, to, tile, previousPoll(trace, trace.rows))
  }

  /** From a request to its answer, or to whatever ended the wait for it. */
  addCompletedRequest(sent: number, completed: number, to: number, tile: IntervalDetails): void {
    const { trace } = this
    if (wordAt(trace, completed, 1) === 'response') {
      const received = causeOf(trace, completed)
      this.add(to, { ...tile, rule: responseWaitRule(trace, sent, received, to), row: received })
    } else this.addCanceledRequest(tile, sent, closingRowOf(trace, completed), to)
  }

  /** It timed out alone, or its connection was lost: for its own timeout, for another's, or for what happened to the connection. */
  private addCanceledRequest(tile: IntervalDetails, sent: number, closing: number, to: number): void {
    const { trace } = this
    const by = ruleOf(trace, closing)
    const expired = armedByOf(trace, closing)
    const own: IntervalDetails = { ...tile, rule: by, row: closing }
    if (kindOf(trace, closing) === kind.EXPIRED)
      this.addTimeout(fieldOf(trace, sent, 3), to, own, previousPoll(trace, closing))
    else if (by !== rules[rule.REQUEST_TIMED_OUT] || expired < 0) this.add(to, own)
    else if (hadTimedOut(trace, sent, closing))
      this.addTimeout(fieldOf(trace, sent, 3), to, own, previousPoll(trace, closing))
    else this.add(to, { ...own, collateralOf: expired })
  }
}

/** The same wait goes on, only told again. */
const isContinued = (last: WaitInterval, tile: IntervalDetails): boolean =>
  last.rule === tile.rule &&
  last.row === tile.row &&
  last.what === tile.what &&
  last.attempt === tile.attempt &&
  last.forMetadata === tile.forMetadata &&
  last.behind === tile.behind

export const ruleByNumber = (number: number): Rule => rules[number] as Rule

/** The last of some attempts, in order, that began at an instant or before it; -1: none did. */
function lastStartedIndex(attempts: readonly ConnectionAttempt[], at: number): number {
  let low = 0
  let high = attempts.length
  while (low < high) {
    const middle = (low + high) >>> 1
    if ((attempts[middle] as ConnectionAttempt).at <= at) low = middle + 1
    else high = middle
  }
  return low - 1
}

const attemptCache = new WeakMap<Trace, ReadonlyMap<number, readonly ConnectionAttempt[]>>()

/** The attempts of a run by the subject of their connection. */
function attemptsBySubject(trace: Trace): ReadonlyMap<number, readonly ConnectionAttempt[]> {
  const found = attemptCache.get(trace)
  if (found) return found
  const bySubject = new Map<number, ConnectionAttempt[]>()
  for (const attempt of connectionAttemptsIn(trace, trace.rows)) {
    const subject = subjectOf(trace, attempt.row)
    const others = bySubject.get(subject)
    if (others) others.push(attempt)
    else bySubject.set(subject, [attempt])
  }
  attemptCache.set(trace, bySubject)
  return bySubject
}

/** When the timeout that ended an attempt was over, or that which would. */
function deadlineOf(trace: Trace, { end, endRow, asking, expiresAt, at, setupTimeout }: ConnectionAttempt): number {
  if (end === 'request timeout') return fieldOf(trace, armedByOf(trace, endRow), 3)
  return end === 'open' && asking ? expiresAt : at + Math.max(setupTimeout, 0)
}

/** The row at which TCP was up in an attempt, -1: not found. */
function connectedRow(trace: Trace, { row }: ConnectionAttempt): number {
  const subject = subjectOf(trace, row)
  for (let r = row + 1; r < trace.rows; r++)
    if (kindOf(trace, r) === kind.CONNECTED && subjectOf(trace, r) === subject) return r
  return -1
}

/** The row at which a connection is disconnected after its attempt, which knows how long its backoff is; -1: none. */
function stateAfter(trace: Trace, { endRow, endAt }: ConnectionAttempt): number {
  const subject = subjectOf(trace, endRow)
  for (let row = endRow; row < trace.rows && timeOfRow(trace, row) === endAt; row++)
    if (kindOf(trace, row) === kind.STATE && subjectOf(trace, row) === subject) return row
  return -1
}

/** A request was older than its timeout when its connection was closed. */
const hadTimedOut = (trace: Trace, sent: number, closing: number): boolean =>
  sent === armedByOf(trace, closing) || timeOfRow(trace, closing) > fieldOf(trace, sent, 3)

/** Who owned the wait for an answer that came: TCP where it had to send again, the broker where it took its time, else the way there and back. */
function responseWaitRule(trace: Trace, sent: number, received: number, to: number): Rule {
  for (let row = received; row > sent; row = causeOf(trace, row))
    if (kindOf(trace, row) === kind.RETRANSMIT) return ruleOf(trace, row)
  const out = Math.min(fieldOf(trace, sent, 4), to) - timeOfRow(trace, sent)
  return ruleByNumber(to - timeOfRow(trace, sent) > 2 * out ? rule.SERVICE_TIME : rule.LATENCY)
}
