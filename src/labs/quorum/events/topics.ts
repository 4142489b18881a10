// The filters of the event list.

import * as kind from '../../../simulation/quorum/trace/events.ts'

/** `events` omits waits and random draws, which are frequent and rarely useful. */
export const topics = [
  'events',
  'faults',
  'roles',
  'messages',
  'timers',
  'logs',
  'poll loop',
  'random numbers',
  'everything',
] as const
type Topic = (typeof topics)[number]

const byKind = new Map<number, Topic>([
  [kind.HAPPENED, 'faults'],
  [kind.ROLE, 'roles'],
  [kind.VOTES, 'roles'],
  [kind.SENT, 'messages'],
  [kind.ARRIVED, 'messages'],
  [kind.HANDLED, 'messages'],
  [kind.MISSED, 'messages'],
  [kind.IGNORED, 'messages'],
  [kind.QUEUED, 'messages'],
  [kind.DISCONNECTED, 'messages'],
  [kind.PARKED, 'messages'],
  [kind.UNPARKED, 'messages'],
  [kind.TICK, 'timers'],
  [kind.FETCH_TIMER, 'timers'],
  [kind.ELECTION_TIMER, 'timers'],
  [kind.BACKOFF, 'timers'],
  [kind.QUORUM_TIMER, 'timers'],
  [kind.REQUEST_TIMEOUT, 'timers'],
  [kind.NO_OP, 'logs'],
  [kind.LOG, 'logs'],
  [kind.HIGH_WATERMARK, 'logs'],
  [kind.WAIT, 'poll loop'],
  [kind.SPIN, 'poll loop'],
])

export const topicOf = (kind: number): Topic => byKind.get(kind) ?? 'faults'
