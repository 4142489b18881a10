// The categories by which the client's event list can be filtered.

import * as callKind from '../../../../simulation/client/trace/callEvents.ts'
import * as kind from '../../../../simulation/client/trace/events.ts'
import * as producerKind from '../../../../simulation/client/trace/producerEvents.ts'

/** `events` omits polls and random draws, which make up most of a run and explain little. */
export const topics = [
  'events',
  'faults',
  'caller',
  'batches',
  'metadata',
  'connections',
  'requests',
  'poll loop',
  'random numbers',
  'everything',
] as const
type Topic = (typeof topics)[number]

const byKind = new Map<number, Topic>([
  [kind.RUN, 'faults'],
  [kind.FAULT, 'faults'],
  [kind.HEALED, 'faults'],
  [kind.LIMIT, 'faults'],
  [kind.CALL, 'caller'],
  [kind.BLOCKED, 'caller'],
  [kind.UNBLOCKED, 'caller'],
  [callKind.ATTEMPT, 'caller'],
  [callKind.ATTEMPTED, 'caller'],
  [kind.COMPLETED, 'caller'],
  [producerKind.ASKED, 'caller'],
  [producerKind.AWAITS, 'caller'],
  [producerKind.AWAITS_MEMORY, 'caller'],
  [producerKind.PARTITIONS, 'caller'],
  [producerKind.CALLBACK, 'caller'],
  [producerKind.THREW, 'caller'],
  [producerKind.FLUSHED, 'caller'],
  [producerKind.FORCE, 'caller'],
  [producerKind.CLOSED, 'caller'],
  [producerKind.APPEND, 'batches'],
  [producerKind.BATCH, 'batches'],
  [producerKind.HELD, 'batches'],
  [producerKind.FREED, 'batches'],
  [producerKind.APPENDED, 'batches'],
  [producerKind.KNOWN_AGAIN, 'batches'],
  [kind.POLL, 'poll loop'],
  [producerKind.AWAITS_PRODUCER_ID, 'requests'],
  [producerKind.SLEEP, 'requests'],
  [producerKind.PRODUCER_ID, 'requests'],
  [kind.THROWN, 'poll loop'],
  [kind.METADATA, 'metadata'],
  [kind.CHOSEN, 'metadata'],
  [kind.DRAW, 'random numbers'],
  [kind.SEND, 'requests'],
  [kind.QUEUED, 'requests'],
  [kind.REACHED, 'requests'],
  [kind.LOST, 'requests'],
  [kind.RECEIVE, 'requests'],
  [kind.EXPIRED, 'requests'],
])

export const topicOf = (kind: number): Topic => byKind.get(kind) ?? 'connections'
