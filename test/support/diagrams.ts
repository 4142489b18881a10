// Draws the sequence diagrams of a run, and finds what overlaps or is cut in them. It measures the drawn shapes, and
// not the rooms that the layout has reserved.

import { memoize } from '../../src/base/core/memoize.ts'
import { overlap } from '../../src/drawing/cluster/shapes.ts'
import { layOutDiagrams } from '../../src/drawing/messages/diagram.ts'
import { drawLines } from '../../src/drawing/messages/drawLines.ts'
import { drawRows } from '../../src/drawing/messages/drawRows.ts'
import { excerptOf } from '../../src/drawing/messages/excerpt.ts'
import { drawHeads } from '../../src/drawing/messages/heads.ts'
import { historyOf } from '../../src/drawing/messages/history.ts'
import { arrange } from '../../src/drawing/messages/layout/frame.ts'
import { widthInImage } from '../../src/drawing/svg/interWidths.ts'
import { palettes } from '../../src/drawing/svg/palette.ts'

/** The room that windows of 1440x900, 1280x720 and 390x844 give the diagrams together, in pixels. A document takes some of the first. */
export const diagramRooms = [
  { width: 1025, height: 520 },
  { width: 1110, height: 520 },
  { width: 864, height: 390 },
  { width: 390, height: 560 },
]

const historyIn = memoize((group, run, variant: number) => historyOf(run, variant, group))

/** Returns the diagrams of the drawn variants of a snapshot. */
export function diagramsOf(run, { width = 1025, height = 520, allWithin = undefined, selected = undefined } = {}) {
  const { width: each, maxLifelines } = arrange(run.drawn.length, width)
  const excerpts = run.drawn.map((variant) => {
    const selectedEvent = selected?.variant === variant ? selected.event : undefined
    const options = { compared: run.compared, maxLifelines, allWithin, selectedEvent }
    return excerptOf(run, historyIn(run.groups[variant], run, variant), options)
  })
  return layOutDiagrams(excerpts, each, height)
}

/** Returns the shapes below the heads. */
export function shapesOf(diagram, options = {}) {
  const all = { palette: palettes.light, shownUntil: Infinity, paleAfter: Infinity, ...options }
  return [...drawLines(diagram, all), ...drawRows(diagram, all)]
}

function boxOfText({ text, attributes }) {
  const size = attributes['font-size']
  const width = widthInImage(text, { size, isBold: attributes['font-weight'] === 'bold' })
  const x = attributes.x - width * ({ middle: 0.5, end: 1 }[attributes['text-anchor']] ?? 0)
  return { name: text, x, y: attributes.y - 0.83 * size, width, height: size }
}

/** Returns the ends of an arrow's line, whose path is like `M10 20L80 45`. */
const lineOf = ({ attributes }): number[] => attributes.d.slice(1).split(/[L ]/).map(Number)

function crosses([x1, y1, x2, y2]: number[], box): boolean {
  const [left, right] = [Math.max(box.x, Math.min(x1, x2)), Math.min(box.x + box.width, Math.max(x1, x2))]
  const ys = [left, right].map((x) => y1 + ((x - x1) / (x2 - x1)) * (y2 - y1))
  return left < right && Math.min(...ys) - 1 < box.y + box.height && Math.max(...ys) + 1 > box.y
}

function flawsOfLayer(shapes, width: number, height: number): string[] {
  const texts = shapes.filter(({ text }) => text).map(boxOfText)
  const arrows = shapes.filter(({ key }) => key.endsWith(' arrow')).map(lineOf)
  const tips = arrows.map(([, , x, y]) => ({ name: 'the tip of an arrow', x: x - 4, y: y - 4, width: 8, height: 8 }))
  const timers = shapes
    .filter(({ key }) => /^bar | end$/.test(key))
    .map(({ key, attributes }) => ({ name: key, ...attributes }))
  const marks = [...tips, ...timers]
  const flaws: string[] = []
  for (const [n, box] of texts.entries()) {
    for (const other of [...texts.slice(0, n), ...marks])
      if (overlap(box, other)) flaws.push(`${box.name} overlaps ${other.name}`)
    if (arrows.some((line) => crosses(line, box))) flaws.push(`${box.name} overlaps an arrow`)
    if (box.x < 0 || box.y < 0 || box.x + box.width > width || box.y + box.height > height)
      flaws.push(`${box.name} is cut`)
  }
  for (const { key, attributes } of shapes)
    if (/NaN|Infinity/.test(Object.values(attributes).join())) flaws.push(`${key} has no place`)
  if (new Set(shapes.map(({ key }) => key)).size < shapes.length) flaws.push('two shapes have the same key')
  return flaws
}

/** A head has whole words, and stands on its lifeline. */
function flawsOfHeads({ heads, excerpt, frame }): string[] {
  const flaws: string[] = []
  for (const [n, { lines, x, width }] of heads.entries()) {
    const { title, name } = excerpt.nodes[n]
    if (!lines.join(' ').startsWith(title ?? name)) flaws.push(`${lines.join('/')} is broken within a word`)
    if (frame.lifelines[n] < x || frame.lifelines[n] > x + width) flaws.push(`${name} is beside its lifeline`)
  }
  return flaws
}

export const flawsOfDiagram = (diagram, options = {}): string[] => [
  ...flawsOfHeads(diagram),
  ...flawsOfLayer(drawHeads(diagram.heads, palettes.light), diagram.frame.width, diagram.headHeight),
  ...flawsOfLayer(shapesOf(diagram, options), diagram.frame.width, diagram.height),
]
