// The places of the label that a result or a timer always has. It touches its marks: inside, after or before them. A long
// text in a worse place comes before a short one. If no place is free, the label covers a part of the marks.

import { LABEL_RANK, type LabelPlacer, type LabelSlot, type WidthOf } from '../labels.ts'
import type { DrawContext } from '../marks/mark.ts'
import type { Edges } from './bars.ts'

export type CaptionPlace = Omit<LabelSlot, 'y' | 'rank' | 'texts'>

/** The space between a label and the edge of a bar, in pixels. */
export const INSET = 8

/** The free places next to marks: after each from the last one, and then before the first. */
export const placesBeside = (
  { axis }: DrawContext,
  marks: readonly Edges[],
  ink: string,
  gap = INSET,
): CaptionPlace[] => [
  ...marks
    .map(
      ({ right }, n): CaptionPlace => ({
        from: right + gap,
        to: (marks[n + 1]?.left ?? axis.width + INSET) - INSET,
        align: 'start',
        ink,
      }),
    )
    .reverse(),
  ...marks.slice(0, 1).map(({ left }): CaptionPlace => ({ from: 0, to: left - gap, align: 'end', ink })),
]

export type Caption = {
  readonly y: number
  readonly font: string
  /** From long to short. */
  readonly texts: readonly string[]
  /** The best first. */
  readonly places: readonly CaptionPlace[]
  /** Where the marks begin. */
  readonly left: number
  /** Slots to try after the places, unless their rank is better. */
  readonly others?: readonly LabelSlot[]
}

export const slotsOf = ({ y, texts, places }: Pick<Caption, 'y' | 'texts' | 'places'>): LabelSlot[] =>
  texts.flatMap((text) => places.map((place) => ({ ...place, y, rank: LABEL_RANK.inside, texts: [text] })))

/** Returns whether a form of the caption fits into one of its places, so that it need not cover any marks. */
export const hasRoomFor = (words: LabelPlacer, caption: Caption, widthOf: WidthOf): boolean =>
  words.fits({ font: caption.font, slots: slotsOf(caption) }, LABEL_RANK.inside, widthOf)

export function requestCaption({ axis, theme }: DrawContext, words: LabelPlacer, caption: Caption): void {
  const { y, font, texts, left, others = [] } = caption
  const slot = { y, rank: LABEL_RANK.inside }
  const covering = { ...slot, texts, to: axis.width - INSET, ink: theme.ink, slides: true, over: true, isChip: true }
  words.request(font, [
    ...slotsOf(caption),
    ...others,
    { ...covering, from: left + INSET, align: 'start' },
    { ...covering, from: INSET, align: 'end' },
  ])
}

/** The caption of a lane that has no mark in view. An arrow points to marks that begin at `at` ms. */
export function requestLoneCaption(
  paint: DrawContext,
  words: LabelPlacer,
  { texts, ink, at, ...caption }: Pick<Caption, 'y' | 'font' | 'texts'> & { ink: string; at: number | undefined },
): void {
  const isLater = at !== undefined && at > paint.axis.view.to
  requestCaption(paint, words, {
    ...caption,
    left: 0,
    texts: at === undefined ? texts : texts.map((text) => (isLater ? `${text} ›` : `‹ ${text}`)),
    places: [{ from: INSET, to: paint.axis.width, align: isLater ? 'end' : 'start', ink, slides: true }],
  })
}
