// What happens within a stretch of a run, in a few words: `5 events · 2 SYNs lost`.

import type { Range } from '../core/range.ts'
import { formatNumber } from '../core/text/number.ts'
import type { Trace } from '../core/trace/trace.ts'
import { labOf } from '../labs/lab.ts'
import { countBefore, notableRows } from './notableEvents.ts'

/** More than these would be no summary. */
const MAX_KINDS = 3

/** Of one run, from the first instant to the last, both counted in: how many events, and the most telling kinds of them. */
export function summarizeRange(trace: Trace, { from, to }: Range): string {
  const rows = notableRows(trace)
  const first = countBefore(trace, rows, from)
  const end = countBefore(trace, rows, to + 1)
  if (first === end) return 'no events'
  const { notable, notableOf } = labOf(trace).events
  const counts = new Map<string, number>()
  for (let i = first; i < end; i++) {
    const what = notableOf(trace, rows[i] as number)
    if (what !== undefined) counts.set(what, (counts.get(what) ?? 0) + 1)
  }
  const parts = notable.flatMap(([one, many]) => {
    const count = counts.get(one)
    return count === undefined ? [] : [countWithNoun(count, one, many)]
  })
  return [countWithNoun(end - first, 'event', 'events'), ...parts.slice(0, MAX_KINDS)].join(' · ')
}

const countWithNoun = (count: number, one: string, many: string): string =>
  `${formatNumber(count)} ${count === 1 ? one : many}`
