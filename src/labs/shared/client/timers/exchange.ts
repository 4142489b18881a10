// Finds the exchange that a client's timer waits for, so that a picture can draw it next to the timer. An exchange is a
// request or a SYN and its response, with four times in ms: sent, arrived at the broker, responded, and received.
//
// A timeout closes the connection, so a late response has no event. For example, a broker needs 40 s for a request with a
// timeout of 30 s. The request's REACHED event records when the response would reach the client. Subtracting the link's
// latency gives the time at which the broker sends it.

import { countUpTo } from '../../../../base/core/binarySearch.ts'
import { memoize } from '../../../../base/core/memoize.ts'
import type { TimerExchange, TimerPeriod } from '../../../../base/core/timers.ts'
import {
  type EventIndex,
  fieldOf,
  hasFieldNamed,
  hasKind,
  NO_EVENT,
  type Trace,
  timeOf,
  wordAt,
} from '../../../../base/core/trace/trace.ts'
import type { Scenario } from '../../../../base/scenario/scenario.ts'
import type { ClientWorld, HostCondition } from '../../../../simulation/client/input/world.ts'
import * as kind from '../../../../simulation/client/trace/events.ts'
import { activeCondition } from '../../../../simulation/network/conditions.ts'
import { apiLabel } from '../events/messageType.ts'
import { isSynLost } from '../results/connectionAttempts.ts'
import { type ConnectionHistory, type ConnectionStep, connectionsOf } from '../results/connectionHistory.ts'

/** The conditions of the network between the client and one address over time, such as the latency each way. */
type Link = readonly HostCondition[]

type ExchangeReader = (
  trace: Trace,
  period: TimerPeriod,
  scenario: Scenario,
  variant: number,
) => TimerExchange | undefined

/** The events of one connection during a period, and the index of the host's address that it goes to. */
type PeriodEvents = { readonly events: readonly EventIndex[]; readonly address: number }

/** The timers that wait for an exchange, each with the kind of event that starts it. */
const startKindByTimer: { readonly [timer: string]: number | undefined } = {
  setup: kind.CONNECT,
  request: kind.SEND,
  'api-versions': kind.SEND,
}

const NO_RESPONSE = { respondedAt: undefined, receivedAt: undefined }

/** Creates a lab's function that returns the exchange of a period. `compile` returns the simulation's input. */
export function createExchangeReader(compile: (scenario: Scenario, variant: number) => ClientWorld): ExchangeReader {
  const compileOncePerTrace = memoize((_: Trace, scenario: Scenario, variant: number) => compile(scenario, variant))
  return (trace, period, scenario, variant) => {
    const startKind = startKindByTimer[period.timer]
    if (startKind === undefined) return undefined
    const exchange = findExchange(trace, compileOncePerTrace(trace, scenario, variant), period, startKind)
    // If the timer keeps running after the response is due, this exchange does not explain it.
    const isDueBeforeEnd = (exchange?.receivedAt ?? Infinity) < Math.min(period.endedAt, period.deadline)
    return isDueBeforeEnd ? undefined : exchange
  }
}

/** Returns the exchange of the connection that a period belongs to, or undefined if there is none. */
function findExchange(
  trace: Trace,
  world: ClientWorld,
  period: TimerPeriod,
  startKind: number,
): TimerExchange | undefined {
  // The client can have several connections to one broker.
  for (const connection of connectionsOf(trace, world)) {
    if (!connection || connection.subject.name !== period.peer) continue
    const periodEvents = findPeriodEvents(trace, connection, period, startKind)
    if (!periodEvents) continue

    const { events, address } = periodEvents
    const { conditions } = world.hosts[connection.subject.host ?? 0]
    // A host has only one list of conditions if all of its addresses behave the same.
    const link = conditions[address] ?? conditions[0]
    if (startKind === kind.SEND) return followRequest(trace, events, link)

    // A setup timeout waits for the SYN. That of librdkafka then also waits for ApiVersions. So if a request is sent
    // during the period, the timer is waiting for that request.
    const lastRequestIndex = events.findLastIndex(
      (event) => hasKind(trace, event, kind.SEND) && timeOf(trace, event) < period.endedAt,
    )
    if (lastRequestIndex < 0) return followSyn(trace, events, link)
    return followRequest(trace, events.slice(lastRequestIndex), link)
  }
  return undefined
}

