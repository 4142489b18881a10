// The head of a variant on a slide. It has one low line, because the picture needs the height. Sizes are in pixels.

import type { HeadContent } from '../../../analysis/results/headline/heads.ts'
import { type ImageBlock, MARGIN, moved } from '../block.ts'
import { headSpansOf } from '../heads.ts'
import type { Sheet } from '../sheet.ts'
import { spansBlock } from '../spans.ts'

const LINE_HEIGHT = 20
const PADDING = 3

/** Leaves out the last figures until the rest fits into one line. `remark` replaces that of the head, which can be long. */
export function slideHeadBlock(head: HeadContent, { width, palette }: Sheet, remark = ''): ImageBlock {
  const drawWith = (figureCount: number): ImageBlock => {
    const { title, figures } = headSpansOf({ ...head, figures: head.figures.slice(0, figureCount), remark }, palette)
    return spansBlock([...title, ...figures], { x: MARGIN, width: width - 2 * MARGIN, lineHeight: LINE_HEIGHT })
  }
  let figureCount = head.figures.length
  while (figureCount > 0 && drawWith(figureCount).height > LINE_HEIGHT) figureCount--
  const { xml, height } = drawWith(figureCount)
  return { xml: moved(xml, 0, PADDING), height: height + 2 * PADDING }
}
