// Models      when librdkafka requests metadata. Each reason sends a request of its own, so several can be in flight.
// librdkafka  rd_kafka_1s_tmr_cb, rd_kafka_topic_scan_all, rd_kafka_metadata_fast_leader_query,
//             rd_kafka_metadata_refresh_cb, rd_kafka_metadata_refresh_topics.
// Leaves out  the expiry of its metadata cache. The 2 retries of a failed request on the same broker.

import { jittered } from '../../base/core/engine/randomSource.ts'
import type { EventIndex } from '../../base/core/trace/trace.ts'
import { word } from '../../base/core/trace/words.ts'
import type { Leaders } from '../client/input/world.ts'
import type { Metadata } from '../client/metadata.ts'
import { METADATA_SENT } from '../client/trace/rules.ts'
import * as rule from '../client/trace/sparseRules.ts'
import type { BrokerChoice } from './brokerChoice.ts'
import { phaseOf, tickFrom } from './everySecond.ts'
import type { SparseClient } from './sparseClient.ts'

const BACKOFF = word('metadata')

export class MetadataQueries {
  /** When each timer next fires, in ms. Infinity while it has nothing to do. */
  tickAt = Infinity
  leaderQueryAt = Infinity
  refreshAt = Infinity
  /** When the first request since the latest metadata response was made, in ms. Infinity if there is none. */
  unansweredSince = Infinity
  /** The offset in ms of the timer that ticks once a second (everySecond.ts). */
  private phase = 0
  private leaderQueryInterval = 0
  /** By node, the cause of a request that waits until its connection can take it. */
  private readonly queued = new Map<number, number>()
  /** The cached result of `lacksLeader`, and the leaders for which it was computed. */
  private checked: { readonly of: Leaders; readonly lacksLeader: boolean } | undefined

  constructor(
    private readonly client: SparseClient,
    private readonly metadata: Metadata,
    private readonly choice: BrokerChoice,
  ) {}

  /** The timers of a new client count from now. A running client can be anywhere in their periods. */
  start(): void {
    const { world, config, engine } = this.client
    this.phase = world.metadata.known === 'bootstrap' ? engine.now : phaseOf(this.client, 0)
    if (config.metadataMaxAge > 0) this.refreshAt = engine.now - (world.metadata.age ?? 0) + config.metadataMaxAge
  }

  /** Whether the client has only its bootstrap servers. Their ids are negative. */
  get isBootstrapping(): boolean {
    return this.metadata.order[0] < 0
  }

  runTimers(): void {
    const { client, metadata } = this
    const { now } = client.engine
    for (const [node, cause] of this.queued) this.send(node, cause)
    if (now >= this.tickAt) {
      this.tickAt = Infinity
      if (this.needsLeader()) this.query(rule.QUERY_EACH_SECOND, metadata.event)
      this.choice.connectAny(metadata.event)
    }
    if (now >= this.refreshAt) {
      this.refreshAt = now + client.config.metadataMaxAge
      this.query(rule.QUERY_PERIODIC, metadata.event)
    }
  }

  /** Runs the query for a leader if it is due, and schedules the next 1 s tick if that has something to do. */
  plan(): void {
    const { client, metadata } = this
    const { now } = client.engine
    if (this.leaderQueryAt === Infinity && (metadata.requested || metadata.partial)) this.restartLeaderQuery()
    if (now >= this.leaderQueryAt) this.queryLeader()
    if (this.choice.hasReady && !this.needsLeader()) this.tickAt = Infinity
    else if (this.tickAt === Infinity) this.tickAt = tickFrom(now + 1, this.phase)
  }

  /** Makes the query for a leader due now, unless it follows within retry.backoff.ms. */
  restartLeaderQuery(): void {
    const { engine, config } = this.client
    if (this.leaderQueryAt - engine.now <= config.retryBackoff) return
    this.leaderQueryAt = engine.now
    this.leaderQueryInterval = 0
  }

  /** Requests metadata if a connection is ready. Otherwise it only starts an attempt, and the request is not kept. */
  query(why: number, cause: EventIndex, except?: number): void {
    const node = this.choice.anyUsable(cause, except)
    if (node !== undefined) this.send(node, this.choice.record(node, rule.CHOSEN_LAST_SENT, this.record(why, cause)))
  }

  /** The first connection that is ready takes the first request. */
  queryOnConnect(node: number, cause: EventIndex): void {
    const { client, metadata } = this
    const isAsked = client.inFlight.values().some((requests) => requests.some(({ api }) => api === 'METADATA'))
    if (metadata.lastSuccessAt === -Infinity && !isAsked) this.send(node, this.record(rule.QUERY_ON_CONNECT, cause))
  }

  private queryLeader(): void {
    const { client, metadata } = this
    const { engine, config, random } = client
    this.leaderQueryAt = Infinity
    if (!metadata.requested && !metadata.partial) return
    this.query(rule.QUERY_LEADER, metadata.event)
    // The interval doubles with each query, and gets jitter. A wait outside retry.backoff.ms to retry.backoff.max.ms is
    // moved to that limit, and the next doubling starts from there.
    const doubled = 2 * this.leaderQueryInterval
    const drawn = random.draw(engine.now, BACKOFF, 0, 0, doubled, jittered, Infinity)
    const length = drawn < config.retryBackoff ? config.retryBackoff : Math.min(drawn, config.retryBackoffMax)
    this.leaderQueryInterval = length === drawn ? doubled : length
    this.leaderQueryAt = engine.now + Math.max(1, length)
  }

  /**
   * Whether a partition has no leader, or an unavailable one (rd_kafka_toppar_needs_query). A leader counts as available
   * while the client waits for its ApiVersions response, and while the client does not try to connect to it.
   */
  private needsLeader(): boolean {
    const { topic, world } = this.client
    const { leader } = world.caller
    if (!topic) return leader === undefined ? this.isBootstrapping : this.isUnavailable(leader)
    const { current } = topic
    if (!current) return topic.added
    if (this.checked?.of !== current) this.checked = { of: current, lacksLeader: this.lacksLeader(current) }
    if (this.checked.lacksLeader) return true
    for (const node of this.metadata.order) if (this.isUnavailable(node) && current.leaders.includes(node)) return true
    return false
  }

  private lacksLeader({ leaders }: Leaders): boolean {
    return leaders.some((node) => node === undefined || !this.metadata.order.includes(node))
  }

  private isUnavailable(node: number): boolean {
    const { state } = this.client.connection(node)
    if (state === 'ABSENT') return !this.metadata.order.includes(node)
    return state === 'CONNECTING' || this.choice.wanted.has(node)
  }

  private record(why: number, cause: EventIndex): number {
    return this.client.recordMetadata('requested', why, cause, Infinity, [])
  }

  /** Sends a request, or queues it while the connection is busy. The request is dropped if the connection is not ready. */
  private send(node: number, cause: EventIndex): void {
    const { client } = this
    const { now } = client.engine
    const isReady = client.connection(node).state === 'READY'
    if (!isReady || client.sendable(node)) this.queued.delete(node)
    if (!isReady) return
    this.unansweredSince = Math.min(this.unansweredSince, now)
    if (client.sendable(node))
      client.send(node, 'METADATA', undefined, client.config.requestTimeout, METADATA_SENT, cause)
    else this.queued.set(node, cause)
  }
}
