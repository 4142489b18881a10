// Models      how librdkafka finds its coordinator, sends it requests and gives it up, with the classic protocol.
// librdkafka  rd_kafka_cgrp_serve, rd_kafka_cgrp_coord_query, rd_kafka_cgrp_coord_update, rd_kafka_cgrp_coord_dead.
// Leaves out  coordinator.query.interval.ms; the retry of a heartbeat or SyncGroup on the next connection.
//
// CoordinatorClient does the same for the Java consumer. When librdkafka loses the connection to its coordinator, it
// sends 1 lookup (FindCoordinator), and waits until that completes. The lookup uses the ready connection that sent most
// recently. For example, broker 1 is the leader and the coordinator, and freezes. The heartbeat times out after 45 s, and
// the lookup queues behind the fetch at broker 1. So the consumer finds the new coordinator only when that fetch times
// out, after 60.5 s. A shorter session timeout does not help.

import { type Ms, ms } from '../../../base/core/time.ts'
import type { EventIndex } from '../../../base/core/trace/trace.ts'
import { word } from '../../../base/core/trace/words.ts'
import { reportActivity, write } from '../../group/consumer/output.ts'
import type { Process } from '../../group/consumer/process.ts'
import { type GroupApi, type GroupError, type GroupRequest, isRetriable } from '../../group/messages.ts'
import { COMMIT_FAILED } from '../../group/trace/events.ts'
import { nodeId } from '../cluster.ts'
import { COORDINATOR_FOUND, COORDINATOR_LOST } from '../trace/consumerEvents.ts'
import { COMMIT_NOT_REPLICATED, COMMIT_RETRIES_USED, COORDINATOR_QUERY } from '../trace/consumerRules.ts'
import { NO_LEADER } from '../trace/events.ts'
import type { ClusterGroupContext } from './context.ts'
import type { CoordinatorLink } from './coordinatorClient.ts'
import type { ConsumerNetworkClient, RequestOutcome } from './network.ts'
import { coordinatorNode, errorResponse, type GroupCall, type LookupCall } from './requests.ts'

/** The time in ms between lookups, in each state that repeats them. */
const QUERY_INTERVAL_MS = { QUERY_COORD: 500, WAIT_BROKER_TRANSPORT: 1000 }
/** What a JoinGroup and a SyncGroup get on top of the time for which the coordinator can hold them. */
const GRACE_MS = 3000
const LEAVE_TIMEOUT_MS = 5000
/** A commit has 2 retries. It is then deferred once, and has 2 more (rd_kafka_cgrp_defer_offset_commit). */
const COMMIT_ATTEMPTS = 6

/** A request that waits for a coordinator or for its backoff. It is not sent before `at`. */
type Held = { readonly request: GroupRequest; readonly at: number; readonly failures: number }

export class LibrdkafkaCoordinator implements CoordinatorLink {
  /** The consumer detects an expired session in ownSession.ts, and keeps its coordinator when that happens. */
  readonly sessionEndsAt = Infinity
  private state: 'QUERY_COORD' | 'WAIT_COORD' | 'WAIT_BROKER_TRANSPORT' | 'UP' = 'QUERY_COORD'
  /** The broker that the latest lookup has named. The client keeps connecting to it in each state. */
  private target: number | undefined
  /** Whether the metadata listed the target at the last check. The client drops a target that leaves the list. */
  private isListed = false
  private held: Held[] = []
  /** The requests that were handed to the network client and have not completed. */
  private pendingCount = 0
  private queryAt = 0
  /** The node of the latest lookup. */
  private asked: number | undefined
  /** The latest COORDINATOR_LOST event. */
  private lostEvent = 0

  constructor(
    private readonly group: ClusterGroupContext,
    private readonly self: Process,
    private readonly client: ConsumerNetworkClient,
  ) {
    if (self.state === 'STABLE') [this.state, this.target] = ['UP', group.input.offsetsReplicas[0]]
    else self.lookupEndsAt = Infinity
  }

  get broker(): number | undefined {
    return this.state === 'UP' ? this.target : undefined
  }

