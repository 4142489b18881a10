// Draws a measure against an input, with a line for each variant. A line has the variant's name at its end, and its
// result where it meets the variant's current value of the input.

import { asHeading } from '../../analysis/results/headline/variantNames.ts'
import {
  type Curve,
  curveTitleOf,
  describePoint,
  findOwnVariant,
  ownPositionsOf,
  scenarioOfPoint,
} from '../../analysis/sweep/curve.ts'
import type { CurveResult } from '../../analysis/sweep/outcomes/pointResults.ts'
import { formatList, lowerFirst } from '../../base/core/text/grammar.ts'
import type { Palette } from '../svg/palette.ts'
import { path, type Rect, type Shape, text } from '../svg/shapes.ts'
import { textWidth, wrap } from '../svg/text.ts'
import {
  areaEntry,
  boxAround,
  curvePlotOf,
  drawRejected,
  failureLook,
  failurePath,
  markEntry,
  marksPath,
  openPath,
  piecesOf,
  rejectedLook,
  through,
} from './curve.ts'
import { drawLimit, drawSafeRanges, drawValueAxis } from './curveMarks.ts'
import {
  boxPath,
  type Chart,
  type ChartLegendEntry,
  type CurvePlot,
  circlePath,
  isShort,
  type Look,
  legendOf,
  linePath,
  plotOf,
  verticalLabels,
} from './frame.ts'

/** The accent color is for what can be changed, so the lines are in ink. */
const lineStyles: readonly (readonly [color: keyof Palette, dashes: string])[] = [
  ['ink', 'none'],
  ['ink3', 'none'],
  ['ink', '7 4'],
  ['ink3', '2 3'],
]

const FONT = { size: 13, isBold: true }
const LINE_HEIGHT = 15
/** In pixels: the room above the plot for a figure, the rows of the ticks and of "now", and the gap before a name. */
const [TOP, BELOW, NAME_GAP] = [22, 58, 6]
/** In pixels: the room at the top of the plot for the values that are beyond its scale. */
const BREAK_HEIGHT = 24
/** Half the width of the bar at a choice, in pixels. */
const HALF_BAR = 20
/** Half the width of the range of a point that stands alone, in pixels. */
const HALF_RANGE = 5
/** A band that is more than this many times as high as the highest point leaves the scale. */
const MAX_BAND_FACTOR = 2
/** The names take at most this share of the width. Longer ones have several lines. */
const NAMES_SHARE = 0.24

const unknownPath = (x: number, y: number): string => circlePath(x, y, 3)
const bandLook = (fill: string) => ({ fill, 'fill-opacity': 0.12 })
const noteLook = ({ ink3 }: Palette) => ({ stroke: ink3, 'stroke-width': 1.5 })

