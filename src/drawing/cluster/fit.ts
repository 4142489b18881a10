// Divides a stage among the variants. They stand side by side where they fit, and else one is shown at a time.

import type { Size } from '../svg/shapes.ts'
import { hasMachine } from './layout/columnWidths.ts'
import { readableWidth } from './layout/layout.ts'
import { leastHeight, usualHeight } from './picture.ts'
import type { ClusterState } from './state.ts'

/**
 * The size is that of each picture before it is scaled. A picture that needs more height makes the page scroll.
 * `columns` is the number of variants, or 1.
 */
export type ClusterFit = Size & { readonly columns: number; readonly scale: number }

/** `head` is the height of the heading above a picture. A stage with a height of 0 has no limit. `minScale` is 1 by default. */
export type StageSize = Size & { readonly head: number; readonly maxScale: number; readonly minScale?: number }

/** The margins on both sides together, in pixels at the usual font size. `y` is also in cluster.css. */
const MARGINS = { narrow: 16, wide: 32, y: 16 }
const WIDE_FROM = 480
/** On a phone, a picture gets denser before it gets higher than this. */
const PHONE_HEIGHT = 560
const SCALE_STEP = 0.05
/** An enlarged picture keeps this many times its readable width, for whole sentences and the labels of messages. */
const SPACIOUS = 2

/** `states` has one entry for each variant. */
export function fitStage(stage: StageSize, states: readonly ClusterState[]): ClusterFit {
  const most = (sizeOf: (state: ClusterState, width: number) => number, width: number): number =>
    Math.max(...states.map((state) => sizeOf(state, width)))
  const fitOf = (columns: number, scale: number): ClusterFit => {
    const column = stage.width / columns
    const width = Math.floor((column - MARGINS[column < WIDE_FROM ? 'narrow' : 'wide']) / scale)
    const room = (stage.height - stage.head - MARGINS.y) / scale
    const height = stage.height === 0 ? Math.min(most(usualHeight, width), PHONE_HEIGHT) : Math.floor(room)
    return { columns, scale, width, height: Math.max(height, most(leastHeight, width)) }
  }
  const readable = Math.max(...states.map(readableWidth))
  const [all, one] = [fitOf(states.length, 1), fitOf(1, 1)]
  const isLowEnough = stage.height === 0 || all.height <= one.height
  // State machines are there to be compared, even if the page must scroll for that.
  const standsSideBySide = all.width >= readable && (isLowEnough || states.some(hasMachine))
  const plain = standsSideBySide ? all : one
  if (stage.height === 0) return plain
  const largest = Math.min(stage.maxScale, plain.width / (SPACIOUS * readable))
  for (let steps = Math.round((largest - 1) / SCALE_STEP); steps > 0; steps--) {
    const fit = fitOf(plain.columns, 1 + steps * SCALE_STEP)
    if (most(usualHeight, fit.width) <= fit.height) return fit
  }
  // Enlarged text gives way before a card is cut off.
  for (let scale = 1; scale >= (stage.minScale ?? 1); scale -= SCALE_STEP) {
    const fit = fitOf(plain.columns, scale)
    if (fit.height * scale <= stage.height - stage.head - MARGINS.y) return fit
  }
  return plain
}
