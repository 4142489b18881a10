// Models      how librdkafka keeps its connections and its list of brokers. It takes the place of Java's MetadataUpdater.
// librdkafka  rd_kafka_broker_set_state, rd_kafka_broker_fail, rd_kafka_rebootstrap_tmr_cb,
//             rd_kafka_metadata_decommission_unavailable_brokers.
// Leaves out  its threads: one loop runs the timers of all of them.
//
// librdkafka connects only to the brokers that it needs, and to random ones while no connection is ready. It calls that
// sparse connections. Nothing marks its metadata as outdated: if no connection is ready when it wants metadata, it only
// connects. Take a frozen leader and socket.timeout.ms=20000. The request times out after 20 s. With a second connection,
// the client learns the new leader at once. Without one, it reconnects to the frozen leader, whose kernel accepts. It
// requests metadata only when ApiVersions times out, 10 s later.

import { clear } from '../../base/core/arrays.ts'
import { FOREVER, instant, ms } from '../../base/core/time.ts'
import type { EventIndex } from '../../base/core/trace/trace.ts'
import type { Metadata } from '../client/metadata.ts'
import type { PollWait } from '../client/pollingClient.ts'
import { LEADER_UNKNOWN, UPDATE_INCOMPLETE } from '../client/trace/producerRules.ts'
import * as rule from '../client/trace/rules.ts'
import * as sparse from '../client/trace/sparseRules.ts'
import type { Updater } from '../client/updater.ts'
import type { BrokerResponse } from '../network/channel.ts'
import { BrokerChoice } from './brokerChoice.ts'
import { BrokerStates } from './brokerStates.ts'
import { MetadataQueries } from './metadataQueries.ts'
import type { SparseClient } from './sparseClient.ts'
import { TimeoutScan } from './timeoutScan.ts'

/** A caller waits for a connection without a timeout. The updater's own timers end the select when there is work. */
export const NO_LIMIT: PollWait = { wait: FOREVER, rule: rule.WAIT_NOTHING, armedBy: -1 }

export class SparseUpdater implements Updater {
  /** While `requested` or `partial` is true, the client repeats its query for a leader. */
  readonly metadata: Metadata
  readonly states: BrokerStates
  private readonly scan: TimeoutScan
  private readonly choice: BrokerChoice
  private readonly queries: MetadataQueries
  /** The brokers that have failed since a connection last became ready. */
  private readonly failed = new Set<number>()
  /** The nodes that have left the list, until they are dropped at the end of this select. */
  private formerNodes: readonly number[] = []

  constructor(private readonly client: SparseClient) {
    const { start, known, order, age = 0 } = client.world.metadata
    const updatedAt = instant(known === 'brokers' ? client.engine.now - age : -Infinity)
    this.metadata = {
      order: order ?? client.knownNodes(),
      requested: start === 'new topic',
      partial: false,
      lastRefreshAt: updatedAt,
      lastSuccessAt: updatedAt,
      attempts: 0,
      equivalent: 0,
      event: 0,
    }
    this.states = new BrokerStates(client)
    this.scan = new TimeoutScan(client, this.states.settingUp)
    this.choice = new BrokerChoice(client, this.metadata)
    this.queries = new MetadataQueries(client, this.metadata, this.choice)
  }

  /**
   * Connects to a random broker, which can be the leader. A client that is already running has such a connection too,
   * from before it needed a leader.
   */
  start(): void {
    this.client.tracing.firstNodeList = this.metadata.order
    this.queries.start()
    this.choice.connectAny(this.client.cause)
  }

  isUpdateDue(): boolean {
    return false
  }

  armedBy(): number {
    return -1
  }

  leastLoaded(): number | undefined {
    return this.choice.anyUsable(this.metadata.event)
  }

  /** The caller needs a connection. The client has no address for a broker that it has dropped. */
  want(node: number, cause: EventIndex): void {
    if (this.metadata.order.includes(node) || this.isCoordinator(node))
      this.choice.want(node, rule.CONNECT_CALLER, cause)
  }

  /** rd_kafka_toppar_leader_unavailable. A partition without a leader is left to the check that runs once a second. */
  requestUpdate(_byCaller: boolean, why: number, cause: EventIndex): void {
    const { client, metadata } = this
    if (why === LEADER_UNKNOWN || why === UPDATE_INCOMPLETE || metadata.requested) return
    metadata.requested = true
    metadata.event = client.recordMetadata('requested', why, cause, Infinity, [])
    this.queries.restartLeaderQuery()
  }

  handleResponse(answer: BrokerResponse): void {
    const { client, metadata, queries } = this
    const { topic, engine } = client
    if (answer.rebootstrapRequired) return this.rebootstrap(rule.REBOOTSTRAP_REQUIRED, answer.event)
    if (answer.brokers.length === 0) return
    this.setNodes(answer.brokers)
    metadata.lastRefreshAt = engine.now
    metadata.lastSuccessAt = engine.now
    queries.unansweredSince = Infinity
    topic?.applyLeaders(answer.leaders)
    if (!topic?.added || topic.current || topic.isMissing) {
      metadata.requested = false
      metadata.partial = false
    }
    const why = topic?.isMissing ? rule.TOPIC_UNKNOWN : rule.UPDATE_ARRIVED
    metadata.event = client.recordMetadata('updated', why, answer.event, queries.refreshAt, metadata.order)
    client.onMetadataUpdate(metadata.event)
  }

