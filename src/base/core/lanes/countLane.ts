// A lane of numbered dots, for events that a measure counts.

import type { Range } from '../range.ts'
import { capitalize } from '../text/grammar.ts'
import { type Trace, timeOfRow } from '../trace/trace.ts'
import { finishTracks, Labels, TrackColumns } from './columns.ts'
import type { Lane } from './lane.ts'

/** `noun` is in the singular, and its plural is the id of the lane and of the measure. Without rows, it is a detail. */
export function countLane(trace: Trace, noun: 'election' | 'rebalance', rows: readonly number[]): Lane {
  const labels = new Labels()
  const dots = new TrackColumns('dot', labels, undefined, { refers: true })
  for (const [n, row] of rows.entries())
    dots.push(
      timeOfRow(trace, row),
      timeOfRow(trace, row),
      'changing',
      labels.add(() => String(n + 1)),
      row,
    )
  return {
    id: `${noun}s`,
    name: `${capitalize(noun)}s`,
    about: '',
    measures: [`${noun}s`],
    ...(rows.length === 0 && { role: 'detail' }),
    ...(rows.length === 0 && { placeholder: 'none' }),
    labels: labels.all,
    tracks: finishTracks([dots], trace.until),
  }
}

/** The range from the first of the rows to the last. Undefined if there is none. */
export function rangeOfRows(trace: Trace, rows: readonly number[]): Range | undefined {
  const times = rows.map((row) => timeOfRow(trace, row)).sort((a, b) => a - b)
  return times.length === 0 ? undefined : { from: times[0], to: times[times.length - 1] }
}
