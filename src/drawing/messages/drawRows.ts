// Draws what stands in the rows of a diagram: the times, the arrows, the ends of the bars and all texts.

import { isReply, textOfMessage } from '../../analysis/results/sequence.ts'
import { formatPreciseDuration } from '../../base/core/text/duration.ts'
import type { EventIndex } from '../../base/core/trace/trace.ts'
import type { ClusterMessage } from '../cluster/cluster.ts'
import type { Palette } from '../svg/palette.ts'
import { type Point, path, type Rect, rect, type Shape, text } from '../svg/shapes.ts'
import { type MessageDiagram, TIME_FONT, TIME_PADDING } from './diagram.ts'
import type { DiagramRow } from './layout/layout.ts'
import { FONT_SIZE, LINE_HEIGHT, type PlacedText } from './layout/textBlock.ts'
import type { Arrow, LifelineBar, Phrase } from './parts/parts.ts'

/** What a click is about: a message, another event, or the timer with this id. */
export type DiagramTarget =
  | { readonly message: ClusterMessage }
  | { readonly event: EventIndex }
  | { readonly timer: string }

export type DiagramShape = Shape<DiagramTarget>

export type DiagramLook = {
  readonly palette: Palette
  /** Nothing from after this time in ms is drawn. */
  readonly shownUntil: number
  /** What happens after this time in ms is pale. */
  readonly paleAfter: number
  /** The selected event, if that is in this variant. */
  readonly selectedEvent?: EventIndex | undefined
}

export const PALE_OPACITY = 0.35
/** In pixels: how far from its receiver's lifeline an arrow ends. */
const END_GAP = { arrived: 2, lost: 14 }
const HEAD_LENGTH = 8
const DOT_RADIUS = 4

/** Returns the shapes of all rows from back to front. The targets of clicks are in the order of their events. */
export function drawRows(diagram: MessageDiagram, options: DiagramLook): DiagramShape[] {
  const { palette, shownUntil, paleAfter } = options
  const { rows, remark, frame } = diagram
  const paleFrom = (at: number, shapes: DiagramShape[]): DiagramShape[] =>
    shapes.map((shape) => withOpacity(shape, at > paleAfter ? PALE_OPACITY : 1))
  const timeStyle = { ...TIME_FONT, color: palette.ink3, anchor: 'end' } as const
  // The last time says how long the whole story takes.
  const lastTimed = rows.findLast(({ time }) => time !== undefined)
  const lastStyle = { ...timeStyle, color: palette.ink, isBold: true }
  const shapes: DiagramShape[] = []
  for (const [n, row] of rows.entries()) {
    const { entry, time, y } = row
    if (time !== undefined && entry.at <= shownUntil)
      shapes.push(
        ...paleFrom(entry.at, [
          text(`time ${n}`, time, { x: frame.plot.left - TIME_PADDING, y }, row === lastTimed ? lastStyle : timeStyle),
        ]),
      )
    const startsAt = 'arrow' in entry ? entry.arrow.message.sentAt : entry.at
    if (knownAtOf(row) <= shownUntil) shapes.push(...paleFrom(startsAt, drawRow(`row ${n}`, row, diagram, options)))
  }
  if (shownUntil === Infinity) shapes.push(...paleFrom(rows.at(-1)?.entry.at ?? 0, drawText('remark', remark, palette)))
  return shapes
}

const knownAtOf = ({ entry }: DiagramRow): number =>
  'arrow' in entry ? Math.max(entry.arrow.knownAt, entry.at) : entry.at

const withOpacity = (shape: DiagramShape, opacity: number): DiagramShape => ({
  ...shape,
  attributes: { ...shape.attributes, opacity },
})

function drawRow(
  key: string,
  row: DiagramRow,
  { frame, excerpt }: MessageDiagram,
  options: DiagramLook,
): DiagramShape[] {
  const { entry, y, line, text: words } = row
  const { palette, selectedEvent } = options
  const texts = words ? drawText(key, words, palette) : []
  if ('arrow' in entry)
    return line && words
      ? [...drawArrow(key, entry.arrow, line, options), ...texts, arrowTarget(key, entry.arrow, line, words)]
      : []
  const node = 'note' in entry ? entry.note.node : entry.bar.node
  const x = frame.lifelines[frame.indexOf(node)]
  const areaFor = (target: DiagramTarget, label: string, isSelected: boolean): DiagramShape[] => {
    if (!words || ('event' in target && target.event < 0)) return []
    const outline = isSelected
      ? [rect(`${key} selected`, around(words), { class: 'selected', rx: 4, fill: 'none', stroke: palette.act })]
      : []
    return [...outline, { ...rect(`${key} area`, around(words), { rx: 4, fill: 'transparent' }), target, label }]
  }
  const eventArea = (shownEvent: EventIndex, phrases: readonly Phrase[]): DiagramShape[] =>
    areaFor(
      { event: shownEvent },
      `${formatPreciseDuration(entry.at)}: ${node}, ${plainTextOf(phrases)}`,
      shownEvent === selectedEvent,
    )
  if (entry.kind === 'note') {
    const { phrases, event: shownEvent } = entry.note
    const hasLifeline = excerpt.nodes.some(({ name }) => name === node)
    const dot = hasLifeline ? [drawDot(`${key} dot`, { x, y }, palette[phrases[0].color], palette)] : []
    return [...dot, ...texts, ...eventArea(shownEvent, phrases)]
  }
  const { bar } = entry
  if (entry.kind === 'end') {
    const column = frame.columns.get(bar)
    const mark = column ? drawEnd(`${key} end`, bar, { x: (column.left + column.right) / 2, y }, palette) : []
    return [...mark, ...texts, ...eventArea(bar.endEvent, bar.ending)]
  }
  const isStartSelected =
    bar.startEvent === selectedEvent && !excerpt.arrows.some(({ message }) => message.event === selectedEvent)
  if (bar.timer === undefined) return [...texts, ...eventArea(bar.startEvent, bar.name)]
  return [...texts, ...areaFor({ timer: bar.timer }, `${plainTextOf(bar.name)}, at ${node}`, isStartSelected)]
}

