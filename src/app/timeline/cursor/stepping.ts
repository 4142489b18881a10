// Steps through events in the order of the event list: by time, then variant, then row. A step selects the event at its
// own time, so a span on the timeline is visited at both its start and its end.

import { isQuiet } from '../../../base/core/trace/eventKinds.ts'
import { firstRowFrom, kindOf, subjectAt, type Trace, timeOfRow } from '../../../base/core/trace/trace.ts'
import { appState, type EventRef } from '../../state/state.ts'
import { cursorTime, eventAtCursor, selectEvent } from '../../state/view/view.ts'

type Direction = 1 | -1

/**
 * Selects the next (1) or previous (-1) event, in all variants or only in the selected event's lane. Does nothing if
 * there is none.
 */
export function stepBy(direction: Direction, alongLane = false): void {
  const state = appState()
  const place = eventAtCursor(state)
  if (state.run === undefined || place === undefined) return
  const at = cursorTime(state)
  const traces = state.run.traces
  const passes = alongLane ? sameLaneFilter(traces[place.variant], place.row) : isEvent
  const found = traces.flatMap((trace, variant) => {
    if (alongLane && variant !== place.variant) return []
    const first = firstBeyond(trace, variant, place, at, direction)
    const row = nearest(trace, first, direction, passes)
    return row === undefined ? [] : [{ variant, row, at: timeOfRow(trace, row) }]
  })
  // Events at the same time are ordered by variant. Forward takes the first of the earliest, backward the last of the
  // latest.
  const next = found.reduce<(typeof found)[number] | undefined>((best, each) => {
    if (best === undefined) return each
    return direction > 0 ? (each.at < best.at ? each : best) : each.at >= best.at ? each : best
  }, undefined)
  if (next) selectEvent(next.variant, next.row)
}

type RowFilter = (trace: Trace, row: number) => boolean

const isEvent: RowFilter = (trace, row) => !isQuiet(kindOf(trace, row))

/**
 * Matches rows in the same lane. Subjects are compared by name, because a node may have several addresses. A poll or
 * random draw matches only rows of its own kind.
 */
function sameLaneFilter(trace: Trace | undefined, of: number): RowFilter {
  if (trace === undefined || of >= trace.rows) return isEvent
  const kind = kindOf(trace, of)
  const name = subjectAt(trace, of).name
  return (other, row) =>
    (isQuiet(kind) ? kindOf(other, row) === kind : isEvent(other, row)) && subjectAt(other, row).name === name
}

/** A variant's first row past the cursor and selection in the given direction. */
function firstBeyond(trace: Trace, variant: number, place: EventRef, at: number, direction: Direction): number {
  const own = variant === place.variant
  if (own && place.row < trace.rows && timeOfRow(trace, place.row) === at) return place.row + direction
  // If the cursor is between two events, the selected row is earlier and its variant has no event at this time.
  const passed = own ? direction < 0 : variant < place.variant
  const next = firstRowFrom(trace, passed ? at + 1 : at)
  return direction > 0 ? next : next - 1
}

function nearest(trace: Trace, first: number, direction: Direction, passes: RowFilter): number | undefined {
  for (let row = first; row >= 0 && row < trace.rows; row += direction) if (passes(trace, row)) return row
  return undefined
}
