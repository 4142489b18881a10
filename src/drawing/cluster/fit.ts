// Divides a stage among the variants, so that their pictures are as large as they can be.

import type { Size } from '../svg/shapes.ts'
import { leastHeight } from './picture.ts'
import type { ClusterState } from './state.ts'

/** The size is that of each picture before it is scaled. A picture that needs more height makes the page scroll. */
export type Fit = Size & { readonly columns: number; readonly scale: number }

/** In pixels at the usual font size, as in cluster.css: the margins on both sides together. */
const MARGINS = { x: 32, y: 16 }
/** A picture is enlarged only while it keeps the room for the labels of its messages. */
const MIN_WIDTH = { alone: 240, plain: 296, enlarged: 440 }
const SCALE_STEP = 0.05
/** An enlarged picture leaves this share of its height free, for captions that grow. */
const RESERVE = 0.15
/** Variants are easier to compare side by side. They are stacked only if that makes them this much larger. */
const SIDE_BY_SIDE = 1.25

/** `head` is the height of the heading above a picture. A stage with a height of 0 has no limit. */
export type Stage = Size & { readonly head: number; readonly maxScale: number }

/** `states` has one entry for each variant. */
export function fitStage(stage: Stage, states: readonly ClusterState[]): Fit {
  const { length } = states
  const fitOf = (columns: number, scale: number): Fit => ({
    columns,
    scale,
    width: (stage.width / columns - MARGINS.x) / scale,
    height: (stage.height / Math.ceil(length / columns) - stage.head - MARGINS.y) / scale,
  })
  const isWideEnough = ({ width, scale }: Fit): boolean => width >= MIN_WIDTH[scale > 1 ? 'enlarged' : 'plain']
  const steps = Math.round((stage.maxScale - 1) / SCALE_STEP)
  const scales = Array.from({ length: steps + 1 }, (_, n) => 1 + (steps - n) * SCALE_STEP)
  const fits = ({ width, height, scale }: Fit): boolean =>
    states.every((state) => leastHeight(state, width) <= height * (scale > 1 ? 1 - RESERVE : 1))
  const all = states.flatMap((_, n) => scales.map((scale) => fitOf(length - n, scale))).filter(isWideEnough)
  const worthOf = ({ columns, scale }: Fit): number => scale * (columns === length ? SIDE_BY_SIDE : 1)
  const best = all.toSorted((a, b) => worthOf(b) - worthOf(a)).find(fits)
  return (
    best ??
    all.find(({ scale }) => scale === 1) ?? {
      ...fitOf(1, 1),
      width: Math.max(stage.width - MARGINS.x, MIN_WIDTH.alone),
    }
  )
}
