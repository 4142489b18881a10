// Draws the replicas or partitions on a node's card. Each is a "chip": a small rounded box with a bold name and a text,
// such as "p0 leader" or "12 in sync". Its "tone" is the kind of state that decides its colors. Sizes are in pixels.
//
// A `RowFrame` has the box to draw in, the font, the colors, and a `key` that identifies the shapes from frame to frame.

import type { Tone } from '../../../base/core/lanes/lane.ts'
import type { Palette } from '../../svg/palette.ts'
import { type Rect, rect } from '../../svg/shapes.ts'
import { colorsOf } from '../../svg/tones.ts'
import { type Chip, type ChipsRow, MAX_CHIPS } from '../card.ts'
import { ROW_WIDTH } from '../layout/cardPlan.ts'
import { type ClusterShape, centerOf, FONT, LINE_HEIGHT, textLines } from '../shapes.ts'
import { fitted, widthOf } from '../words.ts'
import type { RowFrame } from './row.ts'

/** The most that a chip takes of its row, with the gap after it. */
const MAX_SLOT_WIDTH = 170
/** A narrower chip has the small font and less padding, and its text is below its name if there is room. */
const SMALL_CHIP_WIDTH = 100
const GAP = { narrowRow: 3, wideRow: 8, stacked: 2, afterName: 3 }
const PADDING = { small: 3, normal: 8 }

/** What is healthy or only waits is pale, and has no outline. */
const PALE_TONES: readonly Tone[] = ['healthy', 'pending', 'backoff', 'changing']
const PALE_OPACITY = 0.3

/** Draws a row of chips. They stand side by side, or below each other if the row is too narrow for that. */
export function drawChips({ chips }: ChipsRow, frame: RowFrame): ClusterShape[] {
  return chips.flatMap((chip, index) => {
    const box = placeChip(frame.box, index, chips.length)
    return drawChip(chip, { ...frame, key: `${frame.key} chip ${index}`, box })
  })
}

/** Returns the box of the chip at `index`. `ROW_WIDTH` has the widths below which a row takes a narrower form. */
function placeChip(rowBox: Rect, index: number, chipCount: number): Rect {
  const isStacked = rowBox.width < ROW_WIDTH.chips
  if (isStacked) {
    const slotHeight = rowBox.height / MAX_CHIPS
    return { ...rowBox, y: rowBox.y + index * slotHeight, height: slotHeight - GAP.stacked }
  }
  const gap = rowBox.width < ROW_WIDTH.wideChips ? GAP.narrowRow : GAP.wideRow
  const slotWidth = Math.min((rowBox.width + gap) / chipCount, MAX_SLOT_WIDTH)
  return { ...rowBox, x: rowBox.x + index * slotWidth, width: slotWidth - gap }
}

/**
 * Draws one chip. If it shows a belief that is out of date, as with a former leader that still thinks it leads, the chip
 * is plain, and only its dashed outline has the color of its tone.
 */
function drawChip(chip: Chip, frame: RowFrame): ClusterShape[] {
  const { key, box, palette } = frame
  const { ink, look } = chooseChipColors(chip.isOutdated ? 'plain' : chip.tone, palette)
  const outline = chip.isOutdated
    ? { stroke: colorsOf(chip.tone, palette).stroke, 'stroke-dasharray': '4 3' }
    : { stroke: look.stroke, 'stroke-dasharray': 'none' }
  return [rect(key, box, { rx: 5, ...look, ...outline }), ...drawNameAndText(chip, ink, frame)]
}

function drawNameAndText({ name, text }: Chip, color: string, { key, box, font }: RowFrame): ClusterShape[] {
  const isSmall = box.width < SMALL_CHIP_WIDTH
  const textStyle = { ...(isSmall ? FONT : font), color }
  const nameStyle = { ...textStyle, isBold: true }
  const padding = isSmall ? PADDING.small : PADDING.normal
  const innerWidth = box.width - 2 * padding

  const isTextBelow = isSmall && box.height >= 2 * LINE_HEIGHT
  const contentHeight = isTextBelow ? 2 * LINE_HEIGHT : LINE_HEIGHT
  const nameStart = { x: box.x + padding, y: centerOf(box).y - contentHeight / 2 }
  const isTextAfterName = !isTextBelow && name !== ''
  const textIndent = isTextAfterName ? widthOf(name, nameStyle) + GAP.afterName : 0
  const textStart = { x: nameStart.x + textIndent, y: isTextBelow ? nameStart.y + LINE_HEIGHT : nameStart.y }
  // `fitted` returns the longest wording that fits lines of the given widths. Here, each text has one line.
  return [
    ...textLines(`${key} name`, fitted(name, nameStyle, [innerWidth]), nameStart, nameStyle),
    ...textLines(`${key} text`, fitted(text, textStyle, [innerWidth - textIndent]), textStart, textStyle),
  ]
}

type BoxColors = {
  /** The color of the text. */
  readonly ink: string
  /** The SVG attributes of the box. */
  readonly look: { readonly fill: string; readonly stroke: string; readonly 'fill-opacity': number }
}

/** Returns the colors of a chip, or of a cell in a node's log. */
export function chooseChipColors(tone: Tone, palette: Palette): BoxColors {
  const { fill, ink, stroke } = colorsOf(tone, palette)
  if (PALE_TONES.includes(tone))
    return { ink: palette.ink, look: { fill, stroke: 'none', 'fill-opacity': PALE_OPACITY } }
  // A plain chip borrows the gray of a backoff for its outline.
  return { ink, look: { fill, stroke: tone === 'plain' ? palette.backoff : stroke, 'fill-opacity': 1 } }
}
