// Finds out why a request got no timely response: it was lost, or a broker did not read or answer it.

import { groupBy } from '../../../base/core/groupBy.ts'
import { memoize } from '../../../base/core/memoize.ts'
import { fieldOf, hasKind, rowsOfKind, subjectOf, type Trace, wordAt } from '../../../base/core/trace/trace.ts'
import { LOST, REACHED, RECEIVE } from '../../../simulation/client/trace/events.ts'
import { followsIdleDrop } from '../../shared/client/results/idleDrop.ts'

/** `frozen`: the broker's kernel has the request, and the broker does not read it. `mute`: the broker reads it and never answers. */
export type RequestFate = 'lost' | 'idle drop' | 'frozen' | 'mute'

const requestKeyOf = (trace: Trace, row: number): string =>
  `${subjectOf(trace, row)} ${fieldOf(trace, row, 'correlation')}`

const mishapsByRequest = memoize((trace: Trace) => {
  const rows = rowsOfKind(trace, LOST, REACHED)
  const mishaps = rows.filter((row) => hasKind(trace, row, LOST) || wordAt(trace, row, 'fate') !== 'answers')
  return groupBy(mishaps, (row) => requestKeyOf(trace, row))
})

const responsesByRequest = memoize((trace: Trace) =>
  groupBy(rowsOfKind(trace, RECEIVE), (row) => requestKeyOf(trace, row)),
)

/** Returns the last thing that went wrong with the request of a SEND row. Undefined if it was at most slow. */
export function requestFateOf(trace: Trace, sendRow: number): RequestFate | undefined {
  const mishaps = mishapsByRequest(trace)
  if (mishaps.size === 0) return undefined
  const row = mishaps.get(requestKeyOf(trace, sendRow))?.at(-1)
  if (row === undefined) return undefined
  if (hasKind(trace, row, LOST)) return followsIdleDrop(trace, row) ? 'idle drop' : 'lost'
  return wordAt(trace, row, 'fate') === 'waits' ? 'frozen' : 'mute'
}

/** Returns the row at which the response to the request of a SEND row arrives, if it does. */
export const responseRowOf = (trace: Trace, sendRow: number): number | undefined =>
  responsesByRequest(trace).get(requestKeyOf(trace, sendRow))?.[0]
