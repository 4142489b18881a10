// Decides which rows of a compact table of steps need only one line. Sizes are in pixels.
//
// A row has two lines if one of its cells is too narrow, such as a log with two records and the role "out of sync".
// Columns of equal width waste the room that this cell lacks. So the spare width of the table goes to the columns of such
// cells first, for as many rows as it suffices.

import { sum } from '../../base/core/sum.ts'

/** The width that a cell needs for one line. `first` and `last` are the indexes of the columns that it covers. */
export type CellDemand = { readonly first: number; readonly last: number; readonly width: number }

/** Returns the widths of the columns, widened within `room`. The rows that need the least further width come first. */
export function widenForOneLine(
  leastWidths: readonly number[],
  rows: readonly (readonly CellDemand[])[],
  room: number,
): readonly number[] {
  const candidates = rows.filter((row) => !fitsOneLine(row, leastWidths)).map((row) => widenFor(row, leastWidths))
  const [cheapest] = candidates.toSorted((a, b) => sum(a) - sum(b))
  if (!cheapest || sum(cheapest) > room) return leastWidths
  return widenForOneLine(cheapest, rows, room)
}

export const fitsOneLine = (row: readonly CellDemand[], widths: readonly number[]): boolean =>
  row.every((cell) => missingWidthOf(cell, widths) <= 0)

const missingWidthOf = ({ first, last, width }: CellDemand, widths: readonly number[]): number =>
  Math.ceil(width) - sum(widths.slice(first, last + 1))

function widenFor(row: readonly CellDemand[], widths: readonly number[]): number[] {
  const widened = [...widths]
  for (const cell of row) widened[cell.first] += Math.max(missingWidthOf(cell, widened), 0)
  return widened
}
