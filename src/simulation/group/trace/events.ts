// The event kinds of a consumer group run. Fields hold durations instead of instants, because steady time is skipped.
// The subject of FAULT and HEALED is the consumer, or the coordinator if it moves.

import { defineKindsFrom } from '../../../base/core/trace/eventKinds.ts'
import { type EventIndex, kindOf, type Trace, wordAt } from '../../../base/core/trace/trace.ts'

export const COORDINATOR_SUBJECT = 1
/** The subject of the consumer at index i is this plus i. */
export const FIRST_CONSUMER_SUBJECT = 2

/**
 * `processing`: in a long batch. `waiting`: a member reads none of its partitions during a rebalance. `joining`: a
 * new or removed consumer has no assignment yet. A consumer is `down` until its first ACTIVITY event.
 */
export type ConsumerActivity = 'polling' | 'processing' | 'committing' | 'joining' | 'waiting' | 'paused' | 'down'
export type GroupState = 'Empty' | 'PreparingRebalance' | 'CompletingRebalance' | 'Reconciling' | 'Stable' | 'Loading'

const kind = defineKindsFrom(256)

// Written by a consumer, which is the subject. Extra fields are partitions in ascending order.
export const ACTIVITY = kind('ACTIVITY', { activity: 'word' }, undefined, 'quiet')
/** All partitions that it reads from now on. Written when the set changes. */
export const READING = kind('READING', {}, 'count')
/** The calls of the rebalance listener, with their arguments. */
export const ASSIGNED = kind('ASSIGNED', { generation: 'count' }, 'count')
export const REVOKED = kind('REVOKED', {}, 'count')
export const LOST = kind('LOST', {}, 'count')
/** An ordinary batch of at least 1 s starts. A routine event. */
export const BATCH = kind('BATCH', { records: 'count', takes: 'ms' }, undefined, 'quiet')
/** A batch starts that a fault slows down, or that outlasts the poll timer. That timer starts here. */
export const LONG_BATCH = kind('LONG_BATCH', { records: 'count', takes: 'ms' })
/** The cause is its LONG_BATCH event. */
export const BATCH_DONE = kind('BATCH_DONE', { records: 'count' })
/** The consumer ends its membership. `since` is the time since the poll timer restarted. */
export const POLL_TIMEOUT = kind('POLL_TIMEOUT', { since: 'ms' })
/** `sync` is 1 if commitSync() throws, and 0 for an auto-commit. */
export const COMMIT_FAILED = kind('COMMIT_FAILED', { error: 'word', sync: 'count' })
/** A poll returns records for the second time. The cause is the ASSIGNED event, or the end of a pause or batch. */
export const REPEATED = kind('REPEATED', { records: 'count' }, 'count')
export const CLOSED = kind('CLOSED', {})
/** It sends a request to join, sync, leave or acknowledge. Periodic heartbeats have no event, and a commit only if a rebalance waits for it. */
export const REQUEST = kind('REQUEST', { api: 'word' })
/** It handles a response to a join or sync, or a heartbeat response with a new error or assignment. */
export const RESPONSE = kind('RESPONSE', { api: 'word', error: 'word' })

// Written by the coordinator. The subject is the consumer concerned.
/** A request restarts the session timer, or suspends it if `timeout` is Infinity. A routine event. */
export const SESSION = kind('SESSION', { api: 'word', timeout: 'ms' }, undefined, 'quiet')
/** The rule is NEW_MEMBER or STATIC_RETURN. */
export const ADDED = kind('ADDED', {})
/** `since` is the time since the session timer last restarted, which a commit does without a SESSION event. */
export const REMOVED = kind('REMOVED', { since: 'ms' })

// The subject is the coordinator.
export const STATE = kind('STATE', { state: 'word', generation: 'count', members: 'count' })
/** The consumer protocol has a new target assignment. `moved` partitions change their owner. */
export const TARGET = kind('TARGET', { epoch: 'count', moved: 'count' })
/** The group stays as it is for this long, and its polls, heartbeats and commits are not simulated. */
export const SKIPPED = kind('SKIPPED', { length: 'ms' })

// Traces store the numbers of kinds, so new ones come last.
/** A consumer ends its own session. `since` is the time since its last successful heartbeat. */
export const SESSION_LOST = kind('SESSION_LOST', { since: 'ms' })
/** The group reads on after a record that this consumer had committed, but did not finish. */
export const RECORD_SKIPPED = kind('RECORD_SKIPPED', { partition: 'count' })
/** The consumer's connection to its leaders works again, some time after the end of a cut link, which is the cause. */
export const FETCHES_AGAIN = kind('FETCHES_AGAIN', {})

/** `Trace.totals`, in records. The lag has grown by `lagGained` in the `gainedIn` ms since the last fault or the start. */
export type GroupTotals = {
  readonly received: number
  readonly lag: number
  readonly lagGained: number
  readonly gainedIn: number
}

/** Stands for the offset of a partition whose reader keeps up. */
export const UP_TO_DATE = Infinity

/** `Trace.series`. Each list has pairs or triples of numbers. */
export type GroupSeries = {
  /** An instant in ms and the lag then, in records. */
  readonly lag: number[]
  /** A REPEATED event, and the time in ms of the last commit of its first partition. */
  readonly commits: number[]
  /** An instant in ms, a partition, and its processed offset from then on. Empty in a trial. */
  readonly progress: number[]
}

/** For a STATE or TARGET event. */
export const startsRebalance = (trace: Trace, event: EventIndex): boolean =>
  kindOf(trace, event) === TARGET || wordAt(trace, event, 'state') === 'PreparingRebalance'
