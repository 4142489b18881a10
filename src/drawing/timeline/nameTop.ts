import type { Lane } from '../../base/core/lanes/lane.ts'
import { NAME_LINE_HEIGHT } from './laneNames.ts'
import { SPACINGS } from './laneRows.ts'
import type { LaneBox } from './layout.ts'

/** The top of a name beside its lane, in pixels. Its first line is level with the first row. That of a timer is centered. */
export function nameTop({ top, height, states, race }: LaneBox, scale: number, { kind, about }: Lane): number {
  const line = NAME_LINE_HEIGHT * scale
  if (kind && about) return top + (height - (race?.hasName ? race.height : 0)) / 2 - line
  return states.top + (Math.min(states.height, kind ? Infinity : SPACINGS[0].span * scale) - line) / 2
}

/** The name beside the request that a timer waits for, and its top in pixels. Undefined if there is no room for it. */
export function raceNameOf({ timer }: Lane, { race, isNameAbove }: LaneBox): { text: string; top: number } | undefined {
  if (!timer?.racesWith || !race?.hasName || isNameAbove) return undefined
  return { text: `waits for a ${timer.racesWith.request}`, top: race.top }
}
