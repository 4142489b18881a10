// Finds the three moments that matter in the Connections lab: when the client reaches its goal, when a new producer gets
// its ID, and when send() stops blocking. The goal is the first metadata, or a connection to the leader if the scenario
// names one. For example, metadata arrives at 10.1 s after one setup timeout, and send() continues at the same time.

import type { VariantResult } from '../../../analysis/results/result.ts'
import { type EventIndex, fieldOf, NO_EVENT, type Trace, timeOf, wordAt } from '../../../base/core/trace/trace.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { BLOCKED, UNBLOCKED } from '../../../simulation/client/trace/events.ts'
import { findLeaderWaitEnd, firstEventOfKind, firstMetadataEvent } from '../../shared/client/results/headlineEvent.ts'
import { findProducerIdEvents } from '../../shared/client/results/producerId.ts'

/** Returns the result of a run. Its `headline` is the time at which the client reaches its goal, and `event` shows that. */
export function connectionResult(trace: Trace, scenario: Scenario): VariantResult {
  const goalEvent = findGoalEvent(trace, findLeaderName(scenario))
  const goalAt = goalEvent === NO_EVENT ? undefined : timeOf(trace, goalEvent)
  return { headline: goalAt, event: goalEvent, facts: [] }
}

/** Returns the name of the broker that the producer must connect to, or undefined if it waits for metadata. */
export function findLeaderName({ world: { workload, nodes } }: Scenario): string | undefined {
  if (workload.kind !== 'leader') return undefined
  return nodes[workload.node]?.name ?? ''
}

/** Returns the event at which the client reaches its goal, or `NO_EVENT`. With a leader, a failed first attempt counts too. */
export function findGoalEvent(trace: Trace, leaderName: string | undefined): EventIndex {
  return leaderName === undefined ? firstMetadataEvent(trace) : findLeaderWaitEnd(trace, leaderName)
}

/** Returns the number of events up to and including `lastEvent`. For `NO_EVENT`, that is the whole trace. */
export function countEventsThrough(trace: Trace, lastEvent: EventIndex): number {
  return lastEvent === NO_EVENT ? trace.eventCount : lastEvent + 1
}

/** A producer ID is late if it arrives this long after the metadata. */
const LATE_ID_MS = 1000

export type ProducerIdOutcome = {
  /** When the producer gets its ID. Undefined if it never does. */
  readonly at: number | undefined
  /** The event at which it gets the ID, or else its last step toward that. */
  readonly event: EventIndex
  /** The producer has metadata, but the ID is missing or comes clearly later. */
  readonly isLate: boolean
}

/** Returns when a new producer gets its ID, or undefined if it does not request one. */
export function producerIdOutcomeOf(trace: Trace, metadataAt: number | undefined): ProducerIdOutcome | undefined {
  const { steps: stepEvents, received: receivedEvent } = findProducerIdEvents(trace)
  if (stepEvents.length === 0) return undefined
  const hasMetadata = metadataAt !== undefined
  if (receivedEvent === NO_EVENT)
    return { at: undefined, event: stepEvents[stepEvents.length - 1], isLate: hasMetadata }

  const receivedAt = timeOf(trace, receivedEvent)
  return { at: receivedAt, event: receivedEvent, isLate: hasMetadata && receivedAt - metadataAt >= LATE_ID_MS }
}

export type SendOutcome = {
  readonly state: 'continued' | 'failed' | 'blocked'
  /** How long send() has waited, in ms. */
  readonly waited: number
  /** The event that ends the wait, or the one that starts it if send() is still blocked. */
  readonly event: EventIndex
}

/** Returns how the wait of send() for metadata ends, or undefined if no call blocks. */
export function sendOutcomeOf(trace: Trace): SendOutcome | undefined {
  const startEvent = firstEventOfKind(trace, BLOCKED)
  if (startEvent === NO_EVENT) return undefined
  const endEvent = firstEventOfKind(trace, UNBLOCKED)
  if (endEvent === NO_EVENT)
    return { state: 'blocked', waited: trace.until - timeOf(trace, startEvent), event: startEvent }

  const getsMetadata = wordAt(trace, endEvent, 'outcome') === 'metadata'
  return { state: getsMetadata ? 'continued' : 'failed', waited: fieldOf(trace, endEvent, 'waited'), event: endEvent }
}
