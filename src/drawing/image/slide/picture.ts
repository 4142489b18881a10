// What a tab offers to a slide. Sizes are in pixels.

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
/** A picture without room shrinks in steps of this factor, down to a size at which even four large clusters fit. */
const SHRINKING = 0.9
const LEAST_ZOOM = 0.05

/** Returns the versions, and then ever smaller copies of them. A slide rather shrinks than leaves out a variant. */
export function* withSmallerVersions(versions: readonly PictureVersion[]): Generator<PictureVersion> {
  yield* versions
  const atFullSize = versions.filter(({ zoom = 1 }) => zoom === 1)
  for (let zoom = SHRINKING; zoom > LEAST_ZOOM; zoom *= SHRINKING) {
    for (const version of atFullSize) yield { ...version, zoom }
  }
}
