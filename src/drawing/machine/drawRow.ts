// Draws a state machine as a row. Sizes are in pixels.
//
//              connect          SYN-ACK
//   DISCONNECTED --> CONNECTING --> CONNECTED
//       ^  ^-----------+ kernel timeout  |
//       +--------------------------------+ request timeout, 30 s
//
// A transition to the next state is a short arrow, with its label above if that has room. Below the states are at most two
// arcs, each on its own level. The marked timeout is always one of them. The other one is the last transition if that
// needs an arc, or else the first way back in the diagram.

import type { Machine, MarkedMachine } from '../../analysis/results/machine.ts'
import { memoize } from '../../base/core/memoize.ts'
import { lengthOf, type Range } from '../../base/core/range.ts'
import { sum } from '../../base/core/sum.ts'
import type { Palette } from '../svg/palette.ts'
import { clamp, type Point, type Rect, type Shape, text } from '../svg/shapes.ts'
import { type Font, type TextStyle, textWidth } from '../svg/text.ts'
import { listArrowsByImportance, type TransitionArrow } from './arrows.ts'
import { arrowColorsOf, BOLD, drawArrow, drawState, FONT, HEAD } from './look.ts'

const BOX = { top: 18.5, height: 28, mostPadding: 16 }
const BOTTOM = BOX.top + BOX.height
const LEAST_GAP = 12
/** The heights of the labels above the states, and of the lines of the two arcs. */
const LEVELS = { labels: 8, inner: BOTTOM + 14, outer: BOTTOM + 36 }
/** The distance of a label from the line beside it, and that of its middle from the line above it. */
const LABEL = { beside: 6, below: 9 }

export const ROW_HEIGHT = 99

type PlacedState = { readonly state: string; readonly lines: readonly string[]; readonly box: Rect }

/** `from` and `to` of the range are the left and the right end of the arc. `start` and `end` are where it leaves and arrives. */
type PlacedArc = Range & { readonly arrow: TransitionArrow; readonly start: number; readonly end: number }

type LabelPlace = Point & Pick<TextStyle, 'anchor'>

/** Breaks a name after its first underscore: `CHECKING_`, `API_VERSIONS`. */
const breakName = (state: string): string[] => (state.includes('_') ? state.replace('_', '_ ').split(' ') : [state])

const widthOf = (lines: readonly string[]): number => Math.max(...lines.map((line) => textWidth(line, FONT)))

const rowWidthOf = (names: readonly string[][]): number => sum(names.map(widthOf)) + LEAST_GAP * (names.length - 1) + 1

export const leastRowWidth = memoize(({ diagram }: Machine): number => rowWidthOf(Object.keys(diagram).map(breakName)))

const wordsOf = ({ mark, label }: TransitionArrow): string => mark?.text ?? label
const standsOut = ({ mark, isLast }: TransitionArrow): boolean => isLast || mark !== undefined
const fontOf = (arrow: TransitionArrow): Font => (standsOut(arrow) ? BOLD : FONT)
const labelWidthOf = (arrow: TransitionArrow): number => textWidth(wordsOf(arrow), fontOf(arrow))

export function drawMachineRow({ machine, step, mark }: MarkedMachine, width: number, palette: Palette): Shape[] {
  const states = placeStates(Object.keys(machine.diagram), width)
  const arrows = listArrowsByImportance(machine, step, mark)
  const spine = arrows.filter((arrow) => arrow.to === arrow.from + 1 && !arrow.mark)
  const shapes = states.flatMap(({ state, lines, box }) => drawState(state, lines, box, step, palette))

  function addLabel(arrow: TransitionArrow, place: LabelPlace): void {
    const style = { ...fontOf(arrow), ...place, color: arrowColorsOf(arrow, step, palette).ink }
    shapes.push(text(`label ${arrow.from} ${arrow.to}`, wordsOf(arrow), place, style))
  }
  function addArc(arc: PlacedArc, y: number, room: Range): void {
    const head = `m${-HEAD} ${HEAD}l${HEAD} ${-HEAD}l${HEAD} ${HEAD}`
    shapes.push(drawArrow(arc.arrow, `M${arc.start} ${BOTTOM}V${y}H${arc.end}V${BOTTOM + 2}${head}`, step, palette))
    addLabel(arc.arrow, placeArcLabel(arc, y, room))
  }

  const labels: Range[] = []
  for (const arrow of spine) {
    const { box } = states[arrow.from]
    const [left, right] = [box.x + box.width, states[arrow.to].box.x - 1]
    const head = `m${-HEAD} ${-HEAD}l${HEAD} ${HEAD}l${-HEAD} ${HEAD}`
    shapes.push(drawArrow(arrow, `M${left} ${BOX.top + BOX.height / 2}H${right}${head}`, step, palette))
    const labelWidth = labelWidthOf(arrow)
    const x = clamp((left + right - labelWidth) / 2, 0, width - labelWidth)
    if (labels.some(({ from, to }) => x < to && from < x + labelWidth)) continue
    labels.push({ from: x, to: x + labelWidth })
    addLabel(arrow, { x: x + labelWidth / 2, y: LEVELS.labels, anchor: 'middle' })
  }

  const arcs = chooseArcs(arrows.filter((arrow) => !spine.includes(arrow)))
  const [outer, inner] = arcs.map((arrow, n) => placeArc(arrow, states, n > 0))
  if (outer) addArc(outer, inner ? LEVELS.outer : LEVELS.inner, { from: 0, to: width })
  if (inner) addArc(inner, LEVELS.inner, findLabelRoom(inner, outer, width))
  return shapes
}

