// Merges the events of all variants into one list in time order, and filters and searches it.

import { isQuiet, isRoutine } from '../../base/core/trace/eventKinds.ts'
import { type EventIndex, firstEventFrom, kindOf, subjectOf, type Trace, timeOf } from '../../base/core/trace/trace.ts'
import type { StoredRun } from '../state/state.ts'

export type EventFilter = {
  /** One of the lab's topics, or `main`. `events` leaves out polls and random draws, and `main` also routine events. */
  readonly topic: string
  /** A subject's name, or undefined for all subjects. */
  readonly subject: string | undefined
  readonly variant: number | undefined
}

export const noFilter: EventFilter = { topic: 'events', subject: undefined, variant: undefined }

/** The filter with which the list opens. */
export const mainEvents: EventFilter = { ...noFilter, topic: 'main' }

/** The listed events, stored as columns. `more` is the number of events cut off at the end. */
export type EventList = {
  readonly variant: Uint8Array
  readonly event: Int32Array
  readonly length: number
  readonly more: number
}

/** Roughly the most lines that browsers can scroll through. */
const MAX_LINES = 400_000

/** Lists the events that pass a filter. The list ends at `until` ms, if that is given. */
export function listEvents(run: StoredRun, filter: EventFilter, until?: number): EventList {
  const traces = run.traces
  const passing = traces.map((_, variant) =>
    (filter.variant ?? variant) === variant ? eventsPassing(run, variant, filter, until) : new Int32Array(0),
  )
  const total = passing.reduce((sum, events) => sum + events.length, 0)
  const length = Math.min(total, MAX_LINES)
  return { ...mergeByTime(traces, passing, length), length, more: total - length }
}

/** A list that contains only the given lines. */
export const onlyLines = ({ variant, event, more }: EventList, lines: readonly number[]): EventList => ({
  variant: Uint8Array.from(lines, (line) => variant[line]),
  event: Int32Array.from(lines, (line) => event[line]),
  length: lines.length,
  more,
})

/** A routine event is a main one if a result is read at it, or if it is part of a story, as a record that fails is. */
function isMain({ model: { events }, traces, readings }: StoredRun, variant: number): (event: EventIndex) => boolean {
  const trace = traces[variant]
  const results = new Set(Object.values(readings[variant]).map((reading) => reading?.event))
  return (event) => {
    const kind = kindOf(trace, event)
    if (!isRoutine(kind)) return !isQuiet(kind)
    const milestone = events.milestoneOf(trace, event)
    const isTold = milestone !== undefined && (milestone.role !== 'end' || milestone.isFailure === true)
    return isTold || results.has(event) || events.symptomOf?.(trace, event) !== undefined
  }
}

function hasTopic(run: StoredRun, variant: number, topic: string): (event: EventIndex) => boolean {
  const trace = run.traces[variant]
  if (topic === 'everything') return () => true
  if (topic === mainEvents.topic) return isMain(run, variant)
  if (topic === noFilter.topic) return (event) => !isQuiet(kindOf(trace, event))
  return (event) => run.model.events.topicOf(kindOf(trace, event)) === topic
}

function eventsPassing(
  run: StoredRun,
  variant: number,
  { topic, subject }: EventFilter,
  until: number | undefined,
): Int32Array {
  const trace = run.traces[variant]
  const passes = hasTopic(run, variant, topic)
  const end = until === undefined ? trace.eventCount : firstEventFrom(trace, until + 1)
  const events = new Int32Array(end)
  let count = 0
  for (let event = 0; event < end; event++) {
    if (!passes(event)) continue
    if (subject !== undefined && trace.subjects[subjectOf(trace, event)]?.name !== subject) continue
    events[count++] = event
  }
  return events.subarray(0, count)
}

/** Merges the events by time, then by variant. */
function mergeByTime(
  traces: readonly Trace[],
  passing: readonly Int32Array[],
  length: number,
): Pick<EventList, 'variant' | 'event'> {
  const variant = new Uint8Array(length)
  const event = new Int32Array(length)
  const next = passing.map(() => 0)
  for (let line = 0; line < length; line++) {
    const from = earliest(traces, passing, next)
    variant[line] = from
    event[line] = passing[from][next[from]]
    next[from]++
  }
  return { variant, event }
}

function earliest(traces: readonly Trace[], passing: readonly Int32Array[], next: readonly number[]): number {
  let best = 0
  let bestAt = Number.POSITIVE_INFINITY
  for (let variant = 0; variant < traces.length; variant++) {
    const event = passing[variant][next[variant]]
    if (event === undefined) continue
    const at = timeOf(traces[variant], event)
    if (at >= bestAt) continue
    best = variant
    bestAt = at
  }
  return best
}

/** The variant, event, time and text of a line. */
export function lineOf(
  run: StoredRun,
  events: EventList,
  line: number,
): { variant: number; event: EventIndex; at: number; description: string } {
  const variant = events.variant[line]
  const event = events.event[line]
  const trace = run.traces[variant]
  return { variant, event, at: timeOf(trace, event), description: run.model.events.sentence(trace, event) }
}

/** The line of an event. If the event is not listed, returns the last line at or before its time, or -1 if there is none. */
export function lineAt(run: StoredRun, events: EventList, variant: number, event: EventIndex): number {
  const trace = run.traces[variant]
  if (trace === undefined) return -1
  const at = event < trace.eventCount ? timeOf(trace, event) : 0
  const end = firstLineAfter(run, events, at)
  for (let line = end - 1; line >= 0; line--) {
    if (events.variant[line] === variant && events.event[line] === event) return line
    if (lineOf(run, events, line).at < at) break
  }
  return end - 1
}

function firstLineAfter(run: StoredRun, events: EventList, at: number): number {
  let low = 0
  let high = events.length
  while (low < high) {
    const middle = (low + high) >>> 1
    const trace = run.traces[events.variant[middle]]
    if (timeOf(trace, events.event[middle]) <= at) low = middle + 1
    else high = middle
  }
  return low
}

/** The search is limited because it has to format the text of every line. */
export const MAX_SEARCHED_LINES = 100_000

/** The lines that contain a text, ignoring case. */
export function matchingLines(run: StoredRun, events: EventList, text: string): readonly number[] {
  const wanted = text.trim().toLowerCase()
  if (wanted === '') return []
  const found: number[] = []
  for (let line = 0; line < Math.min(events.length, MAX_SEARCHED_LINES); line++) {
    if (lineOf(run, events, line).description.toLowerCase().includes(wanted)) found.push(line)
  }
  return found
}

/** The distinct subject names in a run. */
export const subjectNames = (run: StoredRun): readonly string[] => [
  ...new Set(run.traces.flatMap((trace) => trace.subjects.map(({ name }) => name))),
]
