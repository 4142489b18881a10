import { type LaneGroup, tones } from '../core/lanes/lane.ts'
import { type Lab, labOf } from '../labs/lab.ts'
import type { Scenario } from '../scenario/scenario.ts'

/** The lab's colors that occur in the visible lanes. */
export function legendOf(scenario: Scenario, shown: readonly LaneGroup[]): Lab['legend'] {
  const tracks = shown.flatMap(({ lanes }) => lanes.flatMap((lane) => lane.tracks))
  return labOf(scenario).legend.filter(([tone]) => tracks.some((track) => track.tone.includes(tones.indexOf(tone))))
}
