// Draws a state machine. The current state is filled, and the last transition is a bold arrow with its trigger below.

import type { Rect } from '../svg/shapes.ts'
import { path, rect, text } from '../svg/shapes.ts'
import { textWidth, wrap, wrapAtMost } from '../svg/text.ts'
import type { MachineState } from './cluster.ts'
import { describeMachine } from './describe.ts'
import type { ClusterShape, Frame } from './shapes.ts'
import { BOLD, borderPoint, centerOf, FONT, hitArea, LINE_HEIGHT, ringOf, textLines } from './shapes.ts'

const STATE_HEIGHT = 22
const TRIGGER_LINES = 2
/** Opposite arrows are this far from their common line. */
const OFFSET = 3
const HEAD = 6
const MAX_WIDTH = 380

const diagramHeight = ({ diagram }: MachineState): number => (Object.keys(diagram).length > 4 ? 124 : 68)

/** Without room for its diagram, a machine has this height for its state in words. */
export const BRIEF_MACHINE_HEIGHT = 2 * LINE_HEIGHT

export const machineHeight = (machine: MachineState): number =>
  (1 + TRIGGER_LINES) * LINE_HEIGHT + 10 + diagramHeight(machine)

/** `trigger` describes an event. */
export function drawMachine(machine: MachineState, trigger: string, frame: Frame): ClusterShape[] {
  const { palette, ...box } = frame
  const words = wrapAtMost(`${machine.title}: ${machine.to}`, FONT, box.width, 2)
  return [
    ...(box.height < machineHeight(machine)
      ? textLines('machine', words, box, { ...FONT, color: palette.ink2 })
      : drawDiagram(machine, trigger, frame)),
    hitArea('machine', box, { isEvent: true, row: machine.triggerRow }, `${describeMachine(machine)}. ${trigger}`),
  ]
}

function drawDiagram(machine: MachineState, trigger: string, { x, y, width, palette }: Frame): ClusterShape[] {
  const { title, diagram, from, to } = machine
  const states = Object.keys(diagram)
  const sizes = states.map((state) => ({ width: textWidth(state, FONT) + 10, height: STATE_HEIGHT }))
  const own = Math.min(width, MAX_WIDTH)
  const area = { x: x + (width - own) / 2, y: y + LINE_HEIGHT + 6, width: own, height: diagramHeight(machine) }
  const boxes = ringOf(sizes, area)
  const quiet = { ...FONT, color: palette.ink2 }
  const arrows = states.flatMap((state, n) =>
    diagram[state].flatMap((next): ClusterShape[] => {
      const isLast = state === from && next === to
      const look = { stroke: isLast ? palette.act : palette.edge, 'stroke-width': isLast ? 2 : 0.75 }
      return next === state ? [] : [path(`edge ${state} ${next}`, arrow(boxes[n], boxes[states.indexOf(next)]), look)]
    }),
  )
  const pills = states.flatMap((state, n) => {
    const [fill, color] = state === to ? [palette.act, palette.card] : [palette.card, palette.ink2]
    return [
      rect(`state ${state}`, boxes[n], { rx: STATE_HEIGHT / 2, fill, stroke: state === to ? fill : palette.edge }),
      text(`state ${state} text`, state, centerOf(boxes[n]), { ...FONT, color, anchor: 'middle' }),
    ]
  })
  // Only whole sentences or clauses are drawn. A click shows all of it in Why.
  const lines = [trigger, trigger.split(/(?<=\.) /)[0], `${trigger.split(/[.,:] /)[0]}.`]
    .map((each) => wrap(each, quiet, width))
    .find(({ length }) => length <= TRIGGER_LINES)
  const heading = to in diagram ? title : `${title}: ${to}`
  return [
    text('machine', heading, { x, y: y + LINE_HEIGHT / 2 }, { ...BOLD, color: palette.ink }, width),
    ...arrows,
    ...pills,
    ...textLines('trigger', lines ?? [], { x, y: area.y + area.height + 4 }, quiet),
  ]
}

function arrow(from: Rect, to: Rect): string {
  const [start, end] = [borderPoint(from, centerOf(to)), borderPoint(to, centerOf(from))]
  const angle = Math.atan2(end.y - start.y, end.x - start.x)
  const [dx, dy] = [OFFSET * Math.sin(angle), -OFFSET * Math.cos(angle)]
  const tip = `${end.x + dx} ${end.y + dy}`
  const barbs = [-0.45, 0.45].map(
    (turn) => `M${tip}l${-HEAD * Math.cos(angle + turn)} ${-HEAD * Math.sin(angle + turn)}`,
  )
  return `M${start.x + dx} ${start.y + dy}L${tip}${barbs.join('')}`
}
