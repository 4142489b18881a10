// Chooses how large a table of steps is drawn, so that it uses a large window. Its text grows first, and then its rows.

import type { StepRun } from '../../analysis/results/steps/stepRun.ts'
import { sum } from '../../base/core/sum.ts'
import { LEGEND_SIZE } from '../../drawing/steps/draw.ts'
import { layOutSteps, type StepsLayout } from '../../drawing/steps/layout.ts'
import { GROWTHS } from '../picture/fit.ts'
import type { Room } from '../state/state.ts'

/** `growth` is the factor for the whole table with its text, and `stretch` a further one for the height of its rows. */
export type TableSize = { readonly growth: number; readonly stretch: number }

const USUAL_SIZE: TableSize = { growth: 1, stretch: 1 }
const MAX_STRETCH = 1.5
/** The table leaves some of its height free, for the bands of the variants and for a row that an edit can add. */
const SHARE_OF_HEIGHT = 0.85
/** Larger text needs a table of this width, in pixels at its own size. */
const MIN_GROWN_WIDTH = 800

/** Returns the largest size with which the table needs no scrolling. */
export function tableSizeOf(run: StepRun, variants: readonly number[], room: Room | undefined): TableSize {
  if (room?.width === undefined || room.isNarrow || room.isPresented) return USUAL_SIZE
  for (const growth of GROWTHS) {
    const width = room.width / growth
    const layout = layOutSteps(run, { variants, width })
    const stretch = stretchToFill(layout, (SHARE_OF_HEIGHT * room.height) / growth)
    const isWideEnough = width >= MIN_GROWN_WIDTH && layout.namesWidth + layout.width <= width
    if (isWideEnough && stretch >= 1) return { growth, stretch: Math.min(stretch, MAX_STRETCH) }
  }
  return USUAL_SIZE
}

const stretchToFill = ({ headingsHeight, variants }: StepsLayout, height: number): number =>
  (height - headingsHeight - LEGEND_SIZE.height) / sum(variants.map((rows) => rows.height))

/** A length in the table's own pixels, as CSS. It grows with the table and with the browser's font size. */
export const tableLength = (pixels: number): string => `calc(${pixels / 16}rem * var(--growth))`
