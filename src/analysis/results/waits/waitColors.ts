// A lab draws the waits of its application in gray. Those that it has measured get the color of what ended them.

import { type Lane, type LaneGroup, type Track, tones } from '../../../base/core/lanes/lane.ts'
import { toneOfWait } from '../headline/resultTone.ts'
import { type Run, waitsIn } from '../run.ts'
import type { Wait } from './wait.ts'

/** Colors the lanes by node of a variant. */
export function withWaitColors(run: Run, variant: number, group: LaneGroup): LaneGroup {
  if (group.lanes.length === 0) return group
  const waits = waitsIn(run, variant).filter(({ isOfCount }) => !isOfCount)
  return { ...group, lanes: group.lanes.map((lane) => coloredLane(run, variant, lane, waits)) }
}

function coloredLane(run: Run, variant: number, lane: Lane, waits: readonly Wait[]): Lane {
  const colored = (track: Track): Track => ({
    ...track,
    tone: track.tone.map((tone, i) => {
      const wait = tones[tone] === 'pending' && waits.find(({ parts }) => parts.at(-1)?.to === track.to[i])
      return tones.indexOf((wait && toneOfWait(run, variant, wait)) || tones[tone])
    }),
  })
  return lane.role === 'summary'
    ? { ...lane, tracks: lane.tracks.map((track) => (track.mark === 'span' ? colored(track) : track)) }
    : lane
}