/** With `hasGrips`, the page draws "now" itself, so that it can be dragged. */
export function drawMeasureCurve(
  curve: Curve,
  look: Look,
  plotHeight: number,
  { hasGrips = false } = {},
): Chart & { readonly plot: CurvePlot } {
  const { question, points } = curve
  const { axis, measure, variants } = question
  const { palette } = look
  const names = variants.map(({ name }) =>
    variants.length > 1 ? wrap(asHeading(name), FONT, NAMES_SHARE * look.width) : [],
  )
  const room = Math.max(0, ...names.flat().map((each) => textWidth(each, FONT) + NAME_GAP))
  const box = plotOf({ ...look, width: look.width - room }, TOP, plotHeight)
  const all = points.flatMap(({ results }) => results)
  // A wait that does not end is as long as its run, and would flatten the others.
  const ended = all.filter(({ isOpen }) => !isOpen)
  const scaling = ended.length > 0 ? ended : all
  const heights = scaling.map((result) => heightOf(result) ?? 0).filter(Number.isFinite)
  // So would a single unlucky run. But if no typical run has the outcome, the unlucky ones are all there is to see.
  const highestBand = MAX_BAND_FACTOR * Math.max(0, ...heights) || Number.MAX_VALUE
  const bandEnds = scaling.flatMap(({ band }) => band ?? []).filter((end) => end <= highestBand)
  const values = [...heights, ...bandEnds]
  const range = { from: Math.min(0, ...values), to: 1.05 * Math.max(1, 1.1 * (curve.limit ?? 0), ...values) }
  const hasBreak = all.some((result) => Math.max(heightOf(result) ?? 0, result.band?.[1] ?? 0) > range.to)
  const hasEndless = all.some(({ band }) => band?.[1] === Infinity)
  const gap = hasBreak ? BREAK_HEIGHT : 0
  const scaledBox = { ...box, y: box.y + gap, height: box.height - gap }
  const scaled = curvePlotOf(axis, range, measure.unit === 'ms', scaledBox, look, { distance: 80 })
  const plot = { ...scaled, box, y: (value: number) => scaled.y(value) - (value > range.to ? gap : 0) }
  const legend = legendOf(legendEntries(curve, palette), box.y + box.height + BELOW, look)
  return {
    title: curveTitleOf(question),
    height: legend.bottom,
    plot,
    curve,
    shapes: [
      drawSafeRanges(curve, plot, palette),
      drawRejected([points], plot, palette),
      ...plot.grid,
      ...(hasBreak ? drawAxisBreak(scaledBox, palette) : []),
      ...verticalLabels(hasEndless ? [[Infinity, 'never']] : [], plot.y, look).map((label) => ({
        ...label,
        key: 'never',
      })),
      path('missing', marksOfMissing(curve, plot), { stroke: palette.edge, 'stroke-dasharray': '1 5' }),

      ...drawValueAxis(curve, plot, look, { hasGrips }),
      ...drawLimit(curve, plot, palette),
      ...variants.flatMap((_, line) => drawLine(curve, line, plot, palette)),
      ...drawFigures(curve, plot, palette),
      ...drawNames(curve, names, plot, palette),
      ...legend.shapes,
    ],
    points: points.flatMap((point) =>
      variants.flatMap(({ name }, line) =>
        point.results[line]?.isSkipped
          ? []
          : {
              box: boxAround(plot.x(point.at), plot.y(heightOf(point.results[line]) ?? range.from)),
              describe: () =>
                `${variants.length > 1 && point.results[line] ? `${asHeading(name)}: ` : ''}${describePoint(question, point, line)}`,
              run: () => point.results[line]?.run?.() ?? scenarioOfPoint(question, point),
            },
      ),
    ),
  }
}

/** Returns the value at which a result is drawn. Undefined if it has none. */
const heightOf = (result: CurveResult | undefined): number | undefined => (result?.isEndless ? Infinity : result?.value)

/** A dotted line stands where a value is still to be run. */
const marksOfMissing = ({ missing = [] }: Curve, { x, box }: CurvePlot): string =>
  missing.map((at) => linePath(x(at), box.y, x(at), box.y + box.height)).join('')

/** Two slanted strokes on the vertical axis and a dashed line, along the top of `box`. What is above them is not to scale. */
function drawAxisBreak({ x, y, width }: Rect, palette: Palette): Shape[] {
  const strokes = [-8, -3].map((offset) => linePath(x - 7, y + offset + 3, x + 7, y + offset - 3))
  return [
    path('axis break', strokes.join(''), noteLook(palette)),
    path('axis break line', linePath(x + 10, y - 6, x + width, y - 6), {
      stroke: palette.ink3,
      'stroke-dasharray': '2 4',
    }),
  ]
}

const isLowerBound = ({ isOpen, isEndless }: CurveResult): boolean => isOpen === true && !isEndless

