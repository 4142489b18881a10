// Models      the loop that polls a consumer's network client, and how long each poll can block.
// Kafka       ClassicKafkaConsumer.pollForFetches, ConsumerNetworkClient.poll; ConsumerNetworkThread.runOnce.
// Leaves out  outside commitSync(), a timeout is noticed at once, and not up to a poll() later.

import { ms } from '../../../base/core/time.ts'
import { NO_RULE } from '../../../base/core/trace/rules.ts'
import type { EventIndex } from '../../../base/core/trace/trace.ts'
import type { Caller, Completion, PollWait } from '../../client/pollingClient.ts'
import { MAX_NETWORK_WAIT_MS } from '../../group/consumer/heartbeats.ts'
import { write } from '../../group/consumer/output.ts'
import {
  type ClusterClient,
  drawUpTo,
  isBusy,
  isClassic,
  isInCommitSync,
  type Process,
} from '../../group/consumer/process.ts'
import { hasRecords } from '../../group/consumer/records.ts'
import type { GroupRequest } from '../../group/messages.ts'
import { hasZoneLatency, latencyBetween } from '../../network/zones.ts'
import { DELIVERED } from '../trace/consumerEvents.ts'
import { FETCHED } from '../trace/consumerRules.ts'
import type { ClusterGroupContext } from './context.ts'
import { CoordinatorClient, type CoordinatorLink, POLL_TIMEOUT_MS } from './coordinatorClient.ts'
import { Fetcher } from './fetcher.ts'
import { LibrdkafkaCoordinator } from './librdkafkaCoordinator.ts'
import { LibrdkafkaFetcher } from './librdkafkaFetcher.ts'
import { ConsumerNetworkClient, ProcessAlarm } from './network.ts'
import { coordinatorNode } from './requests.ts'

const LONGEST_MERGED_POLL_MS = 250

/** Between zones, a commit that takes this long is always simulated. That costs at most 100 polls a second. */
const SLOW_COMMIT_MS = 10
/** ConsumerUtils.DEFAULT_CLOSE_TIMEOUT_MS. */
const CLOSE_TIMEOUT_MS = 30_000

export class ConsumerClient implements ClusterClient, Caller {
  readonly network: ConsumerNetworkClient
  readonly coordinator: CoordinatorLink
  private readonly fetcher: Fetcher
  private readonly alarm: ProcessAlarm
  private isInTurn = false
  private pollEndsAt = 0
  private knownCoordinator: number | undefined

  constructor(
    private readonly group: ClusterGroupContext,
    readonly self: Process,
    private readonly run: () => void,
  ) {
    this.alarm = new ProcessAlarm(self)
    this.network = new ConsumerNetworkClient(group, self, this.alarm)
    const Link = group.world.behavior.serveInterval ? LibrdkafkaCoordinator : CoordinatorClient
    this.coordinator = new Link(group, self, this.network)
    this.fetcher = new (this.hasOwnThreads ? LibrdkafkaFetcher : Fetcher)(group, self, this.network)
    this.network.onMetadataUpdate = () => {
      this.fetcher.noteLeaders()
      this.network.expiredEvent = -1
    }
    this.knownCoordinator = this.coordinator.broker
    if (this.knownCoordinator !== undefined) this.network.ready(coordinatorNode(this.knownCoordinator), 0)
    this.network.start(this, 0)
  }

  // The calls of the process.

  get closeTimeout(): number {
    const { behavior, config } = this.group.world
    return behavior.serveInterval
      ? config.sessionTimeout
      : Math.min(CLOSE_TIMEOUT_MS, this.network.config.requestTimeout)
  }

  send(request: GroupRequest): void {
    this.coordinator.send(request)
    // The heartbeat thread waits for the lock that a select of commitSync() holds.
    const isLocked = request.api === 'Heartbeat' && isInCommitSync(this.self) && !this.hasOwnThreads
    if (!this.isInTurn && !isLocked) this.network.wakeup()
  }

  sendFetches(): void {
    const before = this.network.unsent.length
    this.fetch()
    if (!this.isInTurn && (this.network.unsent.length > before || this.fetcher.isWaiting)) this.network.wakeup()
  }

  delivered(partition: number, from: number, to: number): void {
    const newFrom = Math.min(to, Math.max(from, this.group.offsets.delivered[partition]))
    const event = write(this.self, DELIVERED, FETCHED, this.self.assignedEvent, [partition, from, newFrom, to])
    this.group.noteDelivery(event, partition, from, to)
  }

  /** As many full polls as fit into a step of the records. */
  pollsAtOnce(): number {
    const { world, cluster, now } = this.group
    if (!world.reduction) return 1
    const { maxPollRecords, maxPollInterval } = world.config
    const commitTime = this.self.commitsSync ? this.commitTime() : 0
    // A follower has one Fetch at a time. If another consumer's commit has just taken it, this commit waits for two
    // round trips instead of one. For a consumer in the coordinator's zone, that doubles the time that `commitTime` gives.
    const isCommitTimeUncertain = commitTime >= SLOW_COMMIT_MS && hasZoneLatency(cluster.context.input.network)
    if (isCommitTimeUncertain) return 1
    const each = maxPollRecords * world.timePerRecord + commitTime
    const step = Math.min(
      cluster.sends.stepAt(this.self.owned[0] ?? 0, now),
      LONGEST_MERGED_POLL_MS,
      maxPollInterval / 4,
    )
    return each > 0 ? Math.max(1, Math.floor(step / each)) : 1
  }

