// Divides the width of a picture among its 3 columns and the gaps between them. Sizes are in pixels.

import { sum } from '../../../base/core/sum.ts'
import type { CardRow } from '../card.ts'
import type { ClusterNode } from '../cluster.ts'
import type { ClusterState, ShownNode } from '../state.ts'

/** The width of a part in 5 pictures: one without room, on a phone, a small, a usual and the widest one. */
type Widths = readonly number[]

const PHONE = 1
const SMALL = 2
const NONE: Widths = [0, 0, 0, 0, 0]
const GAP: Widths = [0, 14, 26, 72, 190]
const ROWS: { readonly [kind in CardRow['kind']]: Widths } = {
  text: [0, 98, 126, 164, 260],
  records: [0, 98, 126, 164, 260],
  timer: [0, 124, 186, 250, 340],
  chips: [0, 98, 196, 420, 460],
  log: [0, 124, 196, 220, 400],
}

/** A card with a state machine takes most of the width. Its servers are narrow, unless they have a timer. */
const WITH_MACHINE = {
  client: [0, 236, 280, 346, 450],
  gap: [0, 12, 50, 84, 200],
  servers: [0, 84, 84, 92, 200],
  serversWithTimer: [0, 112, 120, 130, 240],
}

export const hasMachine = ({ nodes }: ClusterState): boolean => nodes.some(({ machine }) => machine)

export const nodesIn = ({ nodes }: ClusterState, place: ClusterNode['place']): ShownNode[] =>
  nodes.filter(({ node }) => node.place === place)

function widthsOf(nodes: readonly ShownNode[]): Widths {
  // The cells of a log that stand below each other take any width.
  const rows = nodes
    .flatMap(({ card }) => card.sections.flatMap((section) => section.rows))
    .filter((row) => row.kind !== 'log' || !row.lines)
  if (nodes.length === 0) return NONE
  // A card with a log is about 1 partition, and has no 3 chips to make room for.
  if (rows.some(({ kind }) => kind === 'log')) return ROWS.log
  return ROWS.text.map((least, n) => Math.max(least, ...rows.map(({ kind }) => ROWS[kind][n])))
}

function partsWithMachine(state: ClusterState): Widths[] {
  const { client, gap, servers, serversWithTimer } = WITH_MACHINE
  const hasTimer = nodesIn(state, 'middle').some(({ card }) =>
    card.sections.some(({ rows }) => rows.some(({ kind }) => kind === 'timer')),
  )
  return [client, gap, hasTimer ? serversWithTimer : servers, NONE, NONE]
}

function partsOf(state: ClusterState): Widths[] {
  if (hasMachine(state)) return partsWithMachine(state)
  const [left, middle, right] = (['left', 'middle', 'right'] as const).map((place) => widthsOf(nodesIn(state, place)))
  return [left, left === NONE ? NONE : GAP, middle, right === NONE && !state.hasInnerLinks ? NONE : GAP, right]
}

const totalsOf = (parts: readonly Widths[]): Widths => NONE.map((_, n) => sum(parts.map((part) => part[n])))

/** The width from which the columns are easy to read. */
export function widthOfColumns(state: ClusterState): number {
  const totals = totalsOf(partsOf(state))
  // State machines are there to be compared, so they stand side by side wherever they can.
  if (hasMachine(state)) return totals[PHONE]
  return (totals[PHONE] + totals[SMALL]) / 2
}

/** The widths of the left column, a gap, the middle column, a gap and the right column. */
export function columnWidths(state: ClusterState, width: number): number[] {
  const parts = partsOf(state)
  const totals = totalsOf(parts)
  const next = totals.findIndex((total) => total > width)
  if (next < 0) return parts.map((part) => part[part.length - 1])
  const share = (width - totals[next - 1]) / (totals[next] - totals[next - 1])
  return parts.map((part) => Math.floor(part[next - 1] + share * (part[next] - part[next - 1])))
}
