// Chooses the events that a client's sequence diagram describes in a note: the faults, the end of each connection, and how
// the application's calls end.

import type { SequenceNote } from '../../../analysis/results/sequence.ts'
import { groupBy } from '../../../base/core/groupBy.ts'
import { FAULT, HEALED, LIMIT } from '../../../base/core/trace/eventKinds.ts'
import {
  type EventIndex,
  eventsOfKind,
  hasKind,
  hasRule,
  kindOf,
  NO_EVENT,
  subjectAt,
  subjectOf,
  type Trace,
  timeOf,
  wordAt,
} from '../../../base/core/trace/trace.ts'
import type { ClientWorld } from '../../../simulation/client/input/world.ts'
import { ATTEMPT } from '../../../simulation/client/trace/callEvents.ts'
import * as kind from '../../../simulation/client/trace/events.ts'
import * as producerKind from '../../../simulation/client/trace/producerEvents.ts'
import { CONNECT_CALLER } from '../../../simulation/client/trace/rules.ts'
import { endOf } from '../../shared/client/results/connectionAttempts.ts'
import { connectionsOf } from '../../shared/client/results/connectionHistory.ts'
import { findProducerIdEvents, requestsProducerId } from '../../shared/client/results/producerId.ts'
import { recordIndexOf, recordOutcomeOf } from '../../shared/client/results/recordIndex.ts'

/** With more calls than this, only those that fail get a note. */
const MAX_NOTED_SUCCESSES = 4

export function listNotes(trace: Trace, world: ClientWorld): SequenceNote[] {
  const events = new Set([
    ...eventsOfKind(trace, FAULT, HEALED, LIMIT),
    ...(world.producer ? listProducerEvents(trace) : listCallerEvents(trace, world)),
    findProducerIdEvents(trace).received,
    ...listConnectionEvents(trace),
  ])
  events.delete(NO_EVENT)
  // The caller, the connections and the partitions are parts of the client.
  const client = trace.subjects.findIndex((subject) => subject.kind === 'client')
  return [...events].map((event) => ({
    event,
    over: subjectAt(trace, event).kind === 'broker' ? subjectOf(trace, event) : client,
  }))
}

/** Returns the events that end a connection, and the request timeouts that leave it open. */
function listConnectionEvents(trace: Trace): EventIndex[] {
  const events: EventIndex[] = []
  for (let event = 0; event < trace.eventCount; event++) {
    if (subjectAt(trace, event).kind !== 'connection') continue
    const eventKind = kindOf(trace, event)
    if (eventKind === kind.EXPIRED || endOf(trace, event, eventKind)) events.push(event)
  }
  return events
}

/** Returns the events of a client that sends no records: its calls, their outcomes, and what they have waited for. */
function listCallerEvents(trace: Trace, world: ClientWorld): EventIndex[] {
  const events = [...eventsOfKind(trace, kind.CALL, kind.UNBLOCKED), ...listLateMetadata(trace)]
  // The steps to a producer ID would only repeat their messages.
  if (!requestsProducerId(trace)) events.push(...listRequestOutcomes(trace), ...listAwaitedConnections(trace, world))
  return events.sort((a, b) => a - b)
}

/** Returns the first metadata after each send() that has given up waiting for it. */
function listLateMetadata(trace: Trace): EventIndex[] {
  const events: EventIndex[] = []
  let hasGivenUp = false
  for (const event of eventsOfKind(trace, kind.UNBLOCKED, kind.METADATA)) {
    const what = wordAt(trace, event, 'what')
    if (what === 'send()' && !['response', 'metadata'].includes(wordAt(trace, event, 'outcome'))) hasGivenUp = true
    if (what !== 'updated' || !hasGivenUp) continue
    events.push(event)
    hasGivenUp = false
  }
  return events
}

/** Returns how the caller's own requests end. Those of a call with several attempts are left out. */
function listRequestOutcomes(trace: Trace): EventIndex[] {
  const firstAttempt = eventsOfKind(trace, ATTEMPT).find((event) => wordAt(trace, event, 'what') !== 'metadata')
  return eventsOfKind(trace, kind.COMPLETED).filter((event) => event < (firstAttempt ?? Infinity))
}

/** Returns the events at which a node is ready that the caller has asked for. It waits for one node at a time. */
function listAwaitedConnections(trace: Trace, world: ClientWorld): EventIndex[] {
  // A call of an API waits for its result, and not for a node.
  const firstApiCall = eventsOfKind(trace, kind.BLOCKED).find((event) => wordAt(trace, event, 'what') !== 'send()')
  const states = connectionsOf(trace, world).flatMap((connection) => connection?.states ?? [])
  const events: EventIndex[] = []
  let awaitedConnection: number | undefined
  for (const { name, stage, event } of states.sort((a, b) => a.event - b.event)) {
    if (!hasKind(trace, event, kind.STATE)) continue
    const isAskedFor = name === 'CONNECTING' && hasRule(trace, event, CONNECT_CALLER)
    if (isAskedFor && event < (firstApiCall ?? Infinity)) awaitedConnection ??= subjectOf(trace, event)
    if (stage !== 'ready' || subjectOf(trace, event) !== awaitedConnection) continue
    events.push(event)
    awaitedConnection = undefined
  }
  return events
}

/** Returns how a producer's calls end, its failed batches, and the duplicates that a broker ignores. */
function listProducerEvents(trace: Trace): EventIndex[] {
  const failedBatches = eventsOfKind(trace, producerKind.BATCH).filter((event) =>
    ['FAILED', 'ABORTED'].includes(wordAt(trace, event, 'to')),
  )
  return [
    ...listCallOutcomes(trace),
    ...failedBatches,
    ...eventsOfKind(trace, producerKind.FORCE, producerKind.KNOWN_AGAIN),
  ]
}

/** Returns the events that end a producer's calls. Records that share their fate, as in one batch, count as one call. */
function listCallOutcomes(trace: Trace): EventIndex[] {
  const { called, ended, batch } = recordIndexOf(trace)
  const recordsByFate = groupBy([...called.keys()], (record) => {
    if (batch[record] >= 0) return batch[record]
    const endedAt = ended[record] === NO_EVENT ? Infinity : timeOf(trace, ended[record])
    return `${timeOf(trace, called[record])} ${endedAt} ${recordOutcomeOf(trace, record)}`
  })
  const otherCalls = eventsOfKind(trace, producerKind.ASKED).filter((event) => wordAt(trace, event, 'what') !== 'send')
  const hasFewCalls = recordsByFate.size + otherCalls.length <= MAX_NOTED_SUCCESSES

  const outcomes = [
    ...[...recordsByFate.values()].map(([record]) => ended[record]).filter((event) => event !== NO_EVENT),
    ...eventsOfKind(trace, producerKind.PARTITIONS),
  ]
  const failures = outcomes.filter((event) => wordAt(trace, event, 'outcome') !== 'ok')
  if (!hasFewCalls) return failures
  // The success of a batch would only repeat its response.
  const ofApplication = outcomes.filter((event) => subjectAt(trace, event).kind !== 'partition')
  return [...failures, ...ofApplication, ...eventsOfKind(trace, producerKind.FLUSHED, producerKind.CLOSED)]
}
