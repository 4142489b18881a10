// Chooses the nodes that get a lifeline, and their order.

import type { ClusterNode } from '../../cluster/cluster.ts'
import type { Arrow, DiagramNote, LifelineBar } from './parts.ts'

type Parts = {
  readonly arrows: readonly Arrow[]
  readonly bars: readonly LifelineBar[]
  readonly notes: readonly DiagramNote[]
}

/** How much a node matters for each part that it has. Each reason counts once, and outweighs all that follow it. */
const WEIGHTS = { bar: 8, storyArrow: 4, note: 2, arrow: 1 }

/** Returns at most `most` nodes in the order of their lifelines, and the names of the other nodes that take part. */
export function chooseParticipants(
  all: readonly ClusterNode[],
  parts: Parts,
  most: number,
): { nodes: ClusterNode[]; omitted: string[] } {
  const weights = new Map(all.map((node) => [node, weightOf(node.name, parts)]))
  const weightOfNode = (node: ClusterNode): number => weights.get(node) ?? 0
  const ranked = all.toSorted((a, b) => weightOfNode(b) - weightOfNode(a))
  // A sequence diagram has at least two lifelines.
  const involved = ranked.filter((node, n) => n < 2 || weightOfNode(node) > 0)
  const chosen = all.filter((node) => involved.slice(0, most).includes(node))
  return { nodes: inLifelineOrder(chosen, parts), omitted: involved.slice(most).map(({ name }) => name) }
}

function weightOf(name: string, { arrows, bars, notes }: Parts): number {
  const own = arrows.filter(({ message }) => message.from === name || message.to === name)
  let weight = 0
  if (bars.some(({ node }) => node === name)) weight += WEIGHTS.bar
  if (own.some(({ isExtra }) => !isExtra)) weight += WEIGHTS.storyArrow
  if (notes.some(({ node }) => node === name)) weight += WEIGHTS.note
  if (own.length > 0) weight += WEIGHTS.arrow
  return weight
}

/** The clients stand left of the brokers, and a controller right of them. */
const PLACES: readonly ClusterNode['place'][] = ['left', 'right', 'middle', 'top']

/** Returns the nodes from left to right. Among equals, the one with the most partners stands in the middle. */
function inLifelineOrder(nodes: readonly ClusterNode[], { arrows }: Parts): ClusterNode[] {
  if (nodes.some(({ place }) => place !== 'around'))
    return nodes.toSorted((a, b) => PLACES.indexOf(a.place) - PLACES.indexOf(b.place))
  const routes = arrows.filter(({ isExtra }) => !isExtra).map(({ message }) => [message.from, message.to])
  const countPartners = ({ name }: ClusterNode): number =>
    new Set(routes.filter((ends) => ends.includes(name)).flat()).size - 1
  const [center, ...rest] = nodes.toSorted((a, b) => countPartners(b) - countPartners(a))
  if (countPartners(center) < 2) return [...nodes]
  return nodes.filter((node) => node !== center).toSpliced(rest.length >> 1, 0, center)
}