  /** A commit takes a round trip to the coordinator, which waits for the followers of the offsets partition. */
  commitTime(): number {
    const { world, cluster } = this.group
    const {
      network,
      scale,
      world: { hosts },
    } = cluster.context.input
    const [{ service }] = hosts[0].conditions[0]
    // The offsets partition follows those of the topic.
    const offsetsPartition = world.partitions
    const coordinator = cluster.controller.metadata.partitions[offsetsPartition].lastLeader
    const latency = latencyBetween(network, scale.consumers[this.self.host.index], coordinator)
    return 2 * latency + Math.max(service, 2 * cluster.followerLatencyOf(coordinator, [offsetsPartition]))
  }

  retryBackoff(failures: number): number {
    return this.network.retryBackoff(failures)
  }

  silenceEvent(): EventIndex {
    return this.coordinator.silenceEvent
  }

  resume(): void {
    this.alarm.wakeBy(this.group.now)
  }

  stop(): void {
    this.alarm.isStopped = true
    this.network.closeAll()
  }

  // The calls of the network client.

  turn(): PollWait | undefined {
    const { self, network, coordinator } = this
    this.isInTurn = true
    network.failUnsent()
    coordinator.check()
    if (this.updatesFirst()) network.updater.maybeUpdate()
    if (self.inbox.first || coordinator.broker !== this.knownCoordinator || (self.cluster && hasRecords(self)))
      this.run()
    this.knownCoordinator = coordinator.broker
    // After its commit, close() does not look for a coordinator.
    if (!self.running && (!coordinator.hasRequests || coordinator.broker === undefined)) return void this.stop()
    coordinator.sendRequests()
    network.trySend()
    if (self.running && (!isBusy(self) || this.hasOwnThreads)) this.fetch()
    network.trySend()
    // A select that only writes would return at once, to a turn with nothing to do.
    if (network.unsent.length === 0) network.network.beginSelect()
    this.isInTurn = false
    this.group.noteTurn(self)
    return { wait: ms(Math.max(1, this.pollTimeout())), rule: NO_RULE, armedBy: -1 }
  }

  completed(completion: Completion): void {
    this.network.completed(completion)
  }

  /** Whether its network does not depend on what the application does. Such a client also wakes itself for timeouts. */
  private get hasOwnThreads(): boolean {
    return this.group.world.behavior.fetchesInBackground === true
  }

  /** Two threads race. If the fetcher reconnects first, a metadata update waits for that connection. */
  private updatesFirst(): boolean {
    const { network, fetcher, self } = this
    return (
      fetcher.isWaiting && network.updater.isUpdateDue(network.engine.now) && drawUpTo(self, 'update first', 1) === 1
    )
  }

  private pollTimeout(): number {
    const {
      self,
      network,
      coordinator,
      group: { now, world },
    } = this
    if (this.hasOwnThreads)
      return (
        Math.min(
          coordinator.nextAt,
          this.fetcher.nextAt,
          now + (network.unsent.length > 0 ? world.config.retryBackoff : MAX_NETWORK_WAIT_MS),
        ) - now
      )
    const retries =
      network.unsent.length > 0 || network.connections.hasConnecting() || (this.fetcher.isWaiting && !isBusy(self))
    const isBlocked =
      isInCommitSync(self) && isClassic(self) && network.inFlight.values().some(({ length }) => length > 0)
    const own = Math.min(
      coordinator.nextAt - now,
      retries && !isBlocked ? world.config.retryBackoff : MAX_NETWORK_WAIT_MS,
    )
    if (isBlocked) return Math.min(own, self.commitDeadline - now, world.config.heartbeatInterval)
    // With an overdue heartbeat, the network thread does not block (HeartbeatRequestState.timeToNextHeartbeatMs).
    if (isInCommitSync(self) && !isClassic(self) && self.heartbeatAt > now) return Math.min(own, self.heartbeatAt - now)
    return Math.min(
      own,
      network.expiresAt - now,
      coordinator.sessionEndsAt - now,
      this.isInLookup ? this.pollEndsAt - now : Infinity,
    )
  }

  /** Without a coordinator, a classic poll() spends its timeout on the lookup before it fetches. */
  private get isInLookup(): boolean {
    return isClassic(this.self) && this.coordinator.broker === undefined && this.group.now < this.pollEndsAt
  }

  private fetch(): void {
    if (this.isInLookup && !this.hasOwnThreads) return
    this.pollEndsAt = this.group.now + POLL_TIMEOUT_MS
    this.fetcher.sendFetches()
  }
}
