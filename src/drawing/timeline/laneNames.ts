// Decides where the name of each lane goes, and how much space it needs. A short name such as "broker 1" stands in a column
// to the left of the plot. A long name gets a line above its lane, and on a phone most names do.
//
// Widths are estimated for the widest common system font, so that the layout is known before anything is rendered or
// measured. All sizes are in pixels at the default font size.

import type { Lane, LaneGroup } from '../../base/core/lanes/lane.ts'

const NAME_FONT_SIZE = 13
const SUBTITLE_FONT_SIZE = 12
const KEY_LETTER_WIDTH = 7.3
export const NAME_LINE_HEIGHT = 16
/** The margins on both sides of a name, together. */
const MARGINS = 22
/** How far the name of a timer is indented below the one that bounds it. */
export const INDENT = 14

const MIN_COLUMN_WIDTH = 112
const MAX_COLUMN_WIDTH = 152
/** A brief lane may make the column wider, because it has the name of its variant. */
const MAX_BRIEF_COLUMN_WIDTH = 216
/** The column has one width for all results and timers, so that another lane does not move the axis. */
const PICTURE_COLUMN_WIDTH = 176
/** The column with keys has room for socket.connection.setup.timeout.ms, so that another release does not move the axis. */
const KEY_COLUMN_WIDTH = 288

/** The width of a line above a lane on a small phone. */
const NARROW_LINE_WIDTH = 296
/** The width of a line above a lane on the smallest timeline that has a column of names. */
const WIDE_LINE_WIDTH = 520

/** Returns the width of the column of names to the left of the plot. */
export function nameColumnWidth(groups: readonly LaneGroup[]): number {
  const lanes = groups.flatMap((group) => group.lanes)
  let width = lanes.some((lane) => lane.kind) ? PICTURE_COLUMN_WIDTH : MIN_COLUMN_WIDTH
  for (const lane of lanes) {
    if (fitsInColumn(lane)) width = Math.max(width, estimateColumnWidth(lane))
    if (lane.hasKey) {
      const indent = lane.outline?.within ? INDENT : 0
      width = Math.max(width, KEY_COLUMN_WIDTH, estimateColumnWidth(lane) + indent)
    }
  }
  return width
}

/** Returns the height of the name above a lane, or 0 if the name needs no line there. */
export function nameHeightAbove(lane: Lane, isNarrow: boolean): number {
  if (lane.hasKey && isNarrow) return hasKeyBelow(lane) ? 2 * NAME_LINE_HEIGHT : NAME_LINE_HEIGHT
  if (!isNameAbove(lane, isNarrow)) return 0
  // The name of a result, a timer or a state has one line. That of a plain lane can wrap.
  if (lane.kind) return NAME_LINE_HEIGHT

  const textWidth = estimateWidth(`${lane.name}  ${lane.about}`, NAME_FONT_SIZE)
  const lineWidth = isNarrow ? NARROW_LINE_WIDTH : WIDE_LINE_WIDTH
  return Math.ceil(textWidth / lineWidth) * NAME_LINE_HEIGHT
}

/** Returns whether a lane's name gets a line above it, instead of standing in the column. */
function isNameAbove(lane: Lane, isNarrow: boolean): boolean {
  // A brief result has the name of its variant, which can have any length.
  if (lane.kind && lane.isBrief) return estimateColumnWidth(lane) > PICTURE_COLUMN_WIDTH
  if (lane.kind) return isNarrow
  return isNarrow ? !lane.isBrief : !fitsInColumn(lane)
}

/** Returns whether the name and the key of a timer need two lines on a phone. */
export function hasKeyBelow(lane: Lane): boolean {
  return estimateWidth(lane.name, NAME_FONT_SIZE) + INDENT + estimateSubtitleWidth(lane) > NARROW_LINE_WIDTH
}

function fitsInColumn(lane: Lane): boolean {
  const maxWidth = lane.isBrief ? MAX_BRIEF_COLUMN_WIDTH : MAX_COLUMN_WIDTH
  return estimateColumnWidth(lane) <= maxWidth
}

/** Returns the width of a column that has room for a lane's name, and for its subtitle below that. */
function estimateColumnWidth(lane: Lane): number {
  return MARGINS + Math.max(estimateWidth(lane.name, NAME_FONT_SIZE), estimateSubtitleWidth(lane))
}

function estimateSubtitleWidth({ about, hasKey }: Lane): number {
  return hasKey ? about.length * KEY_LETTER_WIDTH : estimateWidth(about, SUBTITLE_FONT_SIZE)
}

/** The width of each ASCII character in ems, by its code. Looking it up is faster than testing each character again. */
const ASCII_WIDTHS = Array.from({ length: 128 }, (_, code) => estimateEms(String.fromCharCode(code)))

/** Returns an upper estimate of the width of a text. */
export function estimateWidth(text: string, fontSize: number): number {
  let ems = 0
  for (const char of text) ems += ASCII_WIDTHS[char.charCodeAt(0)] ?? estimateEms(char)
  return ems * fontSize
}

/** Returns the width of a character as a fraction of the font size. */
function estimateEms(char: string): number {
  const isThin = /[\sfijlrt().,:-]/.test(char)
  if (isThin) return 0.4
  // Any other symbol or non-ASCII letter, such as % or é, counts as wide.
  const isWide = /[mwMW]|\W/.test(char)
  if (isWide) return 1
  const isCapital = /[A-Z]/.test(char)
  return isCapital ? 0.78 : 0.64
}
