// Divides the time of each of a client's connections into phases, such as connecting, ready or silent. The lane that shows
// the client's state (state.ts) then draws, at each instant, the phase that matters most. Times are in ms.
//
// For example, a connection is ready from 0.1 s, and a request at 2 s gets no response until it times out at 32 s:
//
//   opening     ▪
//   ready        ██████████████████
//   silent         ████████████████
//   given up                       ██   until the next attempt
//
// So the phases of one connection can overlap.
//
// The source is the history of each connection. There, ABSENT means that the client has no state for the node.

import type { TimerPeriod } from '../../../base/core/timers.ts'
import {
  type EventIndex,
  eventsOfKind,
  kindOf,
  NO_EVENT,
  ruleOf,
  subjectOf,
  type Trace,
  timeOf,
} from '../../../base/core/trace/trace.ts'
import { usesLibrdkafka } from '../../../base/kafka/clients.ts'
import type { ClientWorld } from '../../../simulation/client/input/world.ts'
import * as kind from '../../../simulation/client/trace/events.ts'
import { CLOSED } from '../../../simulation/client/trace/producerEvents.ts'
import { isRequestTimeout } from '../../../simulation/client/trace/timeoutRules.ts'
import {
  type ConnectionHistory,
  type ConnectionSnapshot,
  connectionsOf,
} from '../../shared/client/results/connectionHistory.ts'

export type PhaseKind =
  /** The application has closed the whole client. */
  | 'closed'
  /** A request gets no response in the usual time. */
  | 'silent'
  /** An attempt takes longer than usual. */
  | 'connecting'
  /** Attempts fail at once, or back off. */
  | 'failing'
  /** A load balancer has dropped the idle connection, and the client does not know it. */
  | 'dropped'
  /** The connection to a faulty broker is ready, but has nothing to send. unusedPhases.ts adds these phases. */
  | 'unused'
  | 'ready'
  /** An attempt succeeds in the usual time, or is to a bootstrap server, which is not needed once another broker is ready. */
  | 'opening'
  /** The client has closed the connection after a request timeout, and does not open it again yet. */
  | 'given up'

export type Phase = {
  kind: PhaseKind
  readonly broker: string
  readonly from: number
  to: number
  /** The event that a click on the phase selects. */
  event: EventIndex
  /** It belongs to one of librdkafka's overlapping attempts to get any connection, so a ready connection replaces it. */
  readonly isSpare?: boolean
  /** A silence follows a request timeout that has closed the previous connection, without a response in between. */
  readonly isReopened?: boolean
}

/** `order` is the event at which the phase becomes known. The list of all phases is sorted by it. */
type OrderedPhase = Phase & { readonly order: EventIndex }

/** A response is overdue after twice its usual time and this many ms. */
const TOLERANCE_MS = 100
/** An attempt that follows a backoff within this many ms continues the series of attempts. */
const RETRY_WITHIN_MS = 1000

/** Returns the phases of all connections. Of two phases of a kind that start together, the later one in the list is drawn. */
export function listConnectionPhases(trace: Trace, world: ClientWorld, periods: readonly TimerPeriod[]): Phase[] {
  const overdueAfterMs = overdueAfterIn(world)
  const connections = connectionsOf(trace, world).filter((connection) => connection !== undefined)
  const phases = connections.flatMap((connection) => listPhasesOfConnection(trace, world, connection, overdueAfterMs))
  phases.sort((a, b) => a.order - b.order)

  for (const event of eventsOfKind(trace, CLOSED)) {
    phases.push({
      kind: 'closed',
      broker: '',
      from: timeOf(trace, event),
      to: trace.until,
      event,
      order: event,
    })
  }
  addDroppedPhases(phases, trace, periods)
  return phases.filter(({ from, to }) => to > from)
}

/** Returns the time in ms after which a response is overdue. The usual time is that of the fastest broker. */
export function overdueAfterIn({ hosts }: ClientWorld): number {
  // `conditions` has a list for each address of a host, with an entry for each change during the run.
  const conditions = hosts.flatMap((host) => host.conditions[0])
  const responseTimesMs = conditions.map(({ latencyOut, latencyBack, service }) => latencyOut + latencyBack + service)
  return 2 * Math.min(...responseTimesMs) + TOLERANCE_MS
}

