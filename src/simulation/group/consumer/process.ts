// The state of one consumer process, from its start to its crash or close. Times are in ms.

import type { EventIndex } from '../../../base/core/trace/trace.ts'
import type { GroupContext } from '../context.ts'
import { type GroupRequest, type GroupResponse, JOIN_EPOCH, NO_MEMBER } from '../messages.ts'
import { without } from '../partitions.ts'
import { Queue } from '../queue.ts'
import type { ConsumerStopwatches } from '../stopwatches.ts'
import type { ConsumerActivity } from '../trace/events.ts'

export const NO_PARTITIONS: readonly number[] = []

/** A shorter batch, or a shorter commitSync() on a slow link, gets no event. */
export const NOTABLE_MS = 1000

/** What outlasts a restart. */
export type ConsumerHost = {
  readonly index: number
  incarnation: number
  paused: boolean
  /** The start of its latest pause. */
  pausedAt: number
  cutOff: boolean
  /** The end of the latest pause or cut link, or -1. */
  healedEvent: EventIndex
  /** The start or end of the coordinator's latest move, or -1. */
  moveEvent: EventIndex
  /** The latest change of its link while that is slow, otherwise -1. */
  slowLinkEvent: EventIndex
  /** A fault that waits to slow down the next batch. */
  slowBatch: { readonly takes: number; readonly event: EventIndex } | undefined
}

/** Work for the first poll at or after `at`, and the event that asks for it. */
export type ConsumerTask = { readonly event: EventIndex; readonly at: number }

export type Closing = ConsumerTask & { readonly remains: boolean }

export type Reconciliation = ConsumerTask & {
  /** What it waits for: the response to its commit, or the poll that revokes or assigns. */
  readonly step: 'commit' | 'revoke' | 'assign'
  readonly partitions: readonly number[]
  /** The former assignment, which it reports until it acknowledges the new one. */
  readonly former: readonly number[]
}

/** A session has expired by the consumer's own clock. The response to `probe` tells whether it is still a member. */
type UnconfirmedExpiry = {
  readonly event: EventIndex
  /** The response to its last fetch is waiting. It has 1 record per partition. */
  prefetched: boolean
  /** When a new fetch returns the backlog. Infinity if the response to `probe` comes first. */
  readonly backlogAt: number
  probe?: GroupRequest
}

/** A process's connections to the brokers of a cluster. It keeps `fetchedTo` and `lookupEndsAt` up to date. */
export type ClusterClient = {
  /** How long close() waits for its commit, in ms. */
  readonly closeTimeout: number
  /** A poll returns records of a partition. It is called before `offsets` changes. */
  delivered(partition: number, from: number, to: number): void
  /** Called in each poll, after it has taken its records. */
  sendFetches(): void
  /** For how many polls the next one stands. It is more than 1 only in a reduced run. */
  pollsAtOnce(): number
  /** Returns how long a commitSync() takes in ms. A reduced run adds that for each poll that it leaves out. */
  commitTime(): number
  /** In ms, with jitter. */
  retryBackoff(failures: number): number
  /** The event that explains why the coordinator does not respond. */
  silenceEvent(): EventIndex
  resume(): void
  /** The process ends without a close(). */
  stop(): void
}

