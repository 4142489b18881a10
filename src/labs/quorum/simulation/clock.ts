// One clock for all nodes: what happens to them, parked fetches, nodes that wake, messages that arrive, each of one instant in this order.
// A general queue would do; here each kind lies in what costs it least, since a steady run is made of little else.
//
//   happenings   few, known from the start: the general queue
//   parks        every Fetch is parked equally long: first in, first out
//   wakes        one a node, moved at every step: the nodes themselves, and a bound below which nobody wakes
//   arrivals     a heap of (instant, order of sending) in one number

import { assert } from '../../../core/assert.ts'
import type { Handler, Progress } from '../../../core/engine/engine.ts'
import { EventQueue } from '../../../core/engine/eventQueue.ts'
import type { Instant } from '../../../core/time.ts'
import { ABSENT, UNSET } from './codes.ts'
import type { Message } from './messages.ts'

const NEVER = Number.POSITIVE_INFINITY

/** Messages a run may send, and the last instant it may reach: their product is a whole number that a double holds exactly. */
const MAX_MESSAGES = 0x400_0000
const MAX_TIME = 0x800_0000
const KEY_TO_TIME = 1 / MAX_MESSAGES

/** A node as far as its clock knows it. */
export type ScheduledNode = {
  readonly index: number
  readonly role: number
  readonly pausedUntil: number
  readonly wakesAt: number
}

/** Its process runs and does not stand still. */
const isRunning = ({ role, pausedUntil }: ScheduledNode): boolean => role !== ABSENT && pausedUntil === UNSET

/** Who handles what is due; nodes by their index. */
export type Handlers = {
  readonly endPark: (node: number, message: Message) => void
  readonly wake: (node: number) => void
  readonly arrive: (message: Message) => void
}

export class Clock {
  now = 0 as Instant
  private atThisInstant = 0
  private stopped = false

  private readonly events = new EventQueue()
  private readonly eventHandlers: Handler[] = []

  private fetchDeadlines = new Float64Array(64)
  private fetchNodes = new Uint8Array(64)
  private fetchMessages: Message[] = []
  private fetchHead = 0
  private fetchCount = 0

  private nodes: readonly ScheduledNode[] = []
  private earliestWake = NEVER

  private keys = new Float64Array(64)
  private readonly messages: Message[] = []
  private size = 0
  private sendCount = 0

  constructor(
    private readonly until: Instant,
    private readonly maxEntriesPerInstant: number,
    private readonly handlers: Handlers,
  ) {
    assert(until < MAX_TIME, 'a run ends within 37 hours')
  }

  /** The nodes that it wakes, in the order of their ids. */
  setNodes(nodes: readonly ScheduledNode[]): void {
    this.nodes = nodes
  }

  /** No further entry is taken. */
  stop(): void {
    this.stopped = true
  }

  /** Gives a kind of happening its handler, and the kind its number. */
  registerEvent(handler: Handler): number {
    return this.eventHandlers.push(handler) - 1
  }

  scheduleEvent(at: Instant, kind: number, a: number, b: number): void {
    if (at <= this.until) this.events.push(at, 0, 0, kind, a, b, -1)
  }

  /** The end of a parked Fetch of a node. Ends come in the order in which they are asked for. */
  scheduleFetchExpiry(at: number, node: number, message: Message): void {
    if (this.fetchCount === this.fetchDeadlines.length) this.growFetchQueue()
    const slot = (this.fetchHead + this.fetchCount++) & (this.fetchDeadlines.length - 1)
    this.fetchDeadlines[slot] = at
    this.fetchNodes[slot] = node
    this.fetchMessages[slot] = message
  }

  /** A node's wait has become another. */
  scheduleWake(node: ScheduledNode): void {
    if (node.wakesAt < this.earliestWake) this.earliestWake = node.wakesAt
  }

