// The space that lane names need. Widths are estimated for the widest common system font, so that the layout is known
// before anything is rendered or measured. All sizes are in pixels at the default font size.

import type { Lane, LaneGroup } from '../../base/core/lanes/lane.ts'

const NAME_SIZE = 13
const ABOUT_SIZE = 12
/** The margins on both sides of a name, together. */
const MARGINS = 22
const MIN_COLUMN_WIDTH = 112
const MAX_COLUMN_WIDTH = 152
/** In the strip of a lab with steps, a lane has the name of its variant. */
const STRIP_COLUMN_WIDTH = 216
/** The column has one width for all results and timers, so that another lane does not move the axis. */
const PICTURE_COLUMN_WIDTH = 176
/** The column with keys has room for socket.connection.setup.timeout.ms, so that another release does not move the axis. */
const KEY_COLUMN_WIDTH = 288
const KEY_LETTER_WIDTH = 7.3
/** How far the name of a timer is indented below the one that bounds it. */
export const INDENT = 14
/** The width of a line above a lane, on a small phone and on the smallest wide timeline. */
const LINE_WIDTH = { narrow: 296, wide: 520 } as const
export const NAME_LINE_HEIGHT = 16
/** The height of the buttons of an expandable lane. */
const TOOL_HEIGHT = 28

function widthInEms(char: string): number {
  if (/[\sfijlrt().,:-]/.test(char)) return 0.4
  if (/[mwMW]|\W/.test(char)) return 1
  return /[A-Z]/.test(char) ? 0.78 : 0.64
}

const ASCII_WIDTHS = Array.from({ length: 128 }, (_, code) => widthInEms(String.fromCharCode(code)))

/** An upper estimate of the width of a text. */
export function estimateWidth(text: string, fontSize: number): number {
  let ems = 0
  for (const char of text) ems += ASCII_WIDTHS[char.charCodeAt(0)] ?? widthInEms(char)
  return ems * fontSize
}

const aboutWidthOf = ({ about, hasKey }: Lane): number =>
  hasKey ? about.length * KEY_LETTER_WIDTH : estimateWidth(about, ABOUT_SIZE)

const columnWidthFor = (lane: Lane): number =>
  MARGINS + Math.max(estimateWidth(lane.name, NAME_SIZE), aboutWidthOf(lane))

const keyColumnWidthFor = (lane: Lane): number =>
  Math.max(KEY_COLUMN_WIDTH, columnWidthFor(lane) + (lane.outline?.within ? INDENT : 0))

const fitsInColumn = (lane: Lane): boolean =>
  !lane.inside && columnWidthFor(lane) <= (lane.isBrief ? STRIP_COLUMN_WIDTH : MAX_COLUMN_WIDTH)

/** The width of the column of names to the left of the plot. */
export const nameColumnWidth = (groups: readonly LaneGroup[]): number =>
  Math.max(
    groups.some(({ lanes }) => lanes.some(({ kind }) => kind)) ? PICTURE_COLUMN_WIDTH : MIN_COLUMN_WIDTH,
    ...groups.flatMap(({ lanes }) => lanes.filter(fitsInColumn).map(columnWidthFor)),
    ...groups.flatMap(({ lanes }) => lanes.filter(({ hasKey }) => hasKey).map(keyColumnWidthFor)),
  )

/** Whether the name and the key of a timer need 2 lines on a phone. */
export const hasKeyBelow = (lane: Lane): boolean =>
  estimateWidth(lane.name, NAME_SIZE) + INDENT + aboutWidthOf(lane) > LINE_WIDTH.narrow

/** The height of the name above a lane, or 0 if the name is in the column. */
export function nameHeightAbove(lane: Lane, narrow: boolean): number {
  if (lane.hasKey && narrow) return (hasKeyBelow(lane) ? 2 : 1) * NAME_LINE_HEIGHT
  // In a strip, a result has the name of its variant, which can have any length.
  if (lane.kind) return (lane.isBrief ? columnWidthFor(lane) > PICTURE_COLUMN_WIDTH : narrow) ? NAME_LINE_HEIGHT : 0
  if (narrow ? lane.isBrief : fitsInColumn(lane)) return 0
  const lines = Math.ceil(
    estimateWidth(`${lane.name}  ${lane.about}`, NAME_SIZE) / LINE_WIDTH[narrow ? 'narrow' : 'wide'],
  )
  if (!lane.inside) return lines * NAME_LINE_HEIGHT
  return narrow ? lines * NAME_LINE_HEIGHT + TOOL_HEIGHT : TOOL_HEIGHT
}
