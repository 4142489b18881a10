// Builds the section of the client's card that shows one connection at an instant, `at`, in ms. It has the connection's state
// machine, the timers that can move it to another state, and a line such as "Produce request in flight, no response".
//
// The client and the kernel each have a timer that would close the connection, so the section has a row for each. In
// Kafka 2.6, only the kernel has one while the state is CONNECTING, and the client's row says "No connection timeout".
//
// A connection is "failing" while its attempts fail at once, as when they are refused.

import { formatResultDuration } from '../../../base/core/text/duration.ts'
import { formatCount } from '../../../base/core/text/grammar.ts'
import { NO_EVENT } from '../../../base/core/trace/trace.ts'
import { sysctlNames } from '../../../base/kafka/kernel/sysctls.ts'
import { stateNameFor } from '../../../base/kafka/vocabulary.ts'
import type { CardMachine, CardSection, RunningTimer, TimerRow, Words } from '../../../drawing/cluster/card.ts'
import { firstToExpire } from '../../../drawing/cluster/timers.ts'
import { isOpenState } from '../../shared/client/events/machines.ts'
import { messageOf } from '../../shared/client/events/messageType.ts'
import type { ClientTimerId } from '../../shared/client/timers/periodList.ts'
import { CLIENT, type Client, type ClientWait, RETRY_WITHIN_MS } from './client.ts'
import type { Connection } from './connectionHistory.ts'
import { lastExpiry, orLastExpiry } from './expiries.ts'

/** The idle timeout is shown after this many ms without traffic. */
const IDLE_AFTER_MS = 5000

/** The id of the state machine of a client that has not opened a connection. Otherwise, that id is the connection's index. */
const NO_CONNECTION = -1

const labelsByKernelTimer: { readonly [id: string]: Words | undefined } = {
  'syn-retries': [`Linux gives up (${sysctlNames.synRetries})`, 'Linux gives up'],
  'tcp-retries': [`Linux gives up (${sysctlNames.dataRetries})`, 'Linux gives up'],
  retransmission: ['Next retransmission', 'Linux sends again'],
}

/** Returns the section. It shows the connection that the client waits for, or another one if there is none. */
export function connectionSection(client: Client, wait: ClientWait, at: number): CardSection {
  const connections = client.connections.map((history) => history.at(at))
  const shownConnection = wait.connection ?? chooseRestingConnection(connections, wait)

  // A row without a timer says when one last expired.
  const clientRow = orLastExpiry(buildClientTimerRow(client, wait, shownConnection, at), client, 'network', at)
  const kernelRow = orLastExpiry(buildKernelTimerRow(client, wait, at), client, 'kernel', at)
  return {
    heading: writeHeading(shownConnection),
    machineId: shownConnection ? connections.indexOf(shownConnection) : NO_CONNECTION,
    rows: [
      { ...clientRow, leadsTo: findStateAfterExpiry(client, clientRow.running, shownConnection) },
      { ...kernelRow, leadsTo: findStateAfterExpiry(client, kernelRow.running, shownConnection) },
      { kind: 'text', text: describeActivity(client, wait, at) },
    ],
  }
}

/** Returns the state machine of the connection with an index. Its diagram has one state for all kinds of being closed. */
export function connectionMachineAt(client: Client, index: number, at: number): CardMachine {
  const { diagram } = client
  const { trace } = client.source
  const isClientClosed = client.calls.at(at).isClosed
  if (isClientClosed) return { diagram, state: undefined, returnedFrom: undefined }

  // The state is ABSENT if the client has never opened this connection.
  const { state = 'ABSENT', lastClose } = client.connections[index]?.at(at) ?? {}
  const isOpen = isOpenState(state)
  // The diagram marks the arrow by which the connection was last closed (`returnedFrom`). It does so while the connection is
  // closed, and also if it closes and opens again at this very instant.
  const showsLastClose = lastClose !== undefined && (!isOpen || lastClose.at === at)
  return {
    diagram,
    state: stateNameFor(trace, isOpen ? state : 'DISCONNECTED'),
    returnedFrom: showsLastClose ? stateNameFor(trace, lastClose.from) : undefined,
  }
}

/** Returns the connection to show while none waits: one to the broker that the client needs, and else the latest open one. */
function chooseRestingConnection(
  connections: readonly Connection[],
  { queues, timers }: ClientWait,
): Connection | undefined {
  // A connection's `event` is its latest change of state.
  const latestFirst = connections.filter(({ event }) => event !== NO_EVENT).sort((a, b) => b.event - a.event)
  const toNeededBroker = latestFirst.filter(
    ({ host, broker }) => host === queues.at(0)?.host || broker === timers.network?.peer,
  )
  const candidates = toNeededBroker.length > 0 ? toNeededBroker : latestFirst
  return candidates.find(({ phase }) => phase !== 'closed') ?? candidates.at(0)
}

function writeHeading(connection: Connection | undefined): Words {
  if (!connection) return ['Kafka client']
  return [`Kafka client: its connection to ${connection.broker}`, `Connection to ${connection.broker}`, 'Kafka client']
}

/** Returns the state to which a timer's expiry takes a connection. Returns undefined if it stays in its state. */
function findStateAfterExpiry(
  { diagram }: Client,
  timer: RunningTimer | undefined,
  connection: Connection | undefined,
): string | undefined {
  if (!timer || !connection) return undefined
  // The first two states of the diagram are DISCONNECTED and CONNECTING, under the names that this client has for them.
  const [closedState, connectingState] = Object.keys(diagram)
  // A timeout closes an open connection, but an interval, such as a backoff, does not.
  if (isOpenState(connection.state)) return timer.isInterval ? undefined : closedState
  return timer.id === 'reconnect-backoff' ? connectingState : undefined
}

