// The event kinds specific to a quorum run. The subject is the node unless stated otherwise.

import { defineKindsFrom, defineRoutine } from '../../../base/core/trace/eventKinds.ts'

const kind = defineKindsFrom(128)

// The loop of a raft thread (KafkaRaftClient.poll).
/**
 * The thread waits for a message until `wakesAt`. The rule identifies the earliest deadline. Written only when that
 * rule changes.
 */
export const WAIT = kind('WAIT', { wakesAt: 'instant' }, undefined, 'quiet')

// Messages. `message` is the kind. `nth` is the sequence number among messages of that kind on the link.
/**
 * A message is sent. `epoch` is the request's epoch or the response's leader epoch (NONE for a top-level error).
 * `error` is NONE in a request. `arrivesAt` is NEVER if the message is lost in transit, and the rule gives the reason.
 * A retransmission that gets through is a second SENT event with the same `nth`, whose cause is the MISSED event.
 * The extra fields depend on the kind:
 * Fetch: offset, last epoch, high watermark
 * Fetch response: leader, record count, high watermark, then epoch and end offset if the logs diverge
 * Vote, PreVote: last offset, last epoch
 * Vote and PreVote responses: leader, granted (1 or 0)
 * EndQuorumEpoch: the successors
 * BeginQuorumEpoch and EndQuorumEpoch responses: leader
 */
export const SENT = kind(
  'SENT',
  { message: 'word', to: 'count', nth: 'count', epoch: 'count', error: 'word', arrivesAt: 'instant' },
  'count',
)
/** A message reaches the inbox. The cause is its SENT event. */
export const ARRIVED = kind('ARRIVED', { message: 'word', from: 'count', nth: 'count' })
/** The node handles a message that was queued during a pause. */
export const HANDLED = kind('HANDLED', { message: 'word', from: 'count', nth: 'count' })
/**
 * A message is lost in transit, or its receiver is not running or has restarted since the request. The subject is the
 * sender.
 */
export const MISSED = kind('MISSED', { message: 'word', to: 'count', nth: 'count' })
/** The node drops a response that it does not expect. */
export const IGNORED = kind('IGNORED', { message: 'word', from: 'count', nth: 'count' })
/** A request fails with BROKER_NOT_AVAILABLE, because its connection is reset, or closed after the request timeout. */
export const DISCONNECTED = kind('DISCONNECTED', { message: 'word', to: 'count', nth: 'count' })

// Roles, the log and votes.
/** A state transition. `leader` is NONE if it is unknown. */
export const ROLE = kind('ROLE', { from: 'word', to: 'word', epoch: 'count', leader: 'count' })
/** The log end offset and the epoch of the last record. */
export const LOG = kind('LOG', { end: 'count', epoch: 'count' })
/** `mark` is NONE if the current state has no high watermark. */
export const HIGH_WATERMARK = kind('HIGH_WATERMARK', { mark: 'count' })
/** A candidate's vote count. The extra fields are the ids of the granting voters, then of the rejecting voters. */
export const VOTES = kind('VOTES', { granted: 'count', rejected: 'count' }, 'count')

// Leader state.
/** A Fetch starts waiting at the leader. `nth` is its sequence number. `until` is when the wait expires. */
export const PARKED = kind('PARKED', { from: 'count', nth: 'count', until: 'instant' })
/** A waiting Fetch completes. The rule gives the reason. `armedBy` is its PARKED event. */
export const UNPARKED = kind('UNPARKED', { from: 'count', nth: 'count' })
/**
 * A BeginQuorumEpoch tick. The extra fields are the ids of the target voters. Only those with a free slot get a
 * request.
 */
export const TICK = kind('TICK', { deadline: 'instant' }, 'count')

// Timers. A deadline of NEVER means that the timer is stopped. An event triggered by a timer has the timer's event in
// `armedBy`.
/** `left` is the time that remained at the reset, or NONE if the timer was not running. */
export const FETCH_TIMER = kind('FETCH_TIMER', { deadline: 'instant', left: 'ms' })
export const ELECTION_TIMER = kind('ELECTION_TIMER', { deadline: 'instant' })
/** A candidate lost and backs off. */
export const BACKOFF = kind('BACKOFF', { deadline: 'instant' })
export const QUORUM_TIMER = kind('QUORUM_TIMER', { deadline: 'instant' })
/** A request got no response within controller.quorum.request.timeout.ms, which frees its slot. */
export const REQUEST_TIMEOUT = kind('REQUEST_TIMEOUT', { message: 'word', to: 'count', nth: 'count' })
/** The thread enters a busy loop: it polls repeatedly with a timeout of 0. */
export const SPIN = kind('SPIN', {})

/**
 * A node event: pause, resume, resign, append, shutdown, left, stop or start. `fault` is the index in the scenario, or
 * NONE in a recording.
 */
export const HAPPENED = kind('HAPPENED', { what: 'word', fault: 'count' })

/** A request waits in the network client, and the rule says for what. `nth` is the number that it gets if it is sent. */
export const QUEUED = kind('QUEUED', { message: 'word', to: 'count', nth: 'count' })

/** The active controller writes its periodic record, which is empty. */
export const NO_OP = kind('NO_OP', {})

defineRoutine(NO_OP, SENT, ARRIVED, HANDLED, PARKED, UNPARKED, LOG, HIGH_WATERMARK, TICK, FETCH_TIMER, QUORUM_TIMER)
