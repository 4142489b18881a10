// The event queue, ordered by time, then rank, then key, then insertion order. Most entries are due within a few ms.
// They wait in a short sorted list, and the others in a binary heap. Both hold slots, which are indexes into columns.
// These are plain arrays, because typed ones are slow to allocate. It is not specific to Kafka.

const SEQUENCES = 0x1_0000_0000
const KEYS = 0x2_0000
/** The limits of the sorted list. They do not affect the order. */
const NEAR_MS = 50
const MAX_NEAR = 16

export class EventQueue {
  size = 0
  /** The fields of the entry most recently removed by `take`. */
  at = 0
  kind = 0
  a = 0
  b = 0
  cause = -1

  private sequence = 0
  /** The slot of the next entry. */
  private first = 0
  /** The earliest is last. */
  private readonly near: number[] = []
  private readonly heap: number[] = []
  private readonly free: number[] = []
  private readonly times: number[] = []
  private readonly ranks: number[] = []
  private readonly kinds: number[] = []
  private readonly as: number[] = []
  private readonly bs: number[] = []
  private readonly causes: number[] = []

  /**
   * @param at the time in ms
   * @param rank the order within an instant, 0 to 15, lowest first
   * @param key the order within a rank, 0 to 131,071
   * @param kind, a, b, cause the payload as 32-bit integers, available after `take`
   */
  push(at: number, rank: number, key: number, kind: number, a: number, b: number, cause: number): void {
    const slot = this.free.pop() ?? this.size
    this.kinds[slot] = kind
    this.as[slot] = a | 0
    this.bs[slot] = b | 0
    this.causes[slot] = cause | 0
    this.times[slot] = at
    this.ranks[slot] = (rank * KEYS + key) * SEQUENCES + this.sequence++
    if (this.size++ === 0 || this.isBefore(slot, this.first)) this.first = slot
    if (at - this.at <= NEAR_MS && this.near.length < MAX_NEAR) this.addNear(slot)
    else this.addToHeap(slot)
  }

  /** The time of the next entry, or Infinity if the queue is empty. */
  next(): number {
    return this.size > 0 ? this.times[this.first] : Number.POSITIVE_INFINITY
  }

  nextRank(): number {
    return Math.floor(this.ranks[this.first] / (KEYS * SEQUENCES))
  }

  /** Removes the next entry and stores it in `at`, `kind`, `a`, `b` and `cause`. The queue must not be empty. */
  take(): void {
    const { first: slot, near, heap } = this
    this.at = this.times[slot]
    this.kind = this.kinds[slot]
    this.a = this.as[slot]
    this.b = this.bs[slot]
    this.cause = this.causes[slot]
    this.free.push(slot)
    if (heap.length > 0 && heap[0] === slot) this.removeRoot()
    else near.pop()
    if (--this.size === 0) return
    this.first = near.length > 0 ? near[near.length - 1] : heap[0]
    if (heap.length > 0 && this.isBefore(heap[0], this.first)) this.first = heap[0]
  }

  private addNear(slot: number): void {
    const { near } = this
    let i = near.length
    for (; i > 0 && this.isBefore(near[i - 1], slot); i--) near[i] = near[i - 1]
    near[i] = slot
  }

  private addToHeap(slot: number): void {
    const { heap } = this
    let i = heap.length
    for (; i > 0 && this.isBefore(slot, heap[(i - 1) >> 1]); i = (i - 1) >> 1) heap[i] = heap[(i - 1) >> 1]
    heap[i] = slot
  }

  private removeRoot(): void {
    const { heap } = this
    const last = heap.pop() as number
    if (heap.length === 0) return
    let i = 0
    for (let child = 1; child < heap.length; child = 2 * i + 1) {
      if (child + 1 < heap.length && this.isBefore(heap[child + 1], heap[child])) child++
      if (this.isBefore(last, heap[child])) break
      heap[i] = heap[child]
      i = child
    }
    heap[i] = last
  }

  private isBefore(slot: number, other: number): boolean {
    const { times, ranks } = this
    return times[slot] < times[other] || (times[slot] === times[other] && ranks[slot] < ranks[other])
  }
}
