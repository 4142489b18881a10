// Builds the intervals in which a record or call waits for a connection or a response. Each has a kind, a deciding rule
// and an event. The intervals are contiguous, so they add up exactly to the lifetime.

import { countUpTo } from '../../../../base/core/binarySearch.ts'
import { groupBy } from '../../../../base/core/groupBy.ts'
import { memoize } from '../../../../base/core/memoize.ts'
import { type Rule, ruleByNumber, rules } from '../../../../base/core/trace/rules.ts'
import {
  armedByOf,
  causeOf,
  type EventIndex,
  fieldOf,
  hasKind,
  kindOf,
  ruleOf,
  subjectOf,
  type Trace,
  timeOf,
  wordAt,
} from '../../../../base/core/trace/trace.ts'
import * as kind from '../../../../simulation/client/trace/events.ts'
import * as rule from '../../../../simulation/client/trace/rules.ts'
import { isRequestTimeout } from '../../../../simulation/client/trace/timeoutRules.ts'
import { MIN_DETECTION_DELAY_MS, previousPoll } from '../events/previousPoll.ts'
import { stateAfter } from './backoffs.ts'
import { attemptDeadlineOf, type ConnectionAttempt, connectionAttemptsIn } from './connectionAttempts.ts'
import { closingEventOf } from './recordIndex.ts'
import { expectedEndRule } from './waits.ts'

/**
 * metadata: send() is blocked waiting for it, or the batch waits until the client learns its leader.
 * memory: send() is blocked waiting for it.
 * queued: in the accumulator, held back by the rule.
 * producer ID: in the accumulator until the producer has its ID. The rule is what the request for it waits for.
 * connection: waiting for the connection to be ready. The rule is what the connection waits for.
 * in flight: sent, with no response yet.
 * late: a timeout has expired but has not been detected yet.
 * backoff: a consumer or admin client call is between two attempts.
 * no node: a consumer or admin client call is not assigned to a node.
 */
export type IntervalKind =
  | 'metadata'
  | 'memory'
  | 'queued'
  | 'producer ID'
  | 'connection'
  | 'in flight'
  | 'late'
  | 'backoff'
  | 'no node'

export type WaitInterval = {
  readonly from: number
  readonly to: number
  readonly what: IntervalKind
  /** The rule that ended the interval, or would end it. */
  readonly rule: Rule
  /** The event that explains the interval. */
  readonly event: EventIndex
  /** The batch number, or -1 if there is no batch yet. */
  readonly batch: number
  /** The number of the attempt in flight, or else of the next one. Starts at 1. */
  readonly attempt: number
  /** The batch ahead of it in its partition, if any. */
  readonly behind?: number
  /** The event of another request whose timeout closed the connection and canceled this request. */
  readonly collateralOf?: number
  /** Set if the interval belongs to an attempt to fetch the metadata that the call needs first. */
  readonly forMetadata?: true
  /** Set if the wait gets another reason before the timeout of its connection attempt expires. */
  readonly isCutShort?: true
}

export type IntervalDetails = Omit<WaitInterval, 'from' | 'to'>

/** Builds contiguous intervals. Each starts where the previous one ends, and none extends past `end`. */
export class IntervalBuilder {
  private readonly intervals: WaitInterval[] = []

  constructor(
    protected readonly trace: Trace,
    protected at: number,
    private readonly end: number,
  ) {}

  /** Adds an interval up to `to`. Does nothing if that time is already covered. */
  add(to: number, details: IntervalDetails): void {
    const until = Math.min(to, this.end)
    if (until <= this.at) return
    const last = this.intervals.at(-1)
    if (last && isContinued(last, details)) {
      const { isCutShort: _, ...start } = last
      this.intervals[this.intervals.length - 1] = {
        ...start,
        to: until,
        ...(details.isCutShort && { isCutShort: true }),
      }
    } else this.intervals.push({ from: this.at, to: until, ...details })
    this.at = until
  }

  /**
   * Adds the wait up to a deadline, then a `late` interval until the timeout is detected. `poll` is the POLL event that
   * detected it, or -1.
   */
  addTimeout(deadline: number, to: number, details: IntervalDetails, poll: number): void {
    this.add(to - deadline <= MIN_DETECTION_DELAY_MS ? to : deadline, details)
    if (poll >= 0) this.add(to, { ...details, what: 'late', rule: this.pollRule(poll), event: poll })
    else this.add(to, details)
  }

  /** The rule that set a poll's timeout and so kept the loop from waking sooner. */
  protected pollRule(poll: number): Rule {
    return ruleOf(this.trace, poll)
  }

  finish(): WaitInterval[] {
    return this.intervals
  }