  /** Runs after the client has handled the results of a select, and before its caller learns of them. */
  afterSelect(): void {
    this.dropFormerNodes()
    this.scan.run()
    if (this.states.changes.length > 0) this.handleChanges()
    if (this.client.engine.now >= this.rebootstrapAt) this.rebootstrap(rule.REBOOTSTRAP_TRIGGERED, this.metadata.event)
    this.dropFormerNodes()
    this.choice.runTimers()
    this.queries.runTimers()
  }

  maybeUpdate(): PollWait {
    const { client, queries, choice } = this
    queries.plan()
    let least = this.sooner(NO_LIMIT, this.scan.nextAt(), sparse.WAIT_SCAN)
    least = this.sooner(least, queries.tickAt, sparse.WAIT_EACH_SECOND)
    least = this.sooner(least, queries.leaderQueryAt, sparse.WAIT_LEADER_QUERY)
    least = this.sooner(least, queries.refreshAt, rule.WAIT_AGE)
    least = this.sooner(least, choice.retryAt, sparse.WAIT_ATTEMPT_INTERVAL)
    // If another timer ends the select just as the interval ends, the attempt has still waited for that interval.
    if (
      least.wait > 0 &&
      choice.retryAt < Infinity &&
      choice.retryAt <= client.engine.now + least.wait + client.world.selectOvershoot
    )
      least = { ...least, rule: sparse.WAIT_ATTEMPT_INTERVAL }
    least = this.sooner(least, this.rebootstrapAt, sparse.WAIT_EACH_SECOND)
    for (const node of choice.wanted.keys()) {
      const { attemptAt, reconnectBackoff, event } = client.connection(node)
      least = this.sooner(least, attemptAt + reconnectBackoff, rule.WAIT_RECONNECT, event)
    }
    return least
  }

  /** Until when it neither connects nor requests metadata on its own, in ms. */
  quietUntil(): number {
    const { tickAt, leaderQueryAt, refreshAt } = this.queries
    if (this.choice.wanted.size > 0) return this.client.engine.now
    return Math.min(tickAt, leaderQueryAt, refreshAt, this.rebootstrapAt)
  }

  private sooner(least: PollWait, at: number, why: number, armedBy = -1): PollWait {
    const wait = ms(Math.max(0, at - this.client.engine.now))
    return wait < least.wait ? { wait, rule: why, armedBy } : least
  }

  /** When a client whose metadata requests get no response returns to its bootstrap servers, in ms. */
  private get rebootstrapAt(): number {
    const { rebootstraps, rebootstrapTrigger } = this.client.config
    return rebootstraps ? this.queries.unansweredSince + rebootstrapTrigger : Infinity
  }

  private isCoordinator(node: number): boolean {
    return this.client.world.hosts.some(({ coordinator }) => coordinator === node)
  }

  private handleChanges(): void {
    const { client, metadata, failed, queries } = this
    for (const { node, what, event } of this.states.changes.splice(0)) {
      const isListed = metadata.order.includes(node)
      if (what === 'ready' && isListed) {
        failed.clear()
        queries.queryOnConnect(node, event)
      }
      if (what !== 'ready' && isListed && !this.wasPlanned(node)) failed.add(node)
      if (what === 'lost') queries.query(sparse.QUERY_ON_DISCONNECT, event, node)
      if (failed.size === metadata.order.length && client.config.rebootstraps) {
        this.rebootstrap(sparse.ALL_BROKERS_DOWN, event)
        break
      }
    }
    clear(this.scan.planned)
  }

  /** rd_kafka_broker_planned_fail: the client itself has closed a ready connection. */
  private wasPlanned(node: number): boolean {
    const isIdle = this.client.network.disconnected.some((each) => each.node === node && each.why === rule.IDLE_EXPIRED)
    return isIdle || this.scan.planned.includes(node)
  }

  /** Returns to the bootstrap servers. All connections and backoffs are dropped, even those of the bootstrap servers. */
  private rebootstrap(why: number, cause: EventIndex): void {
    const { client, metadata } = this
    this.formerNodes = [...this.formerNodes, ...metadata.order]
    metadata.order = client.world.hosts.flatMap(({ boot }) => boot ?? [])
    this.queries.unansweredSince = Infinity
    client.topic?.clear()
    metadata.event = client.recordMetadata('rebootstrap', why, cause, Infinity, metadata.order)
  }

  private setNodes(nodes: readonly number[]): void {
    this.formerNodes = [...this.formerNodes, ...this.metadata.order.filter((node) => !nodes.includes(node))]
    this.metadata.order = nodes
  }

  private dropFormerNodes(): void {
    if (this.formerNodes.length === 0) return
    for (const node of this.formerNodes) {
      this.failed.delete(node)
      this.choice.wanted.delete(node)
      this.client.drop(node, node < 0 ? sparse.BOOTSTRAP_DROPPED : sparse.BROKER_DROPPED, this.metadata.event)
    }
    this.formerNodes = []
  }
}
