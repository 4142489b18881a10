// The part of a client's card that shows one connection: its state machine, the timers that can move it, and its request.
//
// The client and the kernel each have a timer that would close the connection. In Kafka 2.6, only the kernel has one while
// the state is CONNECTING. Times are in ms.

import { formatResultDuration } from '../../../base/core/text/duration.ts'
import { formatCount } from '../../../base/core/text/grammar.ts'
import { sysctlNames } from '../../../base/kafka/kernel/sysctls.ts'
import { stateNameFor } from '../../../base/kafka/vocabulary.ts'
import type { CardMachine, CardSection, RunningTimer, TimerRow, Words } from '../../../drawing/cluster/card.ts'
import { firstToExpire } from '../../../drawing/cluster/timers.ts'
import { isOpenState } from '../../shared/client/explain/machines.ts'
import { messageOf } from '../../shared/client/explain/messageType.ts'
import type { ClientTimerId } from '../../shared/client/timers/periodList.ts'
import { CLIENT, type Client, type ClientWait, RETRY_WITHIN_MS } from './client.ts'
import type { Connection } from './connectionHistory.ts'
import { lastExpiry, orLastExpiry } from './expiries.ts'

/** The idle timeout is shown after this many ms without traffic. */
const IDLE_AFTER_MS = 5000

/** Returns the section. The id of its machine is the index of the connection, or -1 if the client never opens one. */
export function connectionSection(client: Client, wait: ClientWait, at: number): CardSection {
  const all = client.connections.map((each) => each.at(at))
  const shown = wait.connection ?? restingConnection(all, wait)
  const onArrow = (row: TimerRow): TimerRow => ({
    ...row,
    leadsTo: row.running && stateAfter(client, row.running, shown),
  })
  const headings = shown && [`Kafka client: its connection to ${shown.broker}`, `Connection to ${shown.broker}`]
  return {
    heading: [...(headings ?? []), 'Kafka client'],
    machineId: shown ? all.indexOf(shown) : -1,
    rows: [
      onArrow(orLastExpiry(clientTimerRow(client, wait, shown, at), client, 'network', at)),
      onArrow(orLastExpiry(kernelTimerRow(client, wait, at), client, 'kernel', at)),
      { kind: 'text', text: activityWords(client, wait, at) },
    ],
  }
}

/** Returns the state machine of the connection with an index. */
export function connectionMachineAt(client: Client, index: number, at: number): CardMachine {
  const { diagram, source } = client
  const { state = 'ABSENT', lastClose } = client.connections[index]?.at(at) ?? {}
  if (client.calls.at(at).isClosed) return { diagram, state: undefined, returnedFrom: undefined }
  const isOpen = isOpenState(state)
  const hasReturned = lastClose !== undefined && (!isOpen || lastClose.at === at)
  return {
    diagram,
    state: stateNameFor(source.trace, isOpen ? state : 'DISCONNECTED'),
    returnedFrom: hasReturned ? stateNameFor(source.trace, lastClose.from) : undefined,
  }
}

/** Returns the connection to show while none waits: to the broker that the client needs, and else the latest open one. */
function restingConnection(all: readonly Connection[], { queues, timers }: ClientWait): Connection | undefined {
  const used = all.filter(({ row }) => row >= 0).sort((a, b) => b.row - a.row)
  const needed = used.filter(({ host, broker }) => host === queues.at(0)?.host || broker === timers.network?.peer)
  const candidates = needed.length > 0 ? needed : used
  return candidates.find(({ phase }) => phase !== 'closed') ?? candidates.at(0)
}

/** Returns the state to which a timer's expiry takes a connection. Undefined if it stays in its state. */
function stateAfter({ diagram }: Client, timer: RunningTimer, connection: Connection | undefined): string | undefined {
  if (!connection) return undefined
  const [closed, connecting] = Object.keys(diagram)
  if (isOpenState(connection.state)) return timer.isInterval ? undefined : closed
  return timer.id === 'reconnect-backoff' ? connecting : undefined
}

/** Returns the ids of the client's timeouts that can run for a connection. A broker can have 2 connections. */
function timeoutsOf({ phase, requests }: Connection): ClientTimerId[] {
  if (phase === 'closed') return []
  if (phase === 'open') return requests > 0 ? ['request', 'api-versions'] : []
  return ['setup', 'api-versions', 'request']
}