  /**
   * Adds the wait for a connection: its attempts and the backoffs between them. `subject` is -1 if there is no
   * connection. Remaining time is attributed to `held`.
   */
  addConnectionWait(subject: number, to: number, held: IntervalDetails): void {
    const { trace } = this
    const attempts = attemptsBySubject(trace).get(subject) ?? []
    const first = Math.max(lastStartedIndex(attempts, this.at), 0)
    for (let i = first; i < attempts.length && this.at < to; i++) {
      if (i === first + LISTED_ATTEMPTS && isRefusedUntilEnd(trace, attempts.slice(i), to)) {
        this.add(to, held)
        return
      }
      const attempt = attempts[i]
      if (attempt.at > this.at) this.addReconnectWait(attempts[i - 1], attempt, to, held)
      if (this.at < Math.min(attempt.readyAt ?? attempt.endAt, to)) this.addConnectionAttempt(attempt, to, held)
    }
    const last = attempts[lastStartedIndex(attempts, this.at)]
    if (last && last.end !== 'open' && this.at >= last.endAt) this.addReconnectWait(last, undefined, to, held)
    this.add(to, held)
  }

  private addConnectionAttempt(attempt: ConnectionAttempt, to: number, held: IntervalDetails): void {
    const { trace } = this
    const { end, endEvent, endAt, readyAt, synAt, synEvent } = attempt
    const by = (owner: Rule, event: EventIndex): IntervalDetails => ({ ...held, rule: owner, event })
    const addAttemptTimeout = (until: number, details: IntervalDetails, poll: number): void => {
      const deadline = attemptDeadlineOf(trace, attempt)
      const isCutShort = until < Math.min(deadline, this.end)
      this.addTimeout(deadline, until, { ...details, ...(isCutShort && { isCutShort }) }, poll)
    }
    if (readyAt !== undefined) {
      // The time until the successful SYN is attributed to the kernel's retransmission schedule.
      this.add(Math.min(synAt, to), by(ruleOf(trace, synEvent), synEvent))
      this.add(Math.min(readyAt, to), by(ruleByNumber(rule.LATENCY), attempt.readyEvent))
    } else if (end === 'setup timeout' || end === 'request timeout') {
      const timeout = by(ruleOf(trace, endEvent), endEvent)
      addAttemptTimeout(Math.min(endAt, to), timeout, previousPoll(trace, endEvent))
    } else if (end === 'open') {
      const ender = expectedEndRule(attempt, rule.SETUP_TIMED_OUT)
      if (ender === rule.NO_RULE) this.addUnboundedAttempt(attempt, to, by)
      else addAttemptTimeout(to, by(ruleByNumber(ender), attempt.event), previousPoll(trace, trace.eventCount))
    } else {
      const turnedAway = end === 'refused' || end === 'reset' || end === 'rejected' || end === 'closed'
      this.add(Math.min(endAt, to), by(turnedAway ? ruleByNumber(rule.LATENCY) : ruleOf(trace, endEvent), endEvent))
    }
  }

  /**
   * Adds an unfinished attempt that nothing would end. The time until TCP connects is attributed to the kernel and the
   * network, and the rest to UNBOUNDED_WAIT.
   */
  private addUnboundedAttempt(
    attempt: ConnectionAttempt,
    to: number,
    by: (owner: Rule, event: EventIndex) => IntervalDetails,
  ): void {
    const { trace } = this
    const up = attempt.tcpUp ? connectedEvent(trace, attempt) : -1
    if (up >= 0) {
      this.add(Math.min(attempt.synAt, to), by(ruleOf(trace, attempt.synEvent), attempt.synEvent))
      this.add(Math.min(timeOf(trace, up), to), by(ruleByNumber(rule.LATENCY), up))
    }
    this.add(to, by(ruleByNumber(rule.UNBOUNDED_WAIT), attempt.event))
  }

  /** Adds the time between two attempts: the reconnect backoff, then the rest of the poll's wait. */
  private addReconnectWait(
    before: ConnectionAttempt | undefined,
    next: ConnectionAttempt | undefined,
    to: number,
    held: IntervalDetails,
  ): void {
    const { trace } = this
    const until = Math.min(next?.at ?? to, to)
    const state = before && before.endEvent >= 0 ? stateAfter(trace, before) : -1
    if (state < 0) this.add(until, held)
    else {
      const backoff = { ...held, rule: ruleByNumber(rule.RECONNECT_BACKOFF), event: state }
      this.addTimeout(
        fieldOf(trace, state, 'until'),
        until,
        backoff,
        previousPoll(trace, next?.event ?? trace.eventCount),
      )
    }
  }

  /** Adds a request that has no response yet. If the request has a timeout, the rule in `details` would end it. */
  addPendingRequest(sent: number, to: number, details: IntervalDetails): void {
    const { trace } = this
    const expiresAt = fieldOf(trace, sent, 'expiresAt')
    if (!Number.isFinite(expiresAt)) this.add(to, { ...details, rule: ruleByNumber(rule.UNBOUNDED_WAIT) })
    else this.addTimeout(expiresAt, to, details, previousPoll(trace, trace.eventCount))
  }

