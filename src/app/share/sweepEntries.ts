// The entries of the Share menu for the review card of a sweep.

import { sweepToMarkdown } from '../../analysis/sweep/markdown.ts'
import { scenarioOfSweep, sweepToCsv } from '../../analysis/sweep/report.ts'
import type { Sweep } from '../../analysis/sweep/sweep.ts'
import { assert } from '../../base/core/assert.ts'
import { sweepToSvg } from '../../drawing/chart/cardImage.ts'
import type { SvgImage } from '../../drawing/image/svg.ts'
import { appState } from '../state/state.ts'
import { finishedSweep, useSweep } from '../state/sweep.ts'
import { type Copy, copyImage, copyText } from './copies.ts'
import { BYTE_ORDER_MARK, type Download, htmlDownload } from './downloads.ts'
import { htmlFileOf } from './htmlFile.ts'
import { localWarning } from './link.ts'
import { teamAddress } from './pageAddress.ts'
import { toPng } from './png.ts'
import { documentOptions } from './snapshot.ts'

function currentSweep(): Sweep {
  const sweep = finishedSweep(useSweep.getState())
  assert(sweep !== undefined, 'there is no sweep to export')
  return sweep
}

const cardImage = (): SvgImage => sweepToSvg(currentSweep(), { ...documentOptions(), theme: appState().theme })

const png: Download = {
  label: 'Download PNG',
  purpose: 'The review card for slides',
  source: 'sweep',
  ending: '-sweep.png',
  contents: () => toPng(cardImage()),
}

const html: Download = {
  ...htmlDownload,
  source: 'sweep',
  ending: '-sweep.html',
  contents() {
    const options = { ...documentOptions(), ...(!teamAddress() && { urlOf: () => undefined }) }
    return htmlFileOf(scenarioOfSweep(currentSweep()), sweepToSvg(currentSweep(), options))
  },
}

export const sweepCopies: readonly Copy[] = [
  {
    label: 'Copy as Markdown',
    place: 2,
    purpose: 'The review card for a pull request',
    source: 'sweep',
    copy: () => copyText(sweepToMarkdown(currentSweep(), documentOptions()), ['Markdown copied.', localWarning()]),
  },
  {
    label: 'Copy image',
    place: 3,
    purpose: 'The review card for a chat',
    source: 'sweep',
    copy: () => copyImage(cardImage(), png),
  },
]

export const sweepDownloads: readonly Download[] = [
  html,
  {
    label: 'Download SVG',
    purpose: 'The review card for print',
    source: 'sweep',
    ending: '-sweep.svg',
    contents: () => new Blob([cardImage().text], { type: 'image/svg+xml' }),
  },
  png,
  {
    label: 'Download CSV',
    purpose: 'All points, for a spreadsheet',
    source: 'sweep',
    ending: '-sweep.csv',
    contents: () => new Blob([BYTE_ORDER_MARK, sweepToCsv(currentSweep())], { type: 'text/csv' }),
  },
]