/** Returns the boxes, spread over the width. Names are broken only if the row has no room otherwise. */
function placeStates(states: readonly string[], width: number): PlacedState[] {
  const wholeNames = states.map((state) => [state])
  const names = rowWidthOf(wholeNames) <= width ? wholeNames : states.map(breakName)
  const freeWidth = width - rowWidthOf(names)
  const padding = Math.min(freeWidth / (2 * states.length), BOX.mostPadding)
  const gap = LEAST_GAP + (freeWidth - padding * states.length) / (states.length - 1)
  let x = 0
  return names.map((lines, n) => {
    const box = { x: Math.round(x) + 0.5, y: BOX.top, width: Math.floor(widthOf(lines) + padding), height: BOX.height }
    x += widthOf(lines) + padding + gap
    return { state: states[n], lines, box }
  })
}

const spanOf = ({ from, to }: TransitionArrow): Range => ({ from: Math.min(from, to), to: Math.max(from, to) })
const contains = (a: Range, b: Range): boolean => a.from <= b.from && b.to <= a.to

/** Returns up to two arcs, the outer one first. */
function chooseArcs(arrows: readonly TransitionArrow[]): TransitionArrow[] {
  // The order of the diagram does not depend on the run, so two variants look alike where nothing happens.
  const waysBack = arrows.filter(({ from, to }) => to < from).sort((a, b) => a.from - b.from || a.to - b.to)
  const [first, ...others] = [...arrows.filter(standsOut), ...waysBack]
  if (!first) return []
  const span = spanOf(first)
  const second = others.find((arrow) => {
    if (standsOut(arrow)) return arrow !== first
    const other = spanOf(arrow)
    const isApart = other.to <= span.from || span.to <= other.from
    if (isApart) return true
    // A way back may enclose another way back, but it would crowd an arc that leads forward.
    if (contains(other, span)) return first.to < first.from && !contains(span, other)
    return contains(span, other)
  })
  if (!second) return [first]
  return contains(spanOf(second), span) ? [second, first] : [first, second]
}

/** Returns the room for an inner arc's label, which no vertical line of the outer arc cuts. */
function findLabelRoom(inner: PlacedArc, outer: PlacedArc, width: number): Range {
  const left = { from: 0, to: outer.from - LABEL.beside }
  const within = { from: outer.from + 1, to: outer.to - 1 }
  const right = { from: outer.to + LABEL.beside, to: width }
  const middle = (inner.from + inner.to) / 2
  const findDistance = ({ from, to }: Range): number => Math.abs(middle - clamp(middle, from, to))
  const nearestFirst = [within, right, left].sort((a, b) => findDistance(a) - findDistance(b))
  return nearestFirst.find((room) => lengthOf(room) >= labelWidthOf(inner.arrow)) ?? { from: 0, to: width }
}

/** An outer arc touches the middle of its states. An inner one is a quarter of a box nearer to its other end. */
function placeArc(arrow: TransitionArrow, states: readonly PlacedState[], isInner: boolean): PlacedArc {
  const direction = arrow.to > arrow.from ? 1 : -1
  const offset = isInner || arrow.from === arrow.to ? direction / 4 : 0
  const findPort = ({ box }: PlacedState, share: number): number => box.x + Math.round(share * box.width)
  const [start, end] = [findPort(states[arrow.from], 0.5 + offset), findPort(states[arrow.to], 0.5 - offset)]
  return { arrow, start, end, from: Math.min(start, end), to: Math.max(start, end) }
}

/** Returns the place of an arc's label within its room: beside the arc, or else below it. */
function placeArcLabel(arc: PlacedArc, y: number, room: Range): LabelPlace {
  const labelWidth = labelWidthOf(arc.arrow)
  const [left, right] = [Math.min(arc.from - LABEL.beside, room.to), Math.max(arc.to + LABEL.beside, room.from)]
  if (right + labelWidth <= room.to) return { x: right, y }
  if (left - labelWidth >= room.from) return { x: left, y, anchor: 'end' }
  const x = clamp((arc.from + arc.to) / 2, room.from + labelWidth / 2, room.to - labelWidth / 2)
  return { x, y: y + LABEL.below, anchor: 'middle' }
}