const plainTextOf = (phrases: readonly Phrase[]): string => phrases.map((phrase) => phrase.text).join(', ')

const around = ({ x, y, width, height }: Rect): Rect => ({ x: x - 3, y: y - 2, width: width + 6, height: height + 4 })

function drawText(key: string, { lines, align, x, y, width }: PlacedText, palette: Palette): Shape[] {
  const anchorX = x + width * { start: 0, middle: 0.5, end: 1 }[align]
  return lines.map(({ text: line, color, isBold = false }, n) => {
    const style = { size: FONT_SIZE, isBold, color: palette[color], ...(align !== 'start' && { anchor: align }) }
    return text(`${key} line ${n}`, line, { x: anchorX, y: y + (n + 0.5) * LINE_HEIGHT }, style)
  })
}

const drawDot = (key: string, { x, y }: Point, color: string, { card }: Palette, radius = DOT_RADIUS): Shape =>
  rect(
    key,
    { x: x - radius, y: y - radius, width: 2 * radius, height: 2 * radius },
    { rx: radius, fill: color, stroke: card },
  )

/** A timeout that expires gets a red tick, and one that ends in time gets a green dot. */
function drawEnd(key: string, { end, tone, timer, ending }: LifelineBar, center: Point, palette: Palette): Shape[] {
  if (timer === undefined || ending.length === 0) return []
  if (end !== 'expired') return [drawDot(key, center, palette.good, palette, DOT_RADIUS + 1)]
  const fill = tone === 'backoff' ? palette.ink2 : palette.fail
  return [rect(key, { x: center.x - 8, y: center.y - 2, width: 16, height: 4 }, { rx: 2, fill })]
}

/** Returns the line of a message with a head, or with a cross if it is lost. That of a response is dashed. */
function drawArrow(key: string, arrow: Arrow, [from, to]: readonly [Point, Point], options: DiagramLook): Shape[] {
  const { message } = arrow
  const isSelected = message.event === options.selectedEvent
  const color = options.palette[isSelected ? 'act' : colorOf(arrow)]
  const length = Math.hypot(to.x - from.x, to.y - from.y)
  const [dx, dy] = [(to.x - from.x) / length, (to.y - from.y) / length]
  const gap = message.isLost ? END_GAP.lost : END_GAP.arrived
  const tip = { x: to.x - gap * dx, y: to.y - gap * dy }
  const [backX, backY] = [-dx * HEAD_LENGTH, -dy * HEAD_LENGTH]
  const end = message.isLost
    ? path(`${key} cross`, `M${tip.x - 4} ${tip.y - 4}l8 8m0 -8l-8 8`, { stroke: color, 'stroke-width': 2 })
    : path(`${key} head`, `M${tip.x} ${tip.y}l${backX + backY / 2} ${backY - backX / 2}l${-backY} ${backX}Z`, {
        fill: color,
      })
  const look = {
    class: isSelected ? 'selected' : '',
    stroke: color,
    'stroke-width': isSelected ? 2.5 : 1.4,
    'stroke-dasharray': isReply(message) ? '5 3' : 'none',
  }
  return [path(`${key} arrow`, `M${from.x} ${from.y}L${tip.x} ${tip.y}`, look), end]
}

function colorOf({ isFailure, isExtra }: Arrow): keyof Palette {
  if (isFailure) return 'fail'
  return isExtra ? 'edge' : 'ink2'
}

/** Returns the area that covers an arrow and its label. */
function arrowTarget(key: string, { message }: Arrow, line: readonly [Point, Point], label: Rect): DiagramShape {
  const [left, right] = line.toSorted((a, b) => a.x - b.x)
  const band = `M${left.x} ${left.y - 6}L${right.x} ${right.y - 6}v12L${left.x} ${left.y + 6}Z`
  const box = `M${label.x} ${label.y}h${label.width}v${label.height}h${-label.width}Z`
  const { sentAt, from, to, isLost } = message
  const description = `${formatPreciseDuration(Math.max(sentAt, 0))}: ${textOfMessage(message)} from ${from} to ${to}`
  return {
    ...path(`${key} area`, band + box, { fill: 'transparent' }),
    target: { message },
    label: isLost ? `${description}, lost` : description,
  }
}
