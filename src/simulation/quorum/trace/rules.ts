// The rules specific to quorum events. They are numbered consecutively, like the kinds in events.ts.

import { defineRulesFrom } from '../../../base/core/trace/rules.ts'
import { ELECTION, FETCH, REQUEST, settingKeys } from '../input/settingKeys.ts'

const rule = defineRulesFrom(512)

const { electionBackoffMax: BACKOFF, retryBackoff: RETRY, appendLinger: LINGER } = settingKeys

// The deadline that limits a Raft thread's wait.
export const WAIT_FETCH_TIMER = rule('wait-fetch-timer', 'setting', FETCH)
export const WAIT_UPDATE_VOTER = rule('wait-update-voter', 'setting', FETCH)
export const WAIT_ELECTION = rule('wait-election-timer', 'setting', ELECTION)
export const WAIT_CANDIDATE_BACKOFF = rule('wait-candidate-backoff', 'setting', BACKOFF)
export const WAIT_REQUEST = rule('wait-quorum-request', 'setting', REQUEST)
export const WAIT_RETRY_BACKOFF = rule('wait-quorum-retry', 'setting', RETRY)
export const WAIT_TICK = rule('wait-tick', 'setting', FETCH)
export const WAIT_CHECK_QUORUM = rule('wait-check-quorum', 'setting', FETCH)
export const WAIT_LINGER_APPEND = rule('wait-append-linger', 'setting', LINGER)
export const WAIT_SHUTDOWN = rule('wait-shutdown', 'client')
export const WAIT_MESSAGE = rule('wait-message', 'client')
export const WAIT_ZERO = rule('wait-quorum-spin', 'client')

// Why a message was sent.
export const FETCH_SENT = rule('fetch-sent', 'client')
export const FETCH_BOOTSTRAP = rule('fetch-bootstrap', 'client')
export const VOTE_SENT = rule('vote-sent', 'client')
export const BEGIN_UNACKNOWLEDGED = rule('begin-unacknowledged', 'client')
export const BEGIN_TICK = rule('begin-tick', 'setting', FETCH)
export const END_SENT = rule('end-sent', 'client')
export const UPDATE_VOTER_SENT = rule('update-voter-sent', 'setting', FETCH)
export const RESPONDED = rule('quorum-answered', 'client')
export const FETCH_COMPLETED_IMMEDIATELY = rule('fetch-answered-at-once', 'client')

// What happened to a message.
export const LOST_BY_CUT = rule('lost-by-cut', 'world')
export const LOST_SINGLE_MESSAGE = rule('lost-alone', 'world')
export const LOST_BY_RESET = rule('lost-by-reset', 'world')
export const LOST_NOT_RUNNING = rule('lost-not-running', 'world')
export const LOST_REQUESTER_RESTARTED = rule('lost-asker-gone', 'world')
export const TAKEN_AFTER_PAUSE = rule('taken-after-pause', 'world')
export const RESPONSE_NOT_EXPECTED = rule('answer-not-awaited', 'client')
export const FAILED_NOT_AVAILABLE = rule('told-not-available', 'world')
export const QUORUM_REQUEST_TIMED_OUT = rule('quorum-request-timed-out', 'setting', REQUEST)

// State transitions.
export const ROLE_AT_START = rule('role-at-start', 'client')
export const LONE_VOTER = rule('lone-voter', 'client')
export const FETCH_TIMED_OUT = rule('fetch-timed-out', 'setting', FETCH)
export const ELECTION_TIMED_OUT = rule('election-timed-out', 'setting', ELECTION)
export const BACKED_OFF = rule('candidate-backed-off', 'setting', BACKOFF)
export const MAJORITY_GRANTED = rule('majority-granted', 'client')
export const PRE_VOTES_GRANTED = rule('pre-votes-granted', 'client')
export const PRE_VOTES_REJECTED = rule('pre-votes-rejected', 'client')
export const HIGHER_EPOCH = rule('higher-epoch', 'client')
export const LEADER_DISCOVERED = rule('leader-told', 'client')
export const VOTE_STORED = rule('vote-stored', 'client')
export const CHECK_QUORUM_EXPIRED = rule('check-quorum-expired', 'setting', FETCH)
export const RESIGN_REQUESTED = rule('resign-asked', 'world')
export const RESIGNED_TIMED_OUT = rule('resigned-long-enough', 'setting', ELECTION)

// Logs, high watermarks and votes.
export const AT_START = rule('quorum-at-start', 'world')
export const LEADER_CHANGE_APPENDED = rule('leader-change-appended', 'client')
export const RECORDS_APPENDED = rule('records-appended', 'setting', LINGER)
export const RECORDS_FETCHED = rule('records-fetched', 'client')
export const LOG_TRUNCATED = rule('log-truncated', 'client')
export const HIGH_WATERMARK_ADVANCED = rule('mark-of-majority', 'client')
export const HIGH_WATERMARK_FETCHED = rule('mark-fetched', 'client')
export const HIGH_WATERMARK_UNKNOWN = rule('mark-unknown', 'client')
export const VOTES_BEGUN = rule('votes-begun', 'client')
export const VOTE_COUNTED = rule('vote-counted', 'client')

// Leader state.
export const FETCH_WAIT_STARTED = rule('fetch-parked', 'client')
export const FETCH_WAIT_EXPIRED = rule('park-ended', 'client')
export const FETCH_WAIT_LOG_GREW = rule('park-log-grew', 'client')
export const FETCH_WAIT_HIGH_WATERMARK_MOVED = rule('park-mark-moved', 'client')
export const FETCH_WAIT_FAILED = rule('park-failed', 'client')
export const TICKED = rule('begin-quorum-tick', 'setting', FETCH)

// Timers.
export const FETCH_TIMER_BEGUN = rule('fetch-timer-begun', 'setting', FETCH)
export const FETCH_TIMER_RESET = rule('fetch-timer-reset', 'setting', FETCH)
export const FETCH_TIMER_VOTER_UPDATED = rule('fetch-timer-voter-updated', 'setting', FETCH)
export const FETCH_TIMER_SHORTENED = rule('fetch-timer-shortened', 'setting', BACKOFF)
export const ELECTION_DRAWN = rule('election-drawn', 'setting', ELECTION)
export const ELECTION_INHERITED = rule('election-inherited', 'setting', ELECTION)
export const ELECTION_NEVER = rule('election-never', 'client')
export const BACKOFF_LOST = rule('candidate-lost', 'setting', BACKOFF)
export const BACKOFF_TIMED_OUT = rule('candidate-timed-out', 'setting', BACKOFF)
export const CHECK_QUORUM_BEGUN = rule('check-quorum-begun', 'setting', FETCH)
export const CHECK_QUORUM_RESTARTED = rule('check-quorum-restarted', 'setting', FETCH)
export const SHUTDOWN_OVER = rule('shutdown-over', 'client')

// The network client.
export const CONNECTION_TIMED_OUT = rule('quorum-connection-timed-out', 'setting', REQUEST)
export const QUEUED_BEHIND_OLD_REQUEST = rule('queued-behind-old-request', 'client')
export const QUEUED_FOR_NEW_CONNECTION = rule('queued-for-new-connection', 'client')

// The active controller, and the kernel.
export const PERIODIC_RECORD = rule('periodic-record', 'setting', settingKeys.idleInterval)
export const RETRANSMITTED = rule('quorum-retransmitted', 'kernel')
export const QUEUED_FOR_SYN = rule('queued-for-syn', 'kernel')
