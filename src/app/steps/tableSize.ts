// Chooses how high the rows of a table of steps are, so that it has room to breathe in a large window and fits a low one.

import type { StepRun } from '../../analysis/results/steps/stepRun.ts'
import { sum } from '../../base/core/sum.ts'
import { LEGEND_SIZE } from '../../drawing/steps/draw.ts'
import { layOutSteps, type StepsLayout } from '../../drawing/steps/layout.ts'
import type { Room } from '../state/state.ts'

/** `stretch` is a factor for the height of the rows. */
export type TableSize = { readonly stretch: number; readonly isCompact: boolean }

const MAX_STRETCH = 1.3
/** A variant's head with two lines of explanation has this height in pixels, as in variantHead.css. */
const HEAD_HEIGHT = 72

/** Returns the usual rows if the table then needs no scrolling, or else the compact ones. */
export function tableSizeOf(run: StepRun, variants: readonly number[], room: Room | undefined): TableSize {
  if (room?.width === undefined || room.isNarrow || room.isPresented) return { stretch: 1, isCompact: false }
  const { width } = room
  const height = room.height - variants.length * HEAD_HEIGHT
  const isCompact = stretchToFill(layOutSteps(run, { variants, width }), height) < 1
  const stretch = stretchToFill(layOutSteps(run, { variants, width, isCompact }), height - (room.below ?? 0))
  return { stretch: Math.min(Math.max(stretch, 1), MAX_STRETCH), isCompact }
}

const stretchToFill = ({ headingsHeight, variants }: StepsLayout, height: number): number =>
  (height - headingsHeight - LEGEND_SIZE.height) / sum(variants.map((rows) => rows.height))
