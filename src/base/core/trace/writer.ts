// Writes the trace during a run. Each run has its own writer. The current page is reused between runs, because
// allocating a new one would take longer than a short run.

import { FNV_START, fnvBytes, fnvText } from '../fnv.ts'
import { memoize, withOwnResults } from '../memoize.ts'
import {
  CHUNK_SIZE,
  type Chunk,
  type EventIndex,
  type RunEndReason,
  SLOT_MASK,
  type Subject,
  type Trace,
} from './trace.ts'
import { words } from './words.ts'

/** A chunk that is being written. Its columns are packed into 2 arrays, so writing an event does not have to look up 7. */
class Page {
  /** at, cause, armedBy, fieldsFrom. */
  readonly longs: Int32Array
  /** subject, kind, rule. */
  readonly shorts: Uint16Array

  /** The arrays share a buffer, because each buffer is slow to allocate. */
  constructor(private readonly eventCount: number = CHUNK_SIZE) {
    const buffer = new ArrayBuffer((4 * 4 + 3 * 2) * eventCount)
    this.longs = new Int32Array(buffer, 0, 4 * eventCount)
    this.shorts = new Uint16Array(buffer, this.longs.byteLength)
  }

  /** Copies as many events as both pages have. */
  copyTo(copy: Page): Page {
    const eventCount = Math.min(this.eventCount, copy.eventCount)
    for (let n = 0; n < 4; n++) copy.longs.set(this.long(n, eventCount), n * copy.eventCount)
    for (let n = 0; n < 3; n++) copy.shorts.set(this.short(n, eventCount), n * copy.eventCount)
    return copy
  }

  chunk(): Chunk {
    return {
      at: this.long(0),
      cause: this.long(1),
      armedBy: this.long(2),
      fieldsFrom: this.long(3),
      subject: this.short(0),
      kind: this.short(1),
      rule: this.short(2),
    }
  }

  private long(column: number, eventCount = this.eventCount): Int32Array {
    return this.longs.subarray(column * this.eventCount, column * this.eventCount + eventCount)
  }

  private short(column: number, eventCount = this.eventCount): Uint16Array {
    return this.shorts.subarray(column * this.eventCount, column * this.eventCount + eventCount)
  }
}

let sparePage: Page | undefined
let sparePool: Float64Array | undefined

const bytes = (view: ArrayBufferView): Uint8Array => new Uint8Array(view.buffer, view.byteOffset, view.byteLength)

export class TraceWriter {
  eventCount = 0
  private fields = 0
  private page = sparePage ?? new Page()
  private longs = this.page.longs
  private shorts = this.page.shorts
  private pool = sparePool ?? new Float64Array(CHUNK_SIZE)
  private readonly pages: Page[] = []
  private readonly pools: Float64Array[] = []

  /**
   * @param lab the lab that produces the events
   * @param limit the event limit of the trace
   * @param full called once when the limit is exceeded; a few more events may follow
   */
  constructor(
    private readonly lab: string,
    readonly subjects: readonly Subject[],
    public limit = Number.POSITIVE_INFINITY,
    private readonly full: () => void = () => undefined,
  ) {
    sparePage = undefined
    sparePool = undefined
  }

  /** Starts an event and returns its index. Write its fields next. `cause` and `armedBy` are -1 for none. */
  startEvent(
    at: number,
    subject: number,
    kind: number,
    rule: number,
    cause: EventIndex,
    armedBy: EventIndex,
  ): EventIndex {
    const event = this.eventCount++
    const slot = event & SLOT_MASK
    if (slot === 0 && event > 0) this.startNewPage()
    const { longs, shorts } = this
    longs[slot] = at
    longs[slot + CHUNK_SIZE] = cause
    longs[slot + 2 * CHUNK_SIZE] = armedBy
    longs[slot + 3 * CHUNK_SIZE] = this.fields
    shorts[slot] = subject
    shorts[slot + CHUNK_SIZE] = kind
    shorts[slot + 2 * CHUNK_SIZE] = rule
    if (event === this.limit) this.full()
    return event
  }

