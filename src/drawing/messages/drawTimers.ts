// Draws the timers as bars beside their lifelines, each with its expiry or its reset.

import { arrayOf } from '../../base/core/arrays.ts'
import { formatDuration, formatPreciseDuration } from '../../base/core/text/duration.ts'
import type { ClusterMessage } from '../cluster/cluster.ts'
import { path, type Rect, rect } from '../svg/shapes.ts'
import { colorsOf } from '../svg/tones.ts'
import { boxAround, circlePath } from './disc.ts'
import { clearOf, drawnHoldsOf, sideOf } from './drawLifelines.ts'
import type { Excerpt } from './excerpt.ts'
import { type DiagramFrame, isInRange, targetOf } from './frame.ts'
import type { Layer } from './labels.ts'
import { beside, type DiagramLabel, far } from './labels.ts'
import type { DrawnTimer } from './timers.ts'

/** A timer with its place. `side` is 1 to the right of its lifeline, and -1 to the left. */
export type LifelineBar = { readonly timer: DrawnTimer; readonly x: number; readonly side: number; readonly box: Rect }

/** In pixels. */
const WIDTH = 10
const FIRST_COLUMN = 16
const COLUMN_STEP = 14
const MIN_HEIGHT = 8
const MAX_COLUMNS = 3

/** Where a bar ends, with the time that it has left. */
const limitOf = ({ to, deadline, end }: DrawnTimer): number => (end === 'stopped' ? to : Math.max(to, deadline))

/** Timers that run at the same time stand side by side. Those that expire get their places first. */
export function barsOf(excerpt: Excerpt, { x, y }: DiagramFrame): LifelineBar[] {
  const visible = excerpt.timers.filter(
    ({ from, to, deadline, end }) => y(end === 'running' ? deadline : Math.min(to, deadline)) - y(from) >= MIN_HEIGHT,
  )
  const bars: LifelineBar[] = []
  for (const timer of visible.sort(
    (a, b) => Number(b.end === 'expired') - Number(a.end === 'expired') || a.deadline - b.deadline,
  )) {
    const side = sideOf(excerpt, timer.node)
    const running = bars.filter((bar) => bar.timer.from < limitOf(timer) && timer.from < limitOf(bar.timer))
    // A timer can run for many requests at once. The period that expires next is drawn.
    if (running.some((bar) => bar.timer.node === timer.node && bar.timer.id === timer.id)) continue
    const place = arrayOf(MAX_COLUMNS, (n) => x(timer.node) + side * (FIRST_COLUMN + n * COLUMN_STEP)).find((each) =>
      running.every((bar) => bar.x !== each),
    )
    if (place === undefined) continue
    const [top, bottom] = [y(timer.from), y(Math.min(timer.to, timer.deadline))]
    bars.push({ timer, x: place, side, box: { x: place - WIDTH / 2, y: top, width: WIDTH, height: bottom - top } })
  }
  return bars
}

export const isResetBy = ({ timer }: LifelineBar, { from, to, endsAt, isLost }: ClusterMessage): boolean =>
  timer.end === 'reset' && !isLost && endsAt === timer.to && to === timer.node && from === (timer.peer ?? from)

const hasOutcome = (end: DrawnTimer['end']): boolean => end === 'expired' || end === 'reset'

/** When a timer expires or is reset. Undefined if it does neither in the range. */
function endOf({ end, to, deadline }: DrawnTimer, frame: DiagramFrame): number | undefined {
  const at = Math.min(to, deadline)
  return hasOutcome(end) && isInRange(frame, at) ? at : undefined
}

function describeEnd({ end, to, deadline, tone }: DrawnTimer): string {
  if (end === 'expired') return tone === 'backoff' ? 'ends' : 'expires'
  return to <= deadline
    ? `reset, ${formatDuration(deadline - to)} left`
    : `reset, ${formatDuration(to - deadline)} late`
}

export function drawTimer(bar: LifelineBar, excerpt: Excerpt, frame: DiagramFrame): Layer {
  const { timer, x, box } = bar
  const { palette, y } = frame
  const { node, from, to, deadline, row, end, label: name } = timer
  const key = `${node} timer ${x} ${from}`
  const holds = drawnHoldsOf(excerpt, frame)
  const endsAt = endOf(timer, frame)
  const color = end === 'reset' ? palette.good : timer.tone === 'backoff' ? palette.ink2 : palette.fail
  const label = (
    part: string,
    texts: string[],
    ys: number[],
    rest: Pick<DiagramLabel, 'color' | 'rank' | 'topic' | 'isBold' | 'isMinor'>,
  ): DiagramLabel => ({
    key: `${key} ${part}`,
    texts,
    widths: [190, 120, 104, 88, 72, 56],
    places: (size) =>
      [12, 12 + COLUMN_STEP]
        .flatMap((away) => beside(x + bar.side * away, bar.side, ys, size))
        .concat(far(beside(frame.x(node) - bar.side * 8, -bar.side, clearOf(holds, node, ys, frame), size))),
    ...rest,
  })
  const outcome = !hasOutcome(end) ? '' : `, ${describeEnd(timer)} at ${formatPreciseDuration(Math.min(to, deadline))}`
  const isLate = y(to) - y(deadline) >= MIN_HEIGHT
  const whole = { ...box, height: y(Math.min(limitOf(timer), deadline)) - box.y }
  const { fill } = colorsOf(timer.tone, palette)
  return {
    shapes: [
      ...(whole.height > box.height
        ? [rect(`${key} left`, whole, { rx: WIDTH / 2, fill: palette.card, stroke: fill, 'stroke-width': 1.5 })]
        : []),
      rect(key, box, { rx: WIDTH / 2, fill }),
      ...(isLate
        ? [path(`${key} late`, `M${x} ${y(deadline)}V${y(to)}`, { stroke: color, 'stroke-dasharray': '2 3' })]
        : []),
      ...(endsAt === undefined
        ? []
        : [path(`${key} dot`, circlePath({ x, y: y(endsAt), radius: 5 }), { fill: color, stroke: palette.card })]),
      ...targetOf(
        rect(`${key} area`, { ...box, x: box.x - 2, width: WIDTH + 4 }, { rx: 6, fill: 'transparent' }),
        { row, at: from },
        `${formatPreciseDuration(from)}: ${node}, ${name}${outcome}`,
      ),
    ],
    labels: [
      label(
        'name',
        [name],
        [0.4, 0.6, 0.2, 0.8].map((share) => box.y + share * whole.height),
        {
          color: timer.tone === 'setting' ? palette.act : palette.ink2,
          // Of a timer's periods, the first that expires is named, or else the first.
          rank: 2 + (Number(end !== 'expired') + box.y / frame.height) / 4,
          topic: `${node} ${timer.id}`,
          isMinor: timer.tone === 'backoff',
        },
      ),
      ...(endsAt === undefined
        ? []
        : [
            label('end', [describeEnd(timer)], [y(endsAt), y(endsAt) - 8], {
              color,
              isBold: true,
              // Of the resets, the one with the least time left is named.
              rank: end === 'expired' ? 0 : 3 + (to - deadline) / (from - deadline) / 2,
              ...(end === 'reset' && { topic: `${node} reset` }),
            }),
          ]),
    ],
    reserved: end === 'expired' && endsAt !== undefined ? [boxAround({ x, y: y(endsAt), radius: 8 })] : [],
    lines: [box.x, box.x + WIDTH].map((edge) => [
      { x: edge, y: box.y },
      { x: edge, y: box.y + whole.height },
    ]),
  }
}
