// Where the visitor looks: the part of the run in view, the one cursor, the selected row. None of it changes a run.

import { clipRange } from '../../../core/range.ts'
import { type Trace, timeOfRow } from '../../../core/trace/trace.ts'
import { type InitialView, labOf } from '../../../labs/lab.ts'
import { countBefore, notableRows } from '../../../results/notableEvents.ts'
import { type AppState, appState, type EventRef, type Overlay, type Range, type Run, setAppState } from '../state.ts'

const defaultSelections = new WeakMap<Run, EventRef>()

/** The event that a reader should see first, in whichever variant it is. */
function defaultSelection(run: Run): EventRef {
  const known = defaultSelections.get(run)
  if (known !== undefined) return known
  const [telling] = topRankedVariants(run)
  const traces = run.answers.map(({ trace }) => trace)
  const first = labOf(run.scenario).results.firstEvent(run.scenario, traces)
  const place = telling ? { variant: telling.variant, row: telling.opens.row } : (first ?? { variant: 0, row: 0 })
  defaultSelections.set(run, place)
  return place
}

type RankedVariant = { readonly variant: number; readonly opens: InitialView }

/** The variants that tell most, that where it comes first before the others; empty: the lab says no such thing. */
function topRankedVariants({ answers }: Run): RankedVariant[] {
  const all = answers.flatMap(({ opens }, variant) => (opens ? [{ variant, opens }] : []))
  const rank = Math.max(...all.map(({ opens }) => opens.rank))
  return all.filter(({ opens }) => opens.rank === rank).sort((a, b) => a.opens.at - b.opens.at)
}

/** The part of a run that shows what to see first, in each variant that has it where there is room; undefined: all of it. */
export function initialRange(run: Run): Range | undefined {
  const { until } = run.scenario
  const [first, ...others] = topRankedVariants(run).map(({ opens }) => opens)
  if (first === undefined) return undefined
  const all = [first, ...others]
  const from = Math.min(...all.map((opens) => opens.from))
  const to = Math.max(...all.map((opens) => opens.to))
  const part = to - from < until * MAX_INITIAL_FRACTION ? { from, to } : { from: first.from, to: first.to }
  return part.to - part.from < until * MAX_INITIAL_FRACTION ? part : undefined
}

/** A part that is longer, of all of a run, is no part. */
const MAX_INITIAL_FRACTION = 0.6

/** The selected row: chosen, or the one that opens the run. */
export const selectedEvent = ({ run, selected }: Pick<AppState, 'run' | 'selected'>): EventRef | undefined =>
  selected ?? (run && defaultSelection(run))

/** The instant of the one cursor. */
export function cursorTime(state: Pick<AppState, 'run' | 'selected' | 'playhead'>): number {
  const { run, playhead } = state
  if (run === undefined) return 0
  if (playhead !== undefined) return Math.min(playhead, run.scenario.until)
  const place = selectedEvent(state)
  const trace = place && run.answers[place.variant]?.trace
  return place !== undefined && trace !== undefined && place.row < trace.rows ? timeOfRow(trace, place.row) : 0
}

/** What the timelines show: what was chosen, as far as it lies within the run. */
export function visibleRange({ run, range }: Pick<AppState, 'run' | 'range'>): Range {
  const until = run?.scenario.until ?? 1
  return (range && clipRange(range, until)) ?? { from: 0, to: until }
}

/** What is marked, as far as it lies within the run. */
export const markedRange = ({ run, brush }: Pick<AppState, 'run' | 'brush'>): Range | undefined =>
  run && brush && clipRange(brush, run.scenario.until)

/** The two variants that are overlaid, where the run has both. */
export const activeOverlay = ({ run, overlay }: Pick<AppState, 'run' | 'overlay'>): Overlay | undefined =>
  overlay && run && overlay[0] !== overlay[1] && Math.max(...overlay) < run.answers.length ? overlay : undefined

/** Selects a row; the cursor goes to it. */
export const selectEvent = (variant: number, row: number): void =>
  setAppState({ selected: { variant, row }, playhead: undefined, playing: false })

/** Moves the cursor; the selection follows to the last event of its variant until then, of a partition to what tells of its step. */
export function seek(at: number): void {
  const { run } = appState()
  if (run === undefined) return
  const playhead = Math.min(Math.max(Math.round(at), 0), run.scenario.until)
  const variant = selectedEvent(appState())?.variant ?? 0
  const traces = run.answers.map(({ trace }) => trace)
  const ofStep = labOf(run.scenario).events.steps?.eventAt(traces, playhead, variant)
  const place = ofStep ?? lastEventRef(run, playhead, variant)
  setAppState({ playhead, ...(place && { selected: stableEventRef(place.variant, place.row) }) })
}

function lastEventRef(run: Run, at: number, variant: number): EventRef | undefined {
  const trace = run.answers[variant]?.trace
  const row = trace && lastEvent(trace, at)
  return row === undefined ? undefined : { variant, row }
}

/** The same object for the same place, so that panels do not draw again while the cursor moves between two rows. */
function stableEventRef(variant: number, row: number): EventRef {
  const now = appState().selected
  return now?.variant === variant && now.row === row ? now : { variant, row }
}

/** The last telling row at or before an instant, undefined before the first. */
export function lastEvent(trace: Trace, at: number): number | undefined {
  const rows = notableRows(trace)
  return rows[countBefore(trace, rows, at + 1) - 1]
}

/** Shows a part of the run; undefined: all of it. From the whole run no way leads further out. */
export function setVisibleRange(range: Range | undefined): void {
  const until = appState().run?.scenario.until ?? 0
  const isWhole = range === undefined || (range.from <= 0 && range.to >= until)
  setAppState(isWhole ? { range: undefined, trail: [] } : { range })
}

export const toggleAxis = (): void => setAppState({ axis: appState().axis === 'elastic' ? 'linear' : 'elastic' })