/** Returns the row with the Kafka client's next timer. If the connection waits without one, the row says that instead. */
function buildClientTimerRow(
  client: Client,
  wait: ClientWait,
  shownConnection: Connection | undefined,
  at: number,
): TimerRow {
  const { connection } = wait
  if (!connection || client.isFailing(connection, at)) {
    return { kind: 'timer', running: findTimerBetweenRequests(client, wait, shownConnection, at) }
  }
  const running = findTimerOfConnection(client, connection, wait.timers.network, at)
  const waitsWithoutTimeout = !running && connection.since <= at
  if (waitsWithoutTimeout) return { kind: 'timer', running, instead: describeMissingTimeout(client, connection) }
  return { kind: 'timer', running }
}

/**
 * Returns the client's next timer for a connection that waits. `networkTimer` is the next one of the whole client, and
 * can belong to another connection.
 */
function findTimerOfConnection(
  client: Client,
  connection: Connection,
  networkTimer: RunningTimer | undefined,
  at: number,
): RunningTimer | undefined {
  const candidates = client.runningTimers(at, listPossibleTimeouts(connection), { peer: connection.broker })
  if (networkTimer) {
    const isForAllBrokers = networkTimer.peer === undefined
    const isIdleTimeoutOfBroker = networkTimer.id === 'idle' && networkTimer.peer === connection.broker
    if (isForAllBrokers || isIdleTimeoutOfBroker) candidates.push(networkTimer)
  }
  return firstToExpire(candidates)
}

/** Returns the timeouts that can run for a connection. Others to its broker belong to a second connection to that broker. */
function listPossibleTimeouts({ phase, requests }: Connection): ClientTimerId[] {
  if (phase === 'closed') return []
  if (phase === 'open') return requests > 0 ? ['request', 'api-versions'] : []
  return ['setup', 'api-versions', 'request']
}

/** Returns the timer to show while the client awaits no broker's answer, such as a backoff or the idle timeout. */
function findTimerBetweenRequests(
  client: Client,
  { connection, timers, call, queues }: ClientWait,
  shownConnection: Connection | undefined,
  at: number,
): RunningTimer | undefined {
  const { network: networkTimer } = timers
  if (networkTimer) {
    const isForOtherBroker = networkTimer.peer !== undefined && networkTimer.peer !== shownConnection?.broker
    return isForOtherBroker ? undefined : networkTimer
  }

  const isIdleProducer = client.world.producer && !connection && !call && queues.length === 0
  if (!isIdleProducer || !shownConnection) return undefined
  // If a timeout has expired earlier, the row says so, which is more useful than the idle timeout.
  if (lastExpiry(client, 'network', at)) return undefined
  const idleTimers = client.runningTimers(at, ['idle'], { peer: shownConnection.broker })
  return idleTimers.find(({ armedAt }) => at >= armedAt + IDLE_AFTER_MS)
}

function describeMissingTimeout(client: Client, { requests }: Connection): Words {
  if (requests > 0 && client.lacks('request')) return ['No request timeout in this release', 'No request timeout']
  if (requests === 0 && client.lacks('setup')) return ['No connection timeout in this release', 'No connection timeout']
  return ['The client has no timeout for this wait', 'No timeout']
}

function buildKernelTimerRow(client: Client, { connection }: ClientWait, at: number): TimerRow {
  const running = connection && client.findKernelTimer(connection, at, CLIENT)
  const label = running && labelsByKernelTimer[running.id]
  return { kind: 'timer', running, label }
}

/** Returns what the client does, as far as its state does not say that. */
function describeActivity(client: Client, { connection, call, queues, timers }: ClientWait, at: number): Words {
  if (connection && client.isFailing(connection, at)) return 'Cannot connect'
  // `since` is Infinity if the connection waits for nothing.
  if (connection && connection.since <= at) return describeWaitingConnection(client, connection, at)
  if (client.calls.at(at).isClosed) return 'Closed'
  if (timers.network?.id === 'linger') return ['Waits for more records', 'Fills the batch']
  const obstacle = queues.at(0)?.obstacle
  if (obstacle) return [`Waits for ${obstacle}`, 'Cannot send']
  if (call || queues.length > 0) return ['Waits for its next attempt', 'Waits to try again']
  return ''
}

function describeWaitingConnection(client: Client, connection: Connection, at: number): Words {
  const { phase, requests, requestEvent: oldestRequestEvent, since } = connection
  if (phase === 'syn') return describePreviousAttempt(client, since)
  if (oldestRequestEvent === undefined) return ['Waits for the handshake', 'In the handshake']

  // `false` asks for the request, and not its response. Without the name of its API, it is "A request".
  const apiName = messageOf(client.source.trace, oldestRequestEvent, false).api || 'A'
  const subject = requests > 1 ? `${requests} requests` : `${apiName} request`
  const inFlightTexts = [`${subject} in flight`, `${formatCount(requests, 'request')} in flight`]
  const isOverdue = at >= since + client.overdueAfter
  if (!isOverdue) return inFlightTexts
  return [`${subject} in flight, no response`, `${subject}: no response`, ...inFlightTexts]
}

/** Returns the timeout that has led to a new connection attempt, or an empty text if none has. */
function describePreviousAttempt(client: Client, newAttemptAt: number): Words {
  const expiry =
    lastExpiry(client, 'network', newAttemptAt, RETRY_WITHIN_MS) ??
    lastExpiry(client, 'kernel', newAttemptAt, RETRY_WITHIN_MS)
  if (!expiry?.peer) return ''
  const time = formatResultDuration(expiry.endedAt)
  return [`Gave up on ${expiry.peer} at ${time}`, `Gave up at ${time}`]
}
