// The gridlines and labels of the axis, including the duration of each fold. All labels use one unit, chosen by the
// length of the view.

import { tickStep, ticks } from 'd3'
import { formatNumber } from '../../core/text/number.ts'
import { type Axis, type AxisSegment, FOLD_WIDTH, type Fold } from './axis.ts'

/** `step` is for runs that count steps instead of time. Its length is the distance between two steps. */
export type Unit = 'ms' | 's' | 'min' | 'step'

/** A pixel range of the axis that must stay free of labels. */
export type CoveredRange = { readonly from: number; readonly to: number }

/** A gridline and its label, which starts at `textX`. */
export type Tick = { readonly at: number; readonly x: number; readonly text: string; readonly textX: number }

/** A visible fold and the longest form of its label that fits. */
export type FoldLabel = { readonly left: number; readonly right: number; readonly text: string; readonly textX: number }

export type AxisLabels = { readonly unit: Unit; readonly ticks: readonly Tick[]; readonly cuts: readonly FoldLabel[] }

const UNIT_LENGTH: Record<Unit, number> = { ms: 1, s: 1000, min: 60_000, step: 1000 }
/** The distance from a gridline to its label, and the minimum gap between two labels. */
const INSET = 4
const GAP = 10
/** In pixels. */
const MIN_LABEL_WIDTH = 30

/** Milliseconds below 2 s, minutes from 1 hour, and seconds in between, as is usual for Kafka. */
export function unitOf(span: number): Unit {
  if (span < 2000) return 'ms'
  return span < 3_600_000 ? 's' : 'min'
}

/** The number of decimals needed for multiples of `step`. */
const decimalsOf = (step: number): number => Math.max(0, Math.ceil(-Math.log10(step) - 1e-9))

const formatStep = (step: number): string => (step === 0 ? 'start' : `step\u00a0${step}`)

/** Formats a duration in a unit, such as `126.9 s`. */
const formatInUnit = (length: number, unit: Unit, decimals: number): string =>
  unit === 'step'
    ? formatStep(Math.floor(length / UNIT_LENGTH.step + 1e-6))
    : `${formatNumber(length / UNIT_LENGTH[unit], decimals)}\u00a0${unit}`

/** The unit for the current view of an axis, or `step` if the axis counts steps. */
export const axisUnitOf = ({ view: { from, to } }: Axis, byStep: boolean): Unit => (byStep ? 'step' : unitOf(to - from))

/**
 * Formats an instant to the millisecond, such as `10.047 s` or `847 ms`. For steps it gives the latest step, such as
 * `step 4`.
 */
export const formatTimestamp = (at: number, unit: Unit): string =>
  unit === 'ms' ? formatInUnit(Math.round(at), 'ms', 0) : formatInUnit(at, unit === 'step' ? unit : 's', 3)

/**
 * The gridlines and labels of an axis. Fold labels have their own row below the tick labels. `widthOf` measures a label
 * in pixels. `covered` lists the ranges that other elements occupy in both rows. `byStep` is true if the axis counts
 * steps.
 */
export function axisLabelsOf(
  axis: Axis,
  widthOf: WidthOf,
  covered: readonly CoveredRange[] = [],
  byStep = false,
): AxisLabels {
  const unit = axisUnitOf(axis, byStep)
  const kept: Tick[] = []
  let taken = Number.NEGATIVE_INFINITY
  for (const { at, text } of axis.pieces.flatMap((piece) => labelsOf(piece, unit, widthOf))) {
    const x = axis.x(at)
    const width = widthOf(text)
    const fits = (left: number) =>
      left >= Math.max(taken, -INSET) && left + width <= axis.width + INSET && isClear(covered, left, left + width)
    const textX = [x + INSET, x - INSET - width].find(fits)
    if (textX === undefined) continue
    taken = textX + width + GAP
    kept.push({ at, x, text, textX })
  }
  return { unit, ticks: kept, cuts: foldLabelsOf(axis, unit, widthOf, covered) }
}

