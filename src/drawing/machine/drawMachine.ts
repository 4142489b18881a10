// Draws a state machine as a column. The current state is filled, and the last transition is bold. Sizes are in pixels.

import type { Machine, MachineStep, TimeoutMark } from '../../analysis/results/machine.ts'
import { memoize } from '../../base/core/memoize.ts'
import type { Palette } from '../svg/palette.ts'
import { type Point, type Rect, type Shape, text } from '../svg/shapes.ts'
import { textWidth } from '../svg/text.ts'
import { layOutArrows, type TransitionArrow } from './arrows.ts'
import { arrowColorsOf, BOLD, drawArrow, drawState, FONT, fontFor, HEAD, LINE } from './look.ts'

/** The room above the first state and below the last, for the label of an arc. */
const MARGIN = 8
const MIN_BOX_WIDTH = 116
/** The places of the arrows between the boxes, and of their labels. */
const SPINE = { arrow: 12, label: 21 }
const RAIL_GAP = 6
/** Half the distance between the 2 lines of a state. */
const PORT = 4
/** A machine with more states than this is drawn densely. */
const FEW_STATES = 5

const countOf = ({ diagram }: Machine): number => Object.keys(diagram).length
const boxHeightOf = (machine: Machine): number => (countOf(machine) > FEW_STATES ? 20 : 26)

/** The least height. */
export function machineHeight(machine: Machine): number {
  const count = countOf(machine)
  return 2 * MARGIN + count * boxHeightOf(machine) + (count - 1) * (count > FEW_STATES ? 18 : 21)
}

/** It has room for each state and for each label that can be between the boxes. */
const boxWidthOf = memoize(({ diagram, steps }: Machine): number => {
  const states = Object.keys(diagram)
  const labels = new Set([
    ...states.map((state, n) => diagram[state][states[n + 1]]),
    ...steps.map(({ from = '', state, label }) => (states[states.indexOf(state) - 1] === from ? label : '')),
  ])
  return Math.max(
    MIN_BOX_WIDTH,
    ...states.map((state) => textWidth(state, FONT)),
    ...[...labels].map((label = '') => SPINE.label + textWidth(label, FONT) - 2),
  )
})

/** The room between the boxes and the rails that any label would like. */
const labelWidthOf = memoize(({ diagram, steps }: Machine): number => {
  const labels = new Set([...Object.values(diagram).flatMap(Object.values), ...steps.map(({ label = '' }) => label)])
  return Math.max(...[...labels].map((label) => textWidth(label, BOLD))) + 12
})

/** A name is never broken. */
const linesOf = (label: string, room: number): string[] =>
  textWidth(label, FONT) <= room ? [label] : label.split(/ (?=\S+$)/)

export function drawMachine(
  machine: Machine,
  step: MachineStep,
  area: Rect,
  palette: Palette,
  mark?: TimeoutMark,
): Shape[] {
  const states = Object.keys(machine.diagram)
  const { spine, arcs } = layOutArrows(machine, step, mark)
  const { x } = area
  const [width, height] = [boxWidthOf(machine), boxHeightOf(machine)]
  const pitch = (area.height - 2 * MARGIN - height) / (states.length - 1)
  const topOf = (state: number): number => Math.round(area.y + MARGIN + state * pitch) + 0.5
  const yOf = (port: number): number => topOf(Math.round(port)) + height / 2 + PORT * Math.sign(port - Math.round(port))
  const line = (arrow: TransitionArrow, d: string): Shape => drawArrow(arrow, d, step, palette)
  const label = (arrow: TransitionArrow, words: string, start: Point, end: number, n = 0): Shape =>
    text(`label ${arrow.from} ${arrow.to} ${n}`, words, start, {
      ...fontFor(words, arrow.isLast, end - start.x),
      color: arrowColorsOf(arrow, step, palette).ink,
    })

  const right = x + width
  const rails = RAIL_GAP * Math.max(0, ...arcs.map(({ rail }) => rail))
  const innerRail = Math.floor(Math.min(right + labelWidthOf(machine), x + area.width - 2 - rails)) + 0.5
  return [
    ...spine.flatMap((arrow) => {
      const [top, bottom] = [topOf(arrow.from) + height, topOf(arrow.to) - 1]
      return [
        line(arrow, `M${x + SPINE.arrow + 0.5} ${top}V${bottom}m${-HEAD} ${-HEAD}l${HEAD} ${HEAD}l${HEAD} ${-HEAD}`),
        label(arrow, arrow.label, { x: x + SPINE.label, y: (top + bottom) / 2 }, right + 6),
      ]
    }),
    // A more important arc is drawn over the rail that it shares.
    ...arcs.toReversed().flatMap((arc) => {
      const [start, side] = [yOf(arc.start), Math.sign(arc.start - arc.from)]
      const lines = linesOf(arc.label, innerRail - right - 6)
      // A label is on the free side of its line. Only in a dense machine does the line run between its 2 lines.
      const isSplit = side === 0 && states.length > FEW_STATES
      const above = start - 8 - (isSplit ? 0 : (lines.length - 1) * LINE)
      const first = side > 0 ? start + 8 : above
      const head = `m${HEAD} ${-HEAD}l${-HEAD} ${HEAD}l${HEAD} ${HEAD}`
      return [
        line(arc, `M${right} ${start}H${innerRail + RAIL_GAP * arc.rail}V${yOf(arc.end)}H${right + 2}${head}`),
        ...lines.map((words, n) =>
          label(arc, words, { x: right + 6, y: first + n * (isSplit ? LINE + 4 : LINE) }, innerRail - 2, n),
        ),
      ]
    }),
    ...states.flatMap((state, n) =>
      drawState(state, [state], { x: x + 0.5, y: topOf(n), width: width - 0.5, height }, step, palette),
    ),
  ]
}
