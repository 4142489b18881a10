// What the 2 arrangements of cards have in common. Sizes are in pixels.

import type { Point, Rect } from '../../svg/shapes.ts'
import type { CardPlan } from './cardPlan.ts'

/** `tops` has the y of each section. */
export type PlacedCard = CardPlan & { readonly box: Rect; readonly tops: readonly number[] }

/** The points of a line from the edge of one card to that of another. */
export type Course = readonly Point[]

export type ClusterLayout = {
  readonly cards: readonly PlacedCard[]
  courseOf(from: PlacedCard, to: PlacedCard): Course
}

export type CardArrangement = {
  /** The least height. */
  readonly height: number
  /** The height beyond which it gets no clearer. */
  readonly fullHeight: number
  /** Spreads the cards over a height between those 2, starting at `y`. */
  place(y: number, height: number): ClusterLayout
}

export const tallest = (plans: readonly { readonly height: number }[]): number =>
  Math.max(0, ...plans.map(({ height }) => height))

/** The sections share the height that the card has beyond its least. A state machine takes all of it. */
export function placeCard(plan: CardPlan, { x, y }: Point, height: number): PlacedCard {
  const machines = plan.sections.filter(({ machineId }) => machineId !== undefined)
  const growing = machines.length > 0 ? machines : plan.sections
  const extra = (height - plan.height) / growing.length
  let next = y + plan.head.height
  const tops = plan.sections.map((section) => {
    const top = next
    next += section.height + (growing.includes(section) ? extra : 0)
    return Math.round(top)
  })
  return { ...plan, tops, box: { x: Math.round(x), y: Math.round(y), width: plan.width, height: Math.floor(height) } }
}
