// The events that lead to a variant's result. Pictures draw these first.

import { measuresBySeverity } from '../../src/analysis/results/measures.ts'
import { type Run, waitsIn } from '../../src/analysis/results/run.ts'
import { listExplainedMeasures } from '../../src/analysis/results/table.ts'
import { collectCauseEvents, findKeyEvent } from '../../src/analysis/results/view.ts'
import { partsOf } from '../../src/analysis/results/waits/wait.ts'
import { lengthOf } from '../../src/base/core/range.ts'
import { armedByOf, causeOf, type Trace } from '../../src/base/core/trace/trace.ts'
import { labOf } from '../../src/base/scenario/labs.ts'

/** A wait with more parts repeats itself. */
const MAX_PARTS = 12

/** The rows of Why's chain for the main result, those that end the parts of its wait, and those that start their timers. */
export function resultChainOf(run: Run, variant: number): ReadonlySet<number> {
  const trace = run.traces[variant]
  // A count of 0 has no event. Another measure then shows what happens instead.
  const [main] = listExplainedMeasures(run, variant)
  const id = [main, ...measuresBySeverity(run, [variant])].find((each) => findKeyEvent(run, variant, each) > 0) ?? main
  const events = [findKeyEvent(run, variant, id), run.readings[variant][id]?.row ?? -1].filter(
    (row) => row >= 0 && row < trace.rows,
  )
  const parts = partsOf(waitsIn(run, variant), id)
    .toSorted((a, b) => lengthOf(b) - lengthOf(a))
    .slice(0, MAX_PARTS)
  const rows = [
    ...events.flatMap((row) => [...collectCauseEvents(run, { variant, row }).rows]),
    ...parts.map(({ row }) => row),
  ].filter((row) => row >= 0)
  const effects =
    labOf(run.scenario).measures[id].unit === 'count'
      ? events.flatMap((row, n) => effectsOf(trace, row, events[0] === events[1] && n === 0 ? ROUND_TRIP : 1))
      : []
  return new Set([...effects, ...rows, ...rows.map((row) => armedByOf(trace, row))].filter((row) => row > 0))
}

/** The requests, their arrival and their responses. */
const ROUND_TRIP = 3
const MAX_ROWS_AHEAD = 200

/** What a counted event sets off, such as the votes after a timeout. */
function effectsOf(trace: Trace, event: number, depth: number): number[] {
  const steps = new Map([[event, 0]])
  for (let row = event + 1; row < Math.min(trace.rows, event + MAX_ROWS_AHEAD); row++) {
    const before = steps.get(causeOf(trace, row)) ?? Infinity
    if (before < depth) steps.set(row, before + 1)
  }
  return [...steps.keys()]
}
