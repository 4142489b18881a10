// Draws a timer as a ring around its node. The ring runs down clockwise, and is red once the timer has expired.

import type { Palette } from '../svg/palette.ts'
import { path } from '../svg/shapes.ts'
import type { ClusterTimer } from './cluster.ts'
import { type ClusterShape, circlePath, type Disc } from './shapes.ts'

/** The room of a ring, in pixels. */
export const RING = 6
const THICKNESS = 4

const hasExpired = ({ deadline }: ClusterTimer, at: number): boolean => deadline <= at

/** The colors of a ring and of its label. */
export function timerColors(timer: ClusterTimer, at: number): { ring: keyof Palette; ink: keyof Palette } {
  if (hasExpired(timer, at)) return { ring: 'fail', ink: 'fail' }
  return timer.owner === 'kernel' ? { ring: 'kernel', ink: 'warn' } : { ring: 'config', ink: 'act' }
}

/** The first timer has the innermost ring. */
export function drawRings(timers: readonly ClusterTimer[], at: number, disc: Disc, palette: Palette): ClusterShape[] {
  return timers.flatMap((timer, n) => {
    const { node, armedAt, deadline, isPast } = timer
    const radius = disc.radius + (n + 1) * RING - THICKNESS / 2
    const ring = circlePath({ ...disc, radius })
    const look = {
      stroke: palette[timerColors(timer, at).ring],
      'stroke-width': isPast && deadline < at ? THICKNESS / 2 : THICKNESS,
    }
    const left = hasExpired(timer, at) ? 1 : Math.min((deadline - at) / (deadline - armedAt), 1)
    const length = 2 * Math.PI * radius
    return [
      path(`ring ${node} ${n} ground`, ring, { ...look, stroke: palette.line }),
      path(`ring ${node} ${n}`, ring, { ...look, 'stroke-dasharray': `0 ${(1 - left) * length} ${length} 0` }),
    ]
  })
}
