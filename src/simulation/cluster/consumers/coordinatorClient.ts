// Models      how a consumer finds its coordinator, sends it requests and gives it up.
// Kafka       AbstractCoordinator: ensureCoordinatorReady, checkAndGetCoordinator, markCoordinatorUnknown, HeartbeatThread.
//             With the consumer protocol: CoordinatorRequestManager, CommitRequestManager.
// Leaves out  the limit on the retries of the commit before a rebalance.

import { ms } from '../../../base/core/time.ts'
import { NO_RULE } from '../../../base/core/trace/rules.ts'
import type { EventIndex } from '../../../base/core/trace/trace.ts'
import { word } from '../../../base/core/trace/words.ts'
import { write } from '../../group/consumer/output.ts'
import { isClassic, isInCommitSync, type Process } from '../../group/consumer/process.ts'
import { type GroupError, type GroupRequest, isRetriable } from '../../group/messages.ts'
import { COORDINATOR_FOUND, COORDINATOR_LOST } from '../trace/consumerEvents.ts'
import { COMMIT_NOT_REPLICATED, LOOKUP, NO_HEARTBEAT_RESPONSE } from '../trace/consumerRules.ts'
import { NO_LEADER } from '../trace/events.ts'
import type { ClusterGroupContext } from './context.ts'
import type { ConsumerNetworkClient, RequestOutcome } from './network.ts'
import { coordinatorNode, errorResponse, type GroupCall, type LookupCall } from './requests.ts'

/** The simulated application calls poll() with this timeout. */
export const POLL_TIMEOUT_MS = 500
/** AbstractCoordinator.JOIN_GROUP_TIMEOUT_LAPSE. */
const JOIN_TIMEOUT_LAPSE_MS = 5000

/** A consumer's way to its coordinator. Times are in ms. */
export type CoordinatorLink = {
  /** The index of the coordinator. Undefined while it is unknown. */
  readonly broker: number | undefined
  /** The node on which the group waits for a connection or a response, if it waits on only one. */
  readonly awaitedNode: number | undefined
  readonly hasRequests: boolean
  /** When it next has work of its own. */
  readonly nextAt: number
  /** When it gives up a coordinator that does not respond. */
  readonly sessionEndsAt: number
  /** The event that explains why the coordinator does not respond. */
  readonly silenceEvent: EventIndex
  send(request: GroupRequest): void
  check(): void
  sendRequests(): void
}

export class CoordinatorClient implements CoordinatorLink {
  broker: number | undefined
  /** The requests that wait for the coordinator or for their backoff. */
  private held: { readonly request: GroupRequest; readonly at: number; readonly failures: number }[] = []
  private open = 0
  private lookupAt = 0
  private latestLookup: LookupCall | undefined
  private failedLookups = 0
  /** The latest COORDINATOR_LOST event. */
  private lostEvent = 0

  constructor(
    private readonly group: ClusterGroupContext,
    private readonly self: Process,
    private readonly client: ConsumerNetworkClient,
  ) {
    if (self.state === 'STABLE') this.broker = group.input.offsetsReplicas[0]
    else self.lookupEndsAt = Infinity
  }

  get awaitedNode(): number | undefined {
    return this.broker === undefined ? undefined : coordinatorNode(this.broker)
  }

  get silenceEvent(): EventIndex {
    return this.lostEvent
  }

  get hasRequests(): boolean {
    return this.open + this.held.length > 0
  }

  get nextAt(): number {
    return this.broker === undefined
      ? this.lookupAt
      : this.held.reduce((first, { at }) => Math.min(first, at), Infinity)
  }

  /** The consumer protocol has no such timer. */
  get sessionEndsAt(): number {
    const { self } = this
    return isClassic(self) && self.state === 'STABLE' && this.broker !== undefined
      ? self.confirmedAt + self.context.world.config.sessionTimeout
      : Infinity
  }

  send(request: GroupRequest): void {
    // AbstractCoordinator.maybeLeaveGroup does not wait for a lookup.
    if (request.api === 'LeaveGroup' && this.broker === undefined) return
    this.held.push({ request, at: 0, failures: 0 })
  }

  check(): void {
    const { broker, client, self } = this
    if (broker === undefined) return
    if (isClassic(self) && client.isUnavailable(coordinatorNode(broker))) this.lose('disconnected')
    else if (this.group.now >= this.sessionEndsAt) this.lose('session')
  }