function listPhasesOfConnection(
  trace: Trace,
  world: ClientWorld,
  connection: ConnectionHistory,
  overdueAfterMs: number,
): OrderedPhase[] {
  const phases = [
    ...listAttemptAndReadyPhases(trace, connection, overdueAfterMs),
    ...listSilentPhases(trace, connection, overdueAfterMs),
    ...listGivenUpPhases(trace, connection),
  ]
  // librdkafka only needs a certain connection if it is to a leader. Its attempts to other nodes are just for getting
  // any connection, such as for metadata.
  const hasSpareAttempts = usesLibrdkafka(trace, 'producer') && !isEverLeader(world, connection.subject.node)
  return hasSpareAttempts ? markAttemptsAsSpare(phases) : phases
}

/**
 * Returns whether a node is at any time a leader that the client can need. `caller.leader` is the only such leader in
 * the Connections lab, and `producer.leaders` lists the leaders of all partitions after each change.
 */
function isEverLeader({ caller, producer }: ClientWorld, node: number | undefined): boolean {
  if (caller.leader === node) return true
  const leaderChanges = producer?.leaders ?? []
  return leaderChanges.some(({ leaders }) => leaders.includes(node))
}

/** Returns the phases, with `isSpare` set on each that starts while the connection is not ready. */
function markAttemptsAsSpare(phases: readonly OrderedPhase[]): OrderedPhase[] {
  const readyPhases = phases.filter((phase) => phase.kind === 'ready')
  return phases.map((phase) => {
    const startsWhileReady = readyPhases.some(({ from, to }) => from <= phase.from && phase.from < to)
    return startsWhileReady ? phase : { ...phase, isSpare: true }
  })
}

/** Returns a phase for each attempt, for the backoff after a failed one, and for each time in which the connection is ready. */
function listAttemptAndReadyPhases(
  trace: Trace,
  { states, subject }: ConnectionHistory,
  overdueAfterMs: number,
): OrderedPhase[] {
  // An attempt starts with CONNECTING. Its later states, such as CHECKING_API_VERSIONS, start no new phase.
  const changes = states.filter(({ name, stage }) => stage !== 'opening' || name === 'CONNECTING')
  // Bootstrap servers have negative ids.
  const isBootstrapServer = (subject.node ?? 0) < 0
  const slowAttemptKind = isBootstrapServer ? 'opening' : 'connecting'

  const phases: OrderedPhase[] = []
  for (const [index, { stage, at: from, event }] of changes.entries()) {
    if (stage === 'closed') continue
    const nextState = changes.at(index + 1)
    const phase: OrderedPhase = {
      kind: stage === 'ready' ? 'ready' : slowAttemptKind,
      broker: subject.name,
      from,
      to: nextState?.at ?? trace.until,
      event,
      order: event,
    }
    phases.push(phase)
    if (stage === 'ready' || !nextState) continue

    // This is an attempt with a known outcome, so a click on it selects that outcome.
    phase.event = nextState.event
    const hasSucceeded = nextState.stage === 'ready'
    const isQuick = nextState.at - from <= overdueAfterMs
    if (isQuick) phase.kind = hasSucceeded ? 'opening' : 'failing'
    // The backoff is a copy of the attempt’s phase, so that a series of failed attempts looks like one phase.
    const backsOff = !hasSucceeded && nextState.name !== 'ABSENT'
    if (backsOff)
      phases.push({ ...phase, from: nextState.at, to: findEndOfBackoff(trace, nextState), order: nextState.event })
  }
  return phases
}

/** Returns when the backoff after a failed attempt ends, or when the next attempt starts if it follows soon after that. */
function findEndOfBackoff(trace: Trace, closedState: ConnectionSnapshot): number {
  // The `until` of a closed state is the end of its backoff.
  const backoffEndAt = Math.min(Math.max(closedState.at, closedState.until), trace.until)
  const nextAttempt = findNextOpenState(closedState)
  const retriesSoon = nextAttempt !== undefined && nextAttempt.at - backoffEndAt <= RETRY_WITHIN_MS
  return retriesSoon ? nextAttempt.at : backoffEndAt
}

