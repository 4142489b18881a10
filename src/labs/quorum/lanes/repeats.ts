// The lane of each BeginQuorumEpoch that a healthy leader sends again.

import { finishTracks, Labels, TrackColumns } from '../../../base/core/lanes/columns.ts'
import { detailed } from '../../../base/core/lanes/label.ts'
import type { Lane } from '../../../base/core/lanes/lane.ts'
import { type Trace, timeOfRow } from '../../../base/core/trace/trace.ts'
import { healthyTicksOf, isRepeat } from '../results/repeats.ts'

/** Empty unless the run has the measure `repeats`. */
export function repeatLanesOf(trace: Trace): Lane[] {
  const ticks = healthyTicksOf(trace)
  const labels = new Labels()
  const dots = new TrackColumns('dot', labels)
  for (const row of ticks) {
    const at = timeOfRow(trace, row)
    if (isRepeat(trace, row)) dots.push(at, at, 'failed', detailed('no Fetch', 'sent again'), row)
  }
  const tracks = finishTracks([dots], trace.until)
  const about = {
    id: 'repeats',
    name: 'Sent again',
    about: 'BeginQuorumEpoch',
    role: 'detail',
    measures: ['repeats'],
  } as const
  return ticks.length > 0 ? [{ ...about, labels: labels.all, tracks }] : []
}
