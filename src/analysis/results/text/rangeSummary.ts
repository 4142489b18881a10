// Summarizes a time range of a run, such as `5 events · 2 SYNs lost`.

import type { Range } from '../../../base/core/range.ts'
import { formatCount } from '../../../base/core/text/grammar.ts'
import type { Trace } from '../../../base/core/trace/trace.ts'
import type { LabEvents } from '../labModel.ts'
import { countBefore, notableEvents } from '../story/notableEvents.ts'

/** The maximum number of event kinds in a summary. */
const MAX_KINDS = 3

/** Counts the events in a range, including both ends: the total and the most important kinds. */
export function summarizeRange({ notable = [], notableOf }: LabEvents, trace: Trace, { from, to }: Range): string {
  const events = notableEvents(trace)
  const first = countBefore(trace, events, from)
  const end = countBefore(trace, events, to + 1)
  if (first === end) return 'no events'

  const counts = new Map<string, number>()
  for (let i = first; i < end; i++) {
    const what = notableOf?.(trace, events[i])
    if (what !== undefined) counts.set(what, (counts.get(what) ?? 0) + 1)
  }
  const parts = notable.flatMap(([one, many]) => {
    const count = counts.get(one)
    return count === undefined ? [] : [formatCount(count, one, many)]
  })
  return [formatCount(end - first, 'event', 'events'), ...parts.slice(0, MAX_KINDS)].join(' · ')
}
