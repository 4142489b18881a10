// The rules of consumer group events. A rule names what decided the wait between an event's cause and the event.

import { defineRulesFrom } from '../../../base/core/trace/rules.ts'
import { OFFSET_STORE_KEY } from '../../../base/kafka/settings/librdkafkaKeys.ts'
import { settingKeys as keys } from '../input/settingKeys.ts'

const rule = defineRulesFrom(1280)

export const AT_START = rule('group-at-start', 'world')
export const STEADY = rule('group-steady', 'world')
export const PROCESSING = rule('processing', 'world')

// The coordinator.
export const SESSION_TIMEOUT = rule('session-timeout', 'setting', keys.sessionTimeout)
export const REBALANCE_TIMEOUT = rule('rebalance-timeout', 'setting', keys.maxPollInterval)
export const INITIAL_DELAY = rule('initial-rebalance-delay', 'setting', keys.initialRebalanceDelay)
export const ASSIGNMENT_INTERVAL = rule('assignment-interval', 'client')
export const NEW_MEMBER = rule('new-member', 'client')
export const STATIC_RETURN = rule('static-return', 'setting', keys.instanceId)
export const LEFT_GROUP = rule('left-group', 'client')
export const MEMBERS_CHANGED = rule('members-changed', 'client')
export const ALL_JOINED = rule('all-joined', 'client')
export const ASSIGNMENT_COMPLETE = rule('assignment-complete', 'client')

// A consumer.
export const HEARTBEAT_INTERVAL = rule('heartbeat-interval', 'setting', keys.heartbeatInterval)
export const MAX_POLL_INTERVAL = rule('max-poll-interval', 'setting', keys.maxPollInterval)
export const BATCH_SIZE = rule('max-poll-records', 'setting', keys.maxPollRecords)
export const JOIN_BACKOFF = rule('join-backoff', 'setting', keys.retryBackoff)
export const JOIN = rule('join-group', 'client')
export const EAGER_REVOKE = rule('eager-revoke', 'setting', keys.assignor)
export const INCREMENTAL_REVOKE = rule('incremental-revoke', 'client')
export const ACKNOWLEDGE = rule('acknowledge-assignment', 'client')
export const NOT_A_MEMBER = rule('not-a-member', 'client')
export const CLOSING = rule('consumer-closing', 'client')
export const SINCE_AUTO_COMMIT = rule('since-auto-commit', 'setting', keys.autoCommitInterval)
export const SINCE_SYNC_COMMIT = rule('since-sync-commit', 'client')
export const PREFETCHED = rule('prefetched', 'client')
export const SLOW_COMMIT = rule('slow-commit', 'world')
export const SESSION_LIMITS = rule('session-limits', 'setting', keys.sessionTimeout)

// Traces store the numbers of rules, so new ones come last.
export const NEW_MEMBER_TIMEOUT = rule('new-member-timeout', 'client')
export const COMMIT_FIRST = rule('commit-first', 'setting', keys.autoCommit)
export const POLL_BLOCKS = rule('poll-blocks', 'client')
export const NO_COORDINATOR = rule('no-coordinator', 'client')
export const COMMIT_TIMEOUT = rule('commit-timeout', 'setting', keys.apiTimeout)
export const SKIPPED_POLL_EVENT = rule('skipped-poll-event', 'setting', keys.maxPollInterval)
export const REMAIN_IN_GROUP = rule('remain-in-group', 'client')
export const OWN_SESSION_TIMEOUT = rule('own-session-timeout', 'setting', keys.sessionTimeout)
export const JOIN_INTERVAL = rule('join-interval', 'client')
export const STORED_AT_POLL = rule('stored-at-poll', 'setting', OFFSET_STORE_KEY)
export const FETCH_RETRANSMITTED = rule('fetch-retransmitted', 'kernel')
export const FETCH_TIMED_OUT = rule('consumer-fetch-timed-out', 'client')
export const FETCH_RECONNECTED = rule('consumer-reconnected', 'kernel')
