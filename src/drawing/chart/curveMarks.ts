// What a curve has beside its lines: the axis of its values, the user's own value, a limit, and the safe ranges.

import { type Curve, formatCurveValue, ownPositionsOf } from '../../analysis/sweep/curve.ts'
import { formatAmount } from '../../analysis/trials/requirement.ts'
import type { Palette } from '../svg/palette.ts'
import { path, type Shape, text } from '../svg/shapes.ts'
import { columnPath } from './curve.ts'
import { type CurvePlot, horizontalTicks, type Look, labelRow, linePath } from './frame.ts'

const verticalLines = (positions: readonly number[], { x, box }: CurvePlot): string =>
  positions.map((at) => linePath(x(at), box.y, x(at), box.y + box.height)).join('')

/** The ticks, and a line at each own value and at a suggested one. */
export function drawValueAxis(
  { question, suggested }: Curve,
  plot: CurvePlot,
  look: Look,
  { hasGrips }: { readonly hasGrips: boolean },
): Shape[] {
  const { axis } = question
  const { x, box } = plot
  const { act, ink2 } = look.palette
  const isInside = (at: number): boolean => at >= axis.from && at <= axis.to
  const owns = hasGrips ? [] : ownPositionsOf(question).filter(isInside)
  const marked = [suggested ?? []].flat().filter(isInside)
  const labelsOf = (positions: readonly number[], word: string) =>
    positions.map((at) => [x(at), `${word} ${formatCurveValue(question, at)}`] as const)
  const lines = [
    path('now', verticalLines(owns, plot), { stroke: act, 'stroke-width': 2 }),
    path('suggested', verticalLines(marked, plot), { stroke: ink2, 'stroke-dasharray': '2 3' }),
    ...labelRow('suggested', labelsOf(marked, 'suggested:'), box.y - 10, { color: ink2, isBold: true }, look),
  ]
  const list = axis.list?.map((_, at) => formatCurveValue(question, at))
  return [
    ...horizontalTicks(list ? { ...axis, list } : axis, x, box, look, {
      distance: Math.min(120, box.width / 4),
      drop: 20,
    }),
    ...lines,
    ...labelRow('now', labelsOf(owns, 'now'), box.y + box.height + 38, { color: act, isBold: true }, look),
  ]
}

export function drawSafeRanges({ safe = [] }: Curve, plot: CurvePlot, { ready }: Palette): Shape {
  const columns = safe.map(({ from, to }) => columnPath(plot, plot.x(from - 0.5), plot.x(to + 0.5)))
  return path('safe', columns.join(''), { fill: ready, 'fill-opacity': 0.2 })
}

/** A limit of 0 would only repeat the axis. */
export function drawLimit({ limit, question }: Curve, { y, box }: CurvePlot, { ink2 }: Palette): Shape[] {
  if (!limit) return []
  const right = box.x + box.width
  return [
    path('limit', linePath(box.x, y(limit), right, y(limit)), { stroke: ink2, 'stroke-dasharray': '4 3' }),
    text(
      'limit label',
      `your limit: ${formatAmount(question.measure, limit)}`,
      { x: right, y: y(limit) + 12 },
      { size: 12, color: ink2, anchor: 'end' },
    ),
  ]
}
