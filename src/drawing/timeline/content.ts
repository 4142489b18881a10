// What a timeline shows, and the elements that it shows it in.

import type { Lane } from '../../base/core/lanes/lane.ts'
import type { EventIndex } from '../../base/core/trace/trace.ts'
import type { AxisView } from './axis/axis.ts'
import type { EventSelection, SelectableContent } from './overlay/highlight.ts'

/** The state that changes without a React render. It is read in each frame. */
export type TimelineViewState = {
  readonly view: AxisView
  readonly axis: 'elastic' | 'linear'
  /** The instant of the playhead. */
  readonly cursor: number
  /** Nobody has played, moved the playhead or selected an event yet. Its line is then not drawn. */
  readonly isCursorUnused?: boolean
  /** What happens after this time in ms is pale, because playback has not come that far. By default, nothing is. */
  readonly paleAfter?: number
  readonly selected: EventSelection | undefined
}

/** A subscribable source of the view state, such as a store. */
export type ViewStateSource = {
  readonly get: () => TimelineViewState
  readonly subscribe: (changed: () => void) => () => void
}

/** The data and callbacks that change with the run. */
export type TimelineContent = SelectableContent & {
  readonly until: number
  readonly runEnd?: number | undefined
  /** Describes the playhead position for screen readers, such as `12.4 s, broker 2 stopped`. */
  readonly spoken: (at: number) => string
  readonly onView: (view: AxisView) => void
  readonly onCursor: (at: number) => void
  readonly onSelect: (group: number, event: EventIndex) => void
  readonly onLane?: ((group: number | undefined, lane: Lane) => void) | undefined
  /** Called in the first frame that draws new groups. */
  readonly onDrawn?: (() => void) | undefined
}

/** The elements that the renderer updates, by CSS class without the `timeline-` prefix. */
export const PART_NAMES = [
  'strip',
  'body',
  'marks',
  'line',
  'cursor',
  'grip',
  'slider',
  'handle',
  'selected',
  'hovered',
  'tip',
] as const

export type TimelineParts = Readonly<Record<(typeof PART_NAMES)[number] | 'root', HTMLElement>>
