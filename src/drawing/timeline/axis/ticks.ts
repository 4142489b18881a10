// The gridlines and labels of the axis, including the duration of each fold. All ticks use one unit, chosen by the
// length of the view.

import { tickStep, ticks } from 'd3'
import { formatNumber } from '../../../base/core/text/number.ts'
import { type Axis, type AxisSegment, FOLD_WIDTH, type Fold } from './axis.ts'

/** `step` is for runs that count steps instead of time. Its length is the distance between two steps. */
export type AxisUnit = 'ms' | 's' | 'min' | 'step'

/** A pixel range of the axis that must stay free of labels. */
export type CoveredRange = { readonly from: number; readonly to: number }

/** A gridline and its label, which starts at `textX`. */
export type Tick = { readonly at: number; readonly x: number; readonly text: string; readonly textX: number }

/** A visible fold. `text` is empty if there is no room for the `title`. */
export type FoldLabel = {
  readonly left: number
  readonly right: number
  /** The skipped time in ms. */
  readonly length: number
  readonly title: string
  readonly text: string
  readonly textX: number
}

export type AxisLabels = {
  readonly unit: AxisUnit
  readonly ticks: readonly Tick[]
  readonly cuts: readonly FoldLabel[]
}

const UNIT_LENGTH: Record<AxisUnit, number> = { ms: 1, s: 1000, min: 60_000, step: 1000 }
/** The distance from a gridline to its label, and the minimum gap between two labels. */
const INSET = 4
const GAP = 8
const FOLD_LABEL_MARGIN = 20
/** The minimum distance between two gridlines of a segment, in pixels. */
const MIN_TICK_DISTANCE = 72

/** Milliseconds below 2 s, minutes from 1 hour, and seconds in between, as is usual for Kafka. */
export function unitOf(span: number): AxisUnit {
  if (span < 2000) return 'ms'
  return span < 3_600_000 ? 's' : 'min'
}

/** The number of decimals needed for multiples of `step`. */
const decimalsOf = (step: number): number => Math.max(0, Math.ceil(-Math.log10(step) - 1e-9))

/** Formats a duration in a unit, such as `126.9 s`. */
const formatInUnit = (length: number, unit: AxisUnit, decimals: number): string =>
  `${formatNumber(length / UNIT_LENGTH[unit], decimals)}\u00a0${unit}`

/**
 * The gridlines and labels of an axis, in one row. `widthOf` measures a label in pixels. `covered` lists the ranges that
 * other elements occupy. With `countsSteps`, the labels are the numbers of steps.
 */
export function axisLabelsOf(
  axis: Axis,
  widthOf: WidthOf,
  covered: readonly CoveredRange[] = [],
  countsSteps = false,
): AxisLabels {
  const unit = countsSteps ? 'step' : unitOf(axis.view.to - axis.view.from)
  const folds = axis.pieces.flatMap((piece) => (piece.cut ? [foldLabelOf(piece, piece.cut, widthOf, covered)] : []))
  // The longest fold is labeled before the ticks, and the others only where the ticks leave plenty of room.
  const [longest] = folds.filter(({ text }) => text).sort((a, b) => b.length - a.length)
  const taken = [...covered]
  const take = (x: number, text: string) => taken.push({ from: x - GAP, to: x + widthOf(text) + GAP })
  if (longest) take(longest.textX, longest.text)
  const kept: Tick[] = []
  const labels = countsSteps
    ? stepLabelsOf(axis, widthOf)
    : axis.pieces.flatMap((piece) => labelsOf(piece, unit, widthOf))
  for (const { at, text } of labels) {
    const x = axis.x(at)
    const width = widthOf(text)
    const fits = (left: number) =>
      left >= (kept.at(-1)?.textX ?? -INSET) && left + width <= axis.width + INSET && isClear(taken, left, left + width)
    // To the left of its gridline, the label of a step would name the wrong step.
    const textX = (countsSteps ? [x + INSET] : [x + INSET, x - width / 2, x - INSET - width]).find(fits)
    if (textX === undefined) continue
    take(textX, text)
    kept.push({ at, x, text, textX })
  }
  const hasRoom = ({ text, textX }: FoldLabel) =>
    isClear(taken, textX - FOLD_LABEL_MARGIN, textX + widthOf(text) + FOLD_LABEL_MARGIN)
  const cuts = folds.map((fold) => (fold === longest || hasRoom(fold) ? fold : { ...fold, text: '' }))
  return { unit, ticks: kept, cuts }
}

