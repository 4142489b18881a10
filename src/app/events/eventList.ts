// The events of a run as one list over all variants, in order of time: which rows it shows, and which of them a text is found in.

import type { Range } from '../../core/range.ts'
import { isQuiet } from '../../core/trace/eventKinds.ts'
import { firstRowFrom, kindOf, subjectOf, type Trace, timeOfRow } from '../../core/trace/trace.ts'
import { labOf } from '../../labs/lab.ts'
import type { Run } from '../state/state.ts'

export type EventFilter = {
  /** One of the topics of the lab; `events` leaves out what tells only of the habits of a loop. */
  readonly topic: string
  /** A subject by name; undefined: all. */
  readonly subject: string | undefined
  readonly variant: number | undefined
  /** Only what happens from its first instant to its last; undefined: all of the run. */
  readonly within: Range | undefined
}

export const noFilter: EventFilter = { topic: 'events', subject: undefined, variant: undefined, within: undefined }

/** The rows that are shown, as columns. `more`: how many others were left out at the end. */
export type EventList = {
  readonly variant: Uint8Array
  readonly row: Int32Array
  readonly length: number
  readonly more: number
}

/** Browsers cannot scroll over more lines than about these. */
const MAX_LINES = 400_000

/** Lists the events that pass a filter. `only`: for each variant its rows that may be shown at all, 1 each. */
export function listEvents(run: Run, filter: EventFilter, only?: readonly Uint8Array[]): EventList {
  const traces = run.answers.map(({ trace }) => trace)
  const passing = traces.map((trace, variant) =>
    (filter.variant ?? variant) === variant ? rowsPassing(trace, filter, only?.[variant]) : new Int32Array(0),
  )
  const total = passing.reduce((sum, rows) => sum + rows.length, 0)
  const length = Math.min(total, MAX_LINES)
  return { ...mergeByTime(traces, passing, length), length, more: total - length }
}

/** Some lines of a list, as a list. */
export const onlyLines = ({ variant, row, more }: EventList, lines: readonly number[]): EventList => ({
  variant: Uint8Array.from(lines, (line) => variant[line] ?? 0),
  row: Int32Array.from(lines, (line) => row[line] ?? 0),
  length: lines.length,
  more,
})

function passes(trace: Trace, kind: number, topic: string): boolean {
  if (topic === 'everything') return true
  return topic === 'events' ? !isQuiet(kind) : labOf(trace).events.topicOf(kind) === topic
}

function rowsPassing(trace: Trace, { topic, subject, within }: EventFilter, only: Uint8Array | undefined): Int32Array {
  const first = within ? firstRowFrom(trace, within.from) : 0
  const end = within ? firstRowFrom(trace, within.to + 1) : trace.rows
  const rows = new Int32Array(end - first)
  let count = 0
  for (let row = first; row < end; row++) {
    if (only?.[row] === 0 || !passes(trace, kindOf(trace, row), topic)) continue
    if (subject !== undefined && trace.subjects[subjectOf(trace, row)]?.name !== subject) continue
    rows[count++] = row
  }
  return rows.subarray(0, count)
}

/** By instant; at one instant, variant by variant. */
function mergeByTime(
  traces: readonly Trace[],
  passing: readonly Int32Array[],
  length: number,
): Pick<EventList, 'variant' | 'row'> {
  const variant = new Uint8Array(length)
  const row = new Int32Array(length)
  const next = passing.map(() => 0)
  for (let line = 0; line < length; line++) {
    const from = earliest(traces, passing, next)
    variant[line] = from
    row[line] = passing[from]?.[next[from] ?? 0] ?? 0
    next[from] = (next[from] ?? 0) + 1
  }
  return { variant, row }
}

function earliest(traces: readonly Trace[], passing: readonly Int32Array[], next: readonly number[]): number {
  let best = 0
  let bestAt = Number.POSITIVE_INFINITY
  for (let variant = 0; variant < traces.length; variant++) {
    const row = passing[variant]?.[next[variant] ?? 0]
    const trace = traces[variant]
    if (row === undefined || trace === undefined) continue
    const at = timeOfRow(trace, row)
    if (at >= bestAt) continue
    best = variant
    bestAt = at
  }
  return best
}

/** A line of the list: its variant, its row, and what it says. */
export function lineOf(
  run: Run,
  events: EventList,
  line: number,
): { variant: number; row: number; at: number; says: string } {
  const variant = events.variant[line] ?? 0
  const row = events.row[line] ?? 0
  const trace = run.answers[variant]?.trace
  return {
    variant,
    row,
    at: trace ? timeOfRow(trace, row) : 0,
    says: trace ? labOf(trace).events.sentence(trace, row) : '',
  }
}

/** The line of a row, else the last line at or before its instant, -1 before the first. */
export function lineAt(run: Run, events: EventList, variant: number, row: number): number {
  const trace = run.answers[variant]?.trace
  if (trace === undefined) return -1
  const at = row < trace.rows ? timeOfRow(trace, row) : 0
  const end = firstLineAfter(run, events, at)
  for (let line = end - 1; line >= 0; line--) {
    if (events.variant[line] === variant && events.row[line] === row) return line
    if (lineOf(run, events, line).at < at) break
  }
  return end - 1
}

function firstLineAfter(run: Run, events: EventList, at: number): number {
  let low = 0
  let high = events.length
  while (low < high) {
    const middle = (low + high) >>> 1
    const trace = run.answers[events.variant[middle] ?? 0]?.trace
    if (trace !== undefined && timeOfRow(trace, events.row[middle] ?? 0) <= at) low = middle + 1
    else high = middle
  }
  return low
}

/** More lines than these are not searched: each has to be told first. */
const MAX_SEARCHED_LINES = 100_000

/** The lines in which a text is found, whatever its case. */
export function matchingLines(run: Run, events: EventList, text: string): readonly number[] {
  const wanted = text.trim().toLowerCase()
  if (wanted === '') return []
  const found: number[] = []
  for (let line = 0; line < Math.min(events.length, MAX_SEARCHED_LINES); line++) {
    if (lineOf(run, events, line).says.toLowerCase().includes(wanted)) found.push(line)
  }
  return found
}

/** The names of all subjects of a run, each once. */
export const subjectNames = (run: Run): readonly string[] => [
  ...new Set(run.answers.flatMap(({ trace }) => trace.subjects.map(({ name }) => name))),
]
