// The two axes of a timeout's chart, with their ticks and titles. The plot depends on the size and on the titles, and not on the results.

import { scaleLinear } from 'd3'
import { median } from '../../../analysis/causes/gain.ts'
import { path, type Rect, type Shape, text } from '../../svg/shapes.ts'
import { textWidth, wrap } from '../../svg/text.ts'
import { type CurvePlot, type Look, labelRow, linePath, numberTicks } from '../frame.ts'
import type { SidesChartContent } from './content.ts'
import { headsHeightOf } from './zones.ts'

/** `grid` has the lines, ticks and titles. A wait above `highestWait`, in ms, is drawn at `ceiling`, in pixels. */
export type SidesPlot = CurvePlot & { readonly highestWait: number; readonly ceiling: number }

const TITLE_FONT = { size: 13 }
const TICK_FONT = { size: 12 }
/** In pixels. */
const LINE_HEIGHT = 17
const TICK_WIDTH = 42
const RIGHT_MARGIN = 12
/** The room below the heads of the zones for the arrows of waits that are too long to draw. */
const ARROW_ROOM = 16
/** How far the rows of the ticks and of the user's value are below the axis, and where the title starts. */
const TICK_DROP = 20
export const OWN_LABEL_DROP = 37
const TITLE_DROP = 50
const MAX_TICKS = 6
/** A wait of more than this many times the limit, the median wait and the longest timeout is not drawn, because it would flatten the curve. */
const MAX_HEIGHT_FACTOR = 2.5

export function sidesPlotOf(content: SidesChartContent, look: Look, height: number): SidesPlot {
  const { width, palette } = look
  const valueTitle = wrap(content.valueTitle, TITLE_FONT, width)
  const plotHeight = height - TITLE_DROP - valueTitle.length * LINE_HEIGHT
  const waitTitle = wrap(content.waitTitle, TITLE_FONT, plotHeight)
  const highestWait = highestWaitOf(content)
  const waitTicks = numberTicks({ from: 0, to: highestWait }, plotHeight / 110, true)
  const tickWidth = Math.max(TICK_WIDTH, ...waitTicks.map(([, label]) => textWidth(label, TICK_FONT) + 8))
  const left = waitTitle.length * LINE_HEIGHT + tickWidth
  const box = { x: left, y: 0, width: width - left - RIGHT_MARGIN, height: plotHeight }
  const ceiling = headsHeightOf(box.width) + ARROW_ROOM
  const x = scaleLinear([content.axis.from, content.axis.to], [left, left + box.width]).clamp(true)
  const y = scaleLinear([0, highestWait], [plotHeight, ceiling]).clamp(true)

  const rows = waitTicks.map(([at]) => linePath(left, y(at), left + box.width, y(at)))
  const tickStyle = { ...TICK_FONT, color: palette.ink2, anchor: 'end' } as const
  const valueTicks = numberTicks(content.axis, Math.min(MAX_TICKS, box.width / 70), true).map(
    ([at, label]) => [x(at), label] as const,
  )
  const grid = [
    path('grid', rows.join(''), { stroke: palette.edge, 'stroke-opacity': 0.2 }),
    path('axis', linePath(left, plotHeight, left + box.width, plotHeight), { stroke: palette.edge }),
    ...waitTicks.map(([at, label], n) => text(`row ${n}`, label, { x: left - 8, y: y(at) }, tickStyle)),
    ...labelRow('tick', valueTicks, plotHeight + TICK_DROP, { color: palette.ink2 }, look),
    ...drawValueTitle(valueTitle, box, look),
    ...drawWaitTitle(waitTitle, box, look),
  ]
  return { box, x, y, grid, highestWait, ceiling }
}

/** Returns the end of the vertical axis in ms. It is a round number, so that it seldom changes while results come in. */
function highestWaitOf({ values, limit = 0, axis }: SidesChartContent): number {
  const waits: number[] = []
  for (const { wait } of values) if (wait && !wait.isEndless) waits.push(wait.worst)
  const usualWait = waits.length > 0 ? median(waits) : 0
  const cap = MAX_HEIGHT_FACTOR * Math.max(limit, usualWait, axis.to)
  const highest = Math.max(1.15 * limit, ...waits.filter((wait) => wait <= cap)) || axis.to
  return scaleLinear([0, highest], [0, 1]).nice().domain()[1]
}

function drawValueTitle(lines: readonly string[], box: Rect, { width, palette }: Look): Shape[] {
  const style = { ...TITLE_FONT, color: palette.ink2, anchor: 'middle' } as const
  return lines.map((line, n) => {
    const x = Math.min(box.x + box.width / 2, width - textWidth(line, style) / 2)
    return text(`value title ${n}`, line, { x, y: box.height + TITLE_DROP + (n + 0.5) * LINE_HEIGHT }, style)
  })
}

function drawWaitTitle(lines: readonly string[], box: Rect, { palette }: Look): Shape[] {
  const style = { ...TITLE_FONT, color: palette.ink2, anchor: 'middle' } as const
  return lines.map((line, n) => {
    const upright = text(`wait title ${n}`, line, { x: -box.height / 2, y: (n + 0.5) * LINE_HEIGHT }, style)
    return { ...upright, attributes: { ...upright.attributes, transform: 'rotate(-90)' } }
  })
}
