// Finds the timers that run while the application is blocked in a call, so that the timeline can draw them. For example,
// an admin client calls listTopics() at 0 s, and the broker does not answer its SYN. The API timeout runs for the whole
// call, from 0 s to 60 s. Within it, a request timeout runs while an attempt waits for its connection, and a retry
// backoff follows each failed attempt.
//
// periods.ts passes each event of the trace to this class, in order. BLOCKED and UNBLOCKED are the start and the end of
// a call. ATTEMPT and ATTEMPTED are the start and the end of one attempt within it.

import { rules } from '../../../../base/core/trace/rules.ts'
import {
  type EventIndex,
  eventsOfKind,
  fieldOf,
  NO_EVENT,
  subjectAt,
  timeOf,
  wordAt,
} from '../../../../base/core/trace/trace.ts'
import { isLocalMethod } from '../../../../simulation/client/input/consumerMethods.ts'
import type { ApiCall, PlannedCall } from '../../../../simulation/client/input/world.ts'
import { ATTEMPT, ATTEMPTED } from '../../../../simulation/client/trace/callEvents.ts'
import { API_RETRIES_EXHAUSTED, ATTEMPT_UNSENT } from '../../../../simulation/client/trace/callRules.ts'
import { BLOCKED, POLL, SEND, UNBLOCKED } from '../../../../simulation/client/trace/events.ts'
import { USER_SENT } from '../../../../simulation/client/trace/rules.ts'
import { RECORD_WAITS } from '../../../../simulation/client/trace/sparseRules.ts'
import { IN_HINDSIGHT, type OpenPeriod, type PeriodList } from './periodList.ts'

export class CallPeriods {
  /** The period that limits the latest call. */
  private callPeriod: OpenPeriod | undefined
  /** The calls of a consumer that can block, in order. */
  private readonly plannedCalls: readonly PlannedCall[]
  private startedCallCount = 0
  /** The period in which the latest attempt waits for its connection, by what it asks for, such as `metadata`. */
  private readonly connectionWaits = new Map<string, OpenPeriod | undefined>()
  /** The first attempt of an admin client's latest metadata call. */
  private firstMetadataAttempt: EventIndex = NO_EVENT
  /** A consumer or an admin client polls only during a call, so none of its timers runs after this event. */
  private readonly lastClientEvent: EventIndex | undefined

  /** `apiCall` has the timeouts of a consumer or an admin client. It is undefined for a producer. */
  constructor(
    private readonly periods: PeriodList,
    private readonly apiCall: ApiCall | undefined,
  ) {
    const consumerCalls = apiCall?.consumer?.calls ?? []
    // A local method never blocks and has no BLOCKED event. Without those, the nth BLOCKED event is the nth call here.
    this.plannedCalls = consumerCalls.filter((call) => !isLocalMethod(call.what))
    this.lastClientEvent = apiCall ? eventsOfKind(periods.trace, POLL, BLOCKED, UNBLOCKED).at(-1) : undefined
  }

  /** Reads the next event of the trace, which happens at `at` ms. */
  readEvent(event: EventIndex, at: number, eventKind: number, rule: number): void {
    const { apiCall } = this
    if (eventKind === BLOCKED) this.onCallStart(event, rule)
    else if (eventKind === UNBLOCKED) this.onCallEnd(event, at, rule)
    else if (apiCall && eventKind === ATTEMPT) this.onAttemptStart(event, at, apiCall)
    else if (apiCall && eventKind === ATTEMPTED) this.onAttemptEnd(event, at, rule, apiCall)
    else if (eventKind === SEND && rule === USER_SENT) this.onRequestSent(event)
  }

  private onCallStart(event: EventIndex, rule: number): void {
    const { periods } = this
    const deadline = fieldOf(periods.trace, event, 'deadline')
    if (!this.apiCall) {
      // In librdkafka, the record waits for metadata instead of the call, so its delivery timeout is the limit.
      const timer = rule === RECORD_WAITS ? 'delivery' : 'max-block'
      this.callPeriod = periods.arm(timer, event, deadline, 'metadata')
      return
    }
    const plannedCall = this.plannedCalls[this.startedCallCount]
    this.startedCallCount += 1
    // `input` is the id of what the user can edit to change the limit: a setting, or else the argument of this call.
    const input = rules[rule].setting ?? plannedCall?.input
    this.callPeriod = periods.arm('api', event, deadline, 'the result', { input })
  }

