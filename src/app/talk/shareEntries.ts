// The entries of a talk's Share menu.

import { errorMessage } from '../../base/core/errorMessage.ts'
import { formatNumber } from '../../base/core/text/number.ts'
import { firstPresetOf } from '../../base/scenario/findPreset.ts'
import { labNames, loadPart } from '../../base/scenario/labs.ts'
import { limits } from '../../base/scenario/limits.ts'
import { encodeTalk } from '../../base/talk/link.ts'
import { linesOfText, type Talk, titleOfTalk } from '../../base/talk/talk.ts'
import { element, escapeXml } from '../../drawing/svg/xml.ts'
import { printSlides } from '../present/printSlides.ts'
import { type Copy, copyText, linkCopy } from '../share/copies.ts'
import { type Download, htmlDownload } from '../share/downloads.ts'
import { htmlFileOf } from '../share/htmlFile.ts'
import { lengthWarning, localWarning, urlOf } from '../share/link.ts'
import { teamAddress } from '../share/pageAddress.ts'
import type { ShareMenuItem } from '../share/ShareMenu.tsx'
import { setShareStatus } from '../state/shareStatus.ts'
import { fitsLink } from '../state/view/storedView.ts'
import { toTalkMarkdown } from './markdown.ts'
import { openSlides } from './openSlides.ts'
import { drawSlides, withStage } from './slideImages.ts'

/** `name` is empty for the user's own talk. */
export function listShareEntries(name: string, talk: Talk): ShareMenuItem[] {
  const title = titleOfTalk(talk)
  const file: Download = {
    ...htmlDownload,
    title,
    source: 'draft',
    purpose: 'The whole talk. It works offline.',
    contents: () => toHtmlFile(talk),
  }
  const link: Copy = {
    ...linkCopy,
    purpose: 'For others to present or copy this talk',
    copy: () => copyLink(`talk/${name || encodeTalk(talk)}`, file),
  }
  const markdown: Download = {
    label: 'Download Markdown',
    purpose: teamAddress()
      ? 'Its words and links, with the note of each comparison'
      : 'Its links open only on this computer',
    place: 6,
    title,
    source: 'draft',
    ending: '.md',
    contents: async () =>
      new Blob([await toTalkMarkdown(title, await openSlides(talk.slides))], { type: 'text/markdown' }),
  }
  const print: ShareMenuItem = {
    label: 'Print all slides',
    purpose: 'One on each page, also as a PDF',
    place: 5,
    source: 'draft',
    act: () => void printTalk(talk),
  }
  return [link, file, print, markdown]
}

async function copyLink(address: string, file: Download): ReturnType<Copy['copy']> {
  if (fitsLink(address)) return copyText(urlOf(address), ['Link copied.', lengthWarning(address), localWarning()])
  return {
    problem: `This talk needs ${formatNumber(address.length)} characters, but a link can have at most ${formatNumber(limits.linkLength)}. Send the HTML file instead.`,
    instead: file,
  }
}

async function toHtmlFile(talk: Talk): Promise<Blob> {
  const title = titleOfTalk(talk)
  // A page always has a scenario. The one that the user has open is no part of the talk, and must not travel with it.
  const [firstLab] = labNames()
  await loadPart(firstLab, 'lab')
  return htmlFileOf(firstPresetOf(firstLab).scenario, writeOutline(talk), { title, link: encodeTalk(talk) })
}

/** Returns what the file shows until the page has started, and without JavaScript. */
function writeOutline(talk: Talk): string {
  const items = talk.slides.map((slide) => {
    if ('damaged' in slide) return ''
    const words =
      'heading' in slide ? [slide.heading, ...linesOfText(slide.text)] : [slide.caption, slide.label, slide.sentence]
    return element('li', {}, escapeXml(words.filter(Boolean).join(' · ')))
  })
  const hint = '<noscript><p>To see the slides, open this file in a browser with JavaScript.</p></noscript>'
  return `<main style="font-family: system-ui, sans-serif"><h1>${escapeXml(titleOfTalk(talk))}</h1>${hint}<ol>${items.join('')}</ol></main>`
}

async function printTalk({ slides }: Talk): Promise<void> {
  setShareStatus({ text: 'Preparing the pages…', isPending: true })
  try {
    const opened = await openSlides(slides)
    const images = await withStage((stage) => drawSlides(stage, opened, { theme: 'light' }))
    setShareStatus(undefined)
    await printSlides(images)
  } catch (error) {
    setShareStatus({ text: `The slides could not be printed: ${errorMessage(error)}` })
  }
}
