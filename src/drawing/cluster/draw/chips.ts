// Draws the replicas or partitions of a card as chips.

import type { Tone } from '../../../base/core/lanes/lane.ts'
import type { Palette } from '../../svg/palette.ts'
import { rect } from '../../svg/shapes.ts'
import { colorsOf } from '../../svg/tones.ts'
import { type Chip, type ChipsRow, MAX_CHIPS } from '../card.ts'
import { ROW_WIDTH } from '../layout/cardPlan.ts'
import { type ClusterShape, centerOf, FONT, LINE_HEIGHT, textLines } from '../shapes.ts'
import { fitted, widthOf } from '../words.ts'
import type { RowFrame } from './row.ts'

/** A chip that is narrower than `oneLine` has its text below its name. */
const WIDTH = { oneLine: 100, most: 170 }

/** The colors of a chip or of a log's cell. What is healthy or waits is pale. */
export function lookOf(tone: Tone, palette: Palette) {
  const { fill, ink, stroke } = colorsOf(tone, palette)
  const isPale = ['healthy', 'pending', 'backoff', 'changing'].includes(tone)
  const edge = tone === 'plain' ? palette.backoff : isPale ? 'none' : stroke
  return { ink: isPale ? palette.ink : ink, look: { fill, stroke: edge, 'fill-opacity': isPale ? 0.3 : 1 } }
}

function drawChip({ name, text, tone, isOutdated }: Chip, { key, box, font, palette }: RowFrame): ClusterShape[] {
  const { ink, look } = lookOf(isOutdated ? 'plain' : tone, palette)
  const stroke = isOutdated ? colorsOf(tone, palette).stroke : look.stroke
  const isSmall = box.width < WIDTH.oneLine
  const hasTwoLines = isSmall && box.height >= 2 * LINE_HEIGHT
  const style = { ...(isSmall ? FONT : font), color: ink }
  const bold = { ...style, isBold: true }
  const padding = isSmall ? 3 : 8
  const room = box.width - 2 * padding
  const start = { x: box.x + padding, y: centerOf(box).y - (hasTwoLines ? 1 : 0.5) * LINE_HEIGHT }
  const indent = hasTwoLines || !name ? 0 : widthOf(name, bold) + 3
  const next = { x: start.x + indent, y: start.y + (hasTwoLines ? LINE_HEIGHT : 0) }
  return [
    rect(key, box, { rx: 5, ...look, stroke, 'stroke-dasharray': isOutdated ? '4 3' : 'none' }),
    ...textLines(`${key} name`, fitted(name, bold, [room]), start, bold),
    ...textLines(`${key} text`, fitted(text, style, [room - indent]), next, style),
  ]
}

export function drawChips({ chips }: ChipsRow, frame: RowFrame): ClusterShape[] {
  const { key, box } = frame
  const gap = box.width < ROW_WIDTH.wideChips ? 3 : 8
  const [across, down] = [Math.min((box.width + gap) / chips.length, WIDTH.most), box.height / MAX_CHIPS]
  return chips.flatMap((chip, n) => {
    const place =
      box.width < ROW_WIDTH.chips
        ? { y: box.y + n * down, height: down - 2 }
        : { x: box.x + n * across, width: across - gap }
    return drawChip(chip, { ...frame, key: `${key} chip ${n}`, box: { ...box, ...place } })
  })
}
