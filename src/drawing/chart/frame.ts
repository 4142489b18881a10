// What the charts of a sweep share: their scales, axes, legend and marks.

import { scaleLinear } from 'd3'
import { formatPosition, type SweepAxis } from '../../analysis/sweep/axis.ts'
import type { Curve } from '../../analysis/sweep/curve.ts'
import type { Span } from '../../analysis/sweep/findRanges.ts'
import { formatNumber } from '../../base/core/text/number.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import type { Palette } from '../svg/palette.ts'
import { path, type Rect, type Shape, text } from '../svg/shapes.ts'
import { textWidth, wrap } from '../svg/text.ts'

/** A tested point. A click near its box opens its run, or the worst of its runs, unless it was rejected. */
export type ChartPoint = {
  readonly box: Rect
  /** Where the pointer finds it, if that is more than its box. */
  readonly area?: Rect
  describe(): string
  run(): Scenario | undefined
}

export type CurvePlot = {
  readonly box: Rect
  readonly x: ChartScale
  readonly y: ChartScale
  readonly grid: readonly Shape[]
}

/** Sizes are in pixels. */
export type Chart = {
  readonly title: string
  readonly shapes: readonly Shape[]
  readonly height: number
  readonly points: readonly ChartPoint[]
  /** Where the page puts the grips of a curve. */
  readonly plot?: CurvePlot
  /** The curve whose own values have their grips in this chart. */
  readonly curve?: Curve
  /** The line above it, if it needs one. */
  readonly heading?: string | undefined
}

export type Look = { readonly width: number; readonly palette: Palette }
export type ChartScale = (value: number) => number

const FONT_SIZE = 12
const LINE_HEIGHT = 18
/** The room for the labels of the vertical axis, and that below the plot for the horizontal one. */
const LEFT = 66
export const BELOW = 70
const RIGHT = 12

export const plotOf = ({ width }: Look, top: number, height: number): Rect => ({
  x: LEFT,
  y: top,
  width: width - LEFT - RIGHT,
  height,
})

/** Whether each value has a place of its own, with no line between them. */
export const isShort = ({ list, from, to }: SweepAxis): boolean => list !== undefined || to - from < 12

/** Leaves half of `step` at both ends, so that the first and the last value have room too. */
export const scaleOf = ({ from, to }: Span, step: number, start: number, end: number): ChartScale =>
  scaleLinear([from - step / 2, to + step / 2], [start, end])

/** The edges between the positions in pixels: half way to each neighbor, and the ends of the plot. */
export const edgesOf = (positions: readonly number[], scale: ChartScale, start: number, end: number): number[] => [
  start,
  ...positions.slice(1).map((at, n) => scale((at + positions[n]) / 2)),
  end,
]

/** Returns about `count` ticks at whole numbers, all in the same unit. */
export function numberTicks({ from, to }: Span, count: number, isTime: boolean): [at: number, label: string][] {
  const ticks = scaleLinear([from, to], [0, 1]).ticks(Math.max(2, count)).filter(Number.isInteger)
  if (!isTime) return ticks.map((at) => [at, formatNumber(at)])
  const areWholeSeconds = ticks.every((at) => at % 1000 === 0)
  if (areWholeSeconds) return ticks.map((at) => [at, `${formatNumber(at / 1000)} s`])
  return ticks.map((at) => [at, `${formatNumber(at)} ms`])
}

export function ticksOf(axis: SweepAxis, count: number): [at: number, label: string][] {
  return axis.list?.map((label, at) => [at, label]) ?? numberTicks(axis, count, axis.input.bounds?.unit === 'ms')
}

export const boxPath = ({ x, y, width, height }: Rect): string =>
  `M${x.toFixed(1)} ${y.toFixed(1)}h${width.toFixed(1)}v${height.toFixed(1)}h${(-width).toFixed(1)}z`
export const linePath = (x1: number, y1: number, x2: number, y2: number): string =>
  `M${x1.toFixed(1)} ${y1.toFixed(1)}L${x2.toFixed(1)} ${y2.toFixed(1)}`
export const crossPath = (x: number, y: number, size: number): string =>
  linePath(x - size, y - size, x + size, y + size) + linePath(x - size, y + size, x + size, y - size)
export const circlePath = (x: number, y: number, radius: number): string =>
  `M${(x - radius).toFixed(1)} ${y.toFixed(1)}a${radius} ${radius} 0 1 0 ${2 * radius} 0a${radius} ${radius} 0 1 0 ${-2 * radius} 0`