function legendEntries({ points, missing }: Curve, palette: Palette): ChartLegendEntry[] {
  const results = points.flatMap((point) => point.results).filter(({ isSkipped }) => !isSkipped)
  const harms = [...new Set(results.flatMap((result) => result.harms.map(({ kind }) => lowerFirst(kind))))]
  const unknown = [...new Set(results.flatMap(({ value, figure }) => (value === undefined ? figure : [])))]
  return [
    missing !== undefined && markEntry('typical run', (x, y) => circlePath(x, y, 2.5), { fill: palette.ink }),
    results.some(({ band }) => band?.[0] !== band?.[1]) && areaEntry('best to worst run', bandLook(palette.ink)),
    harms.length > 0 && markEntry(harms.join(', or '), failurePath, failureLook(palette)),
    results.some(isLowerBound) &&
      markEntry('still going on when the run ends', (x, y) => openPath(x, y + 8), noteLook(palette)),
    unknown.length > 0 && markEntry(formatList(unknown, 'or'), unknownPath, noteLook(palette)),
    points.some(({ rejection }) => rejection !== undefined) && areaEntry('rejected', rejectedLook(palette)),
  ].filter((entry) => entry !== false)
}

function drawLine(
  { question, points, isComplete, missing }: Curve,
  line: number,
  { x, y }: CurvePlot,
  palette: Palette,
): Shape[] {
  const [name, dashes] = lineStyles[line]
  // The scale puts a point without a value at the bottom of the plot.
  const placed = points
    .filter(({ results }) => !results[line]?.isSkipped)
    .map(({ at, results: { [line]: result } }) => ({
      result,
      place: [x(at), y(heightOf(result) ?? -Infinity)] as const,
    }))
  const where = (isMarked: (result: CurveResult) => boolean | undefined) =>
    placed.flatMap(({ result, place }) => (result && isMarked(result) ? [place] : []))
  const { axis } = question
  // A line says that the values between its points are alike. That is not known while points are missing. And there are no
  // values between two counts. The table of an own value that is still to come leaves no gap worth showing.
  const ownPositions = ownPositionsOf(question)
  const isMeasured = missing ? missing.every((at) => ownPositions.includes(at)) : isComplete
  const isJoined = isMeasured && !isShort(axis) && axis.input.bounds?.unit !== ''
  const join = <Item>(items: readonly (Item | undefined)[]): Item[][] =>
    isJoined ? piecesOf(items) : items.flatMap((item) => (item ? [[item]] : []))
  const piecesWhere = (isEndless: boolean) =>
    join(
      placed.map(({ result, place }) =>
        result?.value !== undefined && Boolean(result.isEndless) === isEndless ? place : undefined,
      ),
    )
  const pieces = [...piecesWhere(false), ...piecesWhere(true)]
  const dots = where(({ value }) => value !== undefined)
  // There is nothing between 2 choices, so each has a bar of its own.
  const lines = question.axis.list
    ? dots.map(([x, y]) => linePath(x - HALF_BAR, y, x + HALF_BAR, y))
    : pieces.map((piece) => `M${through(piece)}`)
  const halfRange = question.axis.list ? HALF_BAR : HALF_RANGE
  const spreads = placed.map(({ result, place: [left] }) =>
    result?.band && !result.isEndless ? { left, low: y(result.band[0]), high: y(result.band[1]) } : undefined,
  )
  const bands = join(spreads).map((piece) => {
    const [{ left, low, high }] = piece
    if (piece.length === 1) return boxPath({ x: left - halfRange, y: high, width: 2 * halfRange, height: low - high })
    const upper = piece.map((each) => [each.left, each.high] as const)
    const lower = piece.map((each) => [each.left, each.low] as const)
    return `M${through([...upper, ...lower.reverse()])}z`
  })
  const harmed = where(({ harms }) => harms.length > 0)
  const look = { stroke: palette[name], 'stroke-width': 2, 'stroke-dasharray': dashes, 'stroke-linejoin': 'round' }
  return [
    path(`bars ${line}`, bands.join(''), bandLook(palette[name])),
    path(`line ${line}`, lines.join(''), look),
    path(
      `dots ${line}`,
      marksPath(
        dots.filter((dot) => !harmed.includes(dot)),
        (x, y) => circlePath(x, y, 2.5),
      ),
      { fill: palette[name] },
    ),
    path(`open ${line}`, marksPath(where(isLowerBound), openPath), noteLook(palette)),
    path(
      `unknown ${line}`,
      marksPath(
        where(({ value }) => value === undefined),
        unknownPath,
      ),
      noteLook(palette),
    ),
    path(`harms ${line}`, marksPath(harmed, failurePath), failureLook(palette)),
  ]
}

