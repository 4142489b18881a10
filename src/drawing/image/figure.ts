// A figure of Learn as an SVG image.

import { headlineText } from '../../analysis/answer/headline.ts'
import type { Snapshot } from '../../analysis/export/snapshot.ts'
import { snapshotOf } from '../../analysis/export/snapshotOf.ts'
import { contentsOf } from '../../analysis/learn/figures/figure.ts'
import { headlineOfFigure } from '../../analysis/learn/figures/headline.ts'
import type { FigureState } from '../../analysis/learn/figures/state.ts'
import { timelineLanesOf } from '../../analysis/results/picture/timelineLanes.ts'
import type { ShownRun } from '../../analysis/results/view.ts'
import { gap } from './block.ts'
import { legendBlock, smallPrint, sourceBlock } from './captions.ts'
import { sentenceBlock } from './headline.ts'
import { sheetOf } from './sheet.ts'
import { DEFAULT_WIDTH, type SvgImage, type SvgOptions, svgOf } from './svg.ts'
import { timelineBlock } from './timeline.ts'

type Options = Pick<Snapshot, 'url' | 'date'> & Pick<SvgOptions, 'theme'>

/** Draws the headline, the nested timers, what is simulated, and the link. */
export function figureImageOf(
  run: ShownRun,
  { figure, kafka, situation }: FigureState,
  { theme = 'light', ...stamp }: Options,
): SvgImage {
  const sheet = sheetOf(theme, DEFAULT_WIDTH)
  const { timers, system } = contentsOf(figure, kafka)
  const usual = snapshotOf(run, stamp)
  const { groups: shown, faults } = timelineLanesOf(usual, usual.groups, { open: [0], nested: timers, hasResult: true })
  const snapshot = { ...usual, shown, faults, selected: undefined, cursor: 0, range: { from: 0, to: run.until } }
  const headline = headlineOfFigure(run, usual.groups[0].periods ?? [], situation)
  return svgOf(sheet, { title: run.scenario.title, headline: headlineText(headline) }, [
    sentenceBlock(headline, sheet),
    gap(12),
    timelineBlock(snapshot, sheet),
    gap(12),
    legendBlock(snapshot, sheet),
    smallPrint(`${system} ${situation.note ?? ''}`, sheet),
    sourceBlock(stamp, sheet),
  ])
}
