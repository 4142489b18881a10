import type { Lane } from '../../base/core/lanes/lane.ts'
import { NAME_LINE_HEIGHT } from './laneNames.ts'
import { SPACINGS } from './laneRows.ts'
import type { LaneBox } from './layout.ts'

/** The top of a name beside its lane, in pixels. Its first line is level with the first row. That of a timer is centered. */
export function nameTop({ top, height, states }: LaneBox, scale: number, { kind, about }: Lane): number {
  const line = NAME_LINE_HEIGHT * scale
  if (kind && about) return top + height / 2 - line
  return states.top + (Math.min(states.height, kind ? Infinity : SPACINGS[0].span * scale) - line) / 2
}
