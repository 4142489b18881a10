// "Now" in a curve: a line at the input's own value, which can be dragged. It stops at the values that a curve runs, so
// the figures beside it are known at once.

import { type KeyboardEvent, type PointerEvent, useRef } from 'react'
import { formatVariants } from '../../analysis/results/headline/variantNames.ts'
import { ownPositionOf, valueAt } from '../../analysis/sweep/axis.ts'
import { type Curve, formatCurveValue, positionsOf } from '../../analysis/sweep/curve.ts'
import { floorToStep } from '../../analysis/trials/round.ts'
import type { Value } from '../../base/kafka/settings/types.ts'
import type { CurvePlot } from '../../drawing/chart/frame.ts'
import { type Gesture, nextGesture, typingIn } from '../../drawing/timeline/editGesture.ts'
import { rem } from '../controls/rem.ts'
import { variantsSharing } from '../scenario/inputs/shownInputs.ts'
import { cancelGesture, endGesture } from '../state/edits.ts'
import { useAppState } from '../state/state.ts'
import { applyNamedInput } from '../state/typing.ts'

/** `scale` is how much the chart is enlarged. */
type Props = { readonly curve: Curve; readonly plot: CurvePlot; readonly scale: number }

/** A grip for each group of variants that share a value. */
export function NowGrips(props: Props) {
  const { scenario, axis } = props.curve.question
  const gesture = useAppState((state) => state.gesture)
  const grips = scenario.variants.flatMap((_, variant) => {
    const at = ownPositionOf(axis, scenario, variant)
    const variants = variantsSharing(axis.input, variant, gesture)
    return at !== undefined && variants[0] === variant ? { at, variants } : []
  })
  return grips.map(({ at, variants }, n) => (
    <NowGrip
      key={variants[0]}
      {...{ ...props, at }}
      onValue={(value, dragging = typingIn(axis.input.path(scenario, variants[0]))) =>
        applyNamedInput(axis.input, variants, String(value), dragging)
      }
      onEnd={endGesture}
      onCancel={cancelGesture}
      name={grips.length > 1 ? formatVariants(scenario, variants) : ''}
      hasLabel={grips.slice(0, n).every((other) => Math.abs(props.plot.x(other.at) - props.plot.x(at)) > LABEL_WIDTH)}
    />
  ))
}

/** In pixels. A label that would cover that of another grip is left out. */
const LABEL_WIDTH = 70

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

type GripProps = Props & {
  readonly at: number
  readonly name: string
  readonly hasLabel: boolean
  /** `dragging` is undefined for a key. */
  onValue(value: Value, dragging?: Gesture): void
  onEnd?(): void
  onCancel?(dragging: Gesture): void
}

export function NowGrip({
  curve: { question, points },
  plot: { x, box },
  scale,
  at,
  name,
  hasLabel,
  onValue,
  onEnd,
  onCancel,
}: GripProps) {
  const { axis } = question
  const drag = useRef<{ readonly gesture: Gesture; readonly offset: number }>(undefined)
  const rejected = points.flatMap((point) => (point.rejection === undefined ? [] : point.at))
  // A search for a range also runs values that nobody would set, such as 22,806 ms.
  const isStop = (value: number): boolean => value === floorToStep(value)
  const stops = [...new Set([...positionsOf(question), ...points.map((point) => point.at).filter(isStop)])]
    .filter((stop) => !rejected.includes(stop))
    .sort((a, b) => a - b)
  const inside = Math.min(Math.max(at, axis.from), axis.to)
  const set = (next: number | undefined, gesture?: Gesture): void => {
    if (next !== undefined && next !== at) onValue(valueAt(axis, next), gesture)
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
  const value = formatCurveValue(question, at)
  const left = rem(x(inside))
  return (
    <>
      <b className="sweep-now-line" style={{ left, top: rem(box.y), height: rem(box.height) }} />
      <div
        className="sweep-now"
        style={{ left, top: rem(box.y + box.height) }}
        role="slider"
        tabIndex={0}
        aria-label={`${axis.input.label} in the curve${name && `, ${name}`}`}
        aria-valuemin={axis.from}
        aria-valuemax={axis.to}
        aria-valuenow={inside}
        aria-valuetext={value}
        title={`Drag to change the value${name && ` of ${name}`}`}
        onPointerDown={press}
        onPointerMove={move}
        onLostPointerCapture={release}
        onKeyDown={keyed}
        onBlur={release}
      >
        {hasLabel && <span>now {value}</span>}
      </div>
    </>
  )
}