/** Returns a connection's events from the start of a period to its end, or undefined if the period is not of this one. */
function findPeriodEvents(
  trace: Trace,
  { steps }: ConnectionHistory,
  { armedAt, armedEvent, endedAt }: TimerPeriod,
  startKind: number,
): PeriodEvents | undefined {
  // A step is one event of the connection, with the state after it. Its `attempt` identifies the socket, so that the
  // events of a later reconnect can be left out.
  const timeOfStep = (step: ConnectionStep): number => timeOf(trace, step.event)
  const stepsInPeriod = steps.slice(countUpTo(steps, armedAt - 1, timeOfStep), countUpTo(steps, endedAt, timeOfStep))

  const firstStep = stepsInPeriod.find((step) => {
    if (!hasKind(trace, step.event, startKind)) return false
    // If the period does not name the event that starts it, that is found by its time.
    return armedEvent === NO_EVENT ? timeOfStep(step) === armedAt : step.event === armedEvent
  })
  const attempt = firstStep?.state.attempt
  if (!attempt) return undefined

  const stepsOfAttempt = stepsInPeriod.filter((step) => step.event >= firstStep.event && step.state.attempt === attempt)
  return { events: stepsOfAttempt.map((step) => step.event), address: fieldOf(trace, attempt.event, 'address') }
}

/** Returns the exchange of the first SYN that is not lost. */
function followSyn(trace: Trace, events: readonly EventIndex[], link: Link): TimerExchange {
  const syn = events.find((event) => hasKind(trace, event, kind.SYN) && !isSynLost(trace, event))
  const sentAt = timeOf(trace, syn ?? events[0])
  if (syn === undefined) return { request: 'SYN', sentAt, arrivedAt: undefined, ...NO_RESPONSE }

  const response = events.find((event) => hasKind(trace, event, kind.CONNECTED) || hasKind(trace, event, kind.REFUSED))
  const dueAtBroker = sentAt + activeCondition(link, sentAt).latencyOut
  const dueAtClient = dueAtBroker + activeCondition(link, dueAtBroker).latencyBack
  const receivedAt = response === undefined ? dueAtClient : timeOf(trace, response)
  // If the link gets faster, a later SYN can overtake this one.
  const arrivedAt = Math.min(dueAtBroker, receivedAt)
  return { request: 'SYN', sentAt, arrivedAt, respondedAt: arrivedAt, receivedAt }
}

/** Returns the exchange of the request that the first of these events sends. */
function followRequest(trace: Trace, events: readonly EventIndex[], link: Link): TimerExchange {
  const [sendEvent, ...laterEvents] = events
  const correlationId = fieldOf(trace, sendEvent, 'correlation')
  const requestEvents = laterEvents.filter(
    (event) => hasFieldNamed(trace, event, 'correlation') && fieldOf(trace, event, 'correlation') === correlationId,
  )
  // A request is QUEUED if it arrives behind others of its connection. REACHED follows when the broker reads it.
  const queuedEvent = requestEvents.find((event) => hasKind(trace, event, kind.QUEUED))
  const reachedEvent = requestEvents.find((event) => hasKind(trace, event, kind.REACHED))
  const receiveEvent = requestEvents.find((event) => hasKind(trace, event, kind.RECEIVE))
  const receivedAt = timeOfOptionalEvent(trace, receiveEvent)
  const outbound = {
    request: apiLabel(wordAt(trace, sendEvent, 'api')),
    sentAt: timeOf(trace, sendEvent),
    arrivedAt: timeOfOptionalEvent(trace, queuedEvent ?? reachedEvent),
  }
  if (reachedEvent === undefined) return { ...outbound, ...NO_RESPONSE }

  const lostResponse = requestEvents.find(
    (event) => hasKind(trace, event, kind.LOST) && wordAt(trace, event, 'what') === 'answer',
  )
  if (lostResponse !== undefined)
    return { ...outbound, respondedAt: fieldOf(trace, lostResponse, 'sentAt'), receivedAt }

  // REACHED says when the response is due at the client. For a write that waits for replicas, that is not yet known, so
  // the time of the actual receipt is used.
  const dueAtClient = Math.min(fieldOf(trace, reachedEvent, 'arrivesAt'), receivedAt ?? Infinity)
  if (dueAtClient === Infinity) return { ...outbound, ...NO_RESPONSE }

  const wayBack = findConditionOfResponse(link, dueAtClient)
  const respondedAt = Math.max(timeOf(trace, reachedEvent), dueAtClient - wayBack.latencyBack)
  // `returns` is false while packets from the broker are dropped.
  const wouldBeReceivedAt = wayBack.returns ? dueAtClient : undefined
  return { ...outbound, respondedAt, receivedAt: receivedAt ?? wouldBeReceivedAt }
}

/**
 * Returns the link's condition when the broker sent a response. The time of sending is the arrival minus the latency,
 * which itself depends on the condition. So this looks for a condition that was active at the time which its own
 * latency gives.
 */
function findConditionOfResponse(link: Link, dueAtClient: number): HostCondition {
  const fitting = link.find((condition) => activeCondition(link, dueAtClient - condition.latencyBack) === condition)
  return fitting ?? activeCondition(link, dueAtClient)
}

function timeOfOptionalEvent(trace: Trace, event: EventIndex | undefined): number | undefined {
  return event === undefined ? undefined : timeOf(trace, event)
}