const isClear = (covered: readonly CoveredRange[], from: number, to: number): boolean =>
  covered.every((other) => to <= other.from || from >= other.to)

type WidthOf = (text: string) => number
type Label = { readonly at: number; readonly text: string }

/** A fold at least this wide has been zoomed into and gets its own ticks. */
const WIDE_FOLD = 2 * FOLD_WIDTH

/** Labels at round values in a segment, as close together as their widths allow. */
function labelsOf(piece: AxisSegment, unit: Unit, widthOf: WidthOf): Label[] {
  const room = piece.right - piece.left
  if (piece.cut && room < WIDE_FOLD) return []
  for (let count = Math.max(1, Math.floor(room / MIN_LABEL_WIDTH)); count > 1; count--) {
    const { step, labels } = roundValues(piece, unit, count)
    const widest = Math.max(0, ...labels.map(({ text }) => widthOf(text)))
    if ((step / (piece.to - piece.from)) * room >= widest + GAP + INSET) return labels
  }
  return roundValues(piece, unit, 1).labels
}

/** When the unit is minutes, a segment shorter than this is labeled as minutes:seconds. */
const CLOCK_BELOW = 300_000

/**
 * About `count` labels at whole milliseconds that are round in the unit. All have the same number of decimals, as few
 * as possible.
 */
function roundValues(piece: AxisSegment, unit: Unit, count: number): { step: number; labels: Label[] } {
  const byClock = unit === 'min' && piece.to - piece.from < CLOCK_BELOW
  const length = UNIT_LENGTH[byClock ? 's' : unit]
  const bounds = [piece.from / length, piece.to / length, count] as const
  // There are no fractional steps or milliseconds.
  const values = ticks(...bounds).filter((value) => isWhole(unit === 'step' ? value : value * length))
  // No new step begins at the end of the last one.
  if (unit === 'step' && values.length > 1 && values.at(-1) === bounds[1]) values.pop()
  const decimals = values.length > 1 ? decimalsOf(tickStep(...bounds)) : digitsOf(values[0] ?? 0)
  const textOf = (at: number) => (byClock ? formatClock(at, decimals) : formatInUnit(at, unit, decimals))
  const labels = values.map((value) => ({
    at: Math.round(value * length),
    text: value === 0 && unit !== 'step' ? '0' : textOf(value * length),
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

/**
 * The label of each visible fold, in the longest form that fits. A label may extend halfway to the neighboring folds.
 */
function foldLabelsOf(axis: Axis, unit: Unit, widthOf: WidthOf, covered: readonly CoveredRange[]): FoldLabel[] {
  const cut = axis.pieces.filter((piece) => piece.cut)
  return cut.map((piece, i) => {
    const from = ((cut[i - 1]?.right ?? -piece.left) + piece.left) / 2
    const to = ((cut[i + 1]?.left ?? 2 * axis.width - piece.right) + piece.right) / 2
    for (const text of foldLabelForms(piece.cut ?? piece, unit)) {
      const width = widthOf(text)
      if (width > to - from - GAP / 2) continue
      const inside = (x: number) => Math.min(Math.max(x, from), to - width)
      const beside = covered.flatMap((other) => [other.from - width, other.to])
      const places = [(piece.left + piece.right - width) / 2, ...beside].map(inside)
      const textX = places.find((x) => isClear(covered, x, x + width))
      if (textX !== undefined) return { left: piece.left, right: piece.right, text, textX }
    }
    return { left: piece.left, right: piece.right, text: '', textX: piece.left }
  })
}

function foldLabelForms({ from, to }: Fold, unit: Unit): string[] {
  const exact = formatInUnit(to - from, unit, unit === 'ms' ? 0 : 1)
  return [`… ${exact} …`, `…${exact}…`, exact, formatInUnit(to - from, unit, 0), '…']
}
