// Chooses how large a table of steps is drawn, so that it uses a large window and fits a low one. In a large window, its
// text grows first, and then its rows. In a low one, it is compact, and its text keeps its size.

import type { StepRun } from '../../analysis/results/steps/stepRun.ts'
import { sum } from '../../base/core/sum.ts'
import { LEGEND_SIZE } from '../../drawing/steps/draw.ts'
import { layOutSteps, type StepsLayout } from '../../drawing/steps/layout.ts'
import { GROWTHS } from '../picture/fit.ts'
import type { Room } from '../state/state.ts'

/** `growth` is the factor for the whole table with its text, and `stretch` a further one for the height of its rows. */
export type TableSize = { readonly growth: number; readonly stretch: number; readonly isCompact: boolean }

const USUAL_SIZE: TableSize = { growth: 1, stretch: 1, isCompact: false }
const MAX_STRETCH = 1.5
/** The table leaves some of its height free, for the bands of the variants and for a row that an edit can add. */
const SHARE_OF_HEIGHT = 0.85
/** Larger text needs a table of this width, in pixels at its own size. */
const MIN_GROWN_WIDTH = 800
/** The height of a variant's band in pixels, as in variantHead.css and steps.css. */
const BAND_HEIGHT = { usual: 32, compact: 26 }

/** Returns the largest size with which the table needs no scrolling, or else the smallest. */
export function tableSizeOf(run: StepRun, variants: readonly number[], room: Room | undefined): TableSize {
  if (room?.width === undefined || room.isNarrow || room.isPresented) return USUAL_SIZE
  for (const growth of GROWTHS) {
    const width = room.width / growth
    const layout = layOutSteps(run, { variants, width })
    const stretch = stretchToFill(layout, (SHARE_OF_HEIGHT * room.height) / growth)
    const isWideEnough = width >= MIN_GROWN_WIDTH && layout.namesWidth + layout.width <= width
    if (isWideEnough && stretch >= 1) return { growth, stretch: Math.min(stretch, MAX_STRETCH), isCompact: false }
  }
  const usual = layOutSteps(run, { variants, width: room.width })
  if (stretchToFill(usual, room.height - variants.length * BAND_HEIGHT.usual) >= 1) return USUAL_SIZE

  // If even this is too high, the legend is the first to leave the window.
  const compact = layOutSteps(run, { variants, width: room.width, isCompact: true })
  const stretch = stretchToFill(compact, room.height - variants.length * BAND_HEIGHT.compact)
  return { growth: 1, stretch: Math.min(Math.max(stretch, 1), MAX_STRETCH), isCompact: true }
}

const stretchToFill = ({ headingsHeight, variants }: StepsLayout, height: number): number =>
  (height - headingsHeight - LEGEND_SIZE.height) / sum(variants.map((rows) => rows.height))

/** A length in the table's own pixels, as CSS. It grows with the table and with the browser's font size. */
export const tableLength = (pixels: number): string => `calc(${pixels / 16}rem * var(--growth))`
