// Models      the state of librdkafka's connection to one broker, and its reconnect backoff.
// librdkafka  rd_kafka_broker_thread_main, rd_kafka_broker_update_reconnect_backoff.
// Leaves out  the pause after an attempt that fails before it sends a SYN.
//
// The backoff starts with an attempt, and again when the broker or the kernel ends that attempt. It doubles each time,
// so a refused attempt doubles it twice: the waits are 200 ms, 800 ms and 3.2 s before jitter. Success does not reset it.

import type { ComputeDraw } from '../../base/core/engine/randomSource.ts'
import type { Rules } from '../../base/core/engine/stateMachine.ts'
import { instant, remaining } from '../../base/core/time.ts'
import type { EventIndex } from '../../base/core/trace/trace.ts'
import { word } from '../../base/core/trace/words.ts'
import {
  type Connection,
  type ConnectionContext,
  type ConnectionEvent,
  type ConnectionState,
  enter,
} from '../client/connection.ts'
import type { PollingClient } from '../client/pollingClient.ts'
import { AddressLists } from './addressLists.ts'

/** `nominal` is the next length before jitter, in ms. */
type ReconnectBackoff = { readonly endsAt: number; readonly nominal: number }

const RECONNECT = word('reconnect')

/** From -25% to +50%. A run without jitter rolls 0.5, and gets the nominal length. */
const jittered: ComputeDraw = (roll, nominal, cap) =>
  Math.min(roll === 0.5 ? nominal : Math.trunc((0.75 + 0.75 * roll) * nominal), cap)

export class BrokerStates {
  /** The connections between the start of an attempt and READY. */
  readonly settingUp = new Set<Connection>()
  /** The changes that the updater has not handled yet. A connection is `lost` if it had got as far as ApiVersions. */
  readonly changes: {
    readonly node: number
    readonly what: 'ready' | 'failed' | 'lost'
    readonly event: EventIndex
  }[] = []
  private readonly backoffs = new Map<number, ReconnectBackoff>()
  private readonly addresses: AddressLists
  readonly rules: Rules<ConnectionState, ConnectionEvent, Connection, ConnectionContext>

  constructor(private readonly client: PollingClient) {
    this.addresses = new AddressLists(client)
    const connecting = this.connecting.bind(this)
    const ready = this.ready.bind(this)
    const disconnected = this.disconnected.bind(this)
    const removed = this.removed.bind(this)
    const to = (state: ConnectionState) => (c: Connection, x: ConnectionContext) => enter(c, state, x)
    this.rules = {
      ABSENT: { connecting },
      DISCONNECTED: { connecting, authenticationFailed: to('AUTHENTICATION_FAILED'), removed },
      CONNECTING: { tcpUp: () => {}, versionsQueued: to('CHECKING_API_VERSIONS'), disconnected, removed },
      CHECKING_API_VERSIONS: { versionsQueued: () => {}, ready, disconnected, removed },
      READY: { disconnected, removed },
      AUTHENTICATION_FAILED: { connecting, removed },
    }
  }

  private connecting(c: Connection, x: ConnectionContext): void {
    c.attemptAt = x.now
    c.setupTimeout = this.client.config.setupTimeout
    this.addresses.advance(c, x)
    this.startBackoff(c.node)
    this.settingUp.add(c)
    enter(c, 'CONNECTING', x)
  }

  private ready(c: Connection, x: ConnectionContext): void {
    c.failedAttempts = 0
    c.failedConnectAttempts = 0
    this.settingUp.delete(c)
    enter(c, 'READY', x)
    this.changes.push({ node: c.node, what: 'ready', event: c.event })
  }

  private disconnected(c: Connection, x: ConnectionContext): void {
    const what = c.state === 'CONNECTING' ? 'failed' : 'lost'
    const endedEarly = this.settingUp.delete(c) && x.now < c.attemptAt + c.setupTimeout
    if (endedEarly && this.addresses.isExhausted(c)) this.startBackoff(c.node)
    c.failedAttempts += 1
    if (what === 'failed') c.failedConnectAttempts += 1
    c.attemptAt = x.now
    c.reconnectBackoff = remaining(instant(this.backoffs.get(c.node)?.endsAt ?? 0), x.now)
    enter(c, 'DISCONNECTED', x)
    this.changes.push({ node: c.node, what, event: c.event })
  }

  private removed(c: Connection, x: ConnectionContext): void {
    this.backoffs.delete(c.node)
    this.addresses.forget(c.node)
    this.settingUp.delete(c)
    enter(c, 'ABSENT', x)
  }

  private startBackoff(node: number): void {
    const { config, engine, random } = this.client
    const { reconnectBackoff: first, reconnectBackoffMax: max } = config
    const last = this.backoffs.get(node)
    const nominal = last && engine.now <= last.endsAt + max ? last.nominal : first
    const length = random.draw(engine.now, RECONNECT, node, 0, nominal, jittered, max)
    this.backoffs.set(node, { endsAt: engine.now + length, nominal: Math.min(2 * nominal, max) })
  }
}
