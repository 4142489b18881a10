// A log on its own clock: a lane for each kind of message. Nothing here is simulated or taken from a default.
//
// "09:16:12.402 Expiring 14 record(s) for orders-3:120001 ms has passed" is a timer from 09:14:12.401 to 09:16:12.402.
// A line without an expiry or without a duration is a mark at its timestamp, and marks that are too close to tell apart
// are a band. Each line is in exactly 1 timer, mark or band.

import { DAY_MS, MONTHS } from '../log/clock.ts'
import type { Log, LogClock, Occurrence, TimedEntry } from '../log/log.ts'
import { captionOf, laneNameOf } from './labels.ts'

/** Times are in ms on the log's clock, and lines count from 1. */
export type LogTimer = {
  readonly line: number
  readonly from: number
  readonly to: number
  /** `from` is when a request was sent. Its timer can have started earlier. */
  readonly isSinceSend?: true
}
export type LogMark = { readonly line: number; readonly at: number }
/** `line` is the earliest of its `count` lines. */
export type LogBand = LogTimer & { readonly count: number }

/** Each list is in the order of time. */
export type LogLane = {
  /** The id of the message. */
  readonly id: string
  readonly name: string
  readonly lines: { readonly first: number; readonly last: number }
  /** The number of lines that are drawn. */
  readonly count: number
  /** Such as "120 s, 14 records fail" or "41 lines". */
  readonly caption: string
  /** Its timers are those of the operating system. */
  readonly isKernel: boolean
  readonly timers: readonly LogTimer[]
  readonly marks: readonly LogMark[]
  readonly bands: readonly LogBand[]
}

export type LogTimeline = LogClock & {
  /** The first and the last time that is drawn. They can be equal. */
  readonly from: number
  readonly to: number
  /** The most important kinds of messages, in the order in which they were first logged. */
  readonly lanes: readonly LogLane[]
  /** The number of further kinds with a time. */
  readonly omitted: number
  /** The number of messages without a timestamp, or with one that cannot be compared with the others. */
  readonly untimed: number
}

const MAX_LANES = 8
/** Further expiries of a lane are drawn as marks at their ends. */
const MAX_TIMERS = 40
/** Marks are dense if they are closer than this fraction of the picture's width, which is about 1 mark. */
const DENSE = 1 / 120
const MIN_BAND = 3

const startOf = ({ at, length = 0 }: TimedEntry): number => at - length
const countOf = (all: readonly { readonly count: number }[]): number => all.reduce((sum, { count }) => sum + count, 0)
const earliestOf = (entries: readonly TimedEntry[]): number => Math.min(...entries.map(({ earliest }) => earliest.at))

/** Errors are first, then timers, and messages that also occur without a problem are last. */
function rankOf(own: readonly Occurrence[], entries: readonly TimedEntry[]): number {
  if (own.every(({ message }) => message.isMinor)) return 4
  return (own.some(({ isError }) => isError) ? 0 : 2) + (entries.some(({ length }) => length) ? 0 : 1)
}

/** Undefined if no known message has a timestamp. */
export function logTimelineOf({ clock, entries, occurrences }: Log): LogTimeline | undefined {
  if (!clock) return undefined
  const kinds = [...new Set(entries.map(({ id }) => id))].map((id) => {
    const own = occurrences.filter(({ message }) => message.id === id)
    const timed = entries.filter((entry) => entry.id === id)
    return { message: own[0].message, entries: timed, rank: rankOf(own, timed) }
  })
  const shown = kinds
    .toSorted((a, b) => a.rank - b.rank)
    .slice(0, MAX_LANES)
    .sort((a, b) => earliestOf(a.entries) - earliestOf(b.entries))
  const drawn = shown.flatMap((kind) => kind.entries)
  const from = drawn.reduce((first, entry) => Math.min(first, startOf(entry)), Infinity)
  const to = drawn.reduce((last, { latestAt }) => Math.max(last, latestAt), -Infinity)
  const labeled = shown.map(({ message, entries: own }) => {
    const [node, ...others] = new Set(own.map((each) => each.node))
    const facts = { message, entries: own, count: countOf(own), node: others.length === 0 ? node : undefined }
    return { ...facts, name: laneNameOf(facts), caption: captionOf(facts) }
  })
  const lanes = labeled.map(({ message, entries: own, count, name, caption }): LogLane => {
    const isShared = labeled.some((other) => other.message !== message && other.name === name)
    const [first, last] = [
      Math.min(...own.map((each) => each.firstLine)),
      Math.max(...own.map((each) => each.lastLine)),
    ]
    const shapes = shapesOf(own, DENSE * (to - from))
    return {
      id: message.id,
      name: isShared ? message.title : name,
      lines: { first, last },
      count,
      caption,
      isKernel: own.every((each) => each.isKernel),
      ...shapes,
    }
  })
  return {
    ...clock,
    from,
    to,
    lanes,
    omitted: kinds.length - lanes.length,
    untimed: countOf(occurrences) - countOf(entries),
  }
}

/** `gap` is the time between 2 marks up to which they are dense. */
function shapesOf(entries: readonly TimedEntry[], gap: number): Pick<LogLane, 'timers' | 'marks' | 'bands'> {
  const expiries = entries.filter(({ length }) => length).sort((a, b) => startOf(a) - startOf(b))
  const stride = Math.max((expiries.length - 1) / (MAX_TIMERS - 1), 1)
  const timers = new Set(expiries.slice(0, MAX_TIMERS).map((_, n) => expiries[Math.round(n * stride)]))
  const runs: LogBand[][] = []
  let end = -Infinity
  for (const entry of entries.toSorted((a, b) => a.earliest.at - b.earliest.at)) {
    const { earliest, latestAt } = entry
    const count = entry.count - Number(timers.has(entry))
    if (count === 0) continue
    if (earliest.at > end + gap) runs.push([])
    runs[runs.length - 1].push({ line: earliest.line, from: earliest.at, to: latestAt, count })
    end = Math.max(end, latestAt)
  }
  const parts = runs.flatMap((run) =>
    countOf(run) < MIN_BAND ? run : { ...run[0], to: Math.max(...run.map(({ to }) => to)), count: countOf(run) },
  )
  const isMark = ({ from, to, count }: LogBand): boolean => count === 1 && from === to
  return {
    timers: Array.from(timers, (entry) => ({
      line: entry.line,
      from: startOf(entry),
      to: entry.at,
      ...(entry.isSinceSend && { isSinceSend: true }),
    })),
    marks: parts.filter(isMark).map(({ line, from }) => ({ line, at: from })),
    bands: parts.filter((part) => !isMark(part)),
  }
}

/**
 * A time as the log would print it: `09:14:12`, or with `withMillis` `09:14:12.401`. In a picture of a day or more, the
 * day comes first: `Mar 4, 09:14:12`, or `day 2, 09:14:12` if the log has no dates.
 */
export function formatClock(
  { from, to, hasDates }: Pick<LogTimeline, 'from' | 'to' | 'hasDates'>,
  ms: number,
  { withMillis = false } = {},
): string {
  // biome-ignore lint/style/noRestrictedGlobals: this formats a given time, and reads no clock.
  const date = new Date(ms)
  const time = date.toISOString().slice(-13, withMillis ? -1 : -5)
  if (to - from < DAY_MS) return time
  if (hasDates) return `${MONTHS[date.getUTCMonth()]} ${date.getUTCDate()}, ${time}`
  return `day ${1 + Math.floor(ms / DAY_MS) - Math.floor(from / DAY_MS)}, ${time}`
}
