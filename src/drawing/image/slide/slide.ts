// A slide: a caption, one sentence and a picture, as an SVG image in 16:9.
//
// The smallest text of our pictures has 12 px. A slide is laid out in 960x540 and shown in 1280x720, so that text gets 16 px,
// which the back of a room can read. A picture that is too high first leaves out details, but never a variant. Only
// then does it shrink. Each tab lists its versions from the complete one to the smallest, and the slide takes the first that fits.

import { headlineText } from '../../../analysis/answer/headline.ts'
import type { Snapshot } from '../../../analysis/export/snapshot.ts'
import { version } from '../../../analysis/export/version.ts'
import { shownTab } from '../../../analysis/results/picture/shownTab.ts'
import { hasSteps } from '../../../analysis/results/steps/stepRun.ts'
import { textElement } from '../../svg/text.ts'
import { element } from '../../svg/xml.ts'
import { gap, type ImageBlock, MARGIN, moved, stack } from '../block.ts'
import { type Sheet, sheetOf } from '../sheet.ts'
import { documentOf, type SvgImage, type SvgOptions } from '../svg.ts'
import { clusterPicture } from './cluster.ts'
import { messagesPicture } from './messages.ts'
import { LAYOUT_SIZE, type PictureVersion, type SlidePicture } from './picture.ts'
import { stepsPicture } from './steps.ts'
import { timelinePicture } from './timeline.ts'
import { type SlideWords, wordsBlock } from './words.ts'

const SLIDE_SIZE = { width: 1280, height: 720 }
const TOP_MARGIN = 12
const SPACE_ABOVE_PICTURE = 6
/** The bottom margin holds the credit. */
const BOTTOM_MARGIN = 18
const CREDIT_SIZE = 9

/** Draws words above the picture of a snapshot's tab. */
export const toSlide = (snapshot: Snapshot, words: SlideWords, options: Pick<SvgOptions, 'theme'> = {}): SvgImage =>
  slideOf(words, pictureOf(snapshot, words), options)

function pictureOf(snapshot: Snapshot, words: SlideWords): SlidePicture {
  const tab = shownTab(snapshot.scenario, snapshot.scenario.view?.tab)
  if (tab === 'cluster') return clusterPicture(snapshot, words)
  if (tab === 'messages') return messagesPicture(snapshot)
  return hasSteps(snapshot) ? stepsPicture(snapshot) : timelinePicture(snapshot)
}

/** Draws words above any picture. */
export function slideOf(
  words: SlideWords,
  { note, versions }: SlidePicture,
  { theme = 'light' }: Pick<SvgOptions, 'theme'>,
): SvgImage {
  const sheet = sheetOf(theme, LAYOUT_SIZE.width)
  const caption = [words.caption, note].filter(Boolean).join(' · ')
  const top = stack([gap(TOP_MARGIN), wordsBlock({ ...words, caption }, sheet), gap(SPACE_ABOVE_PICTURE)])
  const picture = fitPicture(versions, sheet, LAYOUT_SIZE.height - top.height - BOTTOM_MARGIN)
  const body = [top.xml, element('g', { class: 'picture' }, moved(picture, 0, top.height)), drawCredit(sheet)].join(
    '\n',
  )
  const described = { title: words.caption, headline: headlineText(words) }
  return documentOf(sheet, described, { xml: body, height: LAYOUT_SIZE.height }, SLIDE_SIZE)
}

/** Returns the first version that fits. If none does, the last one shrinks. */
function fitPicture(versions: Iterable<PictureVersion>, sheet: Sheet, height: number): string {
  let last: ImageBlock = gap(0)
  for (const { zoom = 1, draw } of versions) {
    const block = draw({ ...sheet, width: Math.floor(sheet.width / zoom) }, Math.floor(height / zoom))
    if (!block) continue
    last = scaled(block, zoom)
    if (last.height <= height) return last.xml
  }
  const shrinking = height / last.height
  return moved(scaled(last, shrinking).xml, (sheet.width * (1 - shrinking)) / 2, 0)
}

const scaled = (block: ImageBlock, factor: number): ImageBlock =>
  factor === 1
    ? block
    : { xml: element('g', { transform: `scale(${factor})` }, block.xml), height: block.height * factor }

function drawCredit({ width, palette }: Sheet): string {
  const style = { size: CREDIT_SIZE, color: palette.ink3, anchor: 'end' } as const
  const y = LAYOUT_SIZE.height - BOTTOM_MARGIN / 2 - 1
  return textElement(`Simulated with Timeout Lab ${version}`, width - MARGIN, y, style, { class: 'credit' })
}
