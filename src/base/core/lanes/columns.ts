// Growable columns for building tracks, one set per track. Adding an entry allocates no object.

import type { EventIndex } from '../trace/trace.ts'
import { type Label, type LabelSource, toLabel } from './label.ts'
import { type Mark, type Tone, type Track, tones } from './lane.ts'

const INITIAL_CAPACITY = 8
const GROWN_CAPACITY = 128

/** A label is stored as the 16-bit index of its entry in the lane. */
const MAX_LABELS = 0xffff

const toneNumbers = new Map<Tone, number>(tones.map((tone, number) => [tone, number]))
const toneNumber = (tone: Tone): number => toneNumbers.get(tone) as number

type Column = Float64Array | Uint8Array | Uint16Array | Int32Array

/** The distinct labels of a lane. */
export class Labels {
  readonly all: Label[] = []
  private readonly byText = new Map<string, number>()
  /** By name and then by details, so that a look-up does not have to join the usual single detail with its name. */
  private readonly byName = new Map<string, Map<string, number>>()

  /**
   * Returns the index of a label. When the table is full, new labels get the last index. The tooltip still describes the
   * correct event.
   */
  of(label: LabelSource): number {
    if (typeof label === 'string') return this.indexIn(this.byText, label, label)
    const { name, details } = label
    if (details.length === 0) return this.indexIn(this.byText, name, label)

    let byDetails = this.byName.get(name)
    if (!byDetails) {
      byDetails = new Map()
      this.byName.set(name, byDetails)
    }
    return this.indexIn(byDetails, details.length === 1 ? details[0] : details.join('\n'), label)
  }

  private indexIn(indexes: Map<string, number>, key: string, label: LabelSource): number {
    const known = indexes.get(key)
    if (known !== undefined) return known
    const index = this.all.length === MAX_LABELS ? MAX_LABELS - 1 : this.all.push(toLabel(label)) - 1
    indexes.set(key, index)
    return index
  }
}

type Columns = Pick<Track, 'from' | 'to' | 'event' | 'label' | 'tone'>

/** Most tracks are short, and V8 allocates a typed array of up to 64 bytes much faster than a buffer. */
const shortColumns = (n: number): Columns => ({
  from: new Float64Array(n),
  to: new Float64Array(n),
  event: new Int32Array(n),
  label: new Uint16Array(n),
  tone: new Uint8Array(n),
})

const NO_COLUMNS = shortColumns(0)

/**
 * Copies the first `length` entries into columns for `n` entries. They share a buffer, because each buffer adds to the
 * time of a transfer. Wide columns come first, for alignment.
 */
function copyColumns(old: Columns, length: number, n: number): Columns {
  const buffer = new ArrayBuffer(23 * n)
  const from = new Float64Array(buffer, 0, n)
  const to = new Float64Array(buffer, 8 * n, n)
  const event = new Int32Array(buffer, 16 * n, n)
  const label = new Uint16Array(buffer, 20 * n, n)
  const tone = new Uint8Array(buffer, 22 * n, n)
  for (let i = 0; i < length; i++) {
    from[i] = old.from[i]
    to[i] = old.to[i]
    event[i] = old.event[i]
    label[i] = old.label[i]
    tone[i] = old.tone[i]
  }
  return { from, to, event, label, tone }
}

export class TrackColumns {
  length = 0
  private columns = NO_COLUMNS
  private sorted = true

  constructor(
    readonly mark: Mark,
    readonly labels: Labels,
    readonly traits: Pick<Track, 'refers'> = {},
  ) {}

  /**
   * Adds an entry and returns its index. The index can be used to change the entry until the next `dropLast`.
   */
  push(from: number, to: number, tone: Tone, label: LabelSource, event: EventIndex): number {
    const i = this.length
    if (i === this.columns.from.length) this.grow()
    if (i > 0 && from < this.columns.from[i - 1]) this.sorted = false
    this.columns.from[i] = from
    this.columns.to[i] = to
    this.columns.tone[i] = toneNumber(tone)
    this.columns.label[i] = this.labels.of(label)
    this.columns.event[i] = event
    return this.length++
  }

  startOf(i: number): number {
    return this.columns.from[i]
  }

  endOf(i: number): number {
    return this.columns.to[i]
  }

  labelOf(i: number): Label {
    return this.labels.all[this.columns.label[i] as number]
  }

  setEnd(i: number, to: number): void {
    this.columns.to[i] = to
  }

  /** Sets the end of an entry to `to` if that is earlier than its current end. */
  shortenTo(i: number, to: number): void {
    if (to < this.columns.to[i]) this.columns.to[i] = to
  }

  /** Removes the most recently added entry. */
  dropLast(): void {
    this.length--
  }

  /**
   * Returns the track, sorted by `from` and clipped to the end of the run. Entries that start later, such as a late
   * response, are dropped.
   */
  finish(until: number): Track {
    if (!this.sorted) this.sort()
    let n = this.length
    while (n > 0 && this.columns.from[n - 1] > until) n--
    const columns = copyColumns(this.columns, n, n)
    for (let i = 0; i < n; i++) if (columns.to[i] > until) columns.to[i] = until
    return { mark: this.mark, ...columns, ...this.traits }
  }

  private sort(): void {
    const { columns, length } = this
    const { from } = columns
    const order = Uint32Array.from({ length }, (_, i) => i).sort((a, b) => from[a] - from[b] || a - b)
    const arranged = <T extends Column>(column: T): T => {
      const old = column.slice(0, length)
      for (let i = 0; i < length; i++) column[i] = old[order[i] as number]
      return column
    }
    for (const column of Object.values(columns)) arranged(column)
    this.sorted = true
  }

  private grow(): void {
    const { length } = this
    const n = length === 0 ? INITIAL_CAPACITY : Math.max(2 * length, GROWN_CAPACITY)
    this.columns = length === 0 ? shortColumns(n) : copyColumns(this.columns, length, n)
  }
}

/** Finishes and returns the tracks that are not empty. */
export const finishTracks = (tracks: readonly TrackColumns[], until: number): Track[] =>
  tracks.filter((track) => track.length > 0).map((track) => track.finish(until))
