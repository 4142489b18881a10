// Splits a consumer or admin client call into intervals, from the call to its return or the end of the run. They cover
// its attempts, the backoffs between them, and an admin client's initial wait for metadata. They add up exactly to the
// call's lifetime.

import { NO_RULE, type Rule, ruleByNumber, rules } from '../../../../base/core/trace/rules.ts'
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
import type { Word } from '../../../../base/core/trace/words.ts'
import { ATTEMPT, ATTEMPTED } from '../../../../simulation/client/trace/callEvents.ts'
import * as callRule from '../../../../simulation/client/trace/callRules.ts'
import * as kind from '../../../../simulation/client/trace/events.ts'
import * as rule from '../../../../simulation/client/trace/rules.ts'
import { MIN_DETECTION_DELAY_MS, previousPoll } from '../../../shared/client/events/previousPoll.ts'
import {
  IntervalBuilder,
  type IntervalDetails,
  type WaitInterval,
} from '../../../shared/client/results/batchIntervals.ts'
import { expiryRule } from '../../../shared/client/results/connectionAttempts.ts'
import { findMainCallEnd, findMainCallStart } from '../../../shared/client/results/headlineEvent.ts'

/** The events and times of a run's API call. */
export type CallEvents = {
  readonly name: Word
  readonly event: EventIndex
  /** The event at which it returned or threw, or -1 if it is still blocked at the end of the run. */
  readonly end: number
  readonly from: number
  readonly to: number
}

/** The API call of a run, or undefined if there is none. */
export function apiCallIn(trace: Trace): CallEvents | undefined {
  const event = findMainCallStart(trace)
  if (event < 0) return undefined
  const end = findMainCallEnd(trace)
  return {
    name: wordAt(trace, event, 'what'),
    event,
    end,
    from: timeOf(trace, event),
    to: end < 0 ? trace.until : timeOf(trace, end),
  }
}

/** The intervals of a call. Empty if it began and ended in the same millisecond. */
export const callIntervalsOf = (trace: Trace, call: CallEvents): WaitInterval[] =>
  new CallIntervalBuilder(trace, call).build()

type AttemptPurpose = Pick<IntervalDetails, 'forMetadata'>

class CallIntervalBuilder extends IntervalBuilder {
  /** The attempt events of the call itself, and of the admin client's internal metadata requests. */
  private readonly callAttemptEvents: EventIndex[] = []
  private readonly metadataAttemptEvents: EventIndex[] = []

  constructor(
    trace: Trace,
    private readonly call: CallEvents,
  ) {
    super(trace, call.from, call.to)
    for (let event = call.event; event < this.endEvent; event++) {
      const what = kindOf(trace, event)
      if (what !== ATTEMPT && what !== ATTEMPTED) continue
      const into = wordAt(trace, event, 'what') === 'metadata' ? this.metadataAttemptEvents : this.callAttemptEvents
      into.push(event)
    }
  }

  build(): WaitInterval[] {
    const [first] = this.callAttemptEvents
    // A call is not assigned to a node until there is metadata. A later wait, after a rebootstrap, counts as 'no node'.
    if (this.metadataAttemptEvents.length > 0) {
      const until = first === undefined ? this.call.to : timeOf(this.trace, first)
      this.addAttempts(this.metadataAttemptEvents, until, { forMetadata: true })
    }
    this.addAttempts(this.callAttemptEvents, this.call.to, {})
    return this.finish()
  }

  /** Adds a series of attempts and the time between them, up to `to`. */
  private addAttempts(events: readonly EventIndex[], to: number, whatFor: AttemptPurpose): void {
    const { trace } = this
    events.forEach((event, i) => {
      this.addIdleTime(event, Math.min(timeOf(trace, event), to), whatFor)
      const next = events[i + 1] ?? -1
      const until = next < 0 ? to : Math.min(timeOf(trace, next), to)
      if (kindOf(trace, event) === ATTEMPT) this.addAttempt(event, next, until, whatFor)
      else this.addBackoff(event, next, until, whatFor)
    })
    this.addIdleTime(events.at(-1) ?? this.call.event, to, whatFor)
  }

  /**
   * Adds one attempt: the wait for the connection, then for the response. `next` is the event that ends the attempt, or
   * -1 if it lasts as long as the call.
   */
  private addAttempt(event: EventIndex, next: number, to: number, whatFor: AttemptPurpose): void {
    const { trace } = this
    const details = { batch: -1, attempt: fieldOf(trace, event, 'attempt'), ...whatFor }
    const node = fieldOf(trace, event, 'node')
    const subject = trace.subjects.findIndex((each) => each.kind === 'connection' && each.node === node)
    const sent = this.sendEventOf(event, next, subject)
    this.addWaitUntilSent(subject, event, sent < 0 ? to : Math.min(timeOf(trace, sent), to), details)
    if (sent >= 0)
      this.addRequest(sent, next, to, { ...details, what: 'in flight', event: sent, rule: this.requestTimeoutRule })
  }

