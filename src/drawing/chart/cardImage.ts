// The review card of a sweep, or a curve, as a self-contained SVG image.

import { headlineText } from '../../analysis/answer/headline.ts'
import { sweepHeadlineOf } from '../../analysis/sweep/answer.ts'
import { type CardOptions, cardOf } from '../../analysis/sweep/card.ts'
import { CURVE_CAVEAT, type Curve } from '../../analysis/sweep/curve.ts'
import { scenarioOfCurve } from '../../analysis/sweep/curveFormats.ts'
import { summarizeCurve } from '../../analysis/sweep/outcomes/summary.ts'
import { scenarioOfSweep } from '../../analysis/sweep/report.ts'
import { type SidesAnswer, sidesAnswersOf, stateHeadlines } from '../../analysis/sweep/sides/answer/answer.ts'
import { ASSUMED, type TicketSection, ticketSectionsOf } from '../../analysis/sweep/sides/answer/ticket.ts'
import { describePlace } from '../../analysis/sweep/sides/answer/values.ts'
import type { Sweep } from '../../analysis/sweep/sweep.ts'
import { shownTitle } from '../../base/scenario/shownTitle.ts'
import { gap, type ImageBlock, MARGIN, moved, paragraph } from '../image/block.ts'
import { sourceBlock } from '../image/captions.ts'
import { sentenceBlock } from '../image/headline.ts'
import { type Sheet, sheetOf } from '../image/sheet.ts'
import { DEFAULT_WIDTH, type SvgImage, type SvgOptions, svgOf } from '../image/svg.ts'
import { shapesToXml } from '../svg/shapes.ts'
import { chartsOf } from './charts.ts'
import type { Chart, Look } from './frame.ts'
import { drawMeasureCurve } from './measureCurve.ts'
import { sidesChartContentOf } from './sides/content.ts'
import { drawSidesChart } from './sides/sidesChart.ts'

const blockOf = ({ shapes, height }: Chart) => ({ xml: moved(shapesToXml(shapes), MARGIN, 0), height })

/** In pixels. */
const CURVE_HEIGHT = 340
const SIDES_HEIGHT = 500

export function curveToSvg(curve: Curve, options: CardOptions & SvgOptions): SvgImage {
  const { theme = 'light', width = DEFAULT_WIDTH, urlOf, date } = options
  const sheet = sheetOf(theme, width)
  const chart = drawMeasureCurve(curve, lookOf(sheet), CURVE_HEIGHT)
  const title = shownTitle(curve.question.scenario)
  return svgOf(sheet, { title, headline: chart.title }, [
    bodyText(title, sheet),
    gap(4),
    sentenceBlock({ sentence: [chart.title] }, sheet),
    gap(8),
    blockOf(chart),
    bodyText(`${summarizeCurve(curve)} ${CURVE_CAVEAT}`, sheet),
    gap(12),
    sourceBlock({ url: urlOf(scenarioOfCurve(curve)), date }, sheet),
  ])
}

export function sweepToSvg(sweep: Sweep, options: CardOptions & SvgOptions): SvgImage {
  const { theme = 'light', width = DEFAULT_WIDTH, urlOf, date } = options
  const sheet = sheetOf(theme, width)
  const { sides, scenario } = sweep.question
  const title = shownTitle(scenario)
  const headline = sides ? stateHeadlines(sweep) : headlineText(sweepHeadlineOf(sweep))
  return svgOf(sheet, { title, headline }, [
    bodyText(title, sheet),
    gap(4),
    ...(sides ? answerBlocks(sweep, sheet) : cardBlocks(sweep, sheet)),
    gap(12),
    sourceBlock({ url: urlOf(scenarioOfSweep(sweep)), date }, sheet),
  ])
}

function cardBlocks(sweep: Sweep, sheet: Sheet): ImageBlock[] {
  const { summary, sections } = cardOf(sweep)
  return [
    sentenceBlock(sweepHeadlineOf(sweep), sheet),
    gap(4),
    bodyText(summary, sheet),
    gap(16),
    ...chartBlocks(sweep, sheet),
    ...sectionBlocks(sections, sheet),
  ]
}

/** Each variant that has the timeout gets its own answer and its own chart. */
function answerBlocks(sweep: Sweep, sheet: Sheet): ImageBlock[] {
  const answers = sidesAnswersOf(sweep)
  const blocks: ImageBlock[] = []
  for (const answer of answers) {
    if (answer !== answers[0]) blocks.push(gap(24))
    if (answers.length > 1) blocks.push(headingText(answer.variant.name, sheet))
    const chart = drawSidesChart(sidesChartContentOf(sweep, answer), lookOf(sheet), SIDES_HEIGHT)
    const sections = ticketSectionsOf(answer).filter(({ heading }) => heading !== ASSUMED)
    blocks.push(
      sentenceBlock(answer.headline, sheet),
      gap(4),
      bodyText(answer.summary, sheet),
      gap(8),
      headingText(answer.needs.join(' '), sheet),
      bodyText(answer.system, sheet),
      gap(12),
      blockOf(chart),
      ...sectionBlocks([...suggestedSectionsOf(answer), ...sections], sheet),
    )
  }
  const further = chartBlocks(sweep, sheet)
  return further.length > 0 ? [...blocks, gap(16), ...further] : blocks
}

function suggestedSectionsOf({ suggestion }: SidesAnswer): TicketSection[] {
  if (!suggestion) return []
  const { lines, owner } = suggestion.applied
  return [{ heading: 'We suggest', items: [...lines, describePlace(owner)].map((text) => ({ text })) }]
}

const chartBlocks = (sweep: Sweep, sheet: Sheet): ImageBlock[] =>
  chartsOf(sweep, lookOf(sheet)).flatMap((chart) => [headingText(chart.heading ?? '', sheet), blockOf(chart)])

const sectionBlocks = (sections: readonly TicketSection[], sheet: Sheet): ImageBlock[] =>
  sections.flatMap(({ heading, items }) => [
    gap(8),
    headingText(heading, sheet),
    ...items.map(({ text }) => bodyText(text, sheet)),
  ])

const lookOf = ({ width, palette }: Sheet): Look => ({ width: width - 2 * MARGIN, palette })

const bodyText = (text: string, sheet: Sheet): ImageBlock =>
  paragraph(text, { size: 13, color: sheet.palette.ink2 }, sheet)

const headingText = (text: string, sheet: Sheet): ImageBlock =>
  paragraph(text, { size: 13, isBold: true, color: sheet.palette.ink }, sheet)
