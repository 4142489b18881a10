// Gives lanes of timers their headings, their indentation and the shaded span of the timer that bounds them.

import type { Lane } from '../../../base/core/lanes/lane.ts'
import { termOf } from '../../../base/core/timers.ts'

/** `lanes` are in the order of the outline. A timer that bounds some of them can also be among the lanes `above`. */
export function withOutlineMarks(lanes: readonly Lane[], above: readonly Lane[] = []): Lane[] {
  const laneOf = (among: readonly Lane[], id: string | undefined): Lane | undefined =>
    among.find(({ timer }) => id !== undefined && timer?.id === id)
  return lanes.map((lane, n) => {
    const { group, within: id } = lane.timer ?? {}
    const outer = laneOf([...above, ...lanes], id)
    const startsGroup = group !== lanes[n - 1]?.timer?.group
    // The indentation alone does not say which timer bounds a lane, if that timer is in `above`.
    const remote = laneOf(above, id)?.timer
    const within = outer?.timer && {
      term: termOf(outer.timer),
      spans: outer.timer.periods.map((_, i) => ({ from: outer.tracks[0].from[i], to: outer.tracks[0].to[i] })),
    }
    const note = startsGroup && remote ? `indented: runs within the ${termOf(remote)}` : undefined
    return { ...lane, outline: { heading: startsGroup ? group : undefined, note, within } }
  })
}
