// Draws a row of text with its votes or its mark, and a number of records.

import { arrayOf } from '../../../base/core/arrays.ts'
import { formatNumber } from '../../../base/core/text/number.ts'
import { clamp, path, rect } from '../../svg/shapes.ts'
import { colorsOf } from '../../svg/tones.ts'
import type { RecordsRow, TextRow } from '../card.ts'
import { BOLD, bottomOf, type ClusterShape, FONT, LINE_HEIGHT, rightOf, SPACE, textLines } from '../shapes.ts'
import { fitted, fitting, formsOf, widthOf } from '../words.ts'
import { type RowFrame, roomsIn, withMark } from './row.ts'

/** The distances between the dots of votes, of which the largest that fits is taken. */
const VOTE_STEPS = [16, 12, 9]
const BLOCK = { step: 11, width: 8, height: 11, least: 3, most: 16 }

/** The text has the number of votes too, so the dots are left out where they have no room. */
function drawVotes({ text, votes = [] }: TextRow, { key, box, font, palette }: RowFrame): ClusterShape[] {
  const roomsBeside = (step = 0): number[] => roomsIn(box, step && step * votes.length + SPACE)
  const step = VOTE_STEPS.find((each) => each * votes.length < box.width && fitting(text, font, roomsBeside(each)))
  const words = textLines(key, fitted(text, font, roomsBeside(step)), box, { ...font, color: palette.ink })
  if (!step) return words
  const size = 0.75 * step
  const y = bottomOf(box) - (LINE_HEIGHT + size) / 2
  const dots = votes.map((isGranted, n) => {
    const { fill, stroke } = colorsOf(isGranted ? 'leads' : 'plain', palette)
    const x = rightOf(box) - size - (votes.length - 1 - n) * step
    return rect(`${key} vote ${n}`, { x, y, width: size, height: size }, { rx: size / 2, fill, stroke })
  })
  return [...words, ...dots]
}

export function drawText(row: TextRow, frame: RowFrame): ClusterShape[] {
  if (row.votes?.length && !row.outdated) return drawVotes(row, frame)
  const { key, box, font, palette } = frame
  const { lines, mark } = withMark(box, row.text, font, row.outdated && [...formsOf(row.outdated), 'old'], BOLD)
  const end = { x: rightOf(box), y: bottomOf(box) - LINE_HEIGHT }
  return [
    ...textLines(key, lines, box, { ...font, color: palette.ink }),
    ...textLines(`${key} mark`, [mark], end, { ...BOLD, color: palette.fail, anchor: 'end' }),
  ]
}

/** The blocks follow the figure, so that it stays in its place while their number changes. */
export function drawRecords({ count, tone, label }: RecordsRow, { key, box, palette }: RowFrame): ClusterShape[] {
  const forms = formsOf(label).map((form) => `${formatNumber(count)} ${form}`.trim())
  const rooms = roomsIn(box)
  const lines = fitting(forms, FONT, roomsIn(box, BLOCK.least * BLOCK.step)) ?? fitted(forms, FONT, rooms)
  const last = lines[rooms.length - 1]
  const x = Math.round(box.x + (last ? widthOf(last, FONT) + SPACE : 0))
  const y = bottomOf(box) - (LINE_HEIGHT + BLOCK.height) / 2
  const blocks = arrayOf(
    clamp(Math.floor((rightOf(box) - x) / BLOCK.step), 0, Math.min(count, BLOCK.most)),
    (n) => `M${x + n * BLOCK.step + 1} ${y + 1}h${BLOCK.width - 2}v${BLOCK.height - 2}h${2 - BLOCK.width}z`,
  )
  const { stroke } = colorsOf(tone, palette)
  return [
    ...textLines(key, lines, box, { ...FONT, color: tone === 'failed' && count > 0 ? palette.fail : palette.ink2 }),
    path(`${key} blocks`, blocks.join(''), { fill: stroke, stroke, 'stroke-width': 2, 'stroke-linejoin': 'round' }),
  ]
}
