// Reserves the lane in which the page shows a variant's other runs. Those arrive after the picture, so the lane itself is
// always empty, and a layer fills it (drawing/timeline/otherRuns). An image has no such layer, and so does not get the lane.

import type { Lane } from '../../../base/core/lanes/lane.ts'
import { memoize } from '../../../base/core/memoize.ts'
import type { TimelineLanes } from './timelineLanes.ts'

const lane: Lane = { id: 'other runs', kind: 'runs', name: 'Other runs', about: '', labels: [], tracks: [] }

/** Returns the lanes with that one below each result. A lab that counts steps has no result lane, and gets none. */
export const withOtherRunsLanes = memoize(
  ({ groups, faults }: TimelineLanes): TimelineLanes => ({
    faults,
    groups: groups.map((group) => {
      const result = group.lanes.findIndex(({ kind }) => kind === 'result')
      if (result < 0) return group
      // The lane of a real run has a note that compares it with the result, so it stays next to that.
      const index = group.lanes[result + 1]?.note ? result + 2 : result + 1
      return { ...group, lanes: group.lanes.toSpliced(index, 0, lane) }
    }),
  }),
)
