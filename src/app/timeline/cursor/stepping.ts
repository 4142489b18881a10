// Selects the next or the previous event, in the order of the event list: by time, then by variant, then by position in the
// trace. For example, if two variants each have two events at 5 s, a step forward visits both events of the first variant,
// then both of the second, and then the earliest later event of either.
//
// A step selects the event at its own time, so a span on the timeline is visited at both its start and its end.
//
// The cursor is usually at the selected event, but the user can also have moved it to a time between events.

import { isQuiet } from '../../../base/core/trace/eventKinds.ts'
import {
  type EventIndex,
  firstEventFrom,
  kindOf,
  subjectAt,
  type Trace,
  timeOf,
} from '../../../base/core/trace/trace.ts'
import { appState, type EventRef } from '../../state/state.ts'
import { cursorTime, eventAtCursor, selectEvent } from '../../state/view/view.ts'

const FORWARD = 1
const BACKWARD = -1
type Direction = typeof FORWARD | typeof BACKWARD

/** An event that the step could go to, and its time in ms. */
type Candidate = { readonly variant: number; readonly event: EventIndex; readonly at: number }
type EventFilter = (trace: Trace, event: EventIndex) => boolean

/** Selects the next (1) or previous (-1) event, if there is one. With `alongLane`, it stays in the selected event's lane. */
export function stepBy(direction: Direction, alongLane = false): void {
  const state = appState()
  const selected = eventAtCursor(state)
  if (state.run === undefined || selected === undefined) return
  const { traces } = state.run
  const cursorAt = cursorTime(state)
  const isWanted = alongLane ? createLaneFilter(traces[selected.variant], selected.event) : isListed

  // Each variant offers its nearest event, and the nearest of those wins.
  let nearest: Candidate | undefined
  for (const [variant, trace] of traces.entries()) {
    if (alongLane && variant !== selected.variant) continue
    const start = findStartOfSearch(trace, variant, selected, cursorAt, direction)
    const event = findFirstWanted(trace, start, direction, isWanted)
    if (event === undefined) continue
    const candidate = { variant, event, at: timeOf(trace, event) }
    if (!nearest || isNearer(candidate, nearest, direction)) nearest = candidate
  }
  if (nearest) selectEvent(nearest.variant, nearest.event)
}

/** Compares the events of two variants. At equal times, a step forward takes the earlier variant, and a step back the later one. */
function isNearer(ofLaterVariant: Candidate, ofEarlierVariant: Candidate, direction: Direction): boolean {
  if (direction === FORWARD) return ofLaterVariant.at < ofEarlierVariant.at
  return ofLaterVariant.at >= ofEarlierVariant.at
}

/** Quiet events, such as polls and random draws, are usually skipped. */
const isListed: EventFilter = (trace, event) => !isQuiet(kindOf(trace, event))

/** Returns a filter for the events in the lane of the selected one. From a quiet event, it matches only those of the same kind. */
function createLaneFilter(selectedTrace: Trace | undefined, selectedEvent: EventIndex): EventFilter {
  if (selectedTrace === undefined || selectedEvent >= selectedTrace.eventCount) return isListed
  const selectedKind = kindOf(selectedTrace, selectedEvent)
  // The subjects of events are compared by name, because a node may have several addresses.
  const laneName = subjectAt(selectedTrace, selectedEvent).name
  return (trace, event) => {
    const hasWantedKind = isQuiet(selectedKind) ? kindOf(trace, event) === selectedKind : isListed(trace, event)
    return hasWantedKind && subjectAt(trace, event).name === laneName
  }
}

/** Returns a variant's first event beyond the cursor and the selection. The index is out of range if there is none. */
function findStartOfSearch(
  trace: Trace,
  variant: number,
  selected: EventRef,
  cursorAt: number,
  direction: Direction,
): EventIndex {
  const isSelectedVariant = variant === selected.variant
  const isCursorOnSelection =
    isSelectedVariant && selected.event < trace.eventCount && timeOf(trace, selected.event) === cursorAt
  if (isCursorOnSelection) return selected.event + direction

  // Several events can be at exactly the cursor's time. Those of a variant before the selected one count as before the
  // cursor, and those of a later variant as after it. The cursor is not on an event of the selected variant here, so if
  // that variant has one at this time, the step goes to it in either direction.
  const tiesComeFirst = isSelectedVariant ? direction === BACKWARD : variant < selected.variant
  // Times are whole ms, so a search from `cursorAt + 1` skips the ties.
  const firstAfterCursor = firstEventFrom(trace, tiesComeFirst ? cursorAt + 1 : cursorAt)
  return direction === FORWARD ? firstAfterCursor : firstAfterCursor - 1
}

function findFirstWanted(
  trace: Trace,
  start: EventIndex,
  direction: Direction,
  isWanted: EventFilter,
): EventIndex | undefined {
  for (let event = start; event >= 0 && event < trace.eventCount; event += direction) {
    if (isWanted(trace, event)) return event
  }
  return undefined
}
