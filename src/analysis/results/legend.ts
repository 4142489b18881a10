import { type LaneGroup, tones } from '../../base/core/lanes/lane.ts'
import type { LabModel } from './labModel.ts'

/** The lab's colors that occur in the visible lanes. */
export function legendOf({ legend }: LabModel, shown: readonly LaneGroup[]): LabModel['legend'] {
  const tracks = shown.flatMap(({ lanes }) => lanes.flatMap((lane) => lane.tracks))
  return legend.filter(([tone]) => tracks.some((track) => track.tone.includes(tones.indexOf(tone))))
}
