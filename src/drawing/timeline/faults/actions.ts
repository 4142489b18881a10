import type { FindSnapTargets } from '../axis/snap.ts'
import type { FaultInterval } from './interval.ts'

/**
 * The fault editing actions that the page provides. Edits with the same `gesture` form one undo step, until
 * `endGesture` is called.
 */
export type FaultActions = {
  readonly kinds: () => readonly string[]
  readonly labelOf: (kind: string) => string
  /** The id prefix of the lanes that can have faults, such as `broker` for `broker 1`. */
  readonly host: () => string
  readonly setTimes: (fault: number, shape: FaultInterval, gesture: string) => void
  readonly endGesture: () => void
  /** Reverts all edits of a gesture. */
  readonly cancelGesture: (gesture: string) => void
  /** Returns the index of the new fault, or undefined if no more faults can be added. */
  readonly add: (lane: string, shape: FaultInterval, gesture: string) => number | undefined
  /** If `shape` is undefined, the page chooses the interval of the copy. */
  readonly copy: (fault: number, shape: FaultInterval | undefined, gesture: string) => number | undefined
  readonly remove: (fault: number) => void
  readonly setEnabled: (fault: number, on: boolean) => void
  readonly setKind: (fault: number, kind: string) => void
  /** Shows all fields of a fault next to the timeline. */
  readonly open: (fault: number) => void
  /** Brings an instant into view. */
  readonly panTo: (at: number) => void
  /** The snap targets for the edges of a fault in the current run. */
  readonly snaps: (fault: number | undefined) => FindSnapTargets
  /** Called when the mode for drawing a new fault is turned on or off. */
  readonly onDrawing: (drawing: boolean) => void
}
