// A lane with a dot for each event of one kind. Without such an event, it is only a detail.

import { rowsOfKind, type Trace, timeOfRow } from '../trace/trace.ts'
import { finishTracks, Labels, TrackColumns } from './columns.ts'
import type { LabelSource } from './label.ts'
import type { Lane, Tone } from './lane.ts'

export function dotsLane(
  trace: Trace,
  about: Pick<Lane, 'id' | 'name' | 'measures'>,
  kind: number,
  tone: Tone,
  labelOf: (row: number) => LabelSource,
): Lane {
  const labels = new Labels()
  const dots = new TrackColumns('dot', labels)
  for (const row of rowsOfKind(trace, kind))
    dots.push(timeOfRow(trace, row), timeOfRow(trace, row), tone, labelOf(row), row)
  return {
    ...about,
    about: '',
    ...(dots.length === 0 && { role: 'detail', placeholder: 'none' }),
    labels: labels.all,
    tracks: finishTracks([dots], trace.until),
  }
}