/** Returns the client's next timer, without those of its other connections. */
function clientTimer(
  client: Client,
  wait: ClientWait,
  shown: Connection | undefined,
  at: number,
): RunningTimer | undefined {
  const { connection, timers, call, queues } = wait
  const { network } = timers
  if (connection && !client.isFailing(connection, at)) {
    const own = client.running(at, timeoutsOf(connection), [connection.broker])
    const isShared = network?.peer === undefined || (network.id === 'idle' && network.peer === connection.broker)
    return firstToExpire([...own, isShared ? network : undefined])
  }
  if (network) return network.peer === undefined || network.peer === shown?.broker ? network : undefined
  const isIdle = !connection && !call && queues.length === 0 && !lastExpiry(client, 'network', at)
  if (!isIdle || !shown || !client.world.producer) return undefined
  return client.running(at, ['idle'], [shown.broker]).find(({ armedAt }) => at >= armedAt + IDLE_AFTER_MS)
}

function clientTimerRow(client: Client, wait: ClientWait, shown: Connection | undefined, at: number): TimerRow {
  const { connection } = wait
  const running = clientTimer(client, wait, shown, at)
  if (running || !connection || connection.since > at || client.isFailing(connection, at))
    return { kind: 'timer', running }
  return { kind: 'timer', running, instead: missingTimeoutWords(client, connection) }
}

function missingTimeoutWords(client: Client, { requests }: Connection): Words {
  if (requests > 0 && client.lacks('request')) return ['No request timeout in this release', 'No request timeout']
  if (requests === 0 && client.lacks('setup')) return ['No connection timeout in this release', 'No connection timeout']
  return ['The client has no timeout for this wait', 'No timeout']
}

const kernelLabels: { readonly [id: string]: Words | undefined } = {
  'syn-retries': [`Linux gives up (${sysctlNames.synRetries})`, 'Linux gives up'],
  'tcp-retries': [`Linux gives up (${sysctlNames.dataRetries})`, 'Linux gives up'],
  retransmission: ['Next retransmission', 'Linux sends again'],
}

function kernelTimerRow(client: Client, { connection }: ClientWait, at: number): TimerRow {
  const running = connection && client.kernelTimer(connection, at, CLIENT)
  return { kind: 'timer', running, label: running && kernelLabels[running.id] }
}

/** Returns what the client does, as far as its state does not say that. */
function activityWords(client: Client, { connection, call, queues, timers }: ClientWait, at: number): Words {
  if (connection && client.isFailing(connection, at)) return 'Cannot connect'
  if (connection && connection.since <= at) return requestWords(client, connection, at)
  if (client.calls.at(at).isClosed) return 'Closed'
  if (timers.network?.id === 'linger') return ['Waits for more records', 'Fills the batch']
  if (queues.at(0)?.obstacle) return [`Waits for ${queues[0].obstacle}`, 'Cannot send']
  return call || queues.length > 0 ? ['Waits for its next attempt', 'Waits to try again'] : ''
}

function requestWords(client: Client, { phase, requests, requestRow, since }: Connection, at: number): Words {
  if (phase === 'syn') return previousAttemptWords(client, since)
  if (requestRow === undefined) return ['Waits for the handshake', 'In the handshake']
  const api = messageOf(client.source.trace, requestRow, false).api || 'A'
  const subject = requests > 1 ? `${requests} requests` : `${api} request`
  const inFlight = [`${subject} in flight`, `${formatCount(requests, 'request')} in flight`]
  if (at < since + client.overdueAfter) return inFlight
  return [`${subject} in flight, no response`, `${subject}: no response`, ...inFlight]
}

/** Returns the timeout that led to an attempt which started at `since`. Empty if none did. */
function previousAttemptWords(client: Client, since: number): Words {
  const expiry =
    lastExpiry(client, 'network', since, RETRY_WITHIN_MS) ?? lastExpiry(client, 'kernel', since, RETRY_WITHIN_MS)
  if (!expiry?.peer) return ''
  const time = formatResultDuration(expiry.endedAt)
  return [`Gave up on ${expiry.peer} at ${time}`, `Gave up at ${time}`]
}