  /** Writes an event and its first 3 fields in one call. Meant for events that occur millions of times in a run. */
  startEventWithThreeFields(
    at: number,
    subject: number,
    kind: number,
    rule: number,
    cause: EventIndex,
    armedBy: EventIndex,
    a: number,
    b: number,
    c: number,
  ): EventIndex {
    const event = this.startEvent(at, subject, kind, rule, cause, armedBy)
    this.threeFields(a, b, c)
    return event
  }

  /** Lowers the limit, so that the next event exceeds it. */
  reachLimit(): void {
    this.limit = this.eventCount
  }

  private startNewPage(): void {
    this.pages.push(this.page)
    this.writeTo(new Page())
  }

  private writeTo(page: Page): void {
    this.page = page
    this.longs = page.longs
    this.shorts = page.shorts
  }

  /** Appends a field to the current event. Fields must be written in the order that the event kind declares. */
  field(value: number): void {
    const field = this.fields++
    const slot = field & SLOT_MASK
    if (slot === 0 && field > 0) this.startNewPool()
    this.pool[slot] = value
  }

  private startNewPool(): void {
    this.pools.push(this.pool)
    this.pool = new Float64Array(CHUNK_SIZE)
  }

  /** Appends 2 fields in one call. */
  twoFields(a: number, b: number): void {
    const slot = this.fields & SLOT_MASK
    if (slot === 0 || slot + 2 > CHUNK_SIZE) {
      this.field(a)
      this.field(b)
      return
    }
    const { pool } = this
    pool[slot] = a
    pool[slot + 1] = b
    this.fields += 2
  }

  /** Appends 3 fields in one call. Meant for events that occur millions of times in a run. */
  threeFields(a: number, b: number, c: number): void {
    const slot = this.fields & SLOT_MASK
    if (slot === 0 || slot + 3 > CHUNK_SIZE) {
      this.field(a)
      this.field(b)
      this.field(c)
      return
    }
    const { pool } = this
    pool[slot] = a
    pool[slot + 1] = b
    pool[slot + 2] = c
    this.fields += 3
  }

  /** Returns the finished trace. Only `resume` can follow. */
  finish(until: number, ended: RunEndReason): Trace {
    const { eventCount, fields, subjects, pages, pools } = this
    sparePage = this.page
    sparePool = this.pool
    this.page = sparePage.copyTo(new Page(eventCount - pages.length * CHUNK_SIZE))
    this.pool = sparePool.slice(0, fields - pools.length * CHUNK_SIZE)
    const chunks = [...pages, this.page].map((page) => page.chunk())
    const pool = [...pools, this.pool]
    const trace: Omit<Trace, 'digest'> = { lab: this.lab, eventCount, chunks, pool, fields, subjects, until, ended }
    return Object.defineProperty(withOwnResults(trace), 'digest', lazyDigest) as Trace
  }

  /** Goes on after `finish`. The trace that it returned does not change. */
  resume(): void {
    const written = this.pool
    this.writeTo(this.page.copyTo(sparePage ?? new Page()))
    this.pool = sparePool ?? new Float64Array(CHUNK_SIZE)
    this.pool.set(written)
    sparePage = undefined
    sparePool = undefined
  }
}

const knownDigestOf = memoize(digestOf)

/**
 * Hashing takes about as long as simulating, and a run for measures needs no digest. The property is enumerable, so a
 * copy or a message has its value. All traces share the getter, because V8 reads objects with their own getters slowly.
 */
const lazyDigest = {
  enumerable: true,
  get(this: Trace): number {
    return knownDigestOf(this)
  },
}

/** The words that every digest covers. Later ones are left out, so that appending a word changes no digest. */
const digestedWords = words.slice(0, words.indexOf('bootstrap') + 1)

/** FNV-1a 32 over every column of every chunk, then the pool, then the words. Typed arrays are little-endian wherever browsers run. */
function digestOf({ chunks, pool }: Trace): number {
  let hash = FNV_START
  for (const chunk of chunks) for (const column of Object.values(chunk)) hash = fnvBytes(hash, bytes(column))
  for (const part of pool) hash = fnvBytes(hash, bytes(part))
  for (const text of digestedWords) hash = fnvText(hash, text)
  return hash
}
