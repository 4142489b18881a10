// Where the visitor looks: the part of the run in view, the one cursor, the selected row. None of it changes a run.

import { partWithin } from '../../../core/range.ts'
import { atOf, type Trace } from '../../../core/trace/trace.ts'
import { labOf, type Opens } from '../../../labs/lab.ts'
import { countBefore, tellingRows } from '../../../results/notableEvents.ts'
import { type Lab, lab, type Overlay, type Place, type Range, type Run, setLab } from '../state.ts'

const openings = new WeakMap<Run, Place>()

/** The event that a reader should see first, in whichever variant it is. */
function opening(run: Run): Place {
  const known = openings.get(run)
  if (known !== undefined) return known
  const [telling] = tellingVariants(run)
  const traces = run.answers.map(({ trace }) => trace)
  const first = labOf(run.scenario).results.firstEvent(run.scenario, traces)
  const place = telling ? { variant: telling.variant, row: telling.opens.row } : (first ?? { variant: 0, row: 0 })
  openings.set(run, place)
  return place
}

type TellingVariant = { readonly variant: number; readonly opens: Opens }

/** The variants that tell most, that where it comes first before the others; empty: the lab says no such thing. */
function tellingVariants({ answers }: Run): TellingVariant[] {
  const all = answers.flatMap(({ opens }, variant) => (opens ? [{ variant, opens }] : []))
  const rank = Math.max(...all.map(({ opens }) => opens.rank))
  return all.filter(({ opens }) => opens.rank === rank).sort((a, b) => a.opens.at - b.opens.at)
}

/** The part of a run that shows what to see first, in each variant that has it where there is room; undefined: all of it. */
export function openingRange(run: Run): Range | undefined {
  const { until } = run.scenario
  const [first, ...others] = tellingVariants(run).map(({ opens }) => opens)
  if (first === undefined) return undefined
  const all = [first, ...others]
  const from = Math.min(...all.map((opens) => opens.from))
  const to = Math.max(...all.map((opens) => opens.to))
  const part = to - from < until * MOST_OPENED ? { from, to } : { from: first.from, to: first.to }
  return part.to - part.from < until * MOST_OPENED ? part : undefined
}

/** A part that is longer, of all of a run, is no part. */
const MOST_OPENED = 0.6

/** The selected row: chosen, or the one that opens the run. */
export const selectedIn = ({ run, selected }: Pick<Lab, 'run' | 'selected'>): Place | undefined =>
  selected ?? (run && opening(run))

/** The instant of the one cursor. */
export function cursorIn(state: Pick<Lab, 'run' | 'selected' | 'playhead'>): number {
  const { run, playhead } = state
  if (run === undefined) return 0
  if (playhead !== undefined) return Math.min(playhead, run.scenario.until)
  const place = selectedIn(state)
  const trace = place && run.answers[place.variant]?.trace
  return place !== undefined && trace !== undefined && place.row < trace.rows ? atOf(trace, place.row) : 0
}

/** What the timelines show: what was chosen, as far as it lies within the run. */
export function rangeIn({ run, range }: Pick<Lab, 'run' | 'range'>): Range {
  const until = run?.scenario.until ?? 1
  return (range && partWithin(range, until)) ?? { from: 0, to: until }
}

/** What is marked, as far as it lies within the run. */
export const brushIn = ({ run, brush }: Pick<Lab, 'run' | 'brush'>): Range | undefined =>
  run && brush && partWithin(brush, run.scenario.until)

/** The two variants that are overlaid, where the run has both. */
export const overlayIn = ({ run, overlay }: Pick<Lab, 'run' | 'overlay'>): Overlay | undefined =>
  overlay && run && overlay[0] !== overlay[1] && Math.max(...overlay) < run.answers.length ? overlay : undefined

/** Selects a row; the cursor goes to it. */
export const select = (variant: number, row: number): void =>
  setLab({ selected: { variant, row }, playhead: undefined, playing: false })

/** Moves the cursor; the selection follows to the last event of its variant until then, of a partition to what tells of its step. */
export function seek(at: number): void {
  const { run } = lab()
  if (run === undefined) return
  const playhead = Math.min(Math.max(Math.round(at), 0), run.scenario.until)
  const variant = selectedIn(lab())?.variant ?? 0
  const traces = run.answers.map(({ trace }) => trace)
  const ofStep = labOf(run.scenario).events.steps?.eventAt(traces, playhead, variant)
  const place = ofStep ?? lastOf(run, playhead, variant)
  setLab({ playhead, ...(place && { selected: placed(place.variant, place.row) }) })
}

function lastOf(run: Run, at: number, variant: number): Place | undefined {
  const trace = run.answers[variant]?.trace
  const row = trace && lastEvent(trace, at)
  return row === undefined ? undefined : { variant, row }
}

/** The same object for the same place, so that panels do not draw again while the cursor moves between two rows. */
function placed(variant: number, row: number): Place {
  const now = lab().selected
  return now?.variant === variant && now.row === row ? now : { variant, row }
}

/** The last telling row at or before an instant, undefined before the first. */
export function lastEvent(trace: Trace, at: number): number | undefined {
  const rows = tellingRows(trace)
  return rows[countBefore(trace, rows, at + 1) - 1]
}

/** Shows a part of the run; undefined: all of it. From the whole run no way leads further out. */
export function look(range: Range | undefined): void {
  const until = lab().run?.scenario.until ?? 0
  const isWhole = range === undefined || (range.from <= 0 && range.to >= until)
  setLab(isWhole ? { range: undefined, trail: [] } : { range })
}

export const switchAxis = (): void => setLab({ axis: lab().axis === 'elastic' ? 'linear' : 'elastic' })
