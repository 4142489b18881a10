// The lane that shows which parts of a long run are not simulated.

import { Labels, TrackColumns } from '../../../base/core/lanes/columns.ts'
import { detailed } from '../../../base/core/lanes/label.ts'
import type { Lane } from '../../../base/core/lanes/lane.ts'
import { fieldOf, type Trace, timeOfRow } from '../../../base/core/trace/trace.ts'

/** One span for each SKIPPED row in `rows`. */
export function skipLane(trace: Trace, rows: readonly number[]): Lane {
  const labels = new Labels()
  const spans = new TrackColumns('span', labels)
  for (const row of rows) {
    const at = timeOfRow(trace, row)
    spans.push(at, at + fieldOf(trace, row, 'length'), 'plain', detailed('skipped', 'nothing changes'), row)
  }
  return { id: 'skipped', name: 'Skipped time', about: '', labels: labels.all, tracks: [spans.finish(trace.until)] }
}
