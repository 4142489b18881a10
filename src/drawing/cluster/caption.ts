// The caption of a node: its state, its records or partitions, its log, and the labels of its timers.

import type { Tone } from '../../base/core/lanes/lane.ts'
import { capitalize } from '../../base/core/text/grammar.ts'
import type { Palette } from '../svg/palette.ts'
import { rect } from '../svg/shapes.ts'
import { type Font, textWidth, wrap } from '../svg/text.ts'
import { colorsOf } from '../svg/tones.ts'
import type { ClusterTimer } from './cluster.ts'
import { describeTimeLeft } from './describe.ts'
import { itemsBlock } from './drawItems.ts'
import { logBlock } from './drawLog.ts'
import { timerColors } from './drawTimers.ts'
import { type Block, BOLD, FONT, hitArea, LINE_HEIGHT, textLines } from './shapes.ts'
import type { ShownNode } from './state.ts'

/** Where a caption is, seen from its node. */
export type Side = 'left' | 'right' | 'above' | 'below'

/** The place of a block in a wider caption: 0 is left, and 1 is right. */
export const alignments: { readonly [side in Side]: number } = { left: 1, right: 0, above: 0.5, below: 0.5 }

function textBlock(key: string, lines: readonly string[], font: Font, color: keyof Palette, side: Side): Block {
  const width = Math.max(0, ...lines.map((line) => textWidth(line, font)))
  const anchor = side === 'right' ? {} : ({ anchor: side === 'left' ? 'end' : 'middle' } as const)
  return {
    width,
    height: lines.length * LINE_HEIGHT,
    draw: ({ x, y }, palette) =>
      textLines(key, lines, { x: x + alignments[side] * width, y }, { ...font, ...anchor, color: palette[color] }),
  }
}

function timerBlock(key: string, timer: ClusterTimer, at: number, room: number, side: Side): Block {
  const left = describeTimeLeft(timer, at)
  const isCut = timer.deadline <= at && textWidth(left, FONT) > room
  const both = `${timer.label}: ${left}`
  const lines =
    textWidth(both, FONT) <= room
      ? [both]
      : [timer.label, isCut ? 'expired' : left].flatMap((line) => wrap(line, FONT, room))
  const block = textBlock(key, lines, FONT, timerColors(timer, at).ink, side)
  const { width, height } = block
  const target = { isEvent: true, row: timer.row } as const
  return {
    ...block,
    draw: (origin, palette) => [
      ...block.draw(origin, palette),
      ...(timer.row < 0 ? [] : [hitArea(key, { ...origin, width, height }, target, `${timer.name}: ${left}`)]),
    ],
  }
}

/** In pixels. */
const GRID_STEP = 9

function gridBlock(key: string, tones: readonly Tone[], room: number): Block {
  const columns = Math.max(Math.min(Math.floor(room / GRID_STEP), tones.length > 30 ? 20 : 10, tones.length), 1)
  return {
    width: columns * GRID_STEP,
    height: Math.ceil(tones.length / columns) * GRID_STEP + 2,
    draw: ({ x, y }, palette) =>
      tones.map((tone, n) => {
        const { fill, stroke } = colorsOf(tone, palette)
        const box = {
          x: x + (n % columns) * GRID_STEP,
          y: y + 2 + Math.floor(n / columns) * GRID_STEP,
          width: 6,
          height: 6,
        }
        return rect(`${key} ${n}`, box, { rx: 3, fill, stroke })
      }),
  }
}

/** From top to bottom. `hasName` if the node itself has no room for its name. */
export function captionOf(
  shown: ShownNode,
  timers: readonly ClusterTimer[],
  at: number,
  room: number,
  side: Side,
  hasName: boolean,
): Block[] {
  const { node, state, tone, facts = [], items = [], log, grid } = shown
  const key = `node ${node.name}`
  const name = !hasName ? [] : wrap(node.name.includes('.') ? node.name : capitalize(node.name), BOLD, room)
  // Only a hub has further lines for its first fact.
  const fact = facts.slice(0, 1).filter((each) => node.isHub || textWidth(each, FONT) <= room)
  return [
    textBlock(`${key} title`, name, BOLD, 'ink', side),
    textBlock(
      `${key} state`,
      wrap(state, BOLD, room),
      BOLD,
      tone === 'failed' || tone === 'fault' ? 'fail' : 'ink',
      side,
    ),
    textBlock(
      `${key} fact`,
      fact.flatMap((each) => wrap(each, FONT, room)),
      FONT,
      'ink2',
      side,
    ),
    ...(grid ? [gridBlock(`grid ${node.name}`, grid, room)] : []),
    ...(log ? [logBlock(`log ${node.name}`, log, room)] : []),
    ...(items.length > 0 ? [itemsBlock(`items ${node.name}`, items, room)] : []),
    ...timers.map((timer, n) => timerBlock(`timer ${node.name} ${n}`, timer, at, room, side)),
  ]
}
