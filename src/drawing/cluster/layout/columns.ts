// Arranges servers in a column, with clients to their left and right and a controller above them. Sizes are in pixels.
//
// All links run in the 2 gaps beside the servers, so none crosses a card. A client that is alone on its side is as high
// as all servers, which makes its links horizontal. Its section about a server stands level with that server:
//
//   | Producer   |   | Controller |
//   | to broker 1|---| Broker 1   |--.
//   | to broker 2|---| Broker 2   |--'   a link between servers

import { sum } from '../../../base/core/sum.ts'
import { clamp, type Point, type Rect } from '../../svg/shapes.ts'
import { bottomOf, centerOf, overlap, rightOf } from '../shapes.ts'
import type { ClusterState } from '../state.ts'
import { type CardArrangement, type Course, type PlacedCard, placeCard, tallest } from './arrangement.ts'
import { type CardPlan, type Density, type PlannedSection, planCard } from './cardPlan.ts'
import { columnWidths, nodesIn } from './columnWidths.ts'

/** Above a narrower column, the controller has the width of the picture. */
const MIN_TOP_WIDTH = 380
const MAX_GAP = 16
const MAX_STRETCH = 1.2
/** A link keeps this distance from the corner of a card. */
const CORNER = 12

const totalHeight = (parts: readonly { readonly height: number }[]): number => sum(parts.map(({ height }) => height))
const stackHeight = (plans: readonly CardPlan[], gap: number): number =>
  totalHeight(plans) + gap * Math.max(plans.length - 1, 0)

function stack(plans: readonly CardPlan[], { x, y }: Point, height: number, gap: number): PlacedCard[] {
  const extra = (height - stackHeight(plans, gap)) / plans.length
  return plans.map((plan, n) =>
    placeCard(plan, { x, y: y + totalHeight(plans.slice(0, n)) + n * (gap + extra) }, plan.height + extra),
  )
}

/** Stacks the servers. A compact one that is alone stands in the middle of their room. */
function stackServers(plans: readonly CardPlan[], { x, y }: Point, height: number, gap: number): PlacedCard[] {
  const isCompact = plans.length === 1 && plans[0].shown.isCompact
  const used = isCompact ? plans[0].height : height
  return stack(plans, { x, y: y + (height - used) / 2 }, used, gap)
}

/** The heights of a lone client's sections about the servers, and of what is above and below those. */
function levelsOf(side: readonly CardPlan[], servers: readonly CardPlan[]) {
  if (side.length !== 1 || servers.length < 2) return []
  const [{ sections, head }] = side
  const first = sections.findIndex(({ peer }) => peer !== undefined)
  if (!servers.every(({ shown }, n) => sections[first + n]?.peer === shown.node.name)) return []
  return {
    side,
    above: head.height + totalHeight(sections.slice(0, first)),
    peers: sections.slice(first, first + servers.length),
    below: totalHeight(sections.slice(first + servers.length)),
  }
}

function leveled(card: PlacedCard, servers: readonly PlacedCard[], gap: number): PlacedCard {
  let next = card.box.y + card.head.height
  const tops = card.sections.map(({ peer, height }) => {
    const server = servers.find(({ shown }) => shown.node.name === peer)
    const top = Math.max(next, server ? server.box.y - Math.ceil(gap / 2) : 0)
    next = Math.max(top + height, server ? bottomOf(server.box) : 0)
    return top
  })
  const sections = card.sections.map((section, n) => {
    const free = (tops[n + 1] ?? bottomOf(card.box)) - tops[n] - section.height
    return section.peer ? lowered(section, Math.floor(Math.max(free, 0) / 2)) : section
  })
  return { ...card, tops, sections }
}

const lowered = (section: PlannedSection, by: number): PlannedSection => ({
  ...section,
  inset: section.inset + by,
  rows: section.rows.map(({ row, box }) => ({ row, box: { ...box, y: box.y + by } })),
})

/** The section of a card that is about another one, if they face each other. Otherwise, the whole card. */
function partFacing({ box, sections, tops }: PlacedCard, other: PlacedCard): Rect {
  const n = sections.findIndex(({ peer }) => peer === other.shown.node.name)
  if (n < 0) return box
  const part = { ...box, y: tops[n], height: (tops[n + 1] ?? bottomOf(box)) - tops[n] }
  return overlap({ ...part, x: other.box.x }, other.box) ? part : box
}

