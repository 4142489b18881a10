import { type KeyboardEvent, useRef } from 'react'
import { endGesture } from '../state/edits.ts'
import {
  formatFieldValue,
  SLIDER_STEPS,
  sliderPosition,
  trackFillStyle,
  valueAfterKey,
  valueAtPosition,
} from './values.ts'

type Props = {
  readonly label: string
  /** The unit that a screen reader announces after the value. */
  readonly unit: string
  readonly value: number
  readonly range: readonly [from: number, to: number]
  /** A higher value has no further effect, so the track is dashed from there on. */
  readonly cappedAt?: number | undefined
  /** Called at each step of a drag, and for each key. The caller names the gesture for undo. */
  readonly onValue: (value: number, isDragged: boolean) => void
  /** Ends the gesture. By default, that of the lab's edits. */
  readonly onEnd?: () => void
}

/** A logarithmic slider. The arrow keys step through round values. */
export function Slider({ label, unit, value, range, cappedAt, onValue, onEnd = endGesture }: Props) {
  const [from, to] = range
  const travel = sliderPosition(value, from, to)
  // The browser's own key steps are equal in position and can be too small to reach the next value.
  const keyed = (event: KeyboardEvent) => {
    const next = event.ctrlKey || event.altKey || event.metaKey ? undefined : valueAfterKey(event.key, value, from, to)
    if (next === undefined) return
    event.preventDefault()
    if (next !== value) onValue(next, false)
  }
  const isPressed = useRef(false)
  const release = (): void => {
    isPressed.current = false
    onEnd()
  }
  return (
    <input
      type="range"
      aria-label={label}
      aria-valuetext={`${formatFieldValue(value)} ${unit}`}
      min={0}
      max={SLIDER_STEPS}
      value={travel}
      style={trackFillStyle(travel / SLIDER_STEPS, sliderPosition(cappedAt ?? to, from, to) / SLIDER_STEPS)}
      onChange={(event) => onValue(valueAtPosition(Number(event.target.value), from, to), isPressed.current)}
      onKeyDown={keyed}
      onPointerDown={() => {
        isPressed.current = true
      }}
      onPointerUp={release}
      onPointerCancel={release}
      onBlur={release}
    />
  )
}
