// Models      one client's connection to one node before the API versions exchange of 0.10.2.
// Kafka       clients/ClusterConnectionStates, 0.8.2 to 0.10.1.
// Leaves out  nothing.

import { ignored, type Rules } from '../../base/core/engine/stateMachine.ts'
import { elapsed, FOREVER, type Instant, type Ms, ms, remaining } from '../../base/core/time.ts'
import type { EventIndex } from '../../base/core/trace/trace.ts'
import type { LegacyBehavior } from './input/behavior.ts'

export type LegacyState = 'ABSENT' | 'DISCONNECTED' | 'CONNECTING' | 'CONNECTED'
export type LegacyEvent = 'connecting' | 'connected' | 'disconnected' | 'removed'

export type LegacyConnection = {
  readonly node: number
  state: LegacyState
  /** When the last attempt started. Since 0.9, a disconnect also updates it. */
  attemptAt: Instant
  event: EventIndex
}

export type LegacyConnectionContext = {
  readonly now: Instant
  readonly behavior: LegacyBehavior
  became(connection: LegacyConnection, from: LegacyState): void
}

export const rules: Rules<LegacyState, LegacyEvent, LegacyConnection, LegacyConnectionContext> = {
  ABSENT: { connecting, removed: ignored },
  DISCONNECTED: { connecting, removed },
  CONNECTING: { connected, disconnected, removed },
  CONNECTED: { disconnected, removed },
}

/** canConnect: never tried, or the constant backoff is over. */
export const canConnect = (c: LegacyConnection, now: Instant, backoff: Ms): boolean =>
  c.state === 'ABSENT' || (c.state === 'DISCONNECTED' && elapsed(c.attemptAt, now) >= backoff)

/** isBlackedOut. */
export const isBlackedOut = (c: LegacyConnection, now: Instant, backoff: Ms): boolean =>
  c.state === 'DISCONNECTED' && elapsed(c.attemptAt, now) < backoff

/** connectionDelay: the remaining backoff. FOREVER for a node that is connecting or connected. */
export function connectionDelay(c: LegacyConnection, now: Instant, backoff: Ms): Ms {
  if (c.state === 'ABSENT') return ms(0)
  return c.state === 'DISCONNECTED' ? remaining((c.attemptAt + backoff) as Instant, now) : FOREVER
}

function enter(c: LegacyConnection, state: LegacyState, x: LegacyConnectionContext): void {
  const from = c.state
  c.state = state
  x.became(c, from)
}

function connecting(c: LegacyConnection, x: LegacyConnectionContext): void {
  c.attemptAt = x.now
  enter(c, 'CONNECTING', x)
}

function connected(c: LegacyConnection, x: LegacyConnectionContext): void {
  enter(c, 'CONNECTED', x)
}

// KAFKA-2459: in 0.8, the backoff counts from the start of the attempt.
function disconnected(c: LegacyConnection, x: LegacyConnectionContext): void {
  if (x.behavior.backoffFrom === 'disconnect') c.attemptAt = x.now
  enter(c, 'DISCONNECTED', x)
}

function removed(c: LegacyConnection, x: LegacyConnectionContext): void {
  enter(c, 'ABSENT', x)
}
