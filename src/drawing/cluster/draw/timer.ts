// Draws a timer on a node's card: its label, the time left, and a bar that is solid for the time used and hollow for the
// rest. Sizes are in pixels. The layout depends on the room that the row has:
//
//   one line high                  wide                          narrow
//   Session  ███░░░░  6 s          Session timeout    6 s left   Session timeout
//                                  ████████░░░░░░░░░░░░░░░░░░░   ███░░░░░  6 s

import type { Palette } from '../../svg/palette.ts'
import { clamp, type Rect, rect } from '../../svg/shapes.ts'
import type { Font } from '../../svg/text.ts'
import type { RunningTimer, TimerRow, Words } from '../card.ts'
import { timeLeft, unnoticedExpiry } from '../describe.ts'
import { ROW_WIDTH } from '../layout/cardPlan.ts'
import { BOLD, bottomOf, type ClusterShape, FONT, LINE_HEIGHT, rightOf, SPACE, textLines } from '../shapes.ts'
import { fitted, fitting, longest, widthOf } from '../words.ts'
import { type RowFrame, roomsIn, withMark } from './row.ts'

const BAR_HEIGHT = { strong: 11, calm: 5 }
const CALM_OPACITY = 0.6
/** The red mark at the end of a timeout's bar, once its deadline has passed. */
const EXPIRY_MARK_WIDTH = 3
/** The room for the time beside a bar, including the gap between them. */
const TIME_WIDTH = 60
const GAP_BEFORE_TIME = 4
/** The least room for the time beside a label. */
const SHORT_TIME_WIDTH = 54
/** In a row of one line, the label takes this share of the width. */
const LABEL_SHARE = 0.45

/** Draws a timer's row as it is at the instant `at`, in ms. */
export function drawTimer(row: TimerRow, at: number, isStrong: boolean, frame: RowFrame): ClusterShape[] {
  const timer = row.running
  if (!timer) return drawIdleRow(row, frame)
  const { key, box, palette } = frame
  const style = isStrong ? { ...BOLD, color: palette.ink } : { ...FONT, color: palette.ink3 }
  const timeStyle = hasTimedOut(timer, at) ? { ...style, color: palette.fail } : style
  const label = row.label ?? timer.name
  const timeWords = timeLeft(timer, at, isStrong)

  const isTimeAboveBar = hasRoomForTimeAboveBar(box, label, style)
  const labelBox = placeLabel(box)
  // `withMark` fits the label into its box, and keeps room at the end of its last line for a second text. That is the time,
  // or nothing if the time stands beside the bar. The two styles are the fonts of these two texts.
  const { lines, mark: timeAboveBar } = withMark(labelBox, label, style, isTimeAboveBar ? timeWords : '', style)
  const barBox = placeBar(box, isTimeAboveBar)
  const labelY = isOneLine(box) ? barBox.y : barBox.y - lines.length * LINE_HEIGHT
  const shapes = textLines(key, lines, { x: box.x, y: labelY }, style)

  if (isTimeAboveBar) {
    // The words for an expiry that the process has not noticed yet replace the time, if they fit beside the label.
    const unnoticedWords = unnoticedExpiry(row, at)
    const spareWidth = box.width - widthOf(lines[0], style) - SPACE
    const unnoticedLines = unnoticedWords ? fitting(unnoticedWords, style, [spareWidth]) : undefined
    const timeLines = unnoticedLines ?? [timeAboveBar]
    shapes.push(...textLines(`${key} time`, timeLines, { x: rightOf(box), y: box.y }, { ...timeStyle, anchor: 'end' }))
  } else {
    // The time stands to the right of the bar.
    const timeLines = fitted(timeWords, style, [TIME_WIDTH - GAP_BEFORE_TIME])
    shapes.push(
      ...textLines(`${key} time`, timeLines, { x: rightOf(barBox) + GAP_BEFORE_TIME, y: barBox.y }, timeStyle),
    )
  }
  return [...shapes, ...drawBar(timer, at, isStrong, { ...frame, box: barBox })]
}

/** An interval, such as a backoff, does not time out. It only becomes due. */
const hasTimedOut = (timer: RunningTimer, at: number): boolean => at >= timer.deadline && !timer.isInterval

const isOneLine = (rowBox: Rect): boolean => rowBox.height < 2 * LINE_HEIGHT

