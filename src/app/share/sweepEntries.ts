// The entries of the Share menu for a sweep: its curve, or with a requirement its review card.

import type { CardOptions } from '../../analysis/sweep/card.ts'
import { curveToCsv, curveToMarkdown, scenarioOfCurve } from '../../analysis/sweep/curveFormats.ts'
import { sweepToMarkdown } from '../../analysis/sweep/markdown.ts'
import { scenarioOfSweep, sweepToCsv } from '../../analysis/sweep/report.ts'
import { assert } from '../../base/core/assert.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { curveToSvg, sweepToSvg } from '../../drawing/chart/cardImage.ts'
import type { SvgImage, SvgOptions } from '../../drawing/image/svg.ts'
import { appState } from '../state/state.ts'
import { finishedSweep, useSweep } from '../state/sweep.ts'
import { type Copy, copyImage, copyText } from './copies.ts'
import { BYTE_ORDER_MARK, type Download, htmlDownload } from './downloads.ts'
import { htmlFileOf } from './htmlFile.ts'
import { localWarning } from './link.ts'
import { teamAddress } from './pageAddress.ts'
import { toPng } from './png.ts'
import { documentOptions } from './snapshot.ts'

/** What each format makes of the result that is shown. */
function currentFormats() {
  const result = finishedSweep(useSweep.getState())
  assert(result !== undefined, 'there is no sweep to export')
  return 'points' in result
    ? formatsOf(result, { scenario: scenarioOfCurve, svg: curveToSvg, markdown: curveToMarkdown, csv: curveToCsv })
    : formatsOf(result, { scenario: scenarioOfSweep, svg: sweepToSvg, markdown: sweepToMarkdown, csv: sweepToCsv })
}

type Writers<Result> = {
  scenario(result: Result): Scenario
  svg(result: Result, options: CardOptions & SvgOptions): SvgImage
  markdown(result: Result, options: CardOptions): string
  csv(result: Result): string
}

const formatsOf = <Result>(result: Result, { scenario, svg, markdown, csv }: Writers<Result>) => ({
  scenario: () => scenario(result),
  svg: (options: CardOptions & SvgOptions) => svg(result, options),
  markdown: () => markdown(result, documentOptions()),
  csv: () => csv(result),
})

export const sweepImage = (theme: SvgOptions['theme'] = appState().theme): SvgImage =>
  currentFormats().svg({ ...documentOptions(), theme })

const png: Download = {
  label: 'Download PNG',
  purpose: 'The sweep, for a chat or a document',
  source: 'sweep',
  ending: '-sweep.png',
  contents: () => toPng(sweepImage()),
}

const html: Download = {
  ...htmlDownload,
  source: 'sweep',
  ending: '-sweep.html',
  contents() {
    const options = { ...documentOptions(), ...(!teamAddress() && { urlOf: () => undefined }) }
    return htmlFileOf(currentFormats().scenario(), currentFormats().svg(options))
  },
}

export const sweepCopies: readonly Copy[] = [
  {
    label: 'Copy as Markdown',
    place: 2,
    purpose: 'The sweep, for a pull request',
    source: 'sweep',
    copy: () => copyText(currentFormats().markdown(), ['Markdown copied.', localWarning()]),
  },
  {
    label: 'Copy image',
    place: 3,
    purpose: 'The sweep, for a chat',
    source: 'sweep',
    copy: () => copyImage(sweepImage(), png),
  },
]

export const sweepDownloads: readonly Download[] = [
  html,
  {
    label: 'Download SVG',
    purpose: 'The sweep, for print',
    source: 'sweep',
    ending: '-sweep.svg',
    contents: () => new Blob([sweepImage().text], { type: 'image/svg+xml' }),
  },
  png,
  {
    label: 'Download CSV',
    purpose: 'All points, for a spreadsheet',
    source: 'sweep',
    ending: '-sweep.csv',
    contents: () => new Blob([BYTE_ORDER_MARK, currentFormats().csv()], { type: 'text/csv' }),
  },
]
