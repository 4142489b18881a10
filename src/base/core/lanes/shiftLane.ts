// Moves a lane along the time axis, so that runs whose faults start at different times can share one axis.

import type { Range } from '../range.ts'
import type { Lane, Race, TimerMarks } from './lane.ts'

/** The lane of a result or a timer, `ms` earlier. Its marks still select the same events. */
export function laneEarlier(lane: Lane, ms: number): Lane {
  if (ms === 0) return lane
  const { tracks, timer, result } = lane
  const earlier = (at: number): number => at - ms
  return {
    ...lane,
    tracks: tracks.map((track) => ({ ...track, from: track.from.map(earlier), to: track.to.map(earlier) })),
    ...(timer && { timer: timerEarlier(timer, ms) }),
    ...(result && { result: { ...result, dividers: result.dividers?.map(earlier) ?? [] } }),
  }
}

function timerEarlier({ periods, resets, race, ...timer }: TimerMarks, ms: number): TimerMarks {
  const earlier = <Item extends Range>(item: Item): Item => ({ ...item, from: item.from - ms, to: item.to - ms })
  const raceEarlier = (each: Race): Race => ({
    ...earlier(each),
    steps: each.steps.map(earlier),
    repeats: each.repeats && { ...earlier(each.repeats), requests: each.repeats.requests.map(raceEarlier) },
  })
  return {
    ...timer,
    periods: periods.map((period) => ({
      ...period,
      armedAt: period.armedAt - ms,
      deadline: period.deadline - ms,
      endedAt: period.endedAt - ms,
      losses: period.losses?.map((at) => at - ms),
    })),
    resets: resets.map(earlier),
    race: race && raceEarlier(race),
  }
}
