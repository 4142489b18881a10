// The review card of a sweep, or a curve, as a self-contained SVG image.

import { sweepHeadlineOf } from '../../analysis/sweep/answer.ts'
import type { CardOptions } from '../../analysis/sweep/card.ts'
import { cardOf } from '../../analysis/sweep/card.ts'
import type { Curve } from '../../analysis/sweep/curve.ts'
import { CURVE_CAVEAT, scenarioOfCurve } from '../../analysis/sweep/curveFormats.ts'
import { scenarioOfSweep } from '../../analysis/sweep/report.ts'
import type { Sweep } from '../../analysis/sweep/sweep.ts'
import { shownTitle } from '../../base/scenario/shownTitle.ts'
import { gap, MARGIN, moved, paragraph } from '../image/block.ts'
import { sourceBlock } from '../image/captions.ts'
import { sentenceBlock } from '../image/headline.ts'
import { sheetOf } from '../image/sheet.ts'
import type { SvgImage, SvgOptions } from '../image/svg.ts'
import { DEFAULT_WIDTH, svgOf } from '../image/svg.ts'
import { shapesToXml } from '../svg/shapes.ts'
import { chartsOf } from './charts.ts'
import type { Chart } from './frame.ts'
import { drawMeasureCurve } from './measureCurve.ts'

const blockOf = ({ shapes, height }: Chart) => ({ xml: moved(shapesToXml(shapes), MARGIN, 0), height })

/** In pixels. */
const CURVE_HEIGHT = 340

export function curveToSvg(curve: Curve, options: CardOptions & SvgOptions): SvgImage {
  const { theme = 'light', width = DEFAULT_WIDTH, urlOf, date } = options
  const sheet = sheetOf(theme, width)
  const { palette } = sheet
  const chart = drawMeasureCurve(curve, { width: width - 2 * MARGIN, palette }, CURVE_HEIGHT)
  const title = shownTitle(curve.question.scenario)
  const body = { size: 13, color: palette.ink2 }
  return svgOf(sheet, { title, headline: chart.title }, [
    paragraph(title, body, sheet),
    gap(4),
    sentenceBlock({ sentence: [chart.title] }, sheet),
    gap(8),
    blockOf(chart),
    paragraph(CURVE_CAVEAT, body, sheet),
    gap(12),
    sourceBlock({ url: urlOf(scenarioOfCurve(curve)), date }, sheet),
  ])
}

export function sweepToSvg(sweep: Sweep, options: CardOptions & SvgOptions): SvgImage {
  const { theme = 'light', width = DEFAULT_WIDTH, urlOf, date } = options
  const sheet = sheetOf(theme, width)
  const { palette } = sheet
  const card = cardOf(sweep)
  const body = { size: 13, color: palette.ink2 }
  return svgOf(sheet, card, [
    paragraph(card.title, body, sheet),
    gap(4),
    sentenceBlock(sweepHeadlineOf(sweep), sheet),
    gap(4),
    paragraph(card.summary, body, sheet),
    gap(16),
    ...chartsOf(sweep, { width: width - 2 * MARGIN, palette }).flatMap((chart) => [
      ...(chart.heading ? [paragraph(chart.heading, { ...body, isBold: true, color: palette.ink }, sheet)] : []),
      blockOf(chart),
    ]),
    ...card.sections.flatMap(({ heading, items }) => [
      gap(8),
      paragraph(heading, { ...body, isBold: true, color: palette.ink }, sheet),
      ...items.map(({ text }) => paragraph(text, body, sheet)),
    ]),
    gap(12),
    sourceBlock({ url: urlOf(scenarioOfSweep(sweep)), date }, sheet),
  ])
}
