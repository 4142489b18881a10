// The slide with a heading and a few lines of text. Sizes are in pixels.

import { gap, MARGIN, stack } from '../block.ts'
import type { Sheet } from '../sheet.ts'
import { spansBlock } from '../spans.ts'
import type { SvgImage, SvgOptions } from '../svg.ts'
import { slideOf } from './slide.ts'

/** The font sizes of the lines, from roomy to tight. */
const SIZES = [20, 17, 14]
const LINE_HEIGHT_EMS = 1.4

export function toTextSlide(heading: string, lines: readonly string[], options: Pick<SvgOptions, 'theme'>): SvgImage {
  const versions = SIZES.map((size) => ({
    draw({ width, palette }: Sheet) {
      const column = { x: MARGIN, width: width - 2 * MARGIN, lineHeight: Math.round(LINE_HEIGHT_EMS * size) }
      return stack(lines.flatMap((text) => [gap(size), spansBlock([{ text, size, color: palette.ink }], column)]))
    },
  }))
  return slideOf({ caption: '', sentence: [heading] }, { versions }, options)
}
