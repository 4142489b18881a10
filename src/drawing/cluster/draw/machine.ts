// Draws the state machine on a card. The timer that expires next sits on the arrow that it would take, and gives that
// arrow its color. Sizes are in pixels.
//
//   DISCONNECTED  <--+  Setup timeout
//     v connect      |  [======    ]
//   CONNECTING    ---+  4 s left of 10 s

import type { Palette } from '../../svg/palette.ts'
import { clamp, path, type Rect, rect, text } from '../../svg/shapes.ts'
import type { CardMachine, CardRow, TimerRow } from '../card.ts'
import { BOLD, bottomOf, type ClusterShape, centerOf, FONT, rightOf } from '../shapes.ts'
import { widthOf } from '../words.ts'
import { drawNotes, type Moment } from './machineNotes.ts'
import type { RowFrame } from './row.ts'
import { timerColorOf } from './timer.ts'

/** A box has room for DISCONNECTED in bold. */
const BOX = { leastWidth: 114, mostWidth: 200, leastHeight: 18, mostHeight: 38, padding: 4 }
/** The line height of a name in 2 lines. */
const NAME_LINE = 12
/** The width for the arrow back to the first state, in a small and in a usual card. */
const RAIL = { narrow: 18, wide: 34, wideFrom: 250 }
/** The share of the width that the boxes take. */
const BOX_SHARE = 0.42
/** The distances of the arrows between the boxes, and of their labels, from the left. */
const SPINE = { arrow: 16, label: 26 }
/** The least gap between two boxes that has room for a label. */
const LABEL_ROOM = 13
const HEAD = 4
/** A long name stays on one line if the timers keep this width. */
const NOTES_WIDTH = 136

type PlacedState = { readonly name: string; readonly lines: readonly string[]; readonly box: Rect }

/** The arrow that stands out. `from` and `to` are indexes of states. */
type MarkedArrow = { readonly from: number; readonly to: number; readonly color: string }

/** Returns the shapes of a machine, with the rows of its section to its right. */
export function drawCardMachine(
  machine: CardMachine,
  rows: readonly CardRow[],
  { at, strong }: Pick<Moment, 'at' | 'strong'>,
  frame: RowFrame,
): ClusterShape[] {
  const { box, palette } = frame
  const states = placeStates(Object.keys(machine.diagram), box)
  const timer = nextTransition(rows)
  const arrow = markedArrow(machine, timer, palette)
  const rail = box.width < RAIL.wideFrom ? RAIL.narrow : RAIL.wide
  const notesX = rightOf(states[0].box) + rail
  const current = states.find(({ name }) => name === machine.state) ?? states[0]
  const notesBox = { ...box, x: notesX, width: rightOf(box) - notesX }
  return [
    ...states.flatMap((state) => drawState(state, state.name === machine.state, frame)),
    ...drawSpine(machine, states, arrow, frame),
    ...(arrow?.to === 0 ? drawReturn(arrow, states, Math.round(0.68 * rail), frame) : []),
    ...drawNotes(rows, { at, strong, marked: timer, bottom: bottomOf(current.box) }, { ...frame, box: notesBox }),
  ]
}

/** Returns the row of the timer that moves the machine next. */
function nextTransition(rows: readonly CardRow[]): TimerRow | undefined {
  const timers = rows.filter((row) => row.kind === 'timer').filter(({ running, leadsTo }) => running && leadsTo)
  return timers.sort((a, b) => (a.running?.deadline ?? 0) - (b.running?.deadline ?? 0)).at(0)
}

/** Returns the arrow of the timer. Without one, a machine that is back in its first state shows how it got there. */
function markedArrow(machine: CardMachine, timer: TimerRow | undefined, palette: Palette): MarkedArrow | undefined {
  const { diagram, state = '', returnedFrom } = machine
  const names = Object.keys(diagram)
  if (returnedFrom && timer?.hasEnded) return { from: names.indexOf(returnedFrom), to: 0, color: palette.fail }
  if (timer?.running && names.includes(state) && timer.leadsTo !== state) {
    const color = timerColorOf(timer.running, palette)
    return { from: names.indexOf(state), to: names.indexOf(timer.leadsTo ?? ''), color }
  }
  return returnedFrom && state === names[0]
    ? { from: names.indexOf(returnedFrom), to: 0, color: palette.edge }
    : undefined
}