  /** Adds the time from a request to its response, or to whatever else ended the wait. */
  addCompletedRequest(sent: number, completed: number, to: number, details: IntervalDetails): void {
    const { trace } = this
    if (wordAt(trace, completed, 'outcome') === 'response') {
      const received = causeOf(trace, completed)
      const response = { ...details, rule: responseWaitRule(trace, sent, received, to), event: received }
      this.addWaitAtBroker(sent, response)
      this.add(to, response)
    } else this.addCanceledRequest(details, sent, closingEventOf(trace, completed), to)
  }

  /** If the request waited at the broker for earlier ones, adds its way there and that wait. */
  private addWaitAtBroker(sent: number, response: IntervalDetails): void {
    const { trace } = this
    const reached = reachedEventOf(trace, sent, response.event)
    const queued = reached < 0 ? -1 : armedByOf(trace, reached)
    if (!hasKind(trace, queued, kind.QUEUED)) return
    const way = response.rule === rules[rule.SERVICE_TIME] ? ruleByNumber(rule.LATENCY) : response.rule
    this.add(timeOf(trace, queued), { ...response, rule: way, event: sent })
    this.add(timeOf(trace, reached), { ...response, rule: ruleOf(trace, queued), event: queued })
  }

  /**
   * Adds a request that ended without a response, because of its own timeout, another request's timeout, or a
   * connection failure.
   */
  private addCanceledRequest(details: IntervalDetails, sent: number, closing: number, to: number): void {
    const { trace } = this
    const by = ruleOf(trace, closing)
    const expired = armedByOf(trace, closing)
    const own: IntervalDetails = { ...details, rule: by, event: closing }
    if (kindOf(trace, closing) === kind.EXPIRED)
      this.addTimeout(fieldOf(trace, sent, 'expiresAt'), to, own, previousPoll(trace, closing))
    else if (!isRequestTimeout(by) || expired < 0) this.add(to, own)
    else if (hadTimedOut(trace, sent, closing))
      this.addTimeout(fieldOf(trace, sent, 'expiresAt'), to, own, previousPoll(trace, closing))
    else this.add(to, { ...own, collateralOf: expired })
  }
}

/** After this many attempts, a wait that only gets more refusals is one interval. Kafka 0.8.2 makes 80 attempts a second. */
const LISTED_ATTEMPTS = 2000

const isRefusedUntilEnd = (trace: Trace, attempts: readonly ConnectionAttempt[], to: number): boolean =>
  to >= trace.until && attempts.every(({ end, tcpUp }) => end === 'refused' || (end === 'open' && !tcpUp))

/** Whether `details` continues the same wait as the last interval. */
const isContinued = (last: WaitInterval, details: IntervalDetails): boolean =>
  last.rule === details.rule &&
  last.event === details.event &&
  last.what === details.what &&
  last.attempt === details.attempt &&
  last.forMetadata === details.forMetadata &&
  last.behind === details.behind

/** The index of the last attempt that started at or before `at`, or -1. `attempts` must be in order. */
const lastStartedIndex = (attempts: readonly ConnectionAttempt[], at: number): number =>
  countUpTo(attempts, at, (attempt) => attempt.at) - 1

/** The attempts of a run, keyed by the subject index of their connection. */
const attemptsBySubject = memoize(
  (trace: Trace): ReadonlyMap<number, readonly ConnectionAttempt[]> =>
    groupBy(connectionAttemptsIn(trace, trace.eventCount), ({ event }) => subjectOf(trace, event)),
)

/** The CONNECTED event of an attempt, or -1. */
function connectedEvent(trace: Trace, { event }: ConnectionAttempt): EventIndex {
  const subject = subjectOf(trace, event)
  for (let r = event + 1; r < trace.eventCount; r++)
    if (kindOf(trace, r) === kind.CONNECTED && subjectOf(trace, r) === subject) return r
  return -1
}

/** Whether a request had exceeded its own timeout when its connection was closed. */
const hadTimedOut = (trace: Trace, sent: number, closing: number): boolean =>
  sent === armedByOf(trace, closing) || timeOf(trace, closing) > fieldOf(trace, sent, 'expiresAt')

/** The REACHED event of a request, or -1 if a scripted broker responded. */
function reachedEventOf(trace: Trace, sent: number, received: number): EventIndex {
  const isOwn = (event: EventIndex): boolean =>
    subjectOf(trace, event) === subjectOf(trace, sent) &&
    fieldOf(trace, event, 'correlation') === fieldOf(trace, sent, 'correlation')
  for (let event = received; event > sent; event--)
    if (kindOf(trace, event) === kind.REACHED && isOwn(event)) return event
  return -1
}

/**
 * What decided the wait for a response: TCP if it retransmitted, the broker if it needed processing time, or else the
 * latency.
 */
function responseWaitRule(trace: Trace, sent: number, received: number, to: number): Rule {
  for (let event = received; event > sent; event = causeOf(trace, event))
    if (kindOf(trace, event) === kind.RETRANSMIT) return ruleOf(trace, event)
  const out = Math.min(fieldOf(trace, sent, 'arrivesAt'), to) - timeOf(trace, sent)
  return ruleByNumber(to - timeOf(trace, sent) > 2 * out ? rule.SERVICE_TIME : rule.LATENCY)
}
