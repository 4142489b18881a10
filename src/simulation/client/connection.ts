// Models      one client's connection to one node: its state, reconnect backoff, setup timeout, resolved addresses.
// Kafka       clients/ClusterConnectionStates. NetworkClient triggers the transitions.
// Leaves out  lookups that fail. The JVM's cache is in network/dnsCache.ts.

import type { Rules } from '../../base/core/engine/stateMachine.ts'
import { elapsed, type Instant, type Ms, ms, remaining, START } from '../../base/core/time.ts'
import type { EventIndex } from '../../base/core/trace/trace.ts'
import type { Backoff } from './backoff.ts'
import type { ClientBehavior } from './input/behavior.ts'

export type ConnectionState =
  | 'ABSENT'
  | 'DISCONNECTED'
  | 'CONNECTING'
  | 'CHECKING_API_VERSIONS'
  | 'READY'
  | 'AUTHENTICATION_FAILED'

export type ConnectionEvent =
  | 'connecting'
  | 'tcpUp'
  | 'versionsQueued'
  | 'ready'
  | 'disconnected'
  | 'authenticationFailed'
  | 'removed'

export type Connection = {
  readonly node: number
  /** How many addresses the node's name resolves to. */
  readonly names: number
  state: ConnectionState
  /** When the last attempt began, or failed. */
  attemptAt: Instant
  failedAttempts: number
  reconnectBackoff: Ms
  failedConnectAttempts: number
  setupTimeout: Ms
  throttledUntil: Instant
  /** The number of resolved addresses (0 means resolve again at the next attempt), and the index of the current one. */
  addresses: number
  address: number
  addressTriedLast: number
  /** When DNS gave these addresses. */
  resolvedAt: Instant
  /** The event of the last state change. */
  event: EventIndex
}

/** The data and callbacks available to connection transitions. */
export type ConnectionContext = {
  readonly now: Instant
  readonly behavior: ClientBehavior
  readonly reconnect: Backoff
  readonly setup: Backoff
  /** Draws a duration with jitter for this node. It is constant if the backoff does not grow. */
  draw(name: 'reconnect' | 'setup', node: number, failures: number, backoff: Backoff): Ms
  /** Looks up the node's host name. Returns when DNS gave the addresses. */
  lookUp(node: number): Instant
  /** Called after a state change. */
  became(connection: Connection, from: ConnectionState): void
}

/** The initial state of a node that the client has no entry for. */
export const absentConnection = (node: number, names: number): Connection => ({
  node,
  names,
  state: 'ABSENT',
  attemptAt: Number.NEGATIVE_INFINITY as Instant,
  failedAttempts: 0,
  reconnectBackoff: ms(0),
  failedConnectAttempts: 0,
  setupTimeout: ms(0),
  throttledUntil: Number.NEGATIVE_INFINITY as Instant,
  addresses: 0,
  address: 0,
  addressTriedLast: -1,
  resolvedAt: START,
  event: -1,
})

export const rules: Rules<ConnectionState, ConnectionEvent, Connection, ConnectionContext> = {
  ABSENT: { connecting: firstAttempt },
  DISCONNECTED: { connecting: nextAttempt, authenticationFailed, removed },
  CONNECTING: { tcpUp, versionsQueued, ready, disconnected: attemptFailed, removed },
  CHECKING_API_VERSIONS: { versionsQueued, ready, disconnected: connectionLost, removed },
  READY: { disconnected: connectionLost, removed },
  AUTHENTICATION_FAILED: { connecting: nextAttempt, removed },
}

/** DISCONNECTED or AUTHENTICATION_FAILED (ConnectionState.isDisconnected). */
export const isDisconnected = (c: Connection): boolean =>
  c.state === 'DISCONNECTED' || c.state === 'AUTHENTICATION_FAILED'

/** TCP is up (ConnectionState.isConnected). */
export const isConnected = (c: Connection): boolean => c.state === 'CHECKING_API_VERSIONS' || c.state === 'READY'

/** canConnect: never tried, or the reconnect backoff is over. */
export const canConnect = (c: Connection, now: Instant): boolean =>
  c.state === 'ABSENT' || (isDisconnected(c) && elapsed(c.attemptAt, now) >= c.reconnectBackoff)

/** isReady: the connection is READY and not throttled. */
export const isReady = (c: Connection, now: Instant): boolean => c.state === 'READY' && c.throttledUntil <= now

/** isConnectionSetupTimeout, strictly: elapsed > setup timeout. */
export const setupTimedOut = (c: Connection, now: Instant): boolean =>
  c.state === 'CONNECTING' && elapsed(c.attemptAt, now) > c.setupTimeout

