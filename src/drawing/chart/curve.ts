// Draws the measure of a requirement along the first axis: a line for each variant, in a band from best to worst run.

import { scaleLinear } from 'd3'
import { describeRequirement } from '../../analysis/sweep/answer.ts'
import { describePositions, scenarioOfRun } from '../../analysis/sweep/runs.ts'
import type { Sweep, TestedValue, VariantSweep } from '../../analysis/sweep/sweep.ts'
import { safeRangesOf } from '../../analysis/sweep/sweep.ts'
import { formatCell, spreadOfTally } from '../../analysis/sweep/table.ts'
import { statusOfTally } from '../../analysis/trials/tally.ts'
import type { Palette } from '../svg/palette.ts'
import type { Rect, Shape } from '../svg/shapes.ts'
import { path } from '../svg/shapes.ts'
import type { Chart, ChartPoint, LegendEntry, Look, Scale } from './frame.ts'
import {
  BELOW,
  boxPath,
  circlePath,
  crossPath,
  edgesOf,
  horizontalAxis,
  isShort,
  labelRow,
  legendOf,
  linePath,
  numberTicks,
  plotOf,
  scaleOf,
  titleOf,
  verticalLabels,
} from './frame.ts'

const lineStyles: readonly (readonly [color: keyof Palette, dashes: string])[] = [
  ['act', 'none'],
  ['warn', '7 4'],
  ['leads-line', '2 3'],
  ['ink2', '9 3 2 3'],
]
/** The axis ends at this multiple of the limit, so that a few very bad runs do not flatten the rest. */
const MOST_OF_LIMIT = 3
/** Marks are at least this many pixels apart. The search tests many values next to a boundary. */
const MARK_DISTANCE = 7

type Spread = NonNullable<ReturnType<typeof spreadOfTally>> & { readonly x: number }

export function drawCurve(sweep: Sweep, index: number, look: Look, plotHeight: number): Chart {
  const { question, variants } = sweep
  const { palette } = look
  const [axis] = question.axes
  const requirement = question.requirements[index]
  const title = describeRequirement(question, requirement)
  const head = titleOf(title, look)
  const hasRejection = variants.some(({ values }) => values.some(({ rejection }) => rejection !== undefined))
  const most = Math.max(0, ...variants.flatMap(({ values }) => values.map(({ tallies }) => tallies[index]?.most ?? 0)))
  const { limit, measure } = requirement
  const top = Math.max(1, 1.15 * limit, limit > 0 ? Math.min(most, MOST_OF_LIMIT * limit) : most)
  const legend = legendOf(legendEntries(variants, { hasRejection, isCutOff: most > top }, palette), head.height, look)
  const plot = plotOf(look, legend.bottom + 14, plotHeight)
  const isDiscrete = isShort(axis)
  const x = scaleOf(axis, isDiscrete ? 1 : (axis.to - axis.from) / 50, plot.x, plot.x + plot.width)

  const y = scaleLinear([0, top], [plot.y + plot.height - 6, plot.y + 6]).clamp(true)
  const ticks = numberTicks({ from: 0, to: top }, plotHeight / 45, measure.unit === 'ms')
  const across = (at: number): string => linePath(plot.x, y(at), plot.x + plot.width, y(at))
  const column = (from: number, to: number): string => boxPath({ ...plot, x: from, width: Math.max(1, to - from) })
  const safe = safeRangesOf(sweep)
  const owns = [
    ...new Set(
      variants.flatMap(({ ownPosition: at }) => (at !== undefined && at >= axis.from && at <= axis.to ? at : [])),
    ),
  ]
  const suggested = sweep.suggested !== undefined && !owns.includes(sweep.suggested) ? x(sweep.suggested) : undefined
  const rejected = variants.flatMap(({ values }) => {
    const edges = edgesOf(
      values.map(({ at }) => at),
      x,
      plot.x,
      plot.x + plot.width,
    )
    return values.flatMap(({ rejection }, n) => (rejection === undefined ? [] : column(edges[n], edges[n + 1])))
  })

  const series = variants.map((variant, n) => {
    // Variants stand side by side at a value of a list.
    const offset = isDiscrete ? (n - (variants.length - 1) / 2) * 10 : 0
    return drawVariant(variant, n, index, { x: (at) => x(at) + offset, y, isDiscrete, palette })
  })
  return {
    title,
    height: plot.y + plot.height + BELOW,
    shapes: [
      ...head.shapes,
      ...legend.shapes,
      path('safe', safe.map(({ from, to }) => column(x(from - 0.5), x(to + 0.5))).join(''), safeLook(palette)),
      path('rejected', rejected.join(''), rejectedLook(palette)),
      path('grid', ticks.map(([at]) => across(at)).join(''), { stroke: palette.line2 }),
      ...verticalLabels(ticks, y, look),
      ...horizontalAxis(axis, safe, x, plot, look),
      path('limit', across(limit), limitLook(palette)),
      path('own', owns.map((at) => linePath(x(at), plot.y, x(at), plot.y + plot.height)).join(''), {
        stroke: palette.ink2,
      }),
      ...labelRow(
        'own',
        owns.map((at) => [x(at), 'your value']),
        plot.y - 9,
        { color: palette.ink2 },
        look,
      ),
      ...(suggested === undefined ? [] : markSuggested(suggested, owns.map(x), plot, look)),
      ...series.flat(),
    ],
    points: variants.flatMap((variant) => pointsOf(sweep, variant, index, x, y, plot)),
  }
}

/** The least distance between the middles of the labels "your value" and "suggested", in pixels. */
const LABEL_DISTANCE = 72

