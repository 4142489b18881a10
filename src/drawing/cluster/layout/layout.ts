// Chooses the most spacious layout that fits a room. Cards keep their rows, so it is the same at each instant.
// Sizes are in pixels.

import { clamp } from '../../svg/shapes.ts'
import type { ClusterState } from '../state.ts'
import { arrangeAround, widthAround } from './around.ts'
import type { CardArrangement, ClusterLayout } from './arrangement.ts'
import type { Density } from './cardPlan.ts'
import { arrangeColumns } from './columns.ts'
import { widthOfColumns } from './columnWidths.ts'

export const USUAL: Density = { air: 4, hasDetails: true }
export const DENSEST: Density = { air: 1, hasDetails: false }
const DENSITIES: readonly Density[] = [
  ...[10, 8, 6, 5, 4, 3, 2, 1].map((air) => ({ air, hasDetails: true })),
  { air: 3, hasDetails: false },
]

const isAround = ({ nodes }: ClusterState): boolean => nodes.some(({ node }) => node.place === 'around')

export const arrange = (state: ClusterState, width: number, density: Density): CardArrangement =>
  isAround(state) ? arrangeAround(state.nodes, width, density) : arrangeColumns(state, width, density)

/** The width that a picture needs to stand beside another one. */
export const readableWidth = (state: ClusterState): number =>
  isAround(state) ? widthAround(state.nodes) : widthOfColumns(state)

/** The layout is higher than `room` if even the densest one needs that. */
export function layOut(state: ClusterState, width: number, room: number): ClusterLayout & { readonly height: number } {
  const density = DENSITIES.find((each) => arrange(state, width, each).height <= room) ?? DENSEST
  const { height, fullHeight, place } = arrange(state, width, density)
  const used = clamp(room, height, fullHeight)
  return { ...place(Math.max(room - used, 0) / 2, used), height: Math.max(room, used) }
}