  get awaitedNode(): number | undefined {
    if (this.state === 'WAIT_COORD') return this.asked
    return this.state === 'QUERY_COORD' || this.target === undefined ? undefined : coordinatorNode(this.target)
  }

  get hasRequests(): boolean {
    return this.pendingCount + this.held.length > 0
  }

  get nextAt(): number {
    if (this.state === 'UP') return this.held.reduce((first, { at }) => Math.min(first, at), Infinity)
    return this.state === 'WAIT_COORD' ? Infinity : this.queryAt
  }

  get silenceEvent(): EventIndex {
    const { client, target } = this
    return Math.max(this.state === 'UP' ? 0 : this.lostEvent, target === undefined ? 0 : client.faultEventOf(target))
  }

  send(request: GroupRequest): void {
    if (request.api === 'LeaveGroup' && this.state !== 'UP') return
    this.held.push({ request, at: 0, failures: 0 })
  }

  check(): void {
    const { target, client } = this
    if (target === undefined) return
    const isListed = client.metadata().order.includes(nodeId(target))
    // Dropping a broker also drops the coordinator on it (rd_kafka_broker_decommission).
    if (this.isListed && !isListed) return this.markDead('disconnected')
    this.isListed = isListed
    const node = coordinatorNode(target)
    if (this.state === 'UP' && client.connection(node).state === 'DISCONNECTED') this.lose('disconnected')
    if (client.ready(node, 0) && this.state === 'WAIT_BROKER_TRANSPORT') this.enterUp(target)
  }

  sendRequests(): void {
    const { broker, self, group } = this
    if (broker === undefined) {
      // Without a ready connection, it asks as soon as it has one.
      const isDue = group.now >= this.nextAt || (this.state === 'QUERY_COORD' && this.asked === undefined)
      if (isDue) this.query()
      return
    }
    for (const each of this.held.splice(0)) {
      const { request, at, failures } = each
      const isOutdated = request.incarnation !== self.host.incarnation && request.api !== 'LeaveGroup'
      const isAbandoned = failures > 0 && request !== self.awaitedCommit
      if (isOutdated || isAbandoned) self.inbox.push(errorResponse(request, 'disconnected', this.lostEvent))
      else if (at > group.now) this.held.push(each)
      else this.enqueue(broker, request, failures)
    }
  }

  /** Only a JoinGroup can take longer than socket.timeout.ms (rd_kafka_buf_calc_timeout). */
  private timeoutOf(api: GroupApi): Ms {
    const { sessionTimeout, maxPollInterval } = this.group.world.config
    if (api === 'JoinGroup') return ms(maxPollInterval + GRACE_MS)
    const own: { [api in GroupApi]?: number } = {
      Heartbeat: sessionTimeout,
      SyncGroup: sessionTimeout + GRACE_MS,
      LeaveGroup: LEAVE_TIMEOUT_MS,
    }
    return ms(Math.min(this.client.config.requestTimeout, own[api] ?? Infinity))
  }

  private enqueue(broker: number, request: GroupRequest, failures: number): void {
    const { client, self } = this
    const call: GroupCall = { api: request.api, request }
    const done = (outcome: RequestOutcome): void => {
      const response = outcome === 'response' ? call.response : undefined
      const error = response?.error ?? 'disconnected'
      this.pendingCount--
      if (broker === this.broker) this.handleError(call, error)
      if (!isRetriable(error) || !this.retriesCommit(request, error, failures + 1))
        self.inbox.push(response ?? errorResponse(request, error, this.lostEvent))
    }
    this.pendingCount++
    client.enqueue(call, coordinatorNode(broker), done, this.timeoutOf(request.api))
  }

  /**
   * If the coordinator rejects a commit, the client gives it up at once (rd_kafka_handle_OffsetCommit_error). If it rejects
   * another request, or a commit gets REQUEST_TIMED_OUT, the client keeps it until a lookup names another broker.
   */
  private handleError({ api, isTimedOut }: GroupCall, error: GroupError): void {
    if (error === 'disconnected') this.lose(error)
    else if (error !== 'NOT_COORDINATOR' && error !== 'COORDINATOR_NOT_AVAILABLE') return
    else if (api === 'OffsetCommit' && !isTimedOut) this.markDead(error)
    else this.query(error)
  }

