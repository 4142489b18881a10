// What the coordinator and the consumers of a run share, and how the run drives them. `cause` is an event.

import type { EventIndex, Trace } from '../../base/core/trace/trace.ts'
import type { GroupWorld } from './input/world.ts'
import type { GroupRequest, GroupResponse } from './messages.ts'
import type { ProgressLog } from './progressLog.ts'
import type { GroupStopwatches } from './stopwatches.ts'

export type GroupTimer = {
  /** Replaces the deadline. Infinity stops the timer, and a past instant means now. */
  set(at: number): void
}

/** Exclusive end offsets by partition. The coordinator writes `committed`, and consumers write the others. */
export type Offsets = {
  readonly committed: Float64Array
  /** When the coordinator accepted that commit, in ms without skipped time. */
  readonly committedAt: Float64Array
  /** Returned by a poll at least once, and at least twice. */
  readonly delivered: Float64Array
  readonly repeated: Float64Array
  /** Finished by an application. */
  readonly processed: Float64Array
  readonly unfinished: Set<UnfinishedRecord>
}

/** A record that a consumer has sent a commit for, but has not finished (consumer/skippedRecords.ts). */
export type UnfinishedRecord = {
  readonly consumer: number
  readonly partition: number
  readonly offset: number
  /** The LONG_BATCH event, if the consumer hangs in this record without an end. */
  readonly hangEvent: EventIndex | undefined
  /** The event that ended the consumer's process. */
  crashEvent?: EventIndex
  /** A new owner has started after it. */
  isPassed?: boolean
}

export type GroupContext = {
  readonly world: GroupWorld
  /** In ms, without skipped time. It cannot be compared with the times in `world`. */
  readonly now: number
  readonly offsets: Offsets
  /** By consumer: its latest FAULT, LONG_BATCH, POLL_TIMEOUT or CLOSED event, at first the RUN event. The cause of a session timeout. */
  readonly troubleEvents: Int32Array
  /** Undefined in a trial. */
  readonly stopwatches: GroupStopwatches | undefined
  /** Only a shown run of a group without a cluster has it. */
  readonly progress?: ProgressLog | undefined
  /** Within an instant, faults come first, then messages, then timers in the order of their creation. */
  timer(expire: () => void): GroupTimer
  /** The next integer in [0, bound) of the seeded stream for this consumer and name. */
  draw(consumer: number, name: string, bound: number): number
  /** Writes an event and returns its index. */
  write(
    subject: number,
    kind: number,
    rule: number,
    cause: EventIndex,
    fields?: readonly number[],
    armedBy?: EventIndex,
  ): number
  /** Writes an event that is only drawn, unless the run has too many of them. Returns its index, or -1. */
  routine(subject: number, kind: number, rule: number, first: number, second: number): number
  send(request: GroupRequest): void
  /** Absent in a cluster, where each process has a `ClusterClient`. */
  readonly network?: SimpleNetwork
}

/** A network without brokers. Records arrive at a fixed rate, and each request gets its response in the end. */
export type SimpleNetwork = {
  /** Whether the consumer's requests are held, because of a cut link or because the coordinator moves. */
  isBlocked(consumer: number): boolean
  isCoordinatorMoving(): boolean
  /** The time in ms from a request of the consumer to its response, if neither is held. */
  roundTrip(consumer: number): number
  /** When the consumer gets its next response, if the coordinator responds at once and no fault starts or ends. */
  nextResponseAt(consumer: number): number
  /**
   * Before this instant, no fault starts or ends, the coordinator accepts the commits of this member, and nobody else
   * reads its partitions, provided that it sends nothing but commits.
   */
  undisturbedUntil(membership: Membership): number
}

export type CoordinatorContext = Pick<
  GroupContext,
  'world' | 'now' | 'offsets' | 'troubleEvents' | 'timer' | 'draw' | 'write' | 'routine' | 'stopwatches'
> & { respond(response: GroupResponse): void }

export type Membership = { readonly member: number; readonly generation: number; readonly owned: readonly number[] }

/** The run merges overlapping faults, so starts and stops alternate, as does each flag. Only `crash` can follow `close`. */
export type Consumer = {
  /** Starts a process, and ends one that is still closing. With `membership`, it is already in the stable group. */
  start(cause: EventIndex, membership?: Membership): void
  crash(cause: EventIndex): void
  isRunning(): boolean
  /** Takes effect after the current batch or pause. A dynamic member that `remains` does not leave the group. */
  close(cause: EventIndex, options: { readonly remains: boolean }): void
  /** These 2 flags outlast a restart. A pause does not extend a batch that ends after it. */
  setPaused(paused: boolean, cause: EventIndex): void
  setCutOff(cutOff: boolean, cause: EventIndex): void
  /** The coordinator starts or ends a move. */
  noteCoordinatorMove(cause: EventIndex): void
  /** Its link is slow since the event `cause`, or is no longer slow if that is -1. */
  noteSlowLink(cause: EventIndex): void
  /** The next batch takes this many ms, which may be Infinity. */
  slowNextBatch(takes: number, cause: EventIndex): void
  receive(response: GroupResponse): void
  isReading(): boolean
  /** How many records of its unfinished batch the application has processed for the first time. */
  doneInBatch(): number
  /**
   * True if nothing changes before the next fault starts or ends: it is down; or paused, blocked or hung for longer
   * than its poll timer; or a settled member whose last poll left no backlog and took no more than an earlier one.
   */
  isSteady(): boolean
  /** Without a new fault, the earliest instant at which it can read partitions that a stable group gave to others. */
  staleReadAt(coordinator: Coordinator): number
  /** The time in ms until its long batch ends, or Infinity if it has none. */
  longBatchLeft(): number
  /** Counts this many ms of skipped time toward its long batch. */
  skip(length: number): void
}

export type Coordinator = {
  /** Forms the stable group at the start. Returns a membership for each of `consumers`. */
  start(consumers: readonly number[], cause: EventIndex): readonly Membership[]
  receive(request: GroupRequest): void
  /** The process of a consumer ends. */
  disconnect?(consumer: number): void
  setLoading(loading: boolean, cause: EventIndex): void
  /** True if it is Stable and waits for nobody. */
  isSteady(): boolean
  /** When the session timer of a member last restarted. Undefined unless it is in the current generation. */
  sessionStartOf(membership: Membership): number | undefined
  /** Of all members. */
  sessions(): readonly { readonly id: number; readonly consumer: number; readonly sessionStartedAt: number }[]
  /** True if it is Empty or Loading, so that no offsets are committed. */
  isIdle(): boolean
}

export type GroupOutput = { readonly trace: Trace; readonly offsets: Offsets }
