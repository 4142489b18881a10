// How the states and the arrows of a machine look, in a row and in a column. Sizes are in pixels.

import type { MachineStep, TimeoutMark } from '../../analysis/results/machine.ts'
import type { Palette } from '../svg/palette.ts'
import { path, type Rect, rect, type Shape, text } from '../svg/shapes.ts'
import { type Font, textWidth } from '../svg/text.ts'
import { colorsOf } from '../svg/tones.ts'
import type { TransitionArrow } from './arrows.ts'

export const FONT = { size: 12 }
export const BOLD = { ...FONT, isBold: true }
export const LINE = 13
export const HEAD = 4

type ArrowColors = { readonly line: string; readonly ink: string }

/** A text that stands out is bold if it has the room for that. */
export const fontFor = (words: string, standsOut: boolean, room: number): Font =>
  standsOut && textWidth(words, BOLD) <= room ? BOLD : FONT

export function markColorsOf({ tone }: TimeoutMark, palette: Palette): ArrowColors {
  if (tone === 'kernel') return { line: palette.kernel, ink: palette.warn }
  return tone === 'setting' ? { line: palette.config, ink: palette.act } : { line: palette.edge, ink: palette.ink }
}

export function arrowColorsOf({ mark, isLast }: TransitionArrow, step: MachineStep, palette: Palette): ArrowColors {
  if (mark) return markColorsOf(mark, palette)
  if (!isLast) return { line: palette.edge, ink: palette.ink2 }
  const color = step.isFailure ? palette.fail : palette.ink
  return { line: color, ink: color }
}

/** The last transition and a timeout that expires have a thick line. A timeout that is not reached has a dashed one. */
export function drawArrow(arrow: TransitionArrow, d: string, step: MachineStep, palette: Palette): Shape {
  const { from, to, mark, isLast } = arrow
  const isUnreached = mark?.tone === 'plain'
  const expires = mark !== undefined && !isUnreached
  return path(`arrow ${from} ${to}`, d, {
    stroke: arrowColorsOf(arrow, step, palette).line,
    'stroke-width': isLast || expires ? 2.5 : 1,
    'stroke-dasharray': isUnreached ? '4 2' : 'none',
    'stroke-linejoin': 'round',
  })
}

/** Returns the box of a state, which is filled if it is the current one, and its name in one or two lines. */
export function drawState(
  state: string,
  lines: readonly string[],
  box: Rect,
  step: MachineStep,
  palette: Palette,
): Shape[] {
  const isCurrent = state === step.state
  const quiet = { ...colorsOf('plain', palette), ink: palette.ink2, stroke: palette.line }
  const { fill, ink, stroke } = isCurrent ? colorsOf(step.tone, palette) : quiet
  const top = box.y + (box.height - (lines.length - 1) * LINE) / 2
  const names = lines.map((line, n) =>
    text(
      `state ${state} ${n}`,
      line,
      { x: box.x + box.width / 2, y: top + n * LINE },
      { ...fontFor(line, isCurrent, box.width), color: ink, anchor: 'middle' },
    ),
  )
  return [rect(`state ${state}`, box, { rx: 5, fill, stroke }), ...names]
}
