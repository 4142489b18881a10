// The boxes above the lifelines, each with the name of its node. Sizes are in pixels.

import type { Tone } from '../../base/core/lanes/lane.ts'
import type { Palette } from '../svg/palette.ts'
import { type Rect, rect, type Shape, text } from '../svg/shapes.ts'
import { wrap } from '../svg/text.ts'
import { colorsOf } from '../svg/tones.ts'
import type { Excerpt } from './excerpt.ts'
import type { DiagramFrame } from './layout/frame.ts'
import { measure } from './layout/textBlock.ts'
import { isMarked, readLifelineState } from './parts/states.ts'

export type LifelineHead = Rect & { readonly node: string; readonly lines: readonly string[]; readonly tone: Tone }

const FONT = { size: 12, isBold: true } as const
const LINE_HEIGHT = 14
const TOP = 8
const PADDING = { x: 8, leastX: 2, y: 6 }
const MIN_DISTANCE = 4
const MAX_LINE_WIDTH = 84

/** Returns the heads. A node that leads or has a fault before the instant `at` says so: `n1, leader`. */
export function headsOf(
  { nodes }: Excerpt,
  { lifelines, width: frameWidth }: DiagramFrame,
  at: number,
): LifelineHead[] {
  const heads = nodes.map((node, n) => {
    const x = lifelines[n]
    const distances = lifelines.filter((other) => other !== x).map((other) => Math.abs(other - x))
    const ownRoom = Math.min(...distances, 2 * x, 2 * (frameWidth - x)) - MIN_DISTANCE
    const state = readLifelineState(node, at - 1)
    const name = node.title ?? node.name
    const stateName = isMarked(state) ? state.label.toLowerCase() : undefined
    // A long word such as `controller` takes room from the heads beside it, as long as all of them fit.
    const words = `${name} ${stateName ?? ''}`.split(' ')
    const wordRoom = Math.ceil(Math.max(...words.map((word) => measure(word, FONT)))) + 2 * PADDING.leastX
    const room = Math.max(ownRoom, Math.min(wordRoom, frameWidth / nodes.length - MIN_DISTANCE))
    const lines = linesOf(name, stateName, room - 2 * PADDING.leastX)
    const width = Math.min(Math.max(...lines.map((line) => measure(line, FONT))) + 2 * PADDING.x, room)
    return { node: node.name, lines, tone: isMarked(state) ? state.tone : 'plain', x: x - width / 2, y: TOP, width }
  })
  const height = Math.max(...heads.map(({ lines }) => lines.length)) * LINE_HEIGHT + 2 * PADDING.y
  const lefts = moveApart(heads, frameWidth)
  return heads.map((head, n) => ({ ...head, x: lefts[n], height }))
}

/** Returns the left edges with which the heads are apart and inside the frame. Two that overlap give way equally. */
function moveApart(heads: readonly Pick<Rect, 'x' | 'width'>[], frameWidth: number): number[] {
  const pushRight = (lefts: readonly number[]): number[] => {
    const pushed = [Math.max(lefts[0], MIN_DISTANCE / 2)]
    for (let n = 1; n < lefts.length; n++)
      pushed[n] = Math.max(lefts[n], pushed[n - 1] + heads[n - 1].width + MIN_DISTANCE)
    return pushed
  }
  const pushLeft = (lefts: readonly number[]): number[] => {
    const pushed = [...lefts]
    let limit = frameWidth - MIN_DISTANCE / 2
    for (let n = lefts.length - 1; n >= 0; n--) {
      pushed[n] = Math.min(lefts[n], limit - heads[n].width)
      limit = pushed[n] - MIN_DISTANCE
    }
    return pushed
  }
  const centered = heads.map(({ x }) => x)
  const leftmost = pushLeft(centered)
  const balanced = pushRight(centered).map((x, n) => (x + leftmost[n]) / 2)
  return pushLeft(pushRight(balanced))
}

/** Returns the lines of a head. The state gets its own line, unless the name is short. */
function linesOf(name: string, state: string | undefined, width: number): string[] {
  const whole = state === undefined ? name : `${name}, ${state}`
  const parts = state === undefined || measure(whole, FONT) <= Math.min(width, MAX_LINE_WIDTH) ? [whole] : [name, state]
  return parts.flatMap((part) => wrap(part, FONT, width, measure))
}

export function drawHeads(heads: readonly LifelineHead[], palette: Palette): Shape[] {
  return heads.flatMap(({ node, lines, tone, ...box }) => {
    // A fault has the soft red, so that the expiries below it stand out.
    const { fill, ink, stroke } = colorsOf(tone === 'fault' ? 'collateral' : tone, palette)
    const firstY = box.y + (box.height - (lines.length - 1) * LINE_HEIGHT) / 2
    const style = { ...FONT, color: ink, anchor: 'middle' } as const
    return [
      rect(`${node} head`, { ...box, height: box.height - 0.5 }, { rx: 5, fill, stroke }),
      ...lines.map((line, n) =>
        text(`${node} name ${n}`, line, { x: box.x + box.width / 2, y: firstY + n * LINE_HEIGHT }, style),
      ),
    ]
  })
}
