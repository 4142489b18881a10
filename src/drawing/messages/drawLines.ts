// Draws what runs through the rows of a diagram, behind them: the rules of the times, the lifelines, the bars and the
// playhead. During playback, only these shapes change in each frame. Sizes are in pixels.

import { countUpTo } from '../../base/core/binarySearch.ts'
import { memoize } from '../../base/core/memoize.ts'
import { path, rect, type Shape } from '../svg/shapes.ts'
import { colorsOf } from '../svg/tones.ts'
import type { MessageDiagram } from './diagram.ts'
import { type DiagramLook, PALE_OPACITY } from './drawRows.ts'
import { BAR_WIDTH } from './layout/frame.ts'

/** The lifeline of a node with a fault is a light red, so that the red texts and arrows across it stand out. */
const FAULT_OPACITY = 0.4
/** Before and after the story, the playhead waits this far from the edge. */
const PLAYHEAD_INSET = 5

/** Returns the shapes from back to front. `playheadAt` is in ms. */
export function drawLines(diagram: MessageDiagram, options: DiagramLook, playheadAt?: number): Shape[] {
  const { palette, shownUntil } = options
  const { frame, rows } = diagram
  const { left, right } = frame.plot
  const timed = rows.filter(({ time, entry }) => time !== undefined && entry.at <= shownUntil)
  const rules = timed.map(({ y }) => `M${left} ${Math.round(y) + 0.5}H${right}`)
  const playheadY = Math.min(Math.max(yAt(diagram, playheadAt ?? 0), PLAYHEAD_INSET), diagram.bottom - PLAYHEAD_INSET)
  const playhead = playheadAt === undefined ? '' : `M${left} ${playheadY}v-5l7 5l-7 5zm0 0H${right}`
  return [
    path('rules', rules.join(''), { stroke: palette.line2 }),
    ...(playhead
      ? [path('playhead', playhead, { class: 'playhead', stroke: palette.act, fill: palette.act, opacity: 0.5 })]
      : []),
    ...drawLifelines(diagram, options),
    path('behind texts', textBoxesOf(diagram, shownUntil), { fill: palette.card }),
    ...drawBars(diagram, options),
  ]
}

/** Returns the y of an instant in ms. Between two rows, time passes evenly. */
export function yAt({ rows, bottom }: MessageDiagram, at: number): number {
  const count = countUpTo(rows, at, ({ entry }) => entry.at)
  if (count === 0) return 0
  const [before, after] = [rows[count - 1], rows.at(count)]
  if (!after) return at === before.entry.at ? before.y : bottom
  return before.y + ((after.y - before.y) * (at - before.entry.at)) / (after.entry.at - before.entry.at)
}

/** Returns the time in ms of the row that is nearest to a y. */
export function instantAt({ rows }: MessageDiagram, y: number): number | undefined {
  return rows.toSorted((a, b) => Math.abs(a.y - y) - Math.abs(b.y - y)).at(0)?.entry.at
}

const textBoxesIn = memoize(({ rows }: MessageDiagram) =>
  rows.flatMap(({ entry, text }) => {
    if (!text) return []
    return [{ at: entry.at, box: `M${text.x - 2} ${text.y}h${text.width + 4}v${text.height}h${-text.width - 4}Z` }]
  }),
)

/** Returns a path that hides the lines behind the texts. */
const textBoxesOf = (diagram: MessageDiagram, shownUntil: number): string =>
  textBoxesIn(diagram)
    .filter(({ at }) => at <= shownUntil)
    .map(({ box }) => box)
    .join('')

function drawLifelines(diagram: MessageDiagram, options: DiagramLook): Shape[] {
  const { frame, stretches, bottom } = diagram
  const { palette, shownUntil } = options
  const shownBottom = shownUntil === Infinity ? bottom : yAt(diagram, shownUntil)
  const future = shownBottom < bottom ? frame.lifelines.map((x) => `M${x} ${shownBottom}V${bottom}`).join('') : ''
  return [
    path('future', future, { stroke: palette.backoff, 'stroke-dasharray': '2 4' }),
    ...stretches.flatMap((stretch, n) => {
      const x = frame.lifelines[stretch.lifeline]
      const look = {
        stroke: colorsOf(stretch.tone, palette).stroke,
        'stroke-width': stretch.tone === 'plain' ? 1.25 : 2.5,
        'stroke-opacity': stretch.tone === 'fault' ? FAULT_OPACITY : 1,
      }
      return drawUpTo(diagram, stretch, options, (part, end, opacity) =>
        path(`lifeline ${n} ${part}`, `M${x} ${stretch.top}V${end}`, { ...look, opacity }),
      )
    }),
  ]
}

function drawBars(diagram: MessageDiagram, options: DiagramLook): Shape[] {
  const { rows, frame, bottom } = diagram
  return rows.flatMap(({ entry, y: top }, n) => {
    const column = entry.kind === 'start' ? frame.columns.get(entry.bar) : undefined
    if (entry.kind !== 'start' || !column || entry.at > options.shownUntil) return []
    const endRow = rows.find((row) => row.entry.kind === 'end' && row.entry.bar === entry.bar)
    const { fill } = colorsOf(entry.bar.tone, options.palette)
    return drawUpTo(diagram, { top, bottom: endRow?.y ?? bottom }, options, (part, end, opacity) =>
      rect(
        `bar ${n} ${part}`,
        { x: column.left, y: top, width: BAR_WIDTH, height: end - top },
        { rx: BAR_WIDTH / 2, fill, opacity },
      ),
    )
  })
}

/** Draws something vertical as far as it is shown. If playback has not come that far, it is pale, with a solid part on top. */
function drawUpTo(
  diagram: MessageDiagram,
  { top, bottom }: { readonly top: number; readonly bottom: number },
  { shownUntil, paleAfter }: DiagramLook,
  draw: (part: string, end: number, opacity: number) => Shape,
): Shape[] {
  const shownEnd = Math.min(bottom, yAt(diagram, shownUntil))
  const solidEnd = Math.min(shownEnd, yAt(diagram, paleAfter))
  const shapes: Shape[] = []
  if (shownEnd > Math.max(solidEnd, top)) shapes.push(draw('pale', shownEnd, PALE_OPACITY))
  if (solidEnd > top) shapes.push(draw('solid', solidEnd, 1))
  return shapes
}