/** The course across a gap. It is horizontal if the cards face each other. */
function across(a: Rect, b: Rect): Course {
  const y = Math.round((Math.max(a.y, b.y) + Math.min(bottomOf(a), bottomOf(b))) / 2)
  const endOf = (own: Rect, other: Rect): Point => ({
    x: own.x < other.x ? rightOf(own) : own.x,
    y: clamp(y, own.y + CORNER, bottomOf(own) - CORNER),
  })
  return [endOf(a, b), endOf(b, a)]
}

/** The course between 2 cards of the middle, in the gap to their right. A longer one runs around the shorter ones. */
function beside(column: readonly PlacedCard[], a: PlacedCard, b: PlacedCard, gap: number): Course {
  const share = Math.abs(column.indexOf(a) - column.indexOf(b)) / column.length
  const x = Math.round(rightOf(column[column.length - 1].box) + gap * (0.2 + 0.7 * share))
  const endOf = (own: Rect, other: Rect): Point[] => {
    if (rightOf(own) >= x) return [{ x, y: bottomOf(own) }]
    const y = Math.round(centerOf(own).y + Math.sign(other.y - own.y) * (1 - share) * 0.4 * own.height)
    return [rightOf(own), x].map((each) => ({ x: each, y }))
  }
  return [...endOf(a.box, b.box), ...endOf(b.box, a.box).reverse()]
}

export function arrangeColumns(state: ClusterState, width: number, density: Density): CardArrangement {
  const widths = columnWidths(state, width)
  const [leftWidth, , middleWidth, rightGap, rightWidth] = widths
  const [leftX, , middleX, , rightX] = widths.map((_, n) => (width - sum(widths)) / 2 + sum(widths.slice(0, n)))
  const gap = Math.min(4 + 2 * density.air, MAX_GAP)
  const isTopWide = middleWidth < MIN_TOP_WIDTH
  const plansIn = (place: Parameters<typeof nodesIn>[1], each: number): CardPlan[] =>
    nodesIn(state, place).map((node) => planCard(node, each, density))
  const top = plansIn('top', isTopWide ? sum(widths) : middleWidth)
  const [left, right] = [plansIn('left', leftWidth), plansIn('right', rightWidth)]
  const servers = plansIn('middle', middleWidth)

  const levels = [left, right].flatMap((side) => levelsOf(side, servers))
  // The last section also has half a gap above its server, but none below it.
  const rows = servers.map((plan, n) => {
    const section = tallest(levels.map(({ peers }) => peers[n])) - (n === servers.length - 1 ? gap / 2 : gap)
    return { ...plan, height: Math.max(plan.height, section) }
  })
  const belowTop = totalHeight(top) + gap * top.length
  const sidesY = isTopWide ? belowTop : 0
  const serversY = Math.max(
    belowTop,
    ...levels.map(({ above, peers }) => sidesY + above + peers[0].height - rows[0].height - gap / 2),
  )
  const belowServers = Math.max(0, ...levels.map(({ below }) => below))
  const least = Math.max(
    serversY + stackHeight(rows, gap) + belowServers,
    ...[left, right].map((side) => sidesY + stackHeight(side, gap)),
  )
  return {
    height: least,
    fullHeight: MAX_STRETCH * least,
    place(y, height) {
      const column = [
        ...stack(top, { x: isTopWide ? leftX : middleX, y }, belowTop - gap, gap),
        ...stackServers(rows, { x: middleX, y: y + serversY }, height - serversY - belowServers, gap),
      ]
      const placeSide = (side: readonly CardPlan[], x: number): PlacedCard[] =>
        stack(side, { x, y: y + sidesY }, height - sidesY, gap).map((card) =>
          levels.some((level) => level.side === side) ? leveled(card, column, gap) : card,
        )
      return {
        cards: [...placeSide(left, leftX), ...column, ...placeSide(right, rightX)],
        courseOf: (a, b) =>
          column.includes(a) && column.includes(b)
            ? beside(column, a, b, rightGap)
            : across(partFacing(a, b), partFacing(b, a)),
      }
    },
  }
}
