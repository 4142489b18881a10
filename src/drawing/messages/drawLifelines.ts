// Draws the participants: their heads, their lifelines in the tones of their states, and the requests that they hold.

import { groupBy } from '../../base/core/groupBy.ts'
import { formatPreciseDuration } from '../../base/core/text/duration.ts'
import { BOLD } from '../cluster/shapes.ts'
import { path, rect, text } from '../svg/shapes.ts'
import { textWidth } from '../svg/text.ts'
import { colorsOf } from '../svg/tones.ts'
import { type Excerpt, isFailure } from './excerpt.ts'
import { type DiagramFrame, HEAD, targetOf } from './frame.ts'
import type { Period } from './history.ts'
import type { Layer } from './labels.ts'
import { beside, type DiagramLabel, far } from './labels.ts'

/** In pixels. */
const HOLD_WIDTH = 12
const MIN_HOLD_HEIGHT = 8
const MIN_TARGET_HEIGHT = 12

/** The side of a lifeline that has its timers and labels: the left (-1) for the first one, and else the right (1). */
export const sideOf = ({ nodes }: Excerpt, node: string): number => (nodes[0].name === node ? -1 : 1)

/** `bars` are the timers that are drawn. */
export const drawLifelines = (excerpt: Excerpt, frame: DiagramFrame, bars: readonly Span[]): Layer[] => [
  ...excerpt.nodes.map(({ name }, n) => lifeline(name, excerpt.states[n], sideOf(excerpt, name), frame)),
  ...drawnHoldsOf(excerpt, frame).map((each) => hold(each, sideOf(excerpt, each.node), frame, bars)),
]

export const drawnHoldsOf = ({ holds }: Excerpt, { y }: DiagramFrame): Period[] =>
  holds.filter(({ from, to }) => y(to) - y(from) >= MIN_HOLD_HEIGHT)

type Span = Pick<Period, 'node' | 'from' | 'to'>

/** Those of `ys` at which a node has none of these bars. A label beyond another bar would seem to belong to that one. */
export const clearOf = (bars: readonly Span[], node: string, ys: readonly number[], { y }: DiagramFrame): number[] =>
  ys.filter((at) => !bars.some((bar) => bar.node === node && y(bar.from) <= at && at <= y(bar.to)))

/** A card can lack a status. */
const withState = (node: string, label = ''): string => (label ? `${node}, ${label}` : node)

function lifeline(node: string, states: readonly Period[], side: number, frame: DiagramFrame): Layer {
  const { palette, y, plot, step } = frame
  const first = states.at(0)
  const x = frame.x(node)
  const room = Math.min(step - 6, 2 * (x - plot.x) - 4, 2 * (plot.x + plot.width - x) - 4)
  const both = withState(node, first?.label)
  const title = textWidth(both, BOLD) + 16 <= room ? both : node
  const width = Math.min(textWidth(title, BOLD) + 16, room)
  const { fill, ink, stroke } = colorsOf(first?.tone ?? 'plain', palette)
  const topOf = (state: Period): number => (state === first ? HEAD.top + HEAD.height : y(state.from))
  const byTone = groupBy(states, ({ tone }) => tone)
  return {
    shapes: [
      ...(frame.drawnUntil < frame.range.to
        ? [
            path(`${node} future`, `M${x} ${HEAD.top + HEAD.height}V${plot.y + plot.height}`, {
              stroke: palette.backoff,
              'stroke-dasharray': '2 4',
            }),
          ]
        : []),
      ...[...byTone].map(([tone, own]) =>
        path(
          `${node} ${tone}`,
          own.map((each) => `M${x} ${topOf(each)}V${Math.max(y(each.to), topOf(each) + 1)}`).join(''),
          {
            stroke: colorsOf(tone, palette).stroke,
            'stroke-width': tone === 'plain' ? 1.5 : 3,
          },
        ),
      ),
      rect(`${node} head`, { x: x - width / 2, y: HEAD.top, width, height: HEAD.height }, { rx: 5, fill, stroke }),
      text(
        `${node} name`,
        title,
        { x, y: HEAD.top + HEAD.height / 2 },
        { ...BOLD, color: ink, anchor: 'middle' },
        room + 4,
      ),
      ...states
        .filter(({ from, to }) => y(to) - y(from) >= MIN_TARGET_HEIGHT)
        .flatMap(({ from, to, label, row }) =>
          targetOf(
            rect(
              `${node} state ${from}`,
              { x: x - 5, y: y(from), width: 10, height: y(to) - y(from) },
              { fill: 'transparent' },
            ),
            { row, at: from },
            `${formatPreciseDuration(Math.round(from))}: ${withState(node, label)}`,
          ),
        ),
    ],
    labels: states
      .slice(title === both ? 1 : 0)
      .filter(({ label }) => label)
      .map((state) => stateLabel(state, side, frame)),
    lifeline: x,
    lines: [
      [
        { x, y: 0 },
        { x, y: frame.height },
      ],
    ],
  }
}

/** It starts where the state does. A short state that comes again and again is named once. */
function stateLabel(state: Period, side: number, frame: DiagramFrame): DiagramLabel {
  const { node, from, to, label } = state
  const [x, top, bottom] = [frame.x(node), frame.y(from), frame.y(to)]
  const isLong = bottom - top >= 60
  return {
    key: `${node} state ${from} label`,
    texts: [label],
    color: isFailure(state) ? frame.palette.fail : frame.palette.ink,
    isMinor: !isFailure(state) && !isLong,
    rank: isFailure(state) ? 1 : isLong ? 3 : 5,
    ...(!isLong && { topic: `${node} ${label}` }),
    widths: [frame.step - 14, 80],
    places: (size) =>
      [0, 12, 26]
        .filter((down) => down === 0 || top + down < bottom)
        .flatMap((down) => {
          const ys = [top + down + size.height / 2]
          return [
            ...[8, 26, 40].flatMap((away) => beside(x + side * away, side, ys, size)),
            ...far(beside(x - side * 8, -side, ys, size)),
          ]
        }),
  }
}

function hold(
  { node, from, to, label, details = [], tone, row }: Period,
  side: number,
  frame: DiagramFrame,
  bars: readonly Span[],
): Layer {
  const { palette } = frame
  const [x, top, bottom] = [frame.x(node), frame.y(from), frame.y(to)]
  const key = `${node} hold ${from} ${row}`
  const box = { x: x - HOLD_WIDTH / 2, y: top, width: HOLD_WIDTH, height: bottom - top }
  const ys = [0.5, 0.3, 0.7].map((share) => top + share * box.height)
  return {
    shapes: [
      rect(key, box, { rx: 6, fill: tone === 'failed' ? palette.fail : palette.backoff }),
      ...targetOf(
        rect(`${key} area`, box, { rx: 6, fill: 'transparent' }),
        { row, at: from },
        `${formatPreciseDuration(from)}: ${node}, ${label}`,
      ),
    ],
    labels: [
      {
        key: `${key} label`,
        texts: [label, ...details],
        color: palette.ink2,
        rank: 4,
        topic: `${node} hold ${tone}`,
        widths: [120, 90, 70, 58],
        places: (size) => [
          ...[12, 28].flatMap((away) => beside(x + side * away, side, clearOf(bars, node, ys, frame), size)),
          ...far(beside(x - side * 12, -side, ys, size)),
        ],
      },
    ],
    lines: [],
  }
}
