// What the cards show of each of a client's connections over time. Times are in ms.

import {
  causeOf,
  type EventIndex,
  eventsOfKind,
  fieldOf,
  hasKind,
  kindOf,
  type Trace,
  timeOf,
  wordAt,
} from '../../../base/core/trace/trace.ts'
import type { Word } from '../../../base/core/trace/words.ts'
import { History } from '../../../drawing/cluster/history.ts'
import type { ClientWorld } from '../../../simulation/client/input/world.ts'
import * as kind from '../../../simulation/client/trace/events.ts'
import { CLOSED } from '../../../simulation/client/trace/producerEvents.ts'
import { isOpenState } from '../../shared/client/events/machines.ts'
import { endOf } from '../../shared/client/results/connectionAttempts.ts'
import { type ConnectionStep, connectionsOf } from '../../shared/client/results/connectionHistory.ts'
import { entersHandshake, SSL_HANDSHAKE } from '../../shared/client/results/tlsHandshake.ts'

export type Connection = {
  readonly host: number
  readonly broker: string
  readonly state: string
  /** The event of its latest change of state, or -1. */
  readonly event: EventIndex
  /** The state in which it was last closed, and when. */
  readonly lastClose?: { readonly from: string; readonly at: number } | undefined
  /** Coarser than `state`, which is Kafka's own. It is `syn` until TCP is connected. */
  readonly phase: 'closed' | 'syn' | 'handshake' | 'open'
  /** The start of its attempt, or the time of its oldest request in flight. Infinity if it waits for nothing. */
  readonly since: number
  /** The start of the first attempt since it was last ready. */
  readonly unusableSince?: number | undefined
  /** The time of the latest response. */
  readonly heardAt: number
  readonly requests: number
  /** The event that sent the oldest request in flight. */
  readonly requestEvent?: EventIndex | undefined
  /** How often the kernel has retransmitted the SYN, or the latest lost data. */
  readonly retransmissions: number
  /** The kind of the fault that lost the latest packet. */
  readonly lostBy?: Word | undefined
  /** Why the latest attempt failed without a timeout. It stays during the next attempt. */
  readonly error?: 'refused' | 'unreachable' | 'rejected' | undefined
  readonly backoffEndsAt: number
}

const unused = {
  phase: 'closed',
  since: Infinity,
  requests: 0,
  requestEvent: undefined,
  retransmissions: 0,
  lostBy: undefined,
} as const

export function connectionHistories(trace: Trace, world: ClientWorld): History<Connection>[] {
  const [closed = Infinity] = eventsOfKind(trace, CLOSED)
  return connectionsOf(trace, world).flatMap((connection) => {
    if (!connection) return []
    const { name: broker, host = 0 } = connection.subject
    const shown = new History<Connection>({
      host,
      broker,
      state: 'ABSENT',
      event: -1,
      heardAt: 0,
      backoffEndsAt: 0,
      ...unused,
    })
    for (const step of connection.steps) {
      const change = step.event < closed && changeBy(trace, step, shown.latest)
      if (change) shown.update(timeOf(trace, step.event), change)
    }
    if (closed < Infinity) shown.update(timeOf(trace, closed), { ...unused, error: undefined })
    return shown
  })
}

function changeBy(trace: Trace, step: ConnectionStep, before: Connection): Partial<Connection> | undefined {
  const { event } = step
  const [what, at] = [kindOf(trace, event), timeOf(trace, event)]
  if (what === kind.STATE) return changeOfState(trace, step, before)
  if (what === kind.CONNECT) return { ...unused, phase: 'syn', since: at, unusableSince: before.unusableSince ?? at }
  if (what === kind.CONNECTED) return { phase: 'handshake', retransmissions: 0, lostBy: undefined }
  if (what === kind.STALLED)
    return { lostBy: 'stall', state: entersHandshake(trace, event) ? SSL_HANDSHAKE : before.state }
  if (what === kind.EXPIRED || step.inFlight.at(-1) === event) return requestsAt(trace, step)
  if (what === kind.RECEIVE) return { ...requestsAt(trace, step), heardAt: at, retransmissions: 0, error: undefined }
  if (what === kind.LOST) return lossBy(trace, event)
  if (what === kind.SYN || (what === kind.RETRANSMIT && wordAt(trace, event, 'half') === 'request'))
    return { retransmissions: fieldOf(trace, event, 'nth'), ...lossBy(trace, event) }
  const end = endOf(trace, event, what)
  if (end === 'reset' && lossBy(trace, event)?.lostBy === 'tls mismatch') return { error: 'rejected' }
  return end && { error: end === 'refused' || end === 'unreachable' || end === 'rejected' ? end : undefined }
}

function changeOfState(trace: Trace, step: ConnectionStep, before: Connection): Partial<Connection> {
  const { error } = before
  const { name: state, event, at, stage, until } = step.state
  if (stage === 'opening') return { state, event }
  if (stage === 'closed') {
    const lastClose = isOpenState(before.state) ? { from: before.state, at } : before.lastClose
    return { state, event, ...unused, lastClose, backoffEndsAt: Math.max(at, Number.isFinite(until) ? until : 0) }
  }
  // An old client is CONNECTED before the handshake, which can be rejected again.
  const recovery = error !== 'rejected' && { error: undefined, unusableSince: undefined }
  return { state, event, ...requestsAt(trace, step), ...recovery }
}

function requestsAt(trace: Trace, { inFlight }: ConnectionStep): Partial<Connection> {
  const since = inFlight.length > 0 ? timeOf(trace, inFlight[0]) : Infinity
  return { phase: 'open', requests: inFlight.length, requestEvent: inFlight[0], since }
}

function lossBy(trace: Trace, event: EventIndex): Pick<Connection, 'lostBy'> | undefined {
  const cause = causeOf(trace, event)
  return hasKind(trace, cause, kind.FAULT) ? { lostBy: wordAt(trace, cause, 'what') } : undefined
}
