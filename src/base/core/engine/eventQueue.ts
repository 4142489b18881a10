// The event queue: a binary heap ordered by time, then rank, then key, then insertion order. Entries are stored in
// columns, with the payload of each in a reusable slot. These are plain arrays, because typed ones are slow to allocate.
// It is not specific to Kafka.

const SEQUENCES = 0x1_0000_0000
const KEYS = 0x2_0000

export class EventQueue {
  size = 0
  /** The fields of the entry most recently removed by `take`. */
  at = 0
  kind = 0
  a = 0
  b = 0
  cause = -1

  private sequence = 0
  private readonly times: number[] = []
  private readonly ranks: number[] = []
  private readonly slots: number[] = []
  private readonly free: number[] = []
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
    this.siftUp(this.size++, at, (rank * KEYS + key) * SEQUENCES + this.sequence++, slot)
  }

  /** The time of the next entry, or Infinity if the queue is empty. */
  next(): number {
    return this.size > 0 ? (this.times[0] as number) : Number.POSITIVE_INFINITY
  }

  nextRank(): number {
    return Math.floor(this.ranks[0] / (KEYS * SEQUENCES))
  }

  /** Removes the next entry and stores it in `at`, `kind`, `a`, `b` and `cause`. The queue must not be empty. */
  take(): void {
    const slot = this.slots[0] as number
    this.at = this.times[0] as number
    this.kind = this.kinds[slot] as number
    this.a = this.as[slot] as number
    this.b = this.bs[slot] as number
    this.cause = this.causes[slot] as number
    this.free.push(slot)
    const last = --this.size
    if (last > 0) this.siftDown(this.times[last] as number, this.ranks[last] as number, this.slots[last] as number)
  }

  private siftUp(from: number, at: number, rank: number, slot: number): void {
    const { times, ranks, slots } = this
    let i = from
    while (i > 0) {
      const parent = (i - 1) >> 1
      const t = times[parent] as number
      if (t < at || (t === at && (ranks[parent] as number) < rank)) break
      times[i] = t
      ranks[i] = ranks[parent] as number
      slots[i] = slots[parent] as number
      i = parent
    }
    times[i] = at
    ranks[i] = rank
    slots[i] = slot
  }

  private siftDown(at: number, rank: number, slot: number): void {
    const { times, ranks, slots, size } = this
    let i = 0
    for (;;) {
      let child = 2 * i + 1
      if (child >= size) break
      const right = child + 1
      if (right < size && this.isBefore(right, child)) child = right
      const t = times[child] as number
      if (at < t || (at === t && rank < (ranks[child] as number))) break
      times[i] = t
      ranks[i] = ranks[child] as number
      slots[i] = slots[child] as number
      i = child
    }
    times[i] = at
    ranks[i] = rank
    slots[i] = slot
  }

  private isBefore(i: number, j: number): boolean {
    const { times, ranks } = this
    const ti = times[i] as number
    const tj = times[j] as number
    return ti < tj || (ti === tj && (ranks[i] as number) < (ranks[j] as number))
  }
}