  /** Holds a failed commit that the application waits for, and returns true, unless it has used up its attempts. */
  private retriesCommit(request: GroupRequest, error: GroupError, failures: number): boolean {
    const { self, client, group } = this
    if (request !== self.awaitedCommit) return false
    if (failures < COMMIT_ATTEMPTS) {
      this.held.push({ request, at: group.now + client.retryBackoff(failures - 1), failures })
      return true
    }
    const event = write(self, COMMIT_FAILED, COMMIT_RETRIES_USED, this.lostEvent, [
      word(error),
      Number(self.commitsSync),
    ])
    self.awaitedCommit = undefined
    reportActivity(self, COMMIT_RETRIES_USED, event)
    return false
  }

  private lose(reason: GroupError): void {
    const { broker, self, client, group } = this
    if (broker === undefined) return
    const isUnreplicated = reason === 'COORDINATOR_NOT_AVAILABLE'
    const cause = isUnreplicated
      ? Math.max(...group.input.offsetsReplicas.map((each) => client.faultEventOf(each)))
      : Math.max(client.expiredEvent, client.faultEventOf(broker))
    const rule = isUnreplicated ? COMMIT_NOT_REPLICATED : COORDINATOR_QUERY
    this.lostEvent = write(self, COORDINATOR_LOST, rule, cause, [broker, word(reason)])
    if (!self.host.cutOff && self.state === 'STABLE') group.troubleEvents[self.host.index] = this.lostEvent
    this.state = 'QUERY_COORD'
    self.lookupEndsAt = Infinity
  }

  private markDead(reason: GroupError): void {
    this.lose(reason)
    this.setTarget(undefined)
    this.state = 'QUERY_COORD'
    this.queryAt = this.group.now
  }

  /** There is 1 connection for the coordinator. It is closed when it gets another address. */
  private setTarget(broker: number | undefined): void {
    const former = this.target
    this.target = broker
    this.isListed = false
    if (former !== undefined) this.client.abandon(coordinatorNode(former))
  }

  /** Sends a lookup. If that names another broker, `reason` is recorded as the reason for losing the current one. */
  private query(reason: GroupError = 'NOT_COORDINATOR'): void {
    const { client, group } = this
    const call: LookupCall = { api: 'FindCoordinator' }
    const interval = this.state === 'QUERY_COORD' ? 'QUERY_COORD' : 'WAIT_BROKER_TRANSPORT'
    this.queryAt = group.now + QUERY_INTERVAL_MS[interval]
    this.asked = client.leastLoaded()
    if (this.asked === undefined) return
    if (this.state === 'QUERY_COORD') this.state = 'WAIT_COORD'
    client.enqueue(call, this.asked, (outcome) => {
      const broker = outcome === 'response' ? (call.broker ?? NO_LEADER) : undefined
      if (broker !== undefined && broker !== NO_LEADER) return this.find(broker, reason)
      if (broker === NO_LEADER) {
        this.lose('NOT_COORDINATOR')
        this.setTarget(undefined)
      }
      // A lookup that failed while the coordinator works is repeated, and then changes nothing.
      if (this.state !== 'UP') this.state = 'QUERY_COORD'
    })
  }

  private find(broker: number, reason: GroupError): void {
    if (broker === this.broker) return
    if (broker !== this.target) {
      this.lose(reason)
      this.setTarget(broker)
    }
    this.state = 'WAIT_BROKER_TRANSPORT'
    this.queryAt = this.group.now + QUERY_INTERVAL_MS.WAIT_BROKER_TRANSPORT
  }

  private enterUp(broker: number): void {
    write(this.self, COORDINATOR_FOUND, COORDINATOR_QUERY, this.lostEvent, [broker])
    this.state = 'UP'
    this.self.lookupEndsAt = this.group.now
  }
}
