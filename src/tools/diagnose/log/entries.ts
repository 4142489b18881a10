// Keeps when the lines of a message were logged, in bounded memory.
//
// The first 128 lines of a message each have an entry. With more, the time is cut into periods of equal length, and
// the lines of a period share an entry. It has their number and their first and last time, and otherwise describes the
// line whose timer started first. Whenever there are too many periods, their length doubles. So 1,000,000 lines within
// an hour give about 100 entries of 33 s each, with the exact count and the exact start and end.

import { type ClockKind, offsetsTo, type Stamp } from './clock.ts'
import type { Log, TimedEntry } from './log.ts'
import type { StatedNumbers } from './stated.ts'

const MAX_ENTRIES = 128

type Entry = {
  -readonly [key in Exclude<keyof TimedEntry, keyof StatedNumbers | 'id' | 'instance'>]: TimedEntry[key]
} & {
  stated: StatedNumbers
  /** What tells the client from others: its container and its ID. The result has a number in its place. */
  clientName: string
}

const startOf = ({ at, stated }: Entry): number => at - (stated.length ?? 0)

function mergeInto(entry: Entry, other: Entry): void {
  const isSameNode = entry.stated.node === other.stated.node
  if (startOf(other) < startOf(entry)) {
    const { line, at, stated, clientName } = other
    Object.assign(entry, { line, at, stated, clientName })
  }
  if (!isSameNode) entry.stated = { ...entry.stated, node: undefined }
  if (other.earliest.at < entry.earliest.at) entry.earliest = other.earliest
  entry.latestAt = Math.max(entry.latestAt, other.latestAt)
  entry.firstLine = Math.min(entry.firstLine, other.firstLine)
  entry.lastLine = Math.max(entry.lastLine, other.lastLine)
  entry.count += other.count
}

/** The entries of a message on one clock. */
class Periods {
  /** Keyed by the order of insertion until time is cut into periods, and then by the period. */
  entries = new Map<number, Entry>()
  private length = 0

  /** The periods start at `origin`, so that they do not depend on the time of day. */
  constructor(private readonly origin: number) {}

  add(entry: Entry): void {
    this.put(entry)
    while (this.entries.size > MAX_ENTRIES) {
      const all = [...this.entries.values()]
      this.entries = new Map()
      this.length = 2 * this.length || 1
      for (const each of all) this.put(each)
    }
  }

  private put(entry: Entry): void {
    const key = this.length === 0 ? this.entries.size : Math.floor((entry.at - this.origin) / this.length)
    const known = this.entries.get(key)
    if (known) mergeInto(known, entry)
    else this.entries.set(key, entry)
  }
}

/** The lines of one message. */
export class Entries {
  readonly byClock = new Map<ClockKind, Periods>()

  add(line: number, stamp: Stamp | undefined, stated: StatedNumbers, clientName: string): void {
    const { byClock } = this
    if (!stamp) return
    const { kind, at } = stamp
    const periods = byClock.get(kind) ?? new Periods(at)
    byClock.set(kind, periods)
    periods.add({
      line,
      at,
      stated,
      clientName,
      count: 1,
      earliest: { line, at },
      latestAt: at,
      firstLine: line,
      lastLine: line,
    })
  }

  /** Returns the earliest and the latest time of each entry. */
  ends(): Stamp[] {
    const stamps: Stamp[] = []
    for (const [kind, { entries }] of this.byClock)
      for (const { earliest, latestAt } of entries.values())
        stamps.push({ kind, at: earliest.at }, { kind, at: latestAt })
    return stamps
  }
}

/** Puts the lines of all messages on the clock that has the most timers, or else the most entries. */
export function timedPartOf(
  messages: readonly { readonly message: { readonly id: string }; readonly entries: Entries }[],
  zone: number | undefined,
): Pick<Log, 'clock' | 'entries'> & { timeOf(stamp: Stamp | undefined): number | undefined } {
  const all = messages
    .flatMap(({ message: { id }, entries }) =>
      [...entries.byClock].flatMap(([kind, own]) =>
        Array.from(own.entries.values(), (each) => ({ id, kind, ...each })),
      ),
    )
    .sort((a, b) => a.line - b.line)
  const weightOf = (kind: ClockKind): number => {
    const onClock = all.filter((entry) => entry.kind === kind)
    const timerCount = onClock.filter(({ stated }) => stated.length).length
    const otherCount = onClock.length - timerCount
    // One entry with a timer outweighs all entries without one.
    return timerCount * all.length + otherCount
  }
  const [main] = [...new Set(all.map(({ kind }) => kind))].sort((a, b) => weightOf(b) - weightOf(a))
  const offsets = offsetsTo(main, all)
  const clientNames = [...new Set(all.map(({ clientName }) => clientName))]
  const entries = all.flatMap(({ kind, stated, clientName, at, earliest, latestAt, ...rest }): TimedEntry[] => {
    const by = offsets.get(kind)
    if (by === undefined) return []
    const instance = clientNames.indexOf(clientName)
    return [
      {
        ...rest,
        ...stated,
        instance,
        at: at + by,
        earliest: { ...earliest, at: earliest.at + by },
        latestAt: latestAt + by,
      },
    ]
  })
  const timeOf = (stamp: Stamp | undefined): number | undefined => {
    const by = stamp && offsets.get(stamp.kind)
    return stamp && by !== undefined ? stamp.at + by : undefined
  }
  const clock = main && { hasDates: main !== 'counted', zone: main === 'zoned' ? zone : undefined }
  return { clock, entries, timeOf }
}
