// Arranges equal nodes, such as voters, on 2 sides of a free channel. All links run in that channel, so none crosses a
// card. The sides are 2 rows, which makes a triangle of 3 nodes, or 2 columns in a narrow picture. Sizes are in pixels.

import { arrayOf } from '../../../base/core/arrays.ts'
import { clamp, type Point, type Rect } from '../../svg/shapes.ts'
import { bottomOf, centerOf, rightOf } from '../shapes.ts'
import type { ShownNode } from '../state.ts'
import { type CardArrangement, type Course, placeCard, tallest } from './arrangement.ts'
import { type Density, planCard } from './cardPlan.ts'

const CARD = { least: 124, snug: 184, most: 280 }
const GAP = { least: 8, withLink: 28, most: 320 }
const CHANNEL = { least: 40, most: 150 }
const CURVE_POINTS = 17

/** The width from which all cards have their usual form. */
export const widthAround = ({ length }: readonly ShownNode[]): number =>
  Math.max(Math.ceil(length / 2), 2) * (CARD.least + CHANNEL.least)

type Channel = { readonly from: number; readonly to: number }

/** The course between 2 cards at a horizontal channel. Within a side, it is an arc. */
function courseIn({ from, to }: Channel, a: Rect, b: Rect): Course {
  const distance = centerOf(b).x - centerOf(a).x
  const shift = clamp(distance / 6, -0.4 * a.width, 0.4 * a.width)
  const edgeOf = (box: Rect): number => (box.y < from ? bottomOf(box) : box.y)
  const start = { x: centerOf(a).x + shift, y: edgeOf(a) }
  const end = { x: centerOf(b).x - shift, y: edgeOf(b) }
  if (a.y !== b.y) return [start, end]
  const depth = (a.y < from ? 1 : -1) * (to - from) * Math.min(0.2 + (0.1 * Math.abs(distance)) / a.width, 0.6)
  return arrayOf(CURVE_POINTS, (n) => {
    const share = n / (CURVE_POINTS - 1)
    return { x: start.x + share * (end.x - start.x), y: start.y + 4 * share * (1 - share) * depth }
  })
}

function inRows(nodes: readonly ShownNode[], width: number, density: Density): CardArrangement {
  const above = nodes.length > 2 ? Math.floor(nodes.length / 2) : 0
  const below = nodes.length - above
  const isPair = below <= 2
  const widest = (width - (below - 1) * (isPair ? GAP.withLink : GAP.least)) / below
  const card = Math.floor(Math.min(widest, clamp((0.76 * width) / below, CARD.snug, CARD.most)))
  const step = card + Math.min((width - below * card) / Math.max(below - 1, 1), GAP.most)
  const plans = nodes.map((node) => planCard(node, card, density))
  const each = tallest(plans)
  const heightWith = (channel: number): number => (above > 0 ? 2 * each + channel : each)
  return {
    height: heightWith(CHANNEL.least + 6 * density.air),
    fullHeight: heightWith(CHANNEL.most),
    place(y, height) {
      const channel = { from: y + each, to: y + height - each }
      return {
        cards: plans.map((plan, n) => {
          const [column, count, top] = n < above ? [n, above, y] : [n - above, below, channel.to]
          return placeCard(plan, { x: (width - card) / 2 + (column - (count - 1) / 2) * step, y: top }, each)
        }),
        courseOf: ({ box: a }, { box: b }) =>
          isPair && a.y === b.y
            ? (a.x < b.x ? [rightOf(a), b.x] : [a.x, rightOf(b)]).map((x) => ({ x, y: centerOf(a).y }))
            : courseIn(channel, a, b),
      }
    },
  }
}

const turned = ({ x, y }: Point): Point => ({ x: y, y: x })
const turnedBox = (box: Rect): Rect => ({ ...turned(box), width: box.height, height: box.width })

function inColumns(nodes: readonly ShownNode[], width: number, density: Density): CardArrangement {
  const card = Math.floor(Math.min(0.44 * width, CARD.most))
  const plans = nodes.map((node) => planCard(node, card, density))
  const step = tallest(plans) + GAP.least
  const height = Math.ceil(nodes.length / 2) * step - GAP.least
  const channel = { from: card, to: width - card }
  return {
    height,
    fullHeight: height,
    place: (y) => ({
      cards: plans.map((plan, n) =>
        placeCard(plan, { x: (n % 2) * channel.to, y: y + Math.floor(n / 2) * step }, step - GAP.least),
      ),
      courseOf: (a, b) => courseIn(channel, turnedBox(a.box), turnedBox(b.box)).map(turned),
    }),
  }
}

export function arrangeAround(nodes: readonly ShownNode[], width: number, density: Density): CardArrangement {
  const fitsInRows = nodes.length <= 4 || Math.ceil(nodes.length / 2) * (CARD.least + GAP.least) <= width
  return (fitsInRows ? inRows : inColumns)(nodes, width, density)
}
