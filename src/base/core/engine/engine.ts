// The event loop. It passes queue entries to their handlers in order and stops at the end of the scenario or at a
// limit. It is not specific to Kafka.

import { type Instant, NEVER } from '../time.ts'
import { EventQueue } from './eventQueue.ts'

/**
 * The order of entries within one instant: cluster and network events, arriving messages, application calls, processes,
 * and last the callers that wait for those processes.
 */
export const RANK_WORLD = 0
export const RANK_NETWORK = 1
export const RANK_CALLS = 2
export const RANK_PROCESS = 3
export const RANK_CALLER = 4
export type Rank =
  | typeof RANK_WORLD
  | typeof RANK_NETWORK
  | typeof RANK_CALLS
  | typeof RANK_PROCESS
  | typeof RANK_CALLER

/** Handles one queue entry. `cause` is the event of the trace that scheduled it. */
export type Handler = (a: number, b: number, cause: number) => void

/**
 * done: no entries are left before the end of the run.
 * more: the budget is used up, so call again.
 * jammed: there are too many entries at one instant.
 */
export type EngineProgress = 'done' | 'more' | 'jammed'

export class Engine {
  now = 0 as Instant
  /** Called when the time of `wakeBy` has come. */
  onWake: () => void = () => {}
  private wakesAt = NEVER
  private readonly queue = new EventQueue()
  private readonly handlers: Handler[] = []
  private entriesAtThisInstant = 0
  private stopped = false

  constructor(
    public until: Instant,
    private readonly maxEntriesPerInstant: number,
  ) {}

  /** Registers a handler for a new kind of entry and returns the number of that kind. */
  on(handler: Handler): number {
    return this.handlers.push(handler) - 1
  }

  /**
   * Schedules an entry. Scheduling in the past is a bug. An entry at NEVER is ignored.
   * `key` orders the entries of one rank.
   */
  schedule(at: Instant, rank: Rank, kind: number, a: number, b: number, cause: number, key = 0): void {
    if (at < NEVER) this.queue.push(at, rank, key, kind, a, b, cause)
  }

  /**
   * Schedules `onWake` for `at`, after the RANK_PROCESS entries of that instant, unless an earlier wakeup is pending. It
   * bypasses the queue, because most poll timeouts never expire.
   */
  wakeBy(at: Instant): void {
    if (at < this.wakesAt) this.wakesAt = at
  }

  continueTo(until: Instant): void {
    this.until = until
    this.stopped = false
  }

  /** Stops the loop before the next entry. */
  stop(): void {
    this.stopped = true
  }

  /** Handles up to `budget` entries. */
  advance(budget: number): EngineProgress {
    const { queue, handlers } = this
    for (let left = budget; left > 0; left--) {
      const next = queue.next()
      const wakes = this.wakesAt < next || (this.wakesAt === next && queue.nextRank() > RANK_PROCESS)
      const at = wakes ? this.wakesAt : next
      if (this.stopped || at > this.until || at === NEVER) return 'done'
      if (at > this.now) this.entriesAtThisInstant = 0
      this.now = at as Instant
      if (++this.entriesAtThisInstant > this.maxEntriesPerInstant) return 'jammed'
      if (wakes) {
        this.wakesAt = NEVER
        this.onWake()
      } else {
        queue.take()
        handlers[queue.kind](queue.a, queue.b, queue.cause)
      }
    }
    return 'more'
  }
}
