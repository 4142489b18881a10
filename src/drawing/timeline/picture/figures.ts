// The labels of a wait or a margin: its figure, its exception, and the figure before the user's edits.
//
// A reader takes a figure for the length of the shape at whose end it stands. So the earlier figure is placed first, at
// the end of its outline, and the present one touches its bar. If it cannot, it follows the earlier one with "now".

import { lowerFirst } from '../../../base/core/text/grammar.ts'
import { LABEL_RANK, type LabelPlacer, type LabelSlot } from '../labels.ts'
import { NAME_LINE_HEIGHT } from '../laneNames.ts'
import type { LaneBox } from '../layout.ts'
import type { DrawContext } from '../marks/mark.ts'
import type { Edges } from './bars.ts'
import { type CaptionPlace, INSET, placesBeside, requestCaption } from './captions.ts'

/** The bars in view, and the color of a label on them. The label skips the first `lead` pixels. */
export type Drawn = { readonly bars: readonly Edges[]; readonly ink: string; readonly lead?: number }

/** `outline` is the last one of the earlier result. */
type Shapes = Drawn & { readonly y: number; readonly outline: Edges | undefined }

/** Ends that are closer than this many pixels look like one. */
const NEAR = 32

/** At least 1 bar must be in view. */
export function requestFigure(paint: DrawContext, words: LabelPlacer, shapes: Shapes, texts: readonly string[]): void {
  const { axis, theme } = paint
  const { bars, ink, lead = 0, y, outline } = shapes
  const [{ left }, { right }] = [bars[0], bars[bars.length - 1]]
  const hasGrown = outline && outline.right > left && outline.right < right - NEAR
  const hasShrunk = outline && outline.left <= right && outline.right > right
  const span = { from: (hasGrown ? outline.right : left + lead) + INSET, to: right - INSET }
  // The figure of several bars would seem to be that of the bar that it is on.
  const inside: CaptionPlace[] =
    bars.length === 1 ? [{ ...span, align: hasGrown ? 'end' : 'start', ink, slides: true }] : []
  const beside = placesBeside(paint, bars, theme.ink)
  const following = {
    y,
    rank: LABEL_RANK.inside,
    to: axis.width,
    align: 'start',
    ink: theme.ink,
    slides: true,
  } as const
  requestCaption(paint, words, {
    y,
    left,
    texts,
    font: theme.resultFont,
    places: [...inside, ...(hasShrunk ? beside.reverse() : beside)],
    others: outline
      ? [{ ...following, from: right + INSET, texts: texts.map((text) => `now ${lowerFirst(text)}`) }]
      : [],
  })
}

/** Requests the figure, and then the earlier one, in a row of their own at `y`. They start with the first bar if they can. */
export function requestFiguresAbove(
  { axis, theme }: DrawContext,
  words: LabelPlacer,
  { bars, y }: Shapes,
  texts: readonly string[],
  earlier: string | undefined,
): void {
  const slot = { y, rank: LABEL_RANK.inside, to: axis.width, align: 'start', slides: true, over: true } as const
  const slotsOf = (forms: readonly string[], ink: string): LabelSlot[] =>
    [bars[0].left, 0].map((from) => ({ ...slot, from, ink, texts: forms }))
  words.request(theme.resultFont, slotsOf(texts, theme.ink))
  if (earlier) words.request(theme.quietFont, slotsOf([earlier], theme.ink2))
}

/**
 * The exception of a wait that fails stands after its bar or its figure, or else on the bar. On a phone, it can move up
 * beside the name of the lane.
 */
export function requestError(
  paint: DrawContext,
  words: LabelPlacer,
  { bars, ink, y }: Shapes,
  { top, isNameAbove }: LaneBox,
  error: string,
): void {
  const { axis, theme } = paint
  const bar = bars[bars.length - 1]
  const [after, before] = placesBeside(paint, [bar], theme.fail)
  const inside: CaptionPlace = { from: bar.left + INSET, to: bar.right - INSET, align: 'end', ink }
  const chip: CaptionPlace = { from: 0, to: axis.width, align: 'end', ink: theme.fail, isChip: true }
  const slot = { y, rank: LABEL_RANK.inside, texts: [error], slides: true }
  const slots = [after, inside, before, chip].map((place) => ({ ...place, ...slot }))
  if (isNameAbove) slots.push({ ...chip, ...slot, y: top + (NAME_LINE_HEIGHT * theme.scale) / 2, isChip: false })
  words.request(theme.timerFont, slots)
}

/** Without `isFirst`, the label takes a place that the present figure has left. */
export function requestEarlierFigure(
  paint: DrawContext,
  words: LabelPlacer,
  shapes: Shapes,
  text: string,
  isFirst: boolean,
): void {
  const { axis, theme } = paint
  const { left, right } = shapes.outline ?? shapes.bars.at(-1) ?? { left: 0, right: 0 }
  const free = { ink: theme.ink2, onGround: true, slides: true }
  const first = { y: shapes.y, rank: isFirst ? LABEL_RANK.chip : LABEL_RANK.inside, isChip: false, texts: [text] }
  requestCaption(paint, words, {
    y: shapes.y,
    left,
    font: theme.quietFont,
    texts: [text],
    others: placesAtOutline(paint, shapes).map((place): LabelSlot => ({ ...place, ...first })),
    places: [
      { ...free, from: right + INSET, to: axis.width, align: 'start' },
      { ...free, from: 0, to: right - INSET, align: 'end' },
    ],
  })
}

function placesAtOutline({ axis, theme }: DrawContext, { bars, ink, outline }: Shapes): CaptionPlace[] {
  if (!outline) return []
  const ground = { ink: theme.ink2, onGround: true }
  const after = { from: outline.right + INSET, to: axis.width, align: 'start' } as const
  const within = { from: outline.left + INSET, to: outline.right - INSET, align: 'end' } as const
  const onBars = bars
    .filter(({ left, right }) => left < outline.right && right > outline.right - 2 * NEAR)
    .flatMap(({ left, right }) =>
      [within, after].map(({ from, to, align }) => ({
        from: Math.max(from, left),
        to: Math.min(to, right - INSET),
        align,
        ink,
      })),
    )
  return [{ ...after, ...ground }, { ...within, ...ground }, ...onBars]
}
