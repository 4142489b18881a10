// What the edge of a fault can snap to: what happens in the run, the ends of other faults, and the ends of the run itself.

import { firstRowFrom, type Trace, timeOfRow } from '../../core/trace/trace.ts'
import { labOf } from '../../labs/lab.ts'
import type { Scenario } from '../../scenario/scenario.ts'
import type { FindSnapTargets, SnapTarget } from '../../timeline/axis/snap.ts'
import type { Run } from '../state/state.ts'

/** Of a crowd of rows only so many are looked at. */
const MAX_SCANNED_ROWS = 2000

function rowsNear(trace: Trace, from: number, to: number): SnapTarget[] {
  const first = firstRowFrom(trace, from)
  const found: SnapTarget[] = []
  for (let row = first; row < Math.min(trace.rows, first + MAX_SCANNED_ROWS) && timeOfRow(trace, row) <= to; row++) {
    const text = labOf(trace).events.snapText(trace, row)
    if (text !== undefined) found.push({ at: timeOfRow(trace, row), text })
  }
  return found
}

/** The ends of the run and of its faults but one. */
function endsOf({ world, until }: Scenario, besides: number | undefined): SnapTarget[] {
  const ends = world.faults.flatMap((fault, index) => {
    if (index === besides) return []
    const text = (what: string) => `${world.nodes[fault.node]?.name ?? 'a broker'}: ${fault.kind} ${what}`
    const start = { at: fault.at, text: text('begins') }
    return fault.until === undefined ? [start] : [start, { at: fault.until, text: text('ends') }]
  })
  return [{ at: 0, text: 'the start of the run' }, { at: until, text: 'the end of the run' }, ...ends]
}

/** What a run holds near an instant. It stays that run's, whatever the question becomes while an edge is dragged. */
export function snapTargetsOf(run: Run, question: Scenario, besides: number | undefined): FindSnapTargets {
  const ends = endsOf(question, besides)
  const traces = run.answers.map(({ trace }) => trace)
  return (from, to) => [
    ...ends.filter(({ at }) => at >= from && at <= to),
    ...traces.flatMap((trace) => rowsNear(trace, from, to)),
  ]
}
