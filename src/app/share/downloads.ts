// The entries of the Share menu that download a file.

import { toCsv } from '../../analysis/export/csv.ts'
import { toJson } from '../../analysis/export/json.ts'
import { toSlide } from '../../drawing/image/slide/slide.ts'
import { answerWordsOf } from '../../drawing/image/slide/words.ts'
import { DEFAULT_WIDTH, type SvgImage, toSvg } from '../../drawing/image/svg.ts'
import { fileText } from '../state/files.ts'
import { appState } from '../state/state.ts'
import { htmlFileOf } from './htmlFile.ts'
import { teamAddress } from './pageAddress.ts'
import { toPng } from './png.ts'
import { collectText } from './saveFile.ts'
import { currentSnapshot } from './snapshot.ts'

export type ShareEntry = {
  readonly label: string
  readonly purpose: string
  /** Its place in the first list of the menu, from 1. The other entries are under More formats. */
  readonly place?: number
  /** Whether it exports the scenario as edited, or the run, the sweep or the review that is shown. */
  readonly source: 'draft' | 'run' | 'sweep' | 'review'
  /** The review that it exports is not complete. */
  readonly isPending?: boolean
  /** It includes the tested cause and the spread of the run, so it waits for them. A picture does not. */
  readonly needsTest?: true
}

export type Download = ShareEntry & {
  /** The file is named after it. By default, it is the title of the lab's scenario. */
  readonly title?: string
  /** The name of the file says which tab it shows. */
  readonly namesTab?: boolean
  readonly ending: string
  readonly contents: () => Blob | Promise<Blob>
}

/** Excel needs it to read a file as UTF-8. */
export const BYTE_ORDER_MARK = '\ufeff'

/** An image is as wide as the timeline, so that it has room for the same words. That of a small window is wider. */
const imageWidth = (): number => Math.max(document.querySelector('.timeline')?.clientWidth ?? 0, DEFAULT_WIDTH)

export const currentImage = (): SvgImage => toSvg(currentSnapshot(), { theme: appState().theme, width: imageWidth() })

function eventsAs(format: typeof toCsv): Promise<Blob> {
  return collectText(format(currentSnapshot(), { events: true }))
}

function currentSlide(): SvgImage {
  const snapshot = currentSnapshot()
  return toSlide(snapshot, answerWordsOf(snapshot), { theme: appState().theme })
}

export const pngDownload: Download = {
  label: 'Download PNG',
  purpose: 'This tab as a slide in 16:9',
  source: 'run',
  namesTab: true,
  ending: '.png',
  contents: () => toPng(currentSlide()),
}

export const htmlDownload: Download = {
  label: 'Download HTML file',
  place: 4,
  purpose: 'This page, with nothing to install',
  source: 'run',
  ending: '.html',
  contents() {
    const snapshot = currentSnapshot()
    return htmlFileOf(snapshot.scenario, toSvg({ ...snapshot, url: teamAddress() && snapshot.url }))
  },
}

export const scenarioDownload: Download = {
  label: 'Download scenario',
  purpose: 'For a repository or the command line',
  source: 'draft',
  ending: '.json',
  contents: () => new Blob([fileText()], { type: 'application/json' }),
}

export const downloads: readonly Download[] = [
  htmlDownload,
  pngDownload,
  {
    label: 'Download SVG',
    purpose: 'The same slide, sharp at any size',
    source: 'run',
    namesTab: true,
    ending: '.svg',
    contents: () => new Blob([currentSlide().text], { type: 'image/svg+xml' }),
  },
  scenarioDownload,
  {
    label: 'Download events as CSV',
    purpose: 'For a spreadsheet',
    source: 'run',
    ending: '-events.csv',
    contents: async () => new Blob([BYTE_ORDER_MARK, await eventsAs(toCsv)], { type: 'text/csv' }),
  },
  {
    label: 'Download events as JSON',
    purpose: 'For scripts, with scenario and results',
    source: 'run',
    needsTest: true,
    ending: '-events.json',
    contents: async () => new Blob([await eventsAs(toJson)], { type: 'application/json' }),
  },
]