/** Moves labels apart, and keeps them above `bottom`. Each has the `y` of its top. */
function spreadOut<Label extends { readonly y: number; readonly height: number }>(
  labels: readonly Label[],
  bottom: number,
): Label[] {
  let end = 0
  const lowered = labels
    .toSorted((a, b) => a.y - b.y)
    .map((label) => {
      const y = Math.max(label.y, end)
      end = y + label.height
      return { ...label, y }
    })
  end = bottom
  return lowered.toReversed().map((label) => {
    end = Math.min(label.y, end - label.height)
    return { ...label, y: end }
  })
}

/** A dot and a figure where a line meets its own value. A line that stands for several variants has several. */
function drawFigures({ question, points }: Curve, { x, y, box }: CurvePlot, palette: Palette): Shape[] {
  const { variants } = question
  return ownPositionsOf(question).flatMap((at, n) => {
    const { results = [] } = points.find((point) => point.at === at) ?? {}
    const labels = results.flatMap((result, line) => {
      const height = heightOf(result)
      const isOwn = findOwnVariant(question, variants[line], at) !== undefined
      return isOwn && height !== undefined ? { line, figure: result.figure, dot: y(height), height: LINE_HEIGHT } : []
    })
    const distinct = labels.filter(({ figure }, index) => labels.findIndex((each) => each.figure === figure) === index)
    const isLeft = distinct.every(({ figure }) => x(at) - textWidth(figure, FONT) - 8 > box.x)
    // Most lines rise, so a figure on the right is below its dot.
    const placed = distinct.map((label) => ({ ...label, y: label.dot + (isLeft ? -26 : 6) }))
    return spreadOut(placed, box.y + box.height).flatMap(({ line, figure, dot, y: top }) => {
      const color = palette[lineStyles[line][0]]
      const place = { x: x(at) + (isLeft ? -8 : 8), y: top + LINE_HEIGHT / 2 }
      const label = text(`figure ${n} ${line}`, figure, place, { ...FONT, color, ...(isLeft && { anchor: 'end' }) })
      // Another line can pass behind the figure.
      const halo = { stroke: palette.card, 'stroke-width': 4, 'stroke-linejoin': 'round', 'paint-order': 'stroke' }
      return [
        path(`own ${n} ${line}`, circlePath(x(at), dot, 5), {
          fill: results[line].harms.length > 0 ? palette.fail : color,
        }),
        { ...label, attributes: { ...label.attributes, ...halo } },
      ]
    })
  })
}

/** `names` has the lines of text of each name. */
function drawNames({ points }: Curve, names: readonly string[][], { y, box }: CurvePlot, palette: Palette): Shape[] {
  const labels = names.map((rows, line) => {
    const last = points.findLast(({ results }) => results[line]?.value !== undefined)
    const height = rows.length * LINE_HEIGHT + 4
    return { rows, line, height, y: y(heightOf(last?.results[line]) ?? -Infinity) - height / 2 }
  })
  return spreadOut(points.length > 0 ? labels : [], box.y + box.height + 4).flatMap(({ rows, line, y: top }) =>
    rows.map((row, n) =>
      text(
        `name ${line} ${n}`,
        row,
        { x: box.x + box.width + NAME_GAP, y: top + 2 + (n + 0.5) * LINE_HEIGHT },
        { ...FONT, color: palette[lineStyles[line][0]] },
      ),
    ),
  )
}
