// The sequence diagrams on a slide. A diagram that is too high keeps what the slide's sentence needs, and says
// that the rest is left out. Times are in ms.

import type { Snapshot } from '../../../analysis/export/snapshot.ts'
import { slideVariantsOf } from '../../../analysis/present/toldVariants.ts'
import { shownUntilOf } from '../../../analysis/results/picture/shownUntil.ts'
import { ascending } from '../../cluster/history.ts'
import { layOutDiagrams } from '../../messages/diagram.ts'
import type { Excerpt } from '../../messages/excerpt.ts'
import { arrange } from '../../messages/layout/frame.ts'
import type { DiagramNote } from '../../messages/parts/parts.ts'
import { readLifelineState } from '../../messages/parts/states.ts'
import type { ImageBlock } from '../block.ts'
import { tallest } from '../heads.ts'
import { diagramsBlock, excerptsOf, historiesOf, messageHeadsOf } from '../messages.ts'
import type { Sheet } from '../sheet.ts'
import { slideHeadBlock } from './head.ts'
import { type PictureVersion, type SlidePicture, withSmallerVersions, ZOOMS } from './picture.ts'

/** A narrower diagram wraps most of its labels. In pixels. */
const WIDTH_PER_LIFELINE = 120
/** With more labels, notes and endings than this, the rows of a diagram touch each other. */
const MAX_TEXTS = 12

export function messagesPicture(snapshot: Snapshot): SlidePicture {
  // All messages of a range are a list to scroll through, so a slide has the story.
  const story = { ...snapshot, allMessages: false, drawn: slideVariantsOf(snapshot.drawn, snapshot.shownUntil) }
  return { note: 'Time is not drawn to scale', versions: withSmallerVersions(listVersions(story)) }
}

function listVersions(snapshot: Snapshot): PictureVersion[] {
  const histories = historiesOf(snapshot)
  const versionAt = (zoom: number): PictureVersion => ({
    zoom,
    draw(sheet, height) {
      const { columns, width } = arrange(histories.length, sheet.width)
      if (columns < histories.length) return undefined
      const excerpts = thinOut(excerptsOf(snapshot, histories, sheet.width * zoom))
      if (zoom === 1) return drawDiagrams(snapshot, excerpts, sheet, height, shorten)
      const isCramped = excerpts.some(({ nodes }) => nodes.length * WIDTH_PER_LIFELINE > width)
      return isCramped ? undefined : drawDiagrams(snapshot, excerpts, sheet, height, (excerpt) => excerpt)
    },
  })
  return ZOOMS.map(versionAt)
}

/** If one diagram is crowded, all leave out what they say twice, so that they can still be compared. */
function thinOut(excerpts: readonly Excerpt[]): readonly Excerpt[] {
  if (excerpts.every((excerpt) => countTexts(excerpt) <= MAX_TEXTS)) return excerpts
  return excerpts.map((excerpt) => ({
    ...excerpt,
    arrows: excerpt.arrows.filter(({ isFolded }) => !isFolded),
    notes: excerpt.notes.filter((note) => !repeatsHead(note, excerpt)),
  }))
}

const countTexts = ({ arrows, notes, bars }: Excerpt): number =>
  arrows.length + notes.length + bars.flatMap(({ ending }) => ending).length

/** The box above a lifeline already names a fault that its node has from the start. */
function repeatsHead({ at, node }: DiagramNote, { nodes }: Excerpt): boolean {
  const owner = nodes.find(({ name }) => name === node)
  return at === 0 && owner !== undefined && readLifelineState(owner, 0).tone === 'fault'
}

type Shortening = (excerpt: Excerpt, shownUntil: number, fits: (excerpt: Excerpt) => boolean) => Excerpt

function drawDiagrams(
  snapshot: Snapshot,
  excerpts: readonly Excerpt[],
  sheet: Sheet,
  height: number,
  shortening: Shortening,
): ImageBlock {
  const { width } = arrange(excerpts.length, sheet.width)
  const heads = messageHeadsOf(snapshot, sheet, slideHeadBlock)
  const room = height - tallest(heads)
  const fits = (excerpt: Excerpt): boolean => {
    const [diagram] = layOutDiagrams([excerpt], width, 0)
    return diagram.headHeight + diagram.height <= room
  }
  const shortened = excerpts.map((excerpt, n) =>
    shortening(excerpt, shownUntilOf(snapshot, snapshot.shownUntil, snapshot.drawn[n]), fits),
  )
  return diagramsBlock(snapshot, shortened, heads, sheet, room)
}

/**
 * Leaves out the rows that the slide still hides, then the remarks, and then as few rows as it can. The slide of an event
 * keeps the rows that lead up to it. Any other keeps the beginning, which has the cause, because its sentence has the result.
 */
const shorten: Shortening = (whole, shownUntil, fits) => {
  if (fits(whole)) return whole
  const shown: Excerpt = { ...keepBetween(whole, -Infinity, shownUntil), remarks: [] }
  const instants = instantsOf(shown)
  const withoutStart = (from: number): Excerpt => ({
    ...keepBetween(shown, from, Infinity),
    remarks: ['Earlier events are left out.'],
  })
  const withoutEnd = (to: number): Excerpt => ({
    ...keepBetween(shown, -Infinity, to),
    remarks: ['Later events are left out.'],
  })
  const shorter =
    shownUntil < Infinity ? instants.slice(1).map(withoutStart) : instants.slice(0, -1).reverse().map(withoutEnd)
  return [shown, ...shorter].find(fits) ?? shorter.at(-1) ?? shown
}

const instantsOf = ({ arrows, bars, notes }: Excerpt): number[] =>
  ascending([...arrows.map(({ message }) => message.sentAt), ...bars.map(({ to }) => to), ...notes.map(({ at }) => at)])

/** A bar stays whole if any part of it is between the two times. */
const keepBetween = (excerpt: Excerpt, from: number, to: number): Excerpt => ({
  ...excerpt,
  arrows: excerpt.arrows.filter(({ message }) => from <= message.sentAt && message.sentAt <= to),
  bars: excerpt.bars.filter((bar) => from <= bar.to && bar.from <= to),
  notes: excerpt.notes.filter(({ at }) => from <= at && at <= to),
})