/** Each step has its number. If the numbers do not fit, only round ones. */
function stepLabelsOf({ view, width }: Axis, widthOf: WidthOf): Label[] {
  const [from, to] = [view.from / UNIT_LENGTH.step, view.to / UNIT_LENGTH.step]
  const each = width / (to - from)
  const numberWidth = widthOf(String(Math.ceil(to))) + GAP + INSET
  const stride = each >= numberWidth ? 1 : Math.max(tickStep(from, to, width / MIN_TICK_DISTANCE), 2)
  const labels: Label[] = []
  for (let step = Math.ceil(from / stride) * stride; step < to; step += stride)
    labels.push({ at: step * UNIT_LENGTH.step, text: String(step) })
  return labels
}

const isClear = (covered: readonly CoveredRange[], from: number, to: number): boolean =>
  covered.every((other) => to <= other.from || from >= other.to)

type WidthOf = (text: string) => number
type Label = { readonly at: number; readonly text: string }

/** A fold at least this wide has been zoomed into and gets its own ticks. */
const WIDE_FOLD = 2 * FOLD_WIDTH

/** Labels at round values in a segment, as close together as their widths allow. */
function labelsOf(piece: AxisSegment, unit: AxisUnit, widthOf: WidthOf): Label[] {
  const room = piece.right - piece.left
  if (piece.cut && room < WIDE_FOLD) return []
  for (let count = Math.max(1, Math.ceil(room / MIN_TICK_DISTANCE)); count > 1; count--) {
    const { step, labels } = roundValues(piece, unit, count)
    const widest = Math.max(0, ...labels.map(({ text }) => widthOf(text)))
    if ((step / (piece.to - piece.from)) * room >= Math.max(2 * widest, MIN_TICK_DISTANCE) && labels.length > 0)
      return labels
  }
  const { labels } = roundValues(piece, unit, 1)
  if (labels.length > 0 && room >= 2 * MIN_TICK_DISTANCE) return labels
  // A short segment gets only its roundest value.
  return [0.2, 0.5, 1, 3].flatMap((count) => roundValues(piece, unit, count).labels).slice(0, 1)
}

/** When the unit is minutes, a segment shorter than this is labeled as minutes:seconds. */
const CLOCK_BELOW = 300_000

/**
 * About `count` labels at whole milliseconds that are round in the unit. All have the same number of decimals, as few
 * as possible.
 */
function roundValues(piece: AxisSegment, unit: AxisUnit, count: number): { step: number; labels: Label[] } {
  const byClock = unit === 'min' && piece.to - piece.from < CLOCK_BELOW
  const length = UNIT_LENGTH[byClock ? 's' : unit]
  const bounds = [piece.from / length, piece.to / length, count] as const
  // There are no fractional milliseconds.
  const values = ticks(...bounds).filter((value) => isWhole(value * length))
  const decimals = values.length > 1 ? decimalsOf(tickStep(...bounds)) : digitsOf(values[0] ?? 0)
  const textOf = (at: number) => (byClock ? formatClock(at, decimals) : formatInUnit(at, unit, decimals))
  const labels = values.map((value) => ({
    at: Math.round(value * length),
    text: value === 0 ? '0' : textOf(value * length),
  }))
  return { step: tickStep(...bounds) * length, labels }
}

/** Whether a value is an integer, allowing for floating-point error. */
const isWhole = (at: number): boolean => Math.abs(at - Math.round(at)) < 1e-6

/** The number of decimals in a value. */
const digitsOf = (value: number): number => String(Number(value.toFixed(6))).split('.')[1]?.length ?? 0

/** Formats minutes and seconds, such as `73:21 min`. */
function formatClock(at: number, decimals: number): string {
  const seconds = (at % UNIT_LENGTH.min) / UNIT_LENGTH.s
  return `${Math.floor(at / UNIT_LENGTH.min)}:${seconds < 10 ? '0' : ''}${seconds.toFixed(decimals)}\u00a0min`
}

/** Says how much time a fold skips, if that fits within the fold. */
function foldLabelOf(
  { left, right }: AxisSegment,
  { from, to }: Fold,
  widthOf: WidthOf,
  covered: readonly CoveredRange[],
): FoldLabel {
  const title = `skips ${formatFoldLength(to - from)}`
  const width = widthOf(title)
  const textX = (left + right - width) / 2
  const fits = textX >= left - INSET && isClear(covered, textX, textX + width)
  return { left, right, length: to - from, title, text: fits ? title : '', textX }
}

function formatFoldLength(lengthMs: number): string {
  if (lengthMs < 1000) return formatInUnit(lengthMs, 'ms', 0)
  // From 9950 ms on, one decimal would round to 10.0 s.
  if (lengthMs < 9950) return formatInUnit(lengthMs, 's', 1)
  if (lengthMs < 1_000_000) return formatInUnit(lengthMs, 's', 0)
  return formatInUnit(lengthMs, 'min', 0)
}
