// Models      to which brokers librdkafka connects, and which connection takes a request that any broker can serve.
// librdkafka  rd_kafka_connect_any, rd_kafka_broker_any_usable, rd_kafka_broker_weight_usable.
// Leaves out  enable.sparse.connections=false. A connection whose fetch waits for 1 s or more is not avoided.

import { uniformIntBelow } from '../../base/core/engine/randomSource.ts'
import type { EventIndex } from '../../base/core/trace/trace.ts'
import { word } from '../../base/core/trace/words.ts'
import { canConnect, isDisconnected } from '../client/connection.ts'
import type { Metadata } from '../client/metadata.ts'
import { CHOSEN } from '../client/trace/events.ts'
import * as rule from '../client/trace/sparseRules.ts'
import { CLIENT_SUBJECT } from '../client/trace/subjects.ts'
import { SECOND_MS } from './everySecond.ts'
import type { SparseClient } from './sparseClient.ts'

const OFFSET = word('offset')
/** The limits of sparse_connect_intvl, in ms. */
const SHORTEST_INTERVAL_MS = 11
const LONGEST_INTERVAL_MS = 1000

export class BrokerChoice {
  /** The brokers that get an attempt when their backoff ends (the state TRY_CONNECT), with its rule and cause. */
  readonly wanted = new Map<number, { readonly why: number; readonly cause: EventIndex }>()
  /** When a call of `connectAny` that came too early is repeated, in ms. */
  retryAt = Infinity
  private allowedAt = -Infinity
  private choices = 0

  constructor(
    private readonly client: SparseClient,
    private readonly metadata: Metadata,
  ) {}

  /** A coordinator's connection is not in the node list, so it does not count. */
  get hasReady(): boolean {
    for (const node of this.metadata.order) if (this.client.connection(node).state === 'READY') return true
    return false
  }

  /** Connects to a broker now, or when its backoff ends. */
  want(node: number, why: number, cause: EventIndex): void {
    const { client } = this
    const connection = client.connection(node)
    if (canConnect(connection, client.engine.now)) {
      this.wanted.delete(node)
      client.connect(node, why, cause, connection.event)
    } else if (isDisconnected(connection) && !this.wanted.has(node)) this.wanted.set(node, { why, cause })
  }

  /** Makes the attempts that are due. */
  runTimers(): void {
    for (const [node, { why, cause }] of this.wanted) this.want(node, why, cause)
    if (this.client.engine.now < this.retryAt) return
    this.retryAt = Infinity
    this.connectAny(this.metadata.event)
  }

  /** Unless a connection is ready, starts 1 more attempt. `except` is a broker that is just failing. */
  connectAny(cause: EventIndex, except?: number): void {
    const { client, metadata } = this
    const { now } = client.engine
    if (this.hasReady) return
    if (now < this.allowedAt) {
      this.retryAt = Math.min(this.retryAt, this.allowedAt)
      return
    }
    const half = Math.floor(client.config.reconnectBackoff / 2)
    this.allowedAt = now + Math.max(SHORTEST_INTERVAL_MS, Math.min(half, LONGEST_INTERVAL_MS)) + 1
    const untried = metadata.order.filter((node) => client.connection(node).state === 'ABSENT')
    const isIdle = (node: number): boolean =>
      node !== except && isDisconnected(client.connection(node)) && !this.wanted.has(node)
    const candidates = untried.length > 0 ? untried : metadata.order.filter(isIdle)
    if (candidates.length === 0) return
    const drawn = this.oneOf(candidates)
    const given = client.world.metadata.firstNodes?.[client.network.attemptCount()]
    const node = given !== undefined && candidates.includes(given) ? given : drawn
    const why = untried.length > 0 ? rule.CHOSEN_UNTRIED : rule.CHOSEN_AT_RANDOM
    this.want(node, rule.CONNECT_ANY, this.record(node, why, cause))
  }

  /** The ready connection with the shortest idle time in whole seconds. If none is ready, it calls `connectAny`. */
  anyUsable(cause: EventIndex, except?: number): number | undefined {
    const { client, metadata } = this
    const ready = metadata.order.filter((node) => client.connection(node).state === 'READY')
    if (ready.length === 0) return void this.connectAny(cause, except)
    const idle = ready.map((node) => Math.floor((client.engine.now - client.network.lastSendAt(node)) / SECOND_MS))
    const least = Math.min(...idle)
    return this.oneOf(ready.filter((_, n) => idle[n] === least))
  }

  /** Writes a CHOSEN event. */
  record(node: number, why: number, cause: EventIndex): number {
    const { writer } = this.client.tracing
    const event = writer.startEvent(this.client.engine.now, CLIENT_SUBJECT, CHOSEN, why, cause, -1)
    writer.field(node)
    writer.field(this.metadata.order.indexOf(node))
    return event
  }

  private oneOf(nodes: readonly number[]): number {
    const { random, engine } = this.client
    if (nodes.length === 1) return nodes[0]
    return nodes[random.draw(engine.now, OFFSET, 0, this.choices++, nodes.length, uniformIntBelow, 0)]
  }
}