  private onCallEnd(event: EventIndex, at: number, rule: number): void {
    const { periods, callPeriod } = this
    const outcome = wordAt(periods.trace, event, 'outcome')
    const hasSucceeded = outcome === 'response' || outcome === 'metadata'
    const isPastDeadline = callPeriod !== undefined && at >= callPeriod.deadline
    // A call can also end at its deadline for another reason: it succeeds just then, or it has used up its retries.
    const hasTimedOut = isPastDeadline && !hasSucceeded && rule !== API_RETRIES_EXHAUSTED
    periods.end(callPeriod, event, hasTimedOut ? 'expired' : 'stopped')

    for (const connectionWait of this.connectionWaits.values()) periods.end(connectionWait, event)
    if (event === this.lastClientEvent) periods.stopAll(event)
  }

  /** Starts the attempt's wait for its connection, which request.timeout.ms also limits. */
  private onAttemptStart(event: EventIndex, at: number, apiCall: ApiCall): void {
    const { periods, connectionWaits } = this
    const { trace } = periods
    const request = wordAt(trace, event, 'what')
    if (request === 'metadata' && fieldOf(trace, event, 'attempt') === 1) this.firstMetadataAttempt = event
    periods.end(connectionWaits.get(request), event)

    // An admin client limits how long a node may take to become ready, and a consumer how long a request stays unsent.
    const limitMs = apiCall.client === 'admin' ? apiCall.readyTimeout : apiCall.unsentTimeout
    if (limitMs > 0) {
      const nodeId = fieldOf(trace, event, 'node')
      const peer = trace.subjects.find((subject) => subject.node === nodeId)?.name
      connectionWaits.set(request, periods.arm('request', event, at + limitMs, 'a connection', { peer }))
    }
  }

  /** Ends the waits for the connection on which a request has been sent. */
  private onRequestSent(event: EventIndex): void {
    const { periods } = this
    const peer = subjectAt(periods.trace, event).name
    for (const connectionWait of this.connectionWaits.values()) {
      if (connectionWait?.peer === peer) periods.end(connectionWait, event)
    }
  }

  private onAttemptEnd(event: EventIndex, at: number, rule: number, apiCall: ApiCall): void {
    const { periods } = this
    const { trace } = periods
    const request = wordAt(trace, event, 'what')
    const connectionWait = this.connectionWaits.get(request)
    const isPastDeadline = connectionWait !== undefined && at >= connectionWait.deadline
    const hasWaitExpired = isPastDeadline && wordAt(trace, event, 'outcome') === 'unsent'
    periods.end(connectionWait, event, hasWaitExpired ? 'expired' : 'stopped')

    // The attempt has timed out unsent, although its own wait had time left. So the enclosing metadata call has
    // expired.
    const hasMetadataCallExpired = !hasWaitExpired && request === 'metadata' && rule === ATTEMPT_UNSENT
    if (hasMetadataCallExpired) this.addExpiredMetadataCall(event, at, apiCall.requestTimeout)
    periods.arm('retry-backoff', event, fieldOf(trace, event, 'retryAt'), 'the next attempt')
  }

  /**
   * Adds the period of an admin client's metadata call, once it has expired. That call has one request.timeout.ms from
   * its creation (KafkaAdminClient.makeMetadataCall). The creation has no event, and comes before the first attempt if
   * no node is available. The start then follows from the expiry, which is 1 ms after the deadline.
   */
  private addExpiredMetadataCall(expiryEvent: EventIndex, expiredAt: number, requestTimeoutMs: number): void {
    const { periods, firstMetadataAttempt } = this
    const firstAttemptAt = timeOf(periods.trace, firstMetadataAttempt)
    const armedAt = Math.min(firstAttemptAt, expiredAt - 1 - requestTimeoutMs)
    const armedEvent = armedAt === firstAttemptAt ? firstMetadataAttempt : NO_EVENT
    // `IN_HINDSIGHT` marks a period that only its end reveals, so no countdown is shown while it runs.
    const start = { ...IN_HINDSIGHT, armedAt, armedEvent }
    const period = periods.arm('request', firstMetadataAttempt, armedAt + requestTimeoutMs, 'metadata', start)
    periods.end(period, expiryEvent, 'expired')
  }
}