  /** A message arrives. Those of one instant arrive in the order in which they were sent. */
  scheduleArrival(at: number, message: Message): void {
    if (at > this.until) return
    if (this.size === this.keys.length) this.growArrivals()
    const key = at * MAX_MESSAGES + this.sendCount++
    const { keys, messages } = this
    let i = this.size++
    while (i > 0) {
      const parent = (i - 1) >> 1
      const other = keys[parent] as number
      if (other < key) break
      keys[i] = other
      messages[i] = messages[parent] as Message
      i = parent
    }
    keys[i] = key
    messages[i] = message
  }

  /** Takes up to `budget` entries. */
  advance(budget: number): Progress {
    const { handlers, events } = this
    for (let left = budget; left > 0; left--) {
      if (this.stopped) return 'done'
      const arrival = this.size > 0 ? Math.floor((this.keys[0] as number) * KEY_TO_TIME) : NEVER
      const wake = this.earliestWake
      const park = this.fetchCount > 0 ? (this.fetchDeadlines[this.fetchHead] as number) : NEVER
      const happening = events.next()
      const at = Math.min(arrival, wake, park, happening)
      if (at > this.until || at === NEVER) return 'done'
      if (happening === at) {
        if (!this.moveTo(at)) return 'jammed'
        events.take()
        ;(this.eventHandlers[events.kind] as Handler)(events.a, events.b, -1)
      } else if (park === at) {
        if (!this.moveTo(at)) return 'jammed'
        const slot = this.fetchHead
        this.fetchHead = (slot + 1) & (this.fetchDeadlines.length - 1)
        this.fetchCount--
        handlers.endPark(this.fetchNodes[slot] as number, this.fetchMessages[slot] as Message)
      } else if (wake === at) {
        const node = this.dueAt(at)
        if (node === undefined) continue
        if (!this.moveTo(at)) return 'jammed'
        handlers.wake(node.index)
      } else {
        if (!this.moveTo(at)) return 'jammed'
        handlers.arrive(this.takeArrival())
      }
    }
    return 'more'
  }

  /** The clock stands at an instant; false where that holds too much. */
  private moveTo(at: number): boolean {
    if (at > this.now) {
      this.atThisInstant = 0
      // A small whole number, which costs nothing to hand on.
      this.now = (at | 0) as Instant
    }
    return ++this.atThisInstant <= this.maxEntriesPerInstant
  }

  /** The first node whose wait is over, and the bound for all others. */
  private dueAt(at: number): ScheduledNode | undefined {
    let due: ScheduledNode | undefined
    let earliest = NEVER
    for (const node of this.nodes) {
      if (!isRunning(node)) continue
      if (due === undefined && node.wakesAt <= at) due = node
      else if (node.wakesAt < earliest) earliest = node.wakesAt
    }
    this.earliestWake = Math.max(earliest, this.now)
    return due
  }

  private takeArrival(): Message {
    const { keys, messages } = this
    const taken = messages[0] as Message
    const size = --this.size
    const key = keys[size] as number
    const message = messages[size] as Message
    let i = 0
    for (;;) {
      let child = 2 * i + 1
      if (child >= size) break
      let least = keys[child] as number
      if (child + 1 < size && (keys[child + 1] as number) < least) least = keys[++child] as number
      if (key < least) break
      keys[i] = least
      messages[i] = messages[child] as Message
      i = child
    }
    keys[i] = key
    messages[i] = message
    return taken
  }

  private growArrivals(): void {
    const keys = new Float64Array(2 * this.keys.length)
    keys.set(this.keys)
    this.keys = keys
  }

  /** Twice the room, the first park in the first place. */
  private growFetchQueue(): void {
    const { fetchDeadlines, fetchNodes, fetchMessages, fetchHead } = this
    const length = fetchDeadlines.length
    this.fetchDeadlines = new Float64Array(2 * length)
    this.fetchNodes = new Uint8Array(2 * length)
    this.fetchMessages = []
    for (let n = 0; n < length; n++) {
      const from = (fetchHead + n) & (length - 1)
      this.fetchDeadlines[n] = fetchDeadlines[from] as number
      this.fetchNodes[n] = fetchNodes[from] as number
      this.fetchMessages[n] = fetchMessages[from] as Message
    }
    this.fetchHead = 0
  }
}
