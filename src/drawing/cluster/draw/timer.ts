// Draws a timer as a bar that is solid for the time used and hollow for the time left.

import type { Palette } from '../../svg/palette.ts'
import { type Rect, rect } from '../../svg/shapes.ts'
import type { RunningTimer, TimerRow } from '../card.ts'
import { timeLeft, unnoticedExpiry } from '../describe.ts'
import { ROW_WIDTH } from '../layout/cardPlan.ts'
import { BOLD, bottomOf, type ClusterShape, clamp, FONT, LINE_HEIGHT, rightOf, SPACE, textLines } from '../shapes.ts'
import { fitted, fitting, longest, widthOf } from '../words.ts'
import { type RowFrame, roomsIn, withMark } from './row.ts'

const BAR_HEIGHT = { strong: 11, calm: 5 }
/** The room for the time beside a bar. */
const TIME_WIDTH = 60
/** The least room for the time beside a label. */
const SHORT_TIME_WIDTH = 54

/** Returns the color of a timer: amber for the kernel's, gray for an interval, and else blue. */
export function timerColorOf({ owner, isInterval }: RunningTimer, palette: Palette): string {
  if (owner === 'kernel') return palette.kernel
  return isInterval ? palette.changing : palette.config
}

export function drawBar(
  timer: RunningTimer,
  at: number,
  isStrong: boolean,
  { key, box, palette }: RowFrame,
): ClusterShape[] {
  const { armedAt, deadline, isInterval } = timer
  const color = timerColorOf(timer, palette)
  const height = BAR_HEIGHT[isStrong ? 'strong' : 'calm']
  const bar = { ...box, y: box.y + (box.height - height) / 2, height }
  const used = at >= deadline ? 1 : clamp((at - armedAt) / (deadline - armedAt), 0, 1)
  const [rx, opacity] = [height / 2.5, isStrong ? 1 : 0.6]
  const tick = { ...box, x: rightOf(box) - 3, width: 3 }
  return [
    rect(`${key} limit`, bar, { rx, fill: palette.card, stroke: color, 'stroke-opacity': opacity }),
    // A width in whole pixels changes in fewer frames.
    rect(`${key} used`, { ...bar, width: Math.floor(used * bar.width) }, { rx, fill: color, 'fill-opacity': opacity }),
    ...(at >= deadline && !isInterval ? [rect(`${key} expiry`, tick, { rx: 1.5, fill: palette.fail })] : []),
  ]
}

/** A row of 1 line has its label beside its bar. */
const isFlat = ({ height }: Rect): boolean => height < 2 * LINE_HEIGHT

const labelBoxOf = (box: Rect): Rect =>
  isFlat(box) ? { ...box, width: 0.45 * box.width } : { ...box, height: box.height - LINE_HEIGHT }

function drawIdle({ label, instead }: TimerRow, { key, box, palette }: RowFrame): ClusterShape[] {
  if (!longest(instead)) return []
  const lines = longest(label) ? fitted(label, FONT, roomsIn(labelBoxOf(box))) : []
  const taken = lines.length * LINE_HEIGHT
  const indent = lines.length > 0 ? widthOf(lines[0], FONT) + SPACE : 0
  const rest = isFlat(box)
    ? { ...box, x: box.x + indent, width: box.width - indent }
    : { ...box, y: box.y + taken, height: box.height - taken }
  const font = lines.length > 0 ? FONT : BOLD
  return [
    ...textLines(key, lines, box, { ...FONT, color: palette.ink3 }),
    ...textLines(`${key} instead`, fitted(instead, font, roomsIn(rest)), rest, { ...font, color: palette.ink2 }),
  ]
}

export function drawTimer(row: TimerRow, at: number, isStrong: boolean, frame: RowFrame): ClusterShape[] {
  const { running } = row
  if (!running) return drawIdle(row, frame)
  const { key, box, palette } = frame
  const style = isStrong ? { ...BOLD, color: palette.ink } : { ...FONT, color: palette.ink3 }
  const times = timeLeft(running, at, isStrong)
  const label = row.label ?? running.name
  const isTimeAbove =
    !isFlat(box) && box.width >= ROW_WIDTH.timer && fitting(label, style, [box.width - SHORT_TIME_WIDTH]) !== undefined
  const { lines, mark } = withMark(labelBoxOf(box), label, style, isTimeAbove ? times : '', style)
  const y = bottomOf(box) - LINE_HEIGHT
  const indent = isFlat(box) ? labelBoxOf(box).width + SPACE : 0
  const bar = { x: box.x + indent, y, width: box.width - indent - (isTimeAbove ? 0 : TIME_WIDTH), height: LINE_HEIGHT }
  const spare = box.width - widthOf(lines[0], style) - SPACE
  const unnoticed = unnoticedExpiry(row, at)
  const time = isTimeAbove
    ? (unnoticed && fitting(unnoticed, style, [spare])) || [mark]
    : fitted(times, style, [TIME_WIDTH - 4])
  const color = at >= running.deadline && !running.isInterval ? palette.fail : style.color
  return [
    ...textLines(key, lines, { x: box.x, y: isFlat(box) ? y : y - lines.length * LINE_HEIGHT }, style),
    ...(isTimeAbove
      ? textLines(`${key} time`, time, { x: rightOf(box), y: box.y }, { ...style, color, anchor: 'end' })
      : textLines(`${key} time`, time, { x: rightOf(bar) + 4, y }, { ...style, color })),
    ...drawBar(running, at, isStrong, { ...frame, box: bar }),
  ]
}
