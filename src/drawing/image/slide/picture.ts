// What a tab offers to a slide. Sizes are in pixels.

import type { Snapshot } from '../../../analysis/export/snapshot.ts'
import { toldVariantOf } from '../../../analysis/present/toldVariants.ts'
import type { ImageBlock } from '../block.ts'
import type { Sheet } from '../sheet.ts'

/** The size in which a slide is laid out. */
export const LAYOUT_SIZE = { width: 960, height: 540 }

/** One way to draw a picture. */
export type PictureVersion = {
  /** The factor by which it is enlarged. By default, 1. */
  readonly zoom?: number
  /** Tries to fill a height. The result can be higher, or undefined if it is clear that the picture has no room. */
  draw(sheet: Sheet, height: number): ImageBlock | undefined
}

export type SlidePicture = {
  /** A few words for the caption that a reader needs to understand the picture. */
  readonly note?: string | undefined
  /** From the best to the shortest. The last one must always draw. */
  readonly versions: Iterable<PictureVersion>
}

/** The factors by which a picture grows if it has the room. With a larger one, its text would rival the headline. */
export const ZOOMS: readonly number[] = [1.25, 1.125, 1]

/** Returns the snapshot with all of its variants, then with the compared ones, and then with the one that is told or selected. */
export function withFewerVariants<Shown extends Snapshot>(snapshot: Shown): Shown[] {
  const { drawn, compared, selected, shownUntil } = snapshot
  const wanted = toldVariantOf(shownUntil) ?? selected?.variant
  const only = drawn.find((variant) => variant === wanted) ?? drawn[0]
  const pair = drawn.filter((variant) => compared.includes(variant))
  const choices = [drawn]
  if (pair.length > 1 && pair.length < drawn.length) choices.push(pair)
  if (drawn.length > 1) choices.push([only])
  return choices.map((variants) => ({ ...snapshot, drawn: variants }))
}
