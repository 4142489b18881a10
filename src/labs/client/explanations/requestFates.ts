// Finds out why a request got no timely response: it was lost, or a broker did not read or answer it.

import { groupBy } from '../../../base/core/groupBy.ts'
import { memoize } from '../../../base/core/memoize.ts'
import {
  type EventIndex,
  eventsOfKind,
  fieldOf,
  hasKind,
  subjectOf,
  type Trace,
  wordAt,
} from '../../../base/core/trace/trace.ts'
import { LOST, REACHED, RECEIVE } from '../../../simulation/client/trace/events.ts'
import { followsIdleDrop } from '../../shared/client/results/idleDrop.ts'

/** `frozen`: the broker's kernel has the request, and the broker does not read it. `mute`: the broker reads it and never answers. */
export type RequestFate = 'lost' | 'idle drop' | 'frozen' | 'mute'

const requestKeyOf = (trace: Trace, event: EventIndex): string =>
  `${subjectOf(trace, event)} ${fieldOf(trace, event, 'correlation')}`

const mishapsByRequest = memoize((trace: Trace) => {
  const events = eventsOfKind(trace, LOST, REACHED)
  const mishaps = events.filter((event) => hasKind(trace, event, LOST) || wordAt(trace, event, 'fate') !== 'answers')
  return groupBy(mishaps, (event) => requestKeyOf(trace, event))
})

const responsesByRequest = memoize((trace: Trace) =>
  groupBy(eventsOfKind(trace, RECEIVE), (event) => requestKeyOf(trace, event)),
)

/** Returns the last thing that went wrong with the request of a SEND event. Undefined if it was at most slow. */
export function requestFateOf(trace: Trace, sendEvent: EventIndex): RequestFate | undefined {
  const mishaps = mishapsByRequest(trace)
  if (mishaps.size === 0) return undefined
  const event = mishaps.get(requestKeyOf(trace, sendEvent))?.at(-1)
  if (event === undefined) return undefined
  if (hasKind(trace, event, LOST)) return followsIdleDrop(trace, event) ? 'idle drop' : 'lost'
  return wordAt(trace, event, 'fate') === 'waits' ? 'frozen' : 'mute'
}

/** Returns the event at which the response to the request of a SEND event arrives, if it does. */
export const responseEventOf = (trace: Trace, sendEvent: EventIndex): EventIndex | undefined =>
  responsesByRequest(trace).get(requestKeyOf(trace, sendEvent))?.[0]
