// A variant's state machine on the page, with its marked timeout. It is a row, or a column where a row has no room.

import type { Machine, MarkedMachine } from '../../analysis/results/machine.ts'
import type { Palette } from '../svg/palette.ts'
import { type Shape, type Size, text } from '../svg/shapes.ts'
import { drawMachine, machineHeight } from './drawMachine.ts'
import { drawMachineRow, leastRowWidth, ROW_HEIGHT } from './drawRow.ts'
import { BOLD, markColorsOf } from './look.ts'

/** The size is in pixels. */
export type MachineFit = Size & { readonly isRow: boolean }

/** A column has no room for the whole text of a mark beside its arrow, so that gets a line below it. */
const CAPTION_HEIGHT = 18

/** Returns one form and size for all these machines, so that nothing moves when one takes the place of another. */
export function fitMachines(machines: readonly Machine[], width: number): MachineFit {
  const isRow = machines.every((machine) => leastRowWidth(machine) <= width)
  return { isRow, width, height: isRow ? ROW_HEIGHT : Math.max(...machines.map(machineHeight)) + CAPTION_HEIGHT }
}

export function drawMarkedMachine(shown: MarkedMachine, fit: MachineFit, palette: Palette): Shape[] {
  const { machine, step, mark } = shown
  const { isRow, width, height } = fit
  if (isRow) return drawMachineRow(shown, width, palette)
  const shapes = drawMachine(machine, step, { x: 0, y: 0, width, height: height - CAPTION_HEIGHT }, palette, mark)
  if (!mark) return shapes
  const style = { ...BOLD, color: markColorsOf(mark, palette).ink }
  return [...shapes, text('mark', mark.text, { x: 0, y: height - CAPTION_HEIGHT / 2 }, style)]
}