  sendRequests(): void {
    const {
      broker,
      self,
      group: { now },
    } = this
    if (now < this.nextAt) return
    if (broker === undefined) return this.lookUp()
    for (const each of this.held.splice(0)) {
      const { request, at, failures } = each
      const isAbandoned =
        request.api === 'OffsetCommit' &&
        (self.commitsSync || self.commitsOnClose || failures > 0) &&
        request !== self.awaitedCommit
      if (isAbandoned) self.inbox.push(errorResponse(request, 'disconnected', this.lostEvent))
      else if (at > now) this.held.push(each)
      else this.enqueue(broker, request, failures)
    }
  }

  private enqueue(broker: number, request: GroupRequest, failures: number): void {
    const { client, self, group } = this
    const call: GroupCall = { api: request.api, request }
    const least = request.api === 'JoinGroup' ? group.world.config.maxPollInterval + JOIN_TIMEOUT_LAPSE_MS : 0
    const done = (outcome: RequestOutcome): void => {
      const response = outcome === 'response' ? call.response : undefined
      const error = response?.error ?? 'disconnected'
      this.open--
      if (isRetriable(error) && outcome !== 'unsent' && error !== 'COORDINATOR_LOAD_IN_PROGRESS') this.lose(error)

      if (isRetriable(error) && request === self.awaitedCommit)
        this.held.push({ request, at: group.now + client.retryBackoff(failures), failures: failures + 1 })
      else self.inbox.push(response ?? errorResponse(request, error, this.lostEvent))
    }
    this.open++
    client.enqueue(call, coordinatorNode(broker), done, ms(Math.max(client.config.requestTimeout, least)))
  }

  private lose(reason: GroupError | 'session'): void {
    const { broker, self, client, group } = this
    if (broker === undefined) return
    const isUnreplicated = reason === 'COORDINATOR_NOT_AVAILABLE'
    let rule: number = LOOKUP
    if (reason === 'session') rule = NO_HEARTBEAT_RESPONSE
    else if (isUnreplicated) rule = COMMIT_NOT_REPLICATED
    const cause = isUnreplicated
      ? Math.max(...group.input.offsetsReplicas.map((each) => client.faultEventOf(each)))
      : Math.max(client.expiredEvent, client.faultEventOf(broker))
    this.lostEvent = write(self, COORDINATOR_LOST, rule, cause, [broker, word(reason)])
    if (reason === 'session')
      group.stopwatches?.expireOwnSession(self.host.index, group.now - self.confirmedAt, this.lostEvent)
    if (!self.host.cutOff && self.state === 'STABLE') group.troubleEvents[self.host.index] = this.lostEvent
    this.broker = undefined
    self.lookupEndsAt = Infinity
    if (isClassic(self) && reason !== 'disconnected') client.disconnect(coordinatorNode(broker), 0)
  }

  private lookUp(): void {
    const { client, self, group } = this
    const call: LookupCall = { api: 'FindCoordinator' }
    const node = isClassic(self) ? client.leastLoaded() : undefined
    if (isClassic(self) && node === undefined) return this.backOff()
    // Between 2 polls, the heartbeat thread forgets an unfinished lookup. commitSync() holds its lock.
    const repeats = isClassic(self) && self.state === 'STABLE'
    if (repeats) this.lookupAt = isInCommitSync(self) ? self.commitDeadline : group.now + POLL_TIMEOUT_MS
    else this.lookupAt = Infinity
    this.latestLookup = call
    client.enqueue(call, node, (outcome) => {
      const { broker = NO_LEADER } = call
      if (this.broker !== undefined) return
      if (outcome === 'response' && broker !== NO_LEADER) return this.find(broker)
      if (call !== this.latestLookup) return
      if (isClassic(self)) client.askForUpdate(false, NO_RULE, 0)
      this.backOff()
    })
  }

  private find(broker: number): void {
    const { client, self, group } = this
    const node = coordinatorNode(broker)
    if (isClassic(self) && client.isUnavailable(node)) return this.backOff()
    write(self, COORDINATOR_FOUND, LOOKUP, this.lostEvent, [broker])
    this.broker = broker
    this.failedLookups = 0
    this.lookupAt = group.now + (isClassic(self) ? 0 : client.retryBackoff(0))
    self.lookupEndsAt = group.now
    self.confirmedAt = group.now
    if (isClassic(self)) client.ready(node, 0)
  }

  private backOff(): void {
    const { client, self, group } = this
    const most = isClassic(self) && !isInCommitSync(self) ? POLL_TIMEOUT_MS : Infinity
    this.lookupAt = group.now + Math.min(most, client.retryBackoff(this.failedLookups++))
  }
}
