// The grip on the axis of a chart by which the user's own value is dragged, or moved with the keys. It stops only at given values.

import { type KeyboardEvent, type PointerEvent, type ReactNode, useRef } from 'react'
import type { Span } from '../../analysis/sweep/findRanges.ts'
import type { CurvePlot } from '../../drawing/chart/frame.ts'
import { type Gesture, nextGesture } from '../../drawing/timeline/editGesture.ts'
import { rem } from '../controls/rem.ts'

/** How many stops each key moves. */
const KEY_STEPS = new Map(
  Object.entries({
    ArrowRight: 1,
    ArrowUp: 1,
    ArrowLeft: -1,
    ArrowDown: -1,
    PageUp: 5,
    PageDown: -5,
    Home: -Infinity,
    End: Infinity,
  }),
)

export type GripHandlers = {
  /** `dragging` is undefined for a key. */
  onMove(at: number, dragging?: Gesture): void
  onEnd?(): void
  onCancel?(dragging: Gesture): void
}

type Props = GripHandlers & {
  readonly axis: Span
  readonly plot: CurvePlot
  /** How much the chart is enlarged. */
  readonly scale: number
  readonly at: number
  /** In any order. */
  readonly stops: readonly number[]
  /** The accessible name, the tooltip, and the value in words. */
  readonly label: string
  readonly title: string
  readonly valueText: string
  readonly children?: ReactNode
}

export function ValueGrip(props: Props) {
  const { axis, plot, scale, at, label, title, valueText, children, onMove, onEnd, onCancel } = props
  const { x, box } = plot
  const drag = useRef<{ readonly gesture: Gesture; readonly offset: number }>(undefined)
  const stops = [...new Set(props.stops)].sort((a, b) => a - b)
  const inside = Math.min(Math.max(at, axis.from), axis.to)
  const set = (next: number | undefined, gesture?: Gesture): void => {
    if (next !== undefined && next !== at) onMove(next, gesture)
  }
  const press = (event: PointerEvent): void => {
    if (event.button !== 0) return
    event.currentTarget.setPointerCapture(event.pointerId)
    drag.current = { gesture: nextGesture(), offset: event.clientX / scale - x(inside) }
  }
  const move = ({ clientX }: PointerEvent): void => {
    if (!drag.current) return
    const { gesture, offset } = drag.current
    const distanceTo = (stop: number): number => Math.abs(x(stop) + offset - clientX / scale)
    set(stops.toSorted((a, b) => distanceTo(a) - distanceTo(b)).at(0), gesture)
  }
  const release = (): void => {
    drag.current = undefined
    onEnd?.()
  }
  const keyed = (event: KeyboardEvent): void => {
    if (event.key === 'Escape' && drag.current) {
      onCancel?.(drag.current.gesture)
      drag.current = undefined
    }
    const steps = event.ctrlKey || event.altKey || event.metaKey ? undefined : KEY_STEPS.get(event.key)
    if (steps === undefined) return
    event.preventDefault()
    const ahead = steps > 0 ? stops.filter((stop) => stop > at) : stops.filter((stop) => stop < at).reverse()
    set(ahead.slice(0, Math.abs(steps)).at(-1))
  }
  return (
    <div
      className="sweep-now"
      style={{ left: rem(x(inside)), top: rem(box.y + box.height) }}
      role="slider"
      tabIndex={0}
      aria-label={label}
      aria-valuemin={axis.from}
      aria-valuemax={axis.to}
      aria-valuenow={inside}
      aria-valuetext={valueText}
      title={title}
      onPointerDown={press}
      onPointerMove={move}
      onLostPointerCapture={release}
      onKeyDown={keyed}
      onBlur={release}
    >
      {children}
    </div>
  )
}
