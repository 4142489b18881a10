// The BeginQuorumEpoch requests that a healthy leader repeats, because it takes a waiting voter for a silent one.

import { FAULT } from '../../../base/core/trace/eventKinds.ts'
import { eventsOfKind, firstEventFrom, restFieldsOf, type Trace, timeOf } from '../../../base/core/trace/trace.ts'
import { HAPPENED, TICK } from '../../../simulation/quorum/trace/events.ts'
import { isSent } from '../trace/queries.ts'
import { fetchTimeouts } from './elections.ts'

/** The expiries of the leader's timer. Empty if anything fails, or if the release repeats the request in any case. */
export function healthyTicksOf(trace: Trace): readonly number[] {
  const ticks = eventsOfKind(trace, TICK).filter((event) => timeOf(trace, event) > 0)
  const isHealthy = eventsOfKind(trace, FAULT, HAPPENED).length === 0 && fetchTimeouts(trace).length === 0
  return isHealthy && ticks.some((event) => restFieldsOf(trace, event).length === 0) ? ticks : []
}

/** A voter that has a request in flight gets no further one. */
export function isRepeat(trace: Trace, tick: number): boolean {
  const at = timeOf(trace, tick)
  for (let event = firstEventFrom(trace, at); event < trace.eventCount && timeOf(trace, event) === at; event++)
    if (isSent(trace, event, 'BeginQuorumEpoch')) return true
  return false
}