export function titleOf(title: string, { width, palette }: Look): { shapes: Shape[]; height: number } {
  const style = { size: 13, isBold: true, color: palette.ink }
  const lines = wrap(title, style, width)
  const shapes = lines.map((line, n) => text(`title ${n}`, line, { x: 0, y: (n + 0.5) * LINE_HEIGHT }, style))
  return { shapes, height: lines.length * LINE_HEIGHT + 2 }
}

export type ChartLegendEntry = { readonly label: string; draw(box: Rect): Shape[] }

export function legendOf(
  entries: readonly ChartLegendEntry[],
  top: number,
  { width, palette }: Look,
): { shapes: Shape[]; bottom: number } {
  const style = { size: FONT_SIZE, color: palette.ink2 }
  let [x, y] = [0, top]
  const shapes = entries.flatMap(({ label, draw }, n) => {
    const length = 26 + textWidth(label, style)
    if (x > 0 && x + length > width) [x, y] = [0, y + LINE_HEIGHT]
    const swatch = draw({ x, y: y + 3, width: 20, height: 12 }).map((shape) => ({
      ...shape,
      key: `legend ${n} ${shape.key}`,
    }))
    const words = text(`legend ${n}`, label, { x: x + 25, y: y + LINE_HEIGHT / 2 }, style, width - x - 25)
    x += length + 10
    return [...swatch, words]
  })
  return { shapes, bottom: y + LINE_HEIGHT + 8 }
}

/** Centered labels in a row. One that would overlap an earlier one is left out. */
export function labelRow(
  key: string,
  labels: readonly (readonly [x: number, label: string])[],
  y: number,
  style: { color: string; isBold?: boolean },
  { width }: Look,
): Shape[] {
  const font = { ...style, size: FONT_SIZE, anchor: 'middle' as const }
  const taken: Span[] = []
  return labels.flatMap(([at, label], n) => {
    const half = textWidth(label, font) / 2
    const x = Math.min(Math.max(at, half), width - half)
    if (taken.some(({ from, to }) => x - half < to + 4 && x + half > from - 4)) return []
    taken.push({ from: x - half, to: x + half })
    return text(`${key} ${n}`, label, { x, y }, font)
  })
}

/** The ticks are about `distance` pixels apart, and the middles of their labels are `drop` pixels below the axis. */
export function horizontalTicks(
  axis: SweepAxis,
  x: ChartScale,
  plot: Rect,
  look: Look,
  { distance = 90, drop = 13 } = {},
): Shape[] {
  const { ink2, edge } = look.palette
  const bottom = plot.y + plot.height
  const ticks = ticksOf(axis, plot.width / distance)
  const marks = ticks.map(([at]) => linePath(x(at), bottom, x(at), bottom + 4)).join('')
  const labels = ticks.map(([at, label]) => [x(at), label] as const)
  return [
    path('axis', linePath(plot.x, bottom, plot.x + plot.width, bottom) + marks, { stroke: edge }),
    ...labelRow('tick', labels, bottom + drop, { color: ink2 }, look),
  ]
}

/** The ticks and the name of the first axis, and a dashed line with its value at each end of a safe range. */
export function horizontalAxis(axis: SweepAxis, safe: readonly Span[], x: ChartScale, plot: Rect, look: Look): Shape[] {
  const { ink } = look.palette
  const bottom = plot.y + plot.height
  const ends = isShort(axis)
    ? []
    : [...new Set(safe.flatMap(({ from, to }) => [from, to]))].filter((at) => at > axis.from && at < axis.to)
  const name = { size: FONT_SIZE, isBold: true, color: ink, anchor: 'middle' as const }
  const rows = ends.length > 0 ? 2 : 1
  return [
    ...horizontalTicks(axis, x, plot, look),
    path('ends', ends.map((at) => linePath(x(at), plot.y, x(at), bottom + 4)).join(''), {
      stroke: ink,
      'stroke-dasharray': '3 3',
    }),
    ...labelRow(
      'end',
      ends.map((at) => [x(at), formatPosition(axis, at)]),
      bottom + 29,
      { color: look.palette.good, isBold: true },
      look,
    ),
    text('axis name', axis.input.label, { x: plot.x + plot.width / 2, y: bottom + 14 + 16 * rows }, name, plot.width),
  ]
}

export const verticalLabels = (
  ticks: readonly (readonly [at: number, label: string])[],
  y: ChartScale,
  { palette }: Look,
): Shape[] =>
  ticks.map(([at, label], n) =>
    text(
      `row ${n}`,
      label,
      { x: LEFT - 6, y: y(at) },
      { size: FONT_SIZE, color: palette.ink2, anchor: 'end' },
      LEFT - 4,
    ),
  )