  /** The SEND event of an attempt: the caller's next request on its connection. Returns -1 if none was sent. */
  private sendEventOf(event: EventIndex, next: number, subject: number): EventIndex {
    const { trace } = this
    const last = next < 0 ? this.endEvent : next
    for (let r = event + 1; r < last; r++) if (isCallerRequest(trace, r) && subjectOf(trace, r) === subject) return r
    return -1
  }

  /** Adds the wait for the connection, or for the response to an earlier request to the same node. */
  private addWaitUntilSent(
    subject: number,
    event: EventIndex,
    to: number,
    details: Pick<IntervalDetails, 'batch' | 'attempt'>,
  ): void {
    const { trace } = this
    let ahead = event
    while (ahead > this.call.event && !(isCallerRequest(trace, ahead) && subjectOf(trace, ahead) === subject)) ahead--
    const behind = ahead > this.call.event
    const held = { event: behind ? ahead : event, rule: behind ? this.requestTimeoutRule : ruleOf(trace, event) }
    this.addConnectionWait(subject, to, { ...details, ...held, what: 'connection' })
  }

  private addRequest(sent: number, next: number, to: number, details: IntervalDetails): void {
    const { trace, call } = this
    const expiresAt = fieldOf(trace, sent, 'expiresAt')
    const completed = next < 0 ? -1 : causeOf(trace, next)
    const isCompleted = hasKind(trace, completed, kind.COMPLETED)
    const isAnswered = isCompleted && wordAt(trace, completed, 'outcome') === 'response'
    if (isAnswered || (isCompleted && expiresAt < this.deadline)) this.addCompletedRequest(sent, completed, to, details)
    else if (next < 0 && call.end < 0) this.addPendingRequest(sent, to, details)
    else if (expiresAt < Math.min(to, this.deadline))
      this.addTimeout(expiresAt, to, details, previousPoll(trace, call.end))
    else
      this.addTimeout(
        this.deadline,
        to,
        { ...details, rule: this.callTimeoutRule, event: call.end },
        previousPoll(trace, call.end),
      )
  }

  /** Adds the backoff between a failed attempt and the next one. */
  private addBackoff(event: EventIndex, next: number, to: number, whatFor: AttemptPurpose): void {
    const { trace } = this
    const retryAt = fieldOf(trace, event, 'retryAt')
    if (!Number.isFinite(retryAt) || retryAt <= timeOf(trace, event)) return
    const poll = previousPoll(trace, next < 0 ? this.endEvent : next)
    const details = {
      batch: -1,
      attempt: fieldOf(trace, event, 'attempt') + 1,
      ...whatFor,
    }
    const backoff = { ...details, what: 'backoff', rule: ruleByNumber(callRule.ATTEMPT_FAILED), event } as const
    // A client that polls again after its backoff is not late. It has no node to send to.
    if (poll >= 0 && timeOf(trace, poll) > retryAt + MIN_DETECTION_DELAY_MS) {
      this.add(Math.min(retryAt, to), backoff)
      this.add(to, { ...details, what: 'no node', rule: rules[NO_RULE], event })
    } else this.addTimeout(retryAt, to, backoff, poll)
  }

  /** Adds time in which the call has no node and is not backing off. It is attributed to the poll timeout. */
  private addIdleTime(event: EventIndex, to: number, whatFor: AttemptPurpose): void {
    const poll = previousPoll(this.trace, event)
    const by = poll < 0 ? { rule: ruleByNumber(rule.WAIT_NOTHING), event } : { rule: this.pollRule(poll), event: poll }
    this.add(to, { ...by, ...whatFor, what: 'no node', batch: -1, attempt: 0 })
  }

  /**
   * A poll that waits for the call's deadline is attributed to the call's timeout. A poll that would spin uses the rule
   * of the previous poll.
   */
  protected override pollRule(poll: number): Rule {
    const { trace } = this
    const by = ruleOf(trace, poll)
    const before = by === rules[rule.WAIT_SPIN] ? previousPoll(trace, poll) : -1
    if (before >= 0) return this.pollRule(before)
    if (by !== rules[callRule.WAIT_API]) return by
    const armed = armedByOf(trace, poll)
    return armed >= 0 && this.isForMetadata(armed) ? ruleByNumber(rule.WAIT_REQUEST) : this.callTimeoutRule
  }

  private isForMetadata(event: EventIndex): boolean {
    const what = kindOf(this.trace, event)
    return (what === ATTEMPT || what === ATTEMPTED) && wordAt(this.trace, event, 'what') === 'metadata'
  }

  /** The event that ends the call, or the number of events if it still blocks. */
  private get endEvent(): EventIndex {
    return this.call.end < 0 ? this.trace.eventCount : this.call.end
  }

  private get deadline(): number {
    return fieldOf(this.trace, this.call.event, 'deadline')
  }

  private get callTimeoutRule(): Rule {
    return ruleOf(this.trace, this.call.event)
  }

  private get requestTimeoutRule(): Rule {
    return ruleByNumber(expiryRule(this.trace))
  }
}

/** Whether an event sends a request for the caller, rather than an internal request of the client. */
const isCallerRequest = (trace: Trace, event: EventIndex): boolean =>
  kindOf(trace, event) === kind.SEND && wordAt(trace, event, 'api') === 'USER'
