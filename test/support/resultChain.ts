// The events that lead to a variant's result. Pictures draw these first.

import { measuresBySeverity } from '../../src/analysis/results/measures.ts'
import { type Run, waitsIn } from '../../src/analysis/results/run.ts'
import { listExplainedMeasures } from '../../src/analysis/results/table.ts'
import { collectCauseEvents, findKeyEvent } from '../../src/analysis/results/view.ts'
import { partsOf } from '../../src/analysis/results/waits/wait.ts'
import { lengthOf } from '../../src/base/core/range.ts'
import { armedByOf, causeOf, type EventIndex, type Trace } from '../../src/base/core/trace/trace.ts'
import { labOf } from '../../src/base/scenario/labs.ts'

/** A wait with more parts repeats itself. */
const MAX_PARTS = 12

/** The events of Why's chain for the main result, those that end the parts of its wait, and those that start their timers. */
export function resultChainOf(run: Run, variant: number): ReadonlySet<number> {
  const trace = run.traces[variant]
  // A count of 0 has no event. Another measure then shows what happens instead.
  const [main] = listExplainedMeasures(run, variant)
  const id = [main, ...measuresBySeverity(run, [variant])].find((each) => findKeyEvent(run, variant, each) > 0) ?? main
  const events = [findKeyEvent(run, variant, id), run.readings[variant][id]?.event ?? -1].filter(
    (event) => event >= 0 && event < trace.eventCount,
  )
  const parts = partsOf(waitsIn(run, variant), id)
    .toSorted((a, b) => lengthOf(b) - lengthOf(a))
    .slice(0, MAX_PARTS)
  const eventIndexes = [
    ...events.flatMap((event) => [...collectCauseEvents(run, { variant, event }).events]),
    ...parts.map(({ event }) => event),
  ].filter((event) => event >= 0)
  const effects =
    labOf(run.scenario).measures[id].unit === 'count'
      ? events.flatMap((event, n) => effectsOf(trace, event, events[0] === events[1] && n === 0 ? ROUND_TRIP : 1))
      : []
  return new Set(
    [...effects, ...eventIndexes, ...eventIndexes.map((event) => armedByOf(trace, event))].filter((event) => event > 0),
  )
}

/** The requests, their arrival and their responses. */
const ROUND_TRIP = 3
const MAX_EVENTS_AHEAD = 200

/** What a counted event sets off, such as the votes after a timeout. */
function effectsOf(trace: Trace, event: EventIndex, depth: number): number[] {
  const steps = new Map([[event, 0]])
  for (let eventIndex = event + 1; eventIndex < Math.min(trace.eventCount, event + MAX_EVENTS_AHEAD); eventIndex++) {
    const before = steps.get(causeOf(trace, eventIndex)) ?? Infinity
    if (before < depth) steps.set(eventIndex, before + 1)
  }
  return [...steps.keys()]
}
