// Models      the client's connection state per node, and the context for its transitions.
// Kafka       clients/ClusterConnectionStates: its map of states and its set of connecting nodes.
// Leaves out  nothing. The transitions are in connection.ts.

import { happen } from '../../base/core/engine/stateMachine.ts'
import { JavaHashMap } from '../../base/core/javaHashMap.ts'
import type { Instant } from '../../base/core/time.ts'
import type { EventIndex } from '../../base/core/trace/trace.ts'
import { word } from '../../base/core/trace/words.ts'
import { createBackoff } from './backoff.ts'
import type { Connection, ConnectionContext, ConnectionEvent, ConnectionState } from './connection.ts'
import * as machine from './connection.ts'
import type { ClientBehavior } from './input/behavior.ts'
import type { ClientWorld } from './input/world.ts'
import type { FinalConnectionState, PollingClient } from './pollingClient.ts'
import { STATE } from './trace/events.ts'

const stateWords: { readonly [state in ConnectionState]: number } = {
  ABSENT: word('ABSENT'),
  DISCONNECTED: word('DISCONNECTED'),
  CONNECTING: word('CONNECTING'),
  CHECKING_API_VERSIONS: word('CHECKING_API_VERSIONS'),
  READY: word('READY'),
  AUTHENTICATION_FAILED: word('AUTHENTICATION_FAILED'),
}

/**
 * The reason for a transition: the rule of its STATE event, the event that caused it, and the event that armed the timer.
 */
type TransitionReason = { readonly rule: number; readonly cause: EventIndex; readonly armedBy: EventIndex }

const NO_REASON: TransitionReason = { rule: 0, cause: -1, armedBy: -1 }

export class Connections {
  private readonly entries = new Map<number, Connection>()
  private readonly connecting = new JavaHashMap<true>()
  private readonly context: ConnectionContext & { now: Instant }
  private reason = NO_REASON

  constructor(
    private readonly client: PollingClient,
    private readonly behavior: ClientBehavior,
    private readonly rules = machine.rules,
  ) {
    const { config } = client
    // Before KIP-601, the setup timeout does not grow: there is none, or it is fixed (draft).
    const setupMax = behavior.setupTimeout === 'each poll' ? config.setupTimeoutMax : config.setupTimeout
    const reconnectMax = behavior.reconnectBackoff === 'constant' ? config.reconnectBackoff : config.reconnectBackoffMax
    this.context = {
      now: client.engine.now,
      behavior,
      reconnect: createBackoff(config.reconnectBackoff, reconnectMax, behavior.backoff),
      setup: createBackoff(config.setupTimeout, setupMax, behavior.backoff),
      draw: (name, node, failures, b) => client.drawBackoff(name, node, failures, b),
      lookUp: (node) => client.network.lookUp(node),
      became: (c, from) => this.onStateChange(c, from),
    }
  }

  /** The entry for a node. Its state is ABSENT if the node had no entry. */
  of(node: number): Connection {
    const known = this.entries.get(node)
    if (known) return known
    const fresh = machine.absentConnection(node, addressesOf(this.client.world, node))
    this.entries.set(node, fresh)
    return fresh
  }

  hasConnecting(): boolean {
    return this.connecting.size > 0
  }

  /** Applies an event to a connection's state machine. */
  applyEvent(c: Connection, event: ConnectionEvent, rule: number, cause: EventIndex, armedBy = -1): void {
    this.reason = { rule, cause, armedBy }
    this.context.now = this.client.engine.now
    happen(this.rules, c, event, this.context)
    if (event === 'connecting') this.connecting.set(c.node, true)
    if (event === 'removed') this.remove(c)
  }

  /** close(node) removes the entry. Up to 2.7.1, it left a connecting node in the set (KAFKA-12948). */
  private remove(c: Connection): void {
    this.entries.delete(c.node)
    if (!this.behavior.closeLeavesConnecting) this.connecting.delete(c.node)
  }

  /**
   * Whether the connecting set contains a node that is not connecting. isConnectionSetupTimeout then throws
   * (KAFKA-12948).
   */
  hasStrayConnecting(): boolean {
    return this.connecting.keys().some((node) => this.of(node).state !== 'CONNECTING')
  }

  /** nodesWithConnectionSetupTimeout, in hash order. */
  nodesWithSetupTimeout(): number[] {
    const { now } = this.client.engine
    return this.connecting.keys().filter((node) => machine.setupTimedOut(this.of(node), now))
  }

  finalStates(): FinalConnectionState[] {
    return [...this.entries.values()]
      .filter((c) => c.state !== 'ABSENT')
      .map((c) => ({
        node: c.node,
        state: c.state,
        lastAttempt: c.attemptAt,
        failedAttempts: c.failedAttempts,
        reconnectBackoff: c.reconnectBackoff,
        failedConnectAttempts: c.failedConnectAttempts,
        setupTimeout: c.setupTimeout,
      }))
  }

  private onStateChange(c: Connection, from: ConnectionState): void {
    const { engine, tracing } = this.client
    const { rule, cause, armedBy } = this.reason
    if (from === 'CONNECTING' && c.state !== 'ABSENT') this.connecting.delete(c.node)
    c.event = tracing.writer.startEvent(engine.now, tracing.connection(c.node), STATE, rule, cause, armedBy)
    tracing.writer.field(stateWords[from])
    tracing.writer.field(stateWords[c.state])
    tracing.writer.field(this.stateDeadline(c))
    tracing.writer.field(c.state === 'CONNECTING' ? c.failedConnectAttempts : c.failedAttempts)
  }

  /** When the current state's timer expires: the setup timeout while connecting, or the backoff while disconnected. */
  private stateDeadline(c: Connection): number {
    if (machine.isDisconnected(c)) return c.attemptAt + c.reconnectBackoff
    const isSetup = c.state === 'CONNECTING' || (c.state === 'CHECKING_API_VERSIONS' && this.behavior.sparseConnections)
    if (isSetup && this.behavior.setupTimeout !== 'none') return c.attemptAt + c.setupTimeout
    return Number.POSITIVE_INFINITY
  }
}

function addressesOf({ config, hosts }: ClientWorld, node: number): number {
  const host = hosts.find(({ boot, broker }) => boot === node || broker === node)
  return config.firstAddressOnly ? 1 : (host?.addresses ?? 1)
}