/** connectionDelay: how long until a connection to this node can make progress by itself, in ms. */
export function connectionDelay(c: Connection, now: Instant, behavior: ClientBehavior): Ms {
  if (isDisconnected(c)) return remaining((c.attemptAt + c.reconnectBackoff) as Instant, now)
  if (c.state === 'ABSENT') return ms(0)
  // KAFKA-12762: the whole setup timeout, not what is left of it.
  if (c.state === 'CONNECTING' && behavior.connectingDelay === 'setup timeout') return c.setupTimeout
  return ms(Number.POSITIVE_INFINITY)
}

export function enter(c: Connection, state: ConnectionState, x: ConnectionContext): void {
  const from = c.state
  c.state = state
  x.became(c, from)
}

function firstAttempt(c: Connection, x: ConnectionContext): void {
  c.attemptAt = x.now
  resetReconnectBackoff(c, x)
  resetSetupTimeout(c, x)
  resolve(c, x)
  enter(c, 'CONNECTING', x)
}

function nextAttempt(c: Connection, x: ConnectionContext): void {
  c.attemptAt = x.now
  // KAFKA-6101: each attempt replaces the node's entry.
  if (x.behavior.reconnectBackoff === 'jitter only') resetReconnectBackoff(c, x)
  if (c.addresses > 0) c.address = (c.address + 1) % c.addresses
  if (c.address === 0) c.addresses = 0
  resolve(c, x)
  enter(c, 'CONNECTING', x)
}

/** NodeConnectionState.currentAddress: resolves the name again if no address is left. */
function resolve(c: Connection, x: ConnectionContext): void {
  if (c.addresses === 0) {
    c.addresses = c.names
    if (c.state === 'ABSENT' || x.behavior.resolvesAgain) c.resolvedAt = x.lookUp(c.node)
    // KAFKA-15817: avoid trying the same address twice in a row.
    c.address = x.behavior.skipsLastAddress && c.names > 1 && c.addressTriedLast === 0 ? 1 : 0
  }
  c.addressTriedLast = c.address
}

function tcpUp(c: Connection, x: ConnectionContext): void {
  if (x.behavior.checkingFrom === 'tcp up') checking(c, x)
}

function versionsQueued(c: Connection, x: ConnectionContext): void {
  if (x.behavior.checkingFrom === 'request queued') checking(c, x)
}

function checking(c: Connection, x: ConnectionContext): void {
  if (x.behavior.checkingResetsBackoff) resetReconnectBackoff(c, x)
  resetSetupTimeout(c, x)
  if (c.state !== 'CHECKING_API_VERSIONS') enter(c, 'CHECKING_API_VERSIONS', x)
}

function ready(c: Connection, x: ConnectionContext): void {
  resetReconnectBackoff(c, x)
  resetSetupTimeout(c, x)
  enter(c, 'READY', x)
}

// The backoff is computed before the count is incremented, so the first one is the base value (updateReconnectBackoff).
function updateReconnectBackoff(c: Connection, x: ConnectionContext): void {
  c.attemptAt = x.now
  c.reconnectBackoff = x.draw('reconnect', c.node, c.failedAttempts, x.reconnect)
  if (countsFailures(x)) c.failedAttempts += 1
}

/** KIP-144 counts failures only if the backoff can grow. The KIP-601 draft always needs the count to choose a node. */
const countsFailures = ({ behavior, reconnect }: ConnectionContext): boolean =>
  behavior.backoff !== 'KIP-144' || reconnect.exponentMax > 0 || behavior.setupTimeout === 'lazy'

function attemptFailed(c: Connection, x: ConnectionContext): void {
  updateReconnectBackoff(c, x)
  c.failedConnectAttempts += 1
  c.setupTimeout = x.draw('setup', c.node, c.failedConnectAttempts, x.setup)
  enter(c, 'DISCONNECTED', x)
}

function connectionLost(c: Connection, x: ConnectionContext): void {
  updateReconnectBackoff(c, x)
  resetSetupTimeout(c, x)
  if (x.behavior.forgetsAddresses) c.addresses = 0
  enter(c, 'DISCONNECTED', x)
}

// Runs after `disconnected` for the same failure, so one rejection counts twice.
function authenticationFailed(c: Connection, x: ConnectionContext): void {
  updateReconnectBackoff(c, x)
  enter(c, 'AUTHENTICATION_FAILED', x)
}

function removed(c: Connection, x: ConnectionContext): void {
  enter(c, 'ABSENT', x)
}

function resetReconnectBackoff(c: Connection, x: ConnectionContext): void {
  c.failedAttempts = 0
  c.reconnectBackoff = x.behavior.resetDraws ? x.draw('reconnect', c.node, 0, x.reconnect) : ms(x.reconnect.initial)
}

function resetSetupTimeout(c: Connection, x: ConnectionContext): void {
  c.failedConnectAttempts = 0
  c.setupTimeout = x.behavior.resetDraws ? x.draw('setup', c.node, 0, x.setup) : ms(x.setup.initial)
}
