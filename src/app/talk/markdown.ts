// Writes a talk as Markdown. Each slide has its words and its link, and a comparison has its whole note.

import { headlineText } from '../../analysis/answer/headline.ts'
import { type Block, heading, paragraph } from '../../analysis/export/document/blocks.ts'
import { blocksToMarkdown } from '../../analysis/export/document/markdown.ts'
import { toMarkdownCard } from '../../analysis/export/markdown.ts'
import { addressOfFigure } from '../../analysis/learn/figures/address.ts'
import { headlineOfFigure } from '../../analysis/learn/figures/headline.ts'
import type { RunSlide } from '../../analysis/talk/runSlide.ts'
import { markdownUrl } from '../../base/core/text/markdown.ts'
import { linesOfText } from '../../base/talk/talk.ts'
import { urlOf } from '../share/link.ts'
import { currentSnapshot } from '../share/snapshot.ts'
import { type FigureSlide, findList, type OpenedSlide } from './openSlides.ts'
import { toAddressSlide } from './shownSlide.ts'
import { isSweep, productWordsOf, runFigure, SWEEP_NOTE, showCompletely, withStage } from './slideImages.ts'
import type { SlideStage } from './stage.ts'
import { captionOfStaged } from './stagedWords.ts'

const write = (...blocks: Block[]): string => blocksToMarkdown(blocks, () => undefined)

const writeLink = (address: string): string => `\n[Open this slide](${markdownUrl(urlOf(address))})\n`

export function toTalkMarkdown(title: string, slides: readonly OpenedSlide[]): Promise<string> {
  return withStage(async (stage) => {
    const parts = [write(heading(1, title))]
    for (const slide of slides) parts.push(await writeSlide(stage, slide))
    return parts.join('\n')
  })
}

async function writeSlide(stage: SlideStage, slide: OpenedSlide): Promise<string> {
  if ('heading' in slide)
    return write(heading(2, slide.heading), ...linesOfText(slide.text).map((line) => paragraph(line)))
  return 'figure' in slide ? writeFigure(slide) : writeRunSlide(stage, slide)
}

async function writeFigure(slide: FigureSlide): Promise<string> {
  const { figure, caption } = slide
  const run = await runFigure(slide)
  const headline = headlineText(headlineOfFigure(run, run.variants[0].group.periods ?? [], figure.situation))
  return (
    write(heading(2, caption || run.scenario.title), paragraph(`${headline}.`)) + writeLink(addressOfFigure(figure))
  )
}

async function writeRunSlide(stage: SlideStage, slide: RunSlide): Promise<string> {
  const { address, label = '' } = toAddressSlide(slide)
  if (isSweep(slide)) return write(heading(2, slide.caption || label), paragraph(SWEEP_NOTE)) + writeLink(address)
  const list = findList(slide)
  if (list) {
    const items = list.verdicts.map(({ label, title, condition }) => ({
      text: [[`${label}: ${title}`, condition].filter(Boolean).join(' — ')],
    }))
    return (
      write(heading(2, slide.caption || list.caption), paragraph(list.text), { kind: 'list', items }) +
      writeLink(address)
    )
  }
  const staged = await showCompletely(stage, slide)
  const snapshot = { ...currentSnapshot(), claim: undefined, url: urlOf(address) }
  const caption = captionOfStaged(staged)
  const isWholeComparison = snapshot.comparison !== undefined && (slide.kind ?? 'answer') === 'answer'
  if (isWholeComparison) return toMarkdownCard(snapshot, caption)
  const words = productWordsOf(staged, snapshot)
  return write(heading(2, caption || words.caption), paragraph(headlineText(words))) + writeLink(address)
}