function hasRoomForTimeAboveBar(rowBox: Rect, label: Words, font: Font): boolean {
  if (isOneLine(rowBox) || rowBox.width < ROW_WIDTH.timer) return false
  return fitting(label, font, [rowBox.width - SHORT_TIME_WIDTH]) !== undefined
}

/** Returns the room for the label: the left part of a row of one line, or else all lines above the bar. */
function placeLabel(rowBox: Rect): Rect {
  if (isOneLine(rowBox)) return { ...rowBox, width: LABEL_SHARE * rowBox.width }
  return { ...rowBox, height: rowBox.height - LINE_HEIGHT }
}

/** Returns the room for the bar, which is in the last line of the row. */
function placeBar(rowBox: Rect, isTimeAboveBar: boolean): Rect {
  const indent = isOneLine(rowBox) ? placeLabel(rowBox).width + SPACE : 0
  const timeWidth = isTimeAboveBar ? 0 : TIME_WIDTH
  const y = bottomOf(rowBox) - LINE_HEIGHT
  return { x: rowBox.x + indent, y, width: rowBox.width - indent - timeWidth, height: LINE_HEIGHT }
}

/** Draws only the bar of a timer, centered vertically in its box. */
export function drawBar(
  timer: RunningTimer,
  at: number,
  isStrong: boolean,
  { key, box, palette }: RowFrame,
): ClusterShape[] {
  const { armedAt, deadline } = timer
  const color = timerColorOf(timer, palette)
  const opacity = isStrong ? 1 : CALM_OPACITY
  const height = isStrong ? BAR_HEIGHT.strong : BAR_HEIGHT.calm
  const rx = height / 2.5
  const wholeBar = { ...box, y: box.y + (box.height - height) / 2, height }
  const usedShare = at >= deadline ? 1 : clamp((at - armedAt) / (deadline - armedAt), 0, 1)
  // A width in whole pixels changes in fewer frames.
  const usedBar = { ...wholeBar, width: Math.floor(usedShare * wholeBar.width) }

  const shapes: ClusterShape[] = [
    rect(`${key} limit`, wholeBar, { rx, fill: palette.card, stroke: color, 'stroke-opacity': opacity }),
    rect(`${key} used`, usedBar, { rx, fill: color, 'fill-opacity': opacity }),
  ]
  if (hasTimedOut(timer, at)) {
    const mark = { ...box, x: rightOf(box) - EXPIRY_MARK_WIDTH, width: EXPIRY_MARK_WIDTH }
    shapes.push(rect(`${key} expiry`, mark, { rx: EXPIRY_MARK_WIDTH / 2, fill: palette.fail }))
  }
  return shapes
}

/** Returns the color of a timer: amber if the kernel runs it, gray for an interval, and else blue. */
export function timerColorOf({ owner, isInterval }: RunningTimer, palette: Palette): string {
  if (owner === 'kernel') return palette.kernel
  return isInterval ? palette.changing : palette.config
}

/** Draws a row while no timer runs in it. It can have a text `instead`, such as "fenced at 18 s". */
function drawIdleRow({ label, instead }: TimerRow, { key, box, palette }: RowFrame): ClusterShape[] {
  if (!longest(instead)) return []
  const labelLines = longest(label) ? fitted(label, FONT, roomsIn(placeLabel(box))) : []
  const textBox = placeAfterLabel(box, labelLines)
  const textFont = labelLines.length > 0 ? FONT : BOLD
  const insteadLines = fitted(instead, textFont, roomsIn(textBox))
  return [
    ...textLines(key, labelLines, box, { ...FONT, color: palette.ink3 }),
    ...textLines(`${key} instead`, insteadLines, textBox, { ...textFont, color: palette.ink2 }),
  ]
}

/** Returns the rest of a row, which is beside or below its label. */
function placeAfterLabel(rowBox: Rect, labelLines: readonly string[]): Rect {
  if (labelLines.length === 0) return rowBox
  if (isOneLine(rowBox)) {
    const indent = widthOf(labelLines[0], FONT) + SPACE
    return { ...rowBox, x: rowBox.x + indent, width: rowBox.width - indent }
  }
  const labelHeight = labelLines.length * LINE_HEIGHT
  return { ...rowBox, y: rowBox.y + labelHeight, height: rowBox.height - labelHeight }
}