/** Returns the boxes, spread over the height. A name that is too long breaks after its first underscore. */
function placeStates(names: readonly string[], area: Rect): PlacedState[] {
  const usualWidth = clamp(BOX_SHARE * area.width, BOX.leastWidth, BOX.mostWidth)
  const unbrokenWidth = Math.max(usualWidth, ...names.map((name) => widthOf(name, BOLD) + BOX.padding))
  const width = Math.ceil(unbrokenWidth + RAIL.wide + NOTES_WIDTH <= area.width ? unbrokenWidth : usualWidth)
  const usualHeight = Math.round(clamp(area.height / 7, BOX.leastHeight, BOX.mostHeight))
  const sized = names.map((name) => {
    const lines = widthOf(name, BOLD) + BOX.padding <= width ? [name] : name.replace('_', '_ ').split(' ')
    return { name, lines, height: Math.max(usualHeight, lines.length * NAME_LINE + BOX.padding) }
  })
  const gap = sized.reduce((rest, { height }) => rest - height, area.height) / (names.length - 1)
  let y = area.y
  return sized.map(({ name, lines, height }) => {
    const box = { x: area.x, y: Math.round(y), width, height }
    y += height + gap
    return { name, lines, box }
  })
}

function drawState({ name, lines, box }: PlacedState, isCurrent: boolean, { key, palette }: RowFrame): ClusterShape[] {
  const look = isCurrent
    ? { fill: palette.backoff, 'fill-opacity': 0.4, stroke: palette.ink, 'stroke-width': 2 }
    : { fill: palette.card, 'fill-opacity': 1, stroke: palette.edge, 'stroke-width': 0.75 }
  const style = { ...FONT, isBold: isCurrent, color: isCurrent ? palette.ink : palette.ink2, anchor: 'middle' } as const
  const { x, y } = centerOf(box)
  return [
    rect(`${key} state ${name}`, box, { rx: 6, ...look }),
    ...lines.map((line, n) =>
      text(`${key} state ${name} ${n}`, line, { x, y: y + (n - (lines.length - 1) / 2) * NAME_LINE }, style),
    ),
  ]
}

/** Returns the arrows from each state to the next, with their labels. */
function drawSpine(
  { diagram }: CardMachine,
  states: readonly PlacedState[],
  marked: MarkedArrow | undefined,
  { key, box, palette }: RowFrame,
): ClusterShape[] {
  return states.slice(1).flatMap((to, n) => {
    const from = states[n]
    const [top, bottom] = [bottomOf(from.box) + 1, to.box.y - 2]
    // A small card with five states has no room for a label.
    const label = to.box.y - bottomOf(from.box) < LABEL_ROOM ? '' : diagram[from.name][to.name]
    const isMarked = marked?.from === n && marked.to === n + 1
    const style = { ...FONT, isBold: isMarked, color: isMarked ? palette.ink : palette.ink3 }
    const start = { x: box.x + SPINE.label, y: (top + bottom + 1) / 2 }
    const arrow = `M${box.x + SPINE.arrow} ${top}V${bottom}m${-HEAD} ${-HEAD}l${HEAD} ${HEAD}l${HEAD} ${-HEAD}`
    // This line leads from the label to the timer.
    const line = isMarked ? `M${Math.ceil(start.x + widthOf(label, style))} ${start.y}H${rightOf(from.box) + 12}` : ''
    return [
      path(`${key} arrow ${n} ${n + 1}`, arrow + line, {
        stroke: isMarked ? marked.color : palette.edge,
        'stroke-width': isMarked ? 2.5 : 1,
      }),
      text(`${key} label ${n}`, label, start, style),
    ]
  })
}

/** Returns the arrow back to the first state. It runs at a distance to the right of the boxes. */
function drawReturn(
  { from, color }: MarkedArrow,
  states: readonly PlacedState[],
  distance: number,
  { key, palette }: RowFrame,
): ClusterShape[] {
  const [start, end] = [states[from].box, states[0].box]
  const right = rightOf(end)
  const size = HEAD + 1
  const course = `M${right + 1} ${centerOf(start).y}H${right + distance}V${centerOf(end).y}H${right + 3}`
  const look = { stroke: color, 'stroke-width': color === palette.edge ? 1 : 3, 'stroke-linejoin': 'round' }
  return [path(`${key} arrow ${from} 0`, `${course}m${size} ${-size}l${-size} ${size}l${size} ${size}`, look)]
}
