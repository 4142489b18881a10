// Finds places for the labels of a diagram. No label overlaps another or leaves the diagram. One without room is left out.

import { FONT, overlap } from '../cluster/shapes.ts'
import { type Point, type Rect, rect, type Shape, type Size, text } from '../svg/shapes.ts'
import { textWidth, wrap } from '../svg/text.ts'
import type { DiagramFrame, PickedMessage } from './frame.ts'

export type DiagramLabel = {
  readonly key: string
  /** The longest first. */
  readonly texts: readonly string[]
  readonly color: string
  readonly isBold?: boolean
  /** Labels with a lower rank choose their places first. */
  readonly rank: number
  /** It is left out rather than drawn over a lifeline. */
  readonly isMinor?: boolean
  /** Of the labels with the same topic, only the first that has room is drawn. */
  readonly topic?: string
  /** The widths at which the text can be wrapped, the best first. */
  readonly widths: readonly number[]
  /** The possible places of a text of this size, the best first. */
  places(size: Size): readonly Place[]
}

/** A part of a diagram, before its labels have their places. */
export type Layer = {
  readonly shapes: readonly Shape<PickedMessage>[]
  readonly labels: readonly DiagramLabel[]
  /** What a label should not cover. */
  readonly lines: readonly (readonly [Point, Point])[]
  /** The x of its lifeline, if it has one. */
  readonly lifeline?: number
  /** What no label may cover. */
  readonly reserved?: readonly Rect[]
}

/** The top left of a label, and the side at which its lines are aligned. */
type Place = Point & {
  readonly anchor?: 'middle' | 'end'
  /** It is a last resort, such as the far side of a lifeline. */
  readonly isFar?: boolean
  /** The most arrows that the label may cover here. A label on another arrow would seem to belong to that one. */
  readonly maxArrows?: number
}

const LINE_HEIGHT = 15
const MAX_LINES = 4
/** A place is worse for each line that it covers, for each step to a shorter text, and for each further line of text. */
const COSTS = { covered: 10, shortened: 6, line: 2, place: 0.3, far: 9 }

/** The places to the right (1) or the left (-1) of `x`, with their middles at each of `ys`. */
export const beside = (x: number, side: number, ys: readonly number[], { width, height }: Size): Place[] =>
  ys.map((y) => (side > 0 ? { x, y: y - height / 2 } : { x: x - width, y: y - height / 2, anchor: 'end' }))

export const far = (places: readonly Place[]): Place[] => places.map((place) => ({ ...place, isFar: true }))

function crosses([a, b]: Layer['lines'][number], { x, y, width, height }: Rect): boolean {
  const [left, right] = [Math.max(Math.min(a.x, b.x), x), Math.min(Math.max(a.x, b.x), x + width)]
  if (left > right) return false
  const ys = a.x === b.x ? [a.y, b.y] : [left, right].map((each) => a.y + ((each - a.x) / (b.x - a.x)) * (b.y - a.y))
  return Math.min(...ys) < y + height && Math.max(...ys) > y
}

type Option = { readonly box: Rect & Place; readonly lines: readonly string[]; readonly cost: number }

/** A name can be broken after a dot or before a capital, but not between 2 small letters. */
const splitsWord = (lines: readonly string[], words: string): boolean =>
  lines.some(
    (line, n) => n > 0 && /[a-z]$/.test(lines[n - 1]) && /^[a-z]/.test(line) && words.includes(lines[n - 1] + line),
  )

function optionsOf({ texts, widths, isBold = false, places }: DiagramLabel): Option[] {
  const font = { ...FONT, isBold }
  return [...new Set(texts)].flatMap((words, shortened) =>
    widths.flatMap((most, nth) => {
      if (nth > 0 && textWidth(words, font) <= most) return []
      const lines = wrap(words, font, most)
      if (lines.length > MAX_LINES || splitsWord(lines, words)) return []
      const size = {
        width: Math.max(...lines.map((line) => textWidth(line, font))),
        height: lines.length * LINE_HEIGHT,
      }
      // A break within a word counts as 2 further lines.
      const breaks = lines.length + (lines.join(' ') === words ? -1 : 1)
      const cost = shortened * COSTS.shortened + breaks * COSTS.line
      return places(size).map((place, n) => ({
        box: { ...place, ...size },
        lines,
        cost: cost + n * COSTS.place + (place.isFar ? COSTS.far : 0),
      }))
    }),
  )
}

/** The free option with the lowest cost, including that of the lines which it covers. */
function bestOption(
  options: Option[],
  isFree: (box: Rect) => boolean,
  drawn: Layer['lines'],
): (Option & { covered: number }) | undefined {
  let best: ReturnType<typeof bestOption>
  for (const option of options.sort((a, b) => a.cost - b.cost)) {
    if (best && option.cost >= best.cost) break
    if (!isFree(option.box)) continue
    const covered = drawn.filter((line) => crosses(line, option.box))
    const cost = option.cost + covered.length * COSTS.covered
    const isClear = covered.filter(([a, b]) => a.x !== b.x).length <= (option.box.maxArrows ?? Infinity)
    if (isClear && cost < (best?.cost ?? Infinity)) best = { ...option, cost, covered: covered.length }
  }
  return best
}

export function placeLabels(layers: readonly Layer[], frame: DiagramFrame): Shape[] {
  const { plot, palette } = frame
  const drawn = layers.flatMap(({ lines }) => lines)
  const taken = layers.flatMap(({ reserved = [] }) => reserved)
  const topics = new Set<string | undefined>()
  const isFree = (box: Rect): boolean =>
    box.x >= plot.x + 2 &&
    box.x + box.width <= plot.x + plot.width - 2 &&
    box.y >= plot.y - 19 &&
    box.y + box.height <= plot.y + plot.height + 9 &&
    !taken.some((other) => overlap(box, other))
  const lifelines = layers.flatMap(({ lifeline }) => lifeline ?? [])
  const isBetweenLifelines = ({ box }: Option): boolean => lifelines.every((x) => x < box.x || x > box.x + box.width)
  const labels = layers.flatMap((layer) => layer.labels).sort((a, b) => a.rank - b.rank)
  return labels.flatMap((label) => {
    if (label.topic && topics.has(label.topic)) return []
    const options = optionsOf(label)
    const best =
      bestOption(options.filter(isBetweenLifelines), isFree, drawn) ??
      (label.isMinor ? undefined : bestOption(options, isFree, drawn))
    if (!best) return []
    const { anchor, isFar: _far, maxArrows: _most, ...box } = best.box
    taken.push({ ...box, x: box.x - 3, width: box.width + 6 })
    topics.add(label.topic)
    const x = box.x + box.width * (anchor === 'end' ? 1 : anchor ? 0.5 : 0)
    const style = { ...FONT, color: label.color, isBold: !!label.isBold, ...(anchor && { anchor }) }
    return [
      ...(best.covered > 0 || label.isBold
        ? [rect(`${label.key} ground`, box, { rx: 3, fill: palette.card, opacity: 0.9 })]
        : []),
      ...best.lines.map((line, n) =>
        text(`${label.key} ${anchor} ${n}`, line, { x, y: box.y + (n + 0.5) * LINE_HEIGHT }, style),
      ),
    ]
  })
}
