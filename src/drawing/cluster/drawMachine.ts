// Draws a state machine. The current state is filled, and the last transition is a bold arrow with its trigger below.

import type { Rect } from '../svg/shapes.ts'
import { path, rect, text } from '../svg/shapes.ts'
import { textWidth, wrapAtMost } from '../svg/text.ts'
import type { MachineState } from './cluster.ts'
import { describeMachine } from './describe.ts'
import type { Drawing, Frame, Shape } from './shapes.ts'
import { borderPoint, centerOf, FONT, hitArea, ringOf } from './shapes.ts'

const LINE_HEIGHT = 16
const STATE_HEIGHT = 22
const TRIGGER_LINES = 2
/** Opposite arrows are this far from their common line. */
const OFFSET = 3
const HEAD = 6
const MAX_WIDTH = 380

/** `trigger` is a sentence. */
export function drawMachine(machine: MachineState, trigger: string, { width, top, palette }: Frame): Drawing {
  const { title, diagram, from, to, triggerRow } = machine
  const states = Object.keys(diagram)
  const sizes = states.map((state) => ({ width: textWidth(state, FONT) + 10, height: STATE_HEIGHT }))
  const own = Math.min(width, MAX_WIDTH)
  const area = { x: (width - own) / 2, y: top + LINE_HEIGHT + 6, width: own, height: states.length > 4 ? 124 : 68 }
  const boxes = ringOf(sizes, area)
  const quiet = { ...FONT, color: palette.ink2 }
  const arrows = states.flatMap((state, n) =>
    diagram[state].flatMap((next): Shape[] => {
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
  const below = area.y + area.height + 4
  const lines = wrapAtMost(trigger, quiet, width, TRIGGER_LINES)
  const height = below + TRIGGER_LINES * LINE_HEIGHT - top
  const heading = to in diagram ? title : `${title}: ${to}`
  return {
    height,
    shapes: [
      text(
        'machine',
        heading,
        { x: 0, y: top + LINE_HEIGHT / 2 },
        { ...FONT, isBold: true, color: palette.ink },
        width,
      ),
      ...arrows,
      ...pills,
      ...lines.map((line, n) => text(`trigger ${n}`, line, { x: 0, y: below + (n + 0.5) * LINE_HEIGHT }, quiet)),
      hitArea(
        'machine',
        { x: 0, y: top, width, height },
        { isEvent: true, row: triggerRow },
        `${describeMachine(machine)}. ${trigger}`,
      ),
    ],
  }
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
