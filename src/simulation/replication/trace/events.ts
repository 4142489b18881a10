// The event kinds of the replication lab. Instants represent steps. Records and brokers are numbered from 0 (m0, A).
// The subject is the broker unless noted. "Rest" means the values after the declared fields.

import { defineKindsFrom } from '../../../base/core/trace/eventKinds.ts'

const kind = defineKindsFrom(192)

// The schedule.
/**
 * A step is taken. `nth` counts from 1, `step` is its kind (input/schedule.ts), and `broker` is NONE for p. Rest:
 * what a crash keeps, if specified. Subject: the component that acts.
 */
export const STEP = kind('STEP', { nth: 'count', step: 'count', broker: 'count' }, 'count')
/** An impossible step is skipped. `why` is a code from refusals.ts. Rest: the values for its message. */
export const SKIPPED = kind('SKIPPED', { nth: 'count', step: 'count', broker: 'count', why: 'count' }, 'count')

// Records. Subject: the producer, except for the append. Rest: the record ids.
/** A producer with acks=0 sends a record while no leader is running. */
export const SENT_TO_NOBODY = kind('SENT_TO_NOBODY', { record: 'count' })
export const RECORD_APPENDED = kind('RECORD_APPENDED', { record: 'count', offset: 'count', epoch: 'count' })
/** The producer receives a successful response or, with acks=0, assumes success. */
export const ACKNOWLEDGED = kind('ACKNOWLEDGED', {}, 'count')
/** The records are in the log, but the producer receives an error. */
export const FAILED_AFTER_APPEND = kind('FAILED_AFTER_APPEND', {}, 'count')
/** The outcome of the records remains unknown to the producer. */
export const UNANSWERED = kind('UNANSWERED', {}, 'count')
/** `leader` lacks records that were acknowledged. */
export const ACKED_LOST = kind('ACKED_LOST', { leader: 'count' }, 'count')
/** `leader` lacks records that a consumer could have read. */
export const VISIBLE_LOST = kind('VISIBLE_LOST', { leader: 'count' }, 'count')
/** A later leader has records that were reported as lost. */
export const LOST_NO_MORE = kind('LOST_NO_MORE', { leader: 'count' }, 'count')

// Replicas.
/** A follower fetches. `lost` is 1 if the response is lost. Rest: the records received. */
export const REPLICA_FETCH = kind('REPLICA_FETCH', { offset: 'count', lost: 'count' }, 'count')
/** A follower's high watermark changes. */
export const FOLLOWER_MARK = kind('FOLLOWER_MARK', { from: 'count', to: 'count' })
/**
 * The leader's high watermark advances. If `from` equals `to`, it cannot advance because the ISR is smaller than
 * `minIsr`.
 */
export const LEADER_MARK = kind('LEADER_MARK', { from: 'count', to: 'count', minIsr: 'count' })
/** A replica truncates its log. Rest: the removed records. */
export const LOG_CUT = kind('LOG_CUT', { end: 'count' }, 'count')
export const CRASHED = kind('CRASHED', { mark: 'count', end: 'count' })
/** A crash loses the end of the log. Rest: the records that were not on disk. */
export const LOG_LOST = kind('LOG_LOST', {}, 'count')
/** Rest: the records in the broker's log. */
export const RESTARTED = kind('RESTARTED', {}, 'count')

// Leadership and ISR.
/** A follower is more than `limit` messages behind. */
export const TOO_FAR_BEHIND = kind('TOO_FAR_BEHIND', { behind: 'count', limit: 'count' })
export const TOO_SLOW = kind('TOO_SLOW', {})
/**
 * The ISR changes. `joined` is the new member, or NONE. Rest: the members, in order. Subject: the new member, or else
 * the controller.
 */
export const IN_SYNC = kind('IN_SYNC', { joined: 'count' }, 'count')
/** A failed broker stays in the ISR as its last member. */
export const LAST_STAYS = kind('LAST_STAYS', {})
/** The ELR changes. Rest: its members. Subject: the controller. */
export const ELIGIBLE = kind('ELIGIBLE', {}, 'count')
export const POSITIONS_FORGOTTEN = kind('POSITIONS_FORGOTTEN', {})
/** The controller detects a crash. Subject: the controller. */
export const DETECTED = kind('DETECTED', { broker: 'count' })
/** `up` is 0 if the new leader is itself down. Rest: the records in its log. */
export const ELECTED = kind('ELECTED', { epoch: 'count', up: 'count' }, 'count')
/** The partition has no leader. `unclean` is 1 if unclean election is allowed. Subject: the controller. */
export const OFFLINE = kind('OFFLINE', { unclean: 'count' })

// Writes. Subject: the producer.
/**
 * Writes would fail even after all crashes are detected and all followers have fetched. `led` is 0 if there would be no
 * leader. Rest: the ISR at that point.
 */
export const WRITES_BLOCKED = kind('WRITES_BLOCKED', { led: 'count', acks: 'count', minIsr: 'count' }, 'count')
export const WRITES_GO_ON = kind('WRITES_GO_ON', {})

// Kinds are numbered in declaration order, so new ones go last.
/** The leader rejects a write because the ISR is too small. Rest: the ISR members. Subject: the producer. */
export const WRITE_REFUSED = kind('WRITE_REFUSED', { minIsr: 'count' }, 'count')
/**
 * A follower cannot join the ISR because its fetch offset is below the leader's high watermark or epoch start offset.
 */
export const STAYS_OUT = kind('STAYS_OUT', { offset: 'count', least: 'count' })