export type Process = {
  readonly context: GroupContext
  readonly host: ConsumerHost
  readonly stopwatches: ConsumerStopwatches | undefined
  readonly commitsSync: boolean
  readonly isStatic: boolean
  /** Its connection to simulated brokers, which only some labs have. */
  cluster: ClusterClient | undefined
  running: boolean
  /** Responses that no thread has handled yet. */
  readonly inbox: Queue<GroupResponse>
  /** They had to wait for the end of a batch. */
  inboxWaited: boolean
  /** The latest ACTIVITY and READING events show these. */
  activity: ConsumerActivity
  reading: readonly number[]

  /** MemberState of AbstractCoordinator. The consumer protocol is in PREPARING_REBALANCE until the join response. */
  state: 'UNJOINED' | 'PREPARING_REBALANCE' | 'COMPLETING_REBALANCE' | 'STABLE'
  /** The activity outside pauses and long batches. */
  standing: 'joining' | 'waiting' | 'polling'
  member: number
  /** The ID that it forgot when it last ended its own session. The coordinator can still list it. */
  abandonedMember: number
  generation: number
  owned: readonly number[]
  /** It knows that `owned` is no longer its own, and has not told the application yet. */
  lost: boolean
  /** The part of `owned` that it no longer reads, because it is about to revoke it. */
  revoking: readonly number[]
  /** A repeated attempt to join does not commit or revoke again. */
  joinPrepared: 'not' | 'committed' | 'fully'
  /** The latest ASSIGNED event, or -1. */
  assignedEvent: EventIndex
  /** `join`, `sync`, `assignment`, `reconciliation` and `close` are pending work, each due from its `at` on. */
  join: (ConsumerTask & { readonly rule: number }) | undefined
  sync: ConsumerTask | undefined
  assignment: (ConsumerTask & { readonly partitions: readonly number[] }) | undefined
  /** The assignment that a member of the consumer protocol is taking over. */
  reconciliation: Reconciliation | undefined
  close: Closing | undefined
  /** close() has sent its auto-commit, and waits for it like commitSync(). */
  commitsOnClose: boolean

  heartbeatAt: number
  /** How late the heartbeat thread sends it, unless a poll wakes the thread. */
  heartbeatDelay: number
  heartbeatsInFlight: number
  /** In a row. */
  failedHeartbeats: number
  /** The latest sign that the coordinator knows this member. */
  confirmedAt: number
  /** When it last handled a response. */
  responseAt: number
  unconfirmedExpiry: UnconfirmedExpiry | undefined
  /** It looks up the coordinator until then. */
  lookupEndsAt: number
  /** poll() returns nothing, because the coordinator has not responded for a session timeout. */
  lacksCoordinator: boolean

  polledAt: number
  /** How long the poll timer had run at `polledAt`. It is 0 unless that poll skipped its event. */
  pollTimerLead: number
  /** The latest poll returned records before its event was complete, so the next poll can find that event. */
  hasPollEvent: boolean
  /** How late the heartbeat thread detects that the poll timer, or a session that it ends itself, has expired. */
  pollCheckDelay: number
  /** The records that the application is processing, or 0 between batches. */
  batchSize: number
  /** The end of the current or latest batch. */
  batchEndsAt: number
  /** The fraction of a ms by which the latest batch was rounded up. */
  spareTime: number
  /** The LONG_BATCH event of the current batch, or -1. */
  longBatchEvent: EventIndex
  /** The latest BATCH_DONE event, or -1. */
  batchDoneEvent: EventIndex
  /** The partitions of the current batch. The consumer protocol can change `owned` during a batch. */
  batchPartitions: readonly number[]
  /** By partition: the first offset of the current batch, the offset after its last one, and the next offset to read. */
  readonly batchStart: number[]
  readonly batchEnd: number[]
  readonly position: number[]
  /** In a cluster, by partition: the end of the records that it has fetched. */
  readonly fetchedTo: number[]
  /** The index in `owned` at which the next poll starts. */
  rotation: number
  /** In a reduced run, how many polls in a row have stayed with that partition. */
  pollsInTurn: number
  /** Since the latest assignment. */
  largestBacklog: number
  keepsUp: boolean
  /** Its offset in all its partitions, or -1 if they may differ. Fast-forwarding moves it past the log end. */
  readTo: number

  autoCommitAt: number
  /** By partition: the committed offset as far as this process knows. Only librdkafka keeps it (rktp_committed_pos). */
  readonly knownCommitted: number[]
  commitsInFlight: number
  /** The request of commitSync(), or the auto-commit that a join or a reconciliation waits for. */
  awaitedCommit: GroupRequest | undefined
  /** When commitSync() throws. */
  commitDeadline: number
  /** Why commitSync() takes long. The application reads nothing meanwhile. */
  stalledBy: { readonly fault: 'move coordinator' | 'slow link'; readonly event: EventIndex } | undefined
  /** The event that explains why commits fail without a request, or -1 if that was reported for this rebalance. */
  unstableEvent: EventIndex
}

