// The plot of a curve: a measure along the first axis, with a line for each variant. measureCurve.ts fills it.

import { scaleLinear } from 'd3'
import type { SweepAxis } from '../../analysis/sweep/axis.ts'
import type { Span } from '../../analysis/sweep/findRanges.ts'
import type { Palette } from '../svg/palette.ts'
import { path, type Rect, type Shape } from '../svg/shapes.ts'
import {
  boxPath,
  type ChartLegendEntry,
  type CurvePlot,
  crossPath,
  edgesOf,
  isShort,
  type Look,
  linePath,
  numberTicks,
  scaleOf,
  verticalLabels,
} from './frame.ts'

/** `values` is the range of the measure. A value outside it is drawn at the edge. The ticks are about `distance` pixels apart. */
export function curvePlotOf(
  axis: SweepAxis,
  values: Span,
  isTime: boolean,
  box: Rect,
  look: Look,
  { distance = 45 } = {},
): CurvePlot {
  const x = scaleOf(axis, isShort(axis) ? 1 : (axis.to - axis.from) / 50, box.x, box.x + box.width)
  const y = scaleLinear([values.from, values.to], [box.y + box.height - 6, box.y + 6]).clamp(true)
  const ticks = numberTicks(values, box.height / distance, isTime)
  const lines = ticks.map(([at]) => linePath(box.x, y(at), box.x + box.width, y(at)))
  const grid = [path('grid', lines.join(''), { stroke: look.palette.line2 }), ...verticalLabels(ticks, y, look)]
  return { box, x, y, grid }
}

/** The whole height of the plot, between 2 pixels. */
export const columnPath = ({ box }: CurvePlot, from: number, to: number): string =>
  boxPath({ ...box, x: from, width: Math.max(1, to - from) })

export const rejectedLook = ({ backoff }: Palette) => ({ fill: backoff, 'fill-opacity': 0.6 })

/** Shades the values that cannot be run. Each list is in ascending order. */
export function drawRejected(
  lists: readonly (readonly { readonly at: number; readonly rejection?: string }[])[],
  plot: CurvePlot,
  palette: Palette,
): Shape {
  const { x, box } = plot
  const columns = lists.flatMap((values) => {
    const positions = values.map(({ at }) => at)
    const edges = edgesOf(positions, x, box.x, box.x + box.width)
    return values.flatMap(({ rejection }, n) =>
      rejection === undefined ? [] : columnPath(plot, edges[n], edges[n + 1]),
    )
  })
  return path('rejected', columns.join(''), rejectedLook(palette))
}

/** The points of a line, which is broken where there is no value. */
export function piecesOf<Item>(items: readonly (Item | undefined)[]): Item[][] {
  const pieces: Item[][] = [[]]
  for (const item of items) {
    if (item) pieces[pieces.length - 1].push(item)
    else pieces.push([])
  }
  return pieces.filter(({ length }) => length > 0)
}

export const through = (points: readonly (readonly [x: number, y: number])[]): string =>
  points.map(([x, y]) => `${x.toFixed(1)} ${y.toFixed(1)}`).join('L')

/** Marks are at least this many pixels apart. A search tests many values next to a boundary. */
const MARK_DISTANCE = 7

/** The marks of points in ascending order, without those that would overlap. */
export function marksPath(
  points: readonly (readonly [x: number, y: number])[],
  draw: (x: number, y: number) => string,
): string {
  let last = -Infinity
  const parts = points.flatMap(([x, y]) => {
    if (x - last < MARK_DISTANCE) return []
    last = x
    return draw(x, y)
  })
  return parts.join('')
}

/** An arrow above a point whose value is only a lower bound. */
export const openPath = (x: number, y: number): string =>
  `M${through([
    [x - 3, y - 6],
    [x, y - 11],
    [x + 3, y - 6],
  ])}`

export const failureLook = ({ fail }: Palette) => ({ stroke: fail, 'stroke-width': 1.5 })
export const failurePath = (x: number, y: number): string => crossPath(x, y, 3)

/** The box in which the pointer finds a point. */
export const boxAround = (x: number, y: number): Rect => ({ x: x - 5, y: y - 5, width: 10, height: 10 })

export const areaEntry = (label: string, look: Shape['attributes']): ChartLegendEntry => ({
  label,
  draw: (box) => [path('area', boxPath(box), look)],
})

export const markEntry = (
  label: string,
  draw: (x: number, y: number) => string,
  look: Shape['attributes'],
): ChartLegendEntry => ({ label, draw: ({ x, y }) => [path('mark', draw(x + 14, y + 6), look)] })
