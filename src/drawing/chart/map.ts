// Draws where the requirements hold over 2 axes. Each kind of cell has a color and a sign.

import { ownPositionOf } from '../../analysis/sweep/axis.ts'
import { type PointFinding, type PointVerdict, pointVerdictOf } from '../../analysis/sweep/points.ts'
import type { SweepQuestion } from '../../analysis/sweep/question.ts'
import { describePositions, scenarioOfRun, worstRequirementOf } from '../../analysis/sweep/runs.ts'
import type { SweptMap, VariantSweep } from '../../analysis/sweep/sweep.ts'
import { formatCell, verdictTexts } from '../../analysis/sweep/table.ts'
import { formatRequirement } from '../../analysis/trials/requirement.ts'
import type { Palette } from '../svg/palette.ts'
import { path, type Rect, type Shape } from '../svg/shapes.ts'
import {
  BELOW,
  boxPath,
  type Chart,
  type ChartLegendEntry,
  type ChartPoint,
  circlePath,
  crossPath,
  edgesOf,
  horizontalAxis,
  type Look,
  legendOf,
  linePath,
  plotOf,
  scaleOf,
  ticksOf,
  titleOf,
  verticalLabels,
} from './frame.ts'

type CellStyle = {
  readonly color: keyof Palette
  readonly opacity: number
  sign(x: number, y: number, size: number): string
}

const styles: { readonly [verdict in PointVerdict]: CellStyle } = {
  holds: { color: 'ready', opacity: 0.4, sign: () => '' },
  sometimes: { color: 'kernel', opacity: 0.7, sign: (x, y, size) => linePath(x - size, y + size, x + size, y - size) },
  fails: { color: 'fail', opacity: 0.42, sign: crossPath },
  rejected: { color: 'backoff', opacity: 0.8, sign: (x, y, size) => linePath(x - size, y, x + size, y) },
  'not tested': { color: 'backoff', opacity: 0.3, sign: (x, y, size) => linePath(x, y - size, x, y + size) },
}
const verdicts = Object.keys(styles) as PointVerdict[]

function drawCells(verdict: PointVerdict, boxes: readonly Rect[], palette: Palette): Shape[] {
  const { color, opacity, sign } = styles[verdict]
  const signs = boxes.map(({ x, y, width, height }) =>
    sign(x + width / 2, y + height / 2, Math.min(width / 5, height / 5, 6)),
  )
  return [
    path(verdict, boxes.map(boxPath).join(''), {
      fill: palette[color],
      'fill-opacity': opacity,
      stroke: palette.card,
      'stroke-width': 0.6,
    }),
    path(`${verdict} signs`, signs.join(''), { stroke: palette.ink, 'stroke-opacity': 0.55 }),
  ]
}

/** `name` is that of the variant, or empty if there is no other. */
export function drawMap(
  question: SweepQuestion,
  variant: VariantSweep,
  map: SweptMap,
  name: string,
  look: Look,
): Chart {
  const { palette } = look
  const [across, up] = question.axes
  const title = `${up.input.label}${name && `, ${name}`}`
  const head = titleOf(title, look)
  // A coarse map has only some rows and columns.
  const columns = [...map.columns.keys()].filter((column) => map.cells[0][column])
  const rows = [...map.rows.keys()].filter((row) => map.cells[row][0])
  const findings = rows.flatMap((row, r) =>
    columns.flatMap((column, c) =>
      [map.cells[row][column] ?? []].flat().map((finding) => ({ finding, row, column, r, c })),
    ),
  )
  const ownMark = (x: number, y: number): Shape =>
    path('own', circlePath(x, y, 6), { fill: palette.act, stroke: palette.card, 'stroke-width': 2 })
  const entries: ChartLegendEntry[] = [
    ...verdicts
      .filter(
        (verdict) => verdict !== 'rejected' || findings.some(({ finding }) => pointVerdictOf(finding) === verdict),
      )
      .map((verdict) => ({ label: verdictTexts[verdict], draw: (box: Rect) => drawCells(verdict, [box], palette) })),
    { label: 'your values', draw: ({ x, y }) => [ownMark(x + 14, y + 6)] },
    {
      label: 'safe range',
      draw: ({ x, y }) => [path('safe', linePath(x, y + 6, x + 20, y + 6), { stroke: palette.act, 'stroke-width': 2 })],
    },
  ]
  const legend = legendOf(entries, head.height, look)
  const plot = plotOf(
    look,
    legend.bottom,
    up.list ? Math.max(120, 18 * map.rows.length) : Math.min(60 * map.rows.length, 280),
  )
  const bottom = plot.y + plot.height
  const x = scaleOf(across, (across.to - across.from) / (map.columns.length - 1), plot.x, plot.x + plot.width)
  const y = scaleOf(up, (up.to - up.from) / (map.rows.length - 1), bottom, plot.y)
  const xs = edgesOf(
    columns.map((column) => map.columns[column]),
    x,
    plot.x,
    plot.x + plot.width,
  )
  const ys = edgesOf(
    rows.map((row) => map.rows[row]),
    y,
    bottom,
    plot.y,
  )
  const cells = findings.map(({ finding, row, column, r, c }) => ({
    finding,
    positions: [map.columns[column], map.rows[row]],
    box: { x: xs[c], y: ys[r + 1], width: xs[c + 1] - xs[c], height: ys[r] - ys[r + 1] },
  }))

  const [ownX, ownY] = question.axes.map((axis) => {
    const at = ownPositionOf(axis, variant.scenario)
    return at !== undefined && at >= axis.from && at <= axis.to ? at : undefined
  })
  const safe = ownY === undefined || !variant.hasInput ? [] : variant.safe
  const safeLine = safe.map(({ from, to }) => linePath(x(from - 0.5), y(ownY ?? 0), x(to + 0.5), y(ownY ?? 0)))
  return {
    title,
    height: bottom + BELOW,
    shapes: [
      ...head.shapes,
      ...legend.shapes,
      ...verdicts.flatMap((verdict) =>
        drawCells(
          verdict,
          cells.flatMap(({ finding, box }) => (pointVerdictOf(finding) === verdict ? box : [])),
          palette,
        ),
      ),
      ...verticalLabels(ticksOf(up, plot.height / 50), y, look),
      ...horizontalAxis(across, safe, x, plot, look),
      path('safe', safeLine.join(''), { stroke: palette.act, 'stroke-width': 2 }),
      ...(ownX === undefined || ownY === undefined ? [] : [ownMark(x(ownX), y(ownY))]),
    ],
    points: cells.map(({ finding, positions, box }) => pointOf(question, finding, positions, box)),
  }
}

function pointOf(question: SweepQuestion, finding: PointFinding, positions: readonly number[], box: Rect): ChartPoint {
  const { requirements } = question
  const { tallies, rejection } = finding
  const worst = worstRequirementOf(finding)
  const details = (): string[] =>
    tallies.map((tally, n) => `${formatRequirement(requirements[n])}: ${formatCell(requirements[n], tally)}.`)
  return {
    box,
    describe: () =>
      [`${describePositions(question, positions)}: ${verdictTexts[pointVerdictOf(finding)]}.`, rejection ?? details()]
        .flat()
        .join(' '),
    run: () => tallies[worst] && scenarioOfRun(question, worst, tallies[worst].worst, positions),
  }
}