/** A process that has not joined its group yet. */
export function createProcess(context: GroupContext, host: ConsumerHost): Process {
  const { world, now } = context
  const setup = world.consumers[host.index]
  return {
    context,
    host,
    stopwatches: context.stopwatches?.consumers[host.index],
    commitsSync: setup?.commitsSync === true,
    isStatic: setup?.instance !== undefined,
    cluster: undefined,
    running: true,
    inbox: new Queue(),
    inboxWaited: false,
    activity: 'down',
    reading: NO_PARTITIONS,
    state: 'UNJOINED',
    standing: 'joining',
    member: NO_MEMBER,
    abandonedMember: NO_MEMBER,
    generation: JOIN_EPOCH,
    owned: NO_PARTITIONS,
    lost: false,
    revoking: NO_PARTITIONS,
    joinPrepared: 'not',
    assignedEvent: -1,
    join: undefined,
    sync: undefined,
    assignment: undefined,
    reconciliation: undefined,
    close: undefined,
    commitsOnClose: false,
    heartbeatAt: now,
    heartbeatDelay: 0,
    heartbeatsInFlight: 0,
    failedHeartbeats: 0,
    confirmedAt: now,
    responseAt: now,
    unconfirmedExpiry: undefined,
    lookupEndsAt: now,
    lacksCoordinator: false,
    polledAt: now,
    pollTimerLead: 0,
    hasPollEvent: false,
    pollCheckDelay: 0,
    batchSize: 0,
    batchEndsAt: now,
    spareTime: 0,
    longBatchEvent: -1,
    batchDoneEvent: -1,
    batchPartitions: NO_PARTITIONS,
    batchStart: Array(world.partitions).fill(0),
    batchEnd: Array(world.partitions).fill(0),
    position: Array(world.partitions).fill(0),
    fetchedTo: Array(world.partitions).fill(0),
    rotation: 0,
    pollsInTurn: 0,
    largestBacklog: 0,
    keepsUp: true,
    readTo: -1,
    autoCommitAt: now + world.config.autoCommitInterval,
    knownCommitted: Array(world.partitions).fill(0),
    commitsInFlight: 0,
    awaitedCommit: undefined,
    commitDeadline: Infinity,
    stalledBy: undefined,
    unstableEvent: -1,
  }
}

/** Returns whether the consumer uses a classic protocol, and not the consumer protocol of KIP-848. */
export const isClassic = ({ context }: Process): boolean => context.world.config.protocol !== 'consumer'

/** Returns whether its requests are held, because its link is cut or the coordinator moves. */
export const isBlocked = ({ context, host }: Process): boolean => context.network?.isBlocked(host.index) === true

/** Returns whether it could reach the coordinator, but that is moving. It is false in a cluster. */
export const waitsForMove = ({ context, host }: Process): boolean =>
  !host.cutOff && context.network?.isCoordinatorMoving() === true

/** In ms. It is not known in a cluster, and counts as 0. */
export const roundTripOf = ({ context, host }: Process): number => context.network?.roundTrip(host.index) ?? 0

/** In the consumer protocol, a heartbeat or an auto-commit waits for the previous one (RequestState.canSendRequest). */
export const sendsOneAtATime = (self: Process): boolean => self.cluster !== undefined && !isClassic(self)

export const isInCommitSync = (self: Process): boolean =>
  (self.commitsSync || self.commitsOnClose) && self.awaitedCommit !== undefined

/** Whether the application is outside poll(): it processes a batch or waits in commitSync(). */
export const isBusy = (self: Process): boolean => self.batchSize > 0 || isInCommitSync(self)

/** Whether it is a member with no change of its membership pending. */
export const isSettled = (self: Process): boolean =>
  self.state === 'STABLE' &&
  !self.join &&
  !self.assignment &&
  !self.reconciliation &&
  !self.close &&
  !self.unconfirmedExpiry

/** A seeded integer from 0 to `most`, inclusive. */
export const drawUpTo = ({ context, host }: Process, name: string, most: number): number =>
  context.draw(host.index, name, most + 1)

/** The partitions that a poll can return records of. */
export const readable = (self: Process): readonly number[] => (self.host.cutOff ? NO_PARTITIONS : fetchable(self))

export function fetchable({ owned, revoking, standing, lacksCoordinator }: Process): readonly number[] {
  if (standing === 'waiting' || lacksCoordinator) return NO_PARTITIONS
  return revoking.length > 0 ? without(owned, revoking) : owned
}

/** In ms. It is 0 except in a replay. */
export const delayOf = ({ context, host }: Process, step: 'first SyncGroup' | 'handover'): number =>
  context.world.delayOf?.(step, (bound) => context.draw(host.index, step, bound)) ?? 0