function findNextOpenState(state: ConnectionSnapshot): ConnectionSnapshot | undefined {
  let next = state.next
  while (next?.stage === 'closed') next = next.next
  return next
}

/** Returns a phase from each request timeout that closes the connection until the next attempt. */
function listGivenUpPhases(trace: Trace, { states, subject }: ConnectionHistory): OrderedPhase[] {
  const phases: OrderedPhase[] = []
  for (const state of states) {
    // This is the event that ends the connection in this state, if any does.
    const lossEvent = state.lossEvent
    if (lossEvent === NO_EVENT || !isCloseByRequestTimeout(trace, lossEvent)) continue
    const from = timeOf(trace, lossEvent)
    const to = findNextOpenState(state)?.at ?? trace.until
    phases.push({ kind: 'given up', broker: subject.name, from, to, event: lossEvent, order: lossEvent })
  }
  return phases
}

function isCloseByRequestTimeout(trace: Trace, event: EventIndex): boolean {
  return kindOf(trace, event) === kind.CLOSE && isRequestTimeout(ruleOf(trace, event))
}

/**
 * Returns the long silences. A silence starts with a request, or with the last response if more are missing. With acks=0,
 * there are no responses, so it lasts from a lost packet until the next one reaches the broker.
 */
function listSilentPhases(trace: Trace, { steps, subject }: ConnectionHistory, overdueAfterMs: number): OrderedPhase[] {
  const phases: OrderedPhase[] = []
  let startEvent: EventIndex | undefined
  let isReopened = false

  /** Ends the current silence, if there is one. It gets a phase if it was long, or has led to a timeout. */
  function endSilence(endEvent: EventIndex, to: number, hasTimedOut: boolean): void {
    if (startEvent === undefined) return
    const from = timeOf(trace, startEvent)
    if (hasTimedOut || to - from > overdueAfterMs) {
      phases.push({ kind: 'silent', broker: subject.name, from, to, event: startEvent, order: endEvent, isReopened })
    }
    startEvent = undefined
  }

  // A step is one event of the connection, with the state and the number of unanswered requests after it.
  for (const { event, state, unanswered } of steps) {
    const eventKind = kindOf(trace, event)
    // RECEIVE is a response. REACHED is a request that arrives at the broker, which only counts if no response is
    // awaited, as with acks=0.
    const hasArrived = eventKind === kind.RECEIVE || (eventKind === kind.REACHED && unanswered <= 0)
    const becomesReadyOrClosed = event === state.event && state.stage !== 'opening'
    const hasTimedOut = isCloseByRequestTimeout(trace, event)
    if (hasArrived || eventKind === kind.CLOSE || becomesReadyOrClosed)
      endSilence(event, timeOf(trace, event), hasTimedOut)

    // This comes after `endSilence`, because a timeout marks the next silence, and not the one that it ends.
    if (hasTimedOut) isReopened = true
    if (hasArrived) isReopened = false

    const losesPacket = eventKind === kind.LOST && state.stage !== 'closed'
    if (unanswered > 0 || losesPacket) startEvent ??= event
  }
  endSilence(trace.eventCount, trace.until, false)
  return phases
}

/** Adds a phase for each connection that a load balancer drops. It lasts as long as the client takes it for ready. */
function addDroppedPhases(phases: OrderedPhase[], trace: Trace, periods: readonly TimerPeriod[]): void {
  for (const { timer, end, endedAt: droppedAt, armedEvent: armingEvent } of periods) {
    // The timer `idle-limit` is that of the load balancer, which drops the connection when it expires. The event that
    // has started the timer tells which connection that is.
    if (timer !== 'idle-limit' || end !== 'expired') continue
    const isOfSameConnection = (phase: Phase): boolean =>
      subjectOf(trace, phase.event) === subjectOf(trace, armingEvent)
    const readyPhase = phases.findLast(
      (phase) => phase.kind === 'ready' && phase.from <= droppedAt && isOfSameConnection(phase),
    )
    if (readyPhase) phases.push({ ...readyPhase, kind: 'dropped', from: droppedAt })
  }
}