/** A line at the suggested value. Its label moves into the plot if that of an own value is in the way. */
function markSuggested(at: number, owns: readonly number[], plot: Rect, look: Look): Shape[] {
  const color = look.palette.good
  const isCrowded = owns.some((own) => Math.abs(own - at) < LABEL_DISTANCE)
  const side = owns.some((own) => own > at) ? -1 : 1
  return [
    path('suggested', linePath(at, plot.y, at, plot.y + plot.height), { stroke: color, 'stroke-width': 2 }),
    ...labelRow(
      'suggested',
      [[isCrowded ? at + (side * LABEL_DISTANCE) / 2 : at, 'suggested']],
      plot.y + (isCrowded ? 14 : -9),
      { color, isBold: true },
      look,
    ),
  ]
}

const safeLook = ({ ready }: Palette) => ({ fill: ready, 'fill-opacity': 0.2 })
const limitLook = ({ fail }: Palette) => ({ stroke: fail, 'stroke-dasharray': '6 3' })
const rejectedLook = ({ backoff }: Palette) => ({ fill: backoff, 'fill-opacity': 0.6 })
const lineLook = (n: number, palette: Palette) => ({
  stroke: palette[lineStyles[n][0]],
  'stroke-width': 2,
  'stroke-dasharray': lineStyles[n][1],
})
const bandLook = (n: number, palette: Palette) => ({ fill: palette[lineStyles[n][0]], 'fill-opacity': 0.18 })

function legendEntries(
  variants: readonly VariantSweep[],
  { hasRejection, isCutOff }: { readonly hasRejection: boolean; readonly isCutOff: boolean },
  palette: Palette,
): LegendEntry[] {
  const area = (label: string, look: Shape['attributes']): LegendEntry => ({
    label,
    draw: (box) => [path('area', boxPath(box), look)],
  })
  return [
    ...variants.map(({ name }, n) => ({
      label: variants.length > 1 ? name : 'median',
      draw: ({ x, y, width }: Rect) => [path('line', linePath(x, y + 6, x + width, y + 6), lineLook(n, palette))],
    })),
    area('best to worst run', bandLook(0, palette)),
    {
      label: isCutOff ? 'fails (cut off at the top)' : 'fails',
      draw: ({ x, y }) => [path('cross', crossPath(x + 14, y + 6, 3), { stroke: palette.fail, 'stroke-width': 1.5 })],
    },
    {
      label: 'limit',
      draw: ({ x, y, width }) => [path('line', linePath(x, y + 6, x + width, y + 6), limitLook(palette))],
    },
    area('safe', safeLook(palette)),
    ...(hasRejection ? [area('rejected', rejectedLook(palette))] : []),
  ]
}

type Placement = { readonly x: Scale; readonly y: Scale; readonly isDiscrete: boolean; readonly palette: Palette }

function drawVariant(
  { values }: VariantSweep,
  n: number,
  requirement: number,
  { x, y, isDiscrete, palette }: Placement,
): Shape[] {
  // The line is broken where there is no value.
  const pieces: Spread[][] = [[]]
  for (const { at, tallies } of values) {
    const spread = tallies[requirement] && spreadOfTally(tallies[requirement])
    if (spread && isDiscrete) pieces.push([-4, 4].map((side) => ({ ...spread, x: x(at) + side })))
    else if (spread) pieces[pieces.length - 1].push({ ...spread, x: x(at) })
    else pieces.push([])
  }
  const through = (piece: readonly Spread[], value: 'min' | 'median' | 'max'): string =>
    piece.map((each) => `${each.x.toFixed(1)} ${y(each[value]).toFixed(1)}`).join('L')
  const drawn = pieces.filter(({ length }) => length > 0)
  const marks = (hasFailed: boolean, draw: (x: number, y: number) => string): string => {
    let last = -Infinity
    const parts = values.flatMap(({ at, tallies: { [requirement]: tally } }) => {
      if (!tally || statusOfTally(tally) !== (hasFailed ? 'fails' : 'holds') || x(at) - last < MARK_DISTANCE) return []
      last = x(at)
      return draw(last, y(tally.worst.reading?.value ?? Infinity))
    })
    return parts.join('')
  }
  return [
    path(
      `band ${n}`,
      drawn.map((piece) => `M${through(piece, 'max')}L${through(piece.toReversed(), 'min')}z`).join(''),
      bandLook(n, palette),
    ),
    path(`median ${n}`, drawn.map((piece) => `M${through(piece, 'median')}`).join(''), lineLook(n, palette)),
    path(
      `holds ${n}`,
      marks(false, (x, y) => circlePath(x, y, 2)),
      { fill: palette[lineStyles[n][0]] },
    ),
    path(
      `fails ${n}`,
      marks(true, (x, y) => crossPath(x, y, 3)),
      { stroke: palette.fail, 'stroke-width': 1.5 },
    ),
  ]
}

function pointsOf(
  { question, variants }: Sweep,
  variant: VariantSweep,
  index: number,
  x: Scale,
  y: Scale,
  plot: Rect,
): ChartPoint[] {
  return variant.values.map(({ at, rejection, tallies: { [index]: tally } }: TestedValue) => ({
    box: {
      x: x(at) - 5,
      y: (tally ? y(tally.worst.reading?.value ?? Infinity) : plot.y + plot.height / 2) - 5,
      width: 10,
      height: 10,
    },
    describe: () =>
      `${variants.length > 1 ? `${variant.name}, ` : ''}${describePositions(question, [at])}: ${tally ? formatCell(question.requirements[index], tally) : `rejected. ${rejection}`}`,
    worstRun: () => tally && scenarioOfRun(question, index, tally.worst, [at]),
  }))
}
