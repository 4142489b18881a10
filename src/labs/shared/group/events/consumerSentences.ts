// Describes what a consumer does.

import { formatDuration } from '../../../../base/core/text/duration.ts'
import { capitalize, formatCount, formatList } from '../../../../base/core/text/grammar.ts'
import {
  type EventIndex,
  fieldOf,
  hasRule,
  restFieldsOf,
  type Trace,
  wordAt,
} from '../../../../base/core/trace/trace.ts'
import { usesLibrdkafka } from '../../../../base/kafka/clients.ts'
import { termsOf } from '../../../../base/kafka/vocabulary.ts'
import * as kind from '../../../../simulation/group/trace/events.ts'
import * as rule from '../../../../simulation/group/trace/rules.ts'
import { type EventDescriber, type EventText, nameAt, subjectDoes, waitBefore } from './queries.ts'

/** A longer list of partitions is only counted. */
const MAX_LISTED = 6

/** `partition 3`, `partitions 0 and 1`, `partitions 0 to 9`, `12 partitions`, `no partitions`. */
function partitionsAt(trace: Trace, event: EventIndex): string {
  const partitions = restFieldsOf(trace, event)
  const { length, 0: first } = partitions
  const last = partitions[length - 1]
  if (length > 2 && last - first === length - 1) return `partitions ${first} to ${last}`
  if (length === 0 || length > MAX_LISTED) return formatCount(length, 'partition')
  return `${length === 1 ? 'partition' : 'partitions'} ${formatList(partitions.map(String))}`
}

export const hasPartitions = (trace: Trace, event: EventIndex): boolean => restFieldsOf(trace, event).length > 0
const recordsAt = (trace: Trace, event: EventIndex): string => formatCount(fieldOf(trace, event, 'records'), 'record')

/** Turns a text that starts with a verb into one about the consumer. */
const withName =
  (describer: EventDescriber): EventDescriber =>
  (trace, event) => {
    const [action, more] = describer(trace, event)
    return [subjectDoes(trace, event, action), more]
  }

/** The call that commits and waits for the result, in the consumers of a run. */
export const commitCallOf = (trace: Trace): string => termsOf(trace, 'consumers').commit

const activitiesOf = (trace: Trace): Record<kind.ConsumerActivity, string> => ({
  polling: 'polls for records',
  processing: 'processes a long batch and does not poll',
  committing: `waits in ${commitCallOf(trace)} and does not poll`,
  joining: 'waits to join the group',
  waiting: 'does not read until the rebalance ends',
  paused: 'is frozen',
  down: 'is not running',
})

const assigned: EventDescriber = (trace, event) => {
  if (hasRule(trace, event, rule.AT_START)) return [`owns ${partitionsAt(trace, event)}`]
  return [hasPartitions(trace, event) ? `is assigned ${partitionsAt(trace, event)}` : 'does not get any new partitions']
}

const revoked: EventDescriber = (trace, event) => {
  if (!hasPartitions(trace, event)) return ['has no partitions to revoke']
  const action = `revokes ${partitionsAt(trace, event)}`
  if (hasRule(trace, event, rule.EAGER_REVOKE))
    return [action, 'In an eager rebalance, each consumer first gives up all its partitions.']
  return [hasRule(trace, event, rule.PROCESSING) ? `${action} after its batch` : action]
}

const lost: EventDescriber = (trace, event) => [
  `loses ${partitionsAt(trace, event)}`,
  usesLibrdkafka(trace, 'consumers')
    ? 'The consumer tells its rebalance callback that the assignment is lost.'
    : 'If the application has a rebalance listener, the consumer calls its onPartitionsLost().',
]

const batch: EventDescriber = (trace, event) => {
  const takes = fieldOf(trace, event, 'takes')
  const what = `a batch of ${recordsAt(trace, event)}`
  if (hasRule(trace, event, rule.SKIPPED_POLL_EVENT))
    return [
      `starts ${what} that takes ${formatDuration(takes)}`,
      'This call of poll() does not restart the timer of max.poll.interval.ms.',
    ]
  return [Number.isFinite(takes) ? `starts ${what} that takes ${formatDuration(takes)}` : `hangs in ${what}`]
}

const pollTimeout: EventDescriber = (trace, event) => {
  const since = formatDuration(fieldOf(trace, event, 'since'))
  if (usesLibrdkafka(trace, 'consumers'))
    return [`has not polled for ${since}: “Application maximum poll interval exceeded”`]
  return hasRule(trace, event, rule.SKIPPED_POLL_EVENT)
    ? [
        `reports “consumer poll timeout has expired” after ${since}`,
        'The application called poll() in time, but that call did not restart the timer. This may be a bug in Kafka.',
      ]
    : [`has not polled for ${since}: “consumer poll timeout has expired”`]
}

const sessionLost: EventDescriber = (trace, event) => [
  `ends its own session after ${formatDuration(fieldOf(trace, event, 'since'))} without a successful heartbeat`,
  'It stops reading and forgets its member ID.',
]

/** librdkafka reports the broker's code, or one of its own if it has no response. `commit` starts the sentence. */
function librdkafkaCommitError(trace: Trace, event: EventIndex, commit: string): EventText {
  const error = wordAt(trace, event, 'error')
  if (error === 'TimeoutException' || error === 'disconnected')
    return [`${commit}.`, 'The coordinator has not responded.']
  // The code depends on whether the consumer or the coordinator notices first.
  if (error === 'UNKNOWN_MEMBER_ID') return [`${commit}.`, 'The consumer is no longer a member of the group.']
  return [`${commit} with ${error}.`, `${capitalize(errorMeanings[error])}.`]
}

const commitFailed: EventDescriber = (trace, event) => {
  const error = wordAt(trace, event, 'error')
  const commit = `The ${fieldOf(trace, event, 'sync') ? `${commitCallOf(trace)} call` : 'auto-commit'} of ${nameAt(trace, event)} fails`
  if (usesLibrdkafka(trace, 'consumers')) return librdkafkaCommitError(trace, event, commit)
  if (error === 'TimeoutException') return [`${commit} with a TimeoutException.`, 'The coordinator has not responded.']
  if (error === 'REBALANCE_IN_PROGRESS') return [`${commit} because the group is rebalancing.`]
  return [
    `${commit} with CommitFailedException.`,
    error === 'ILLEGAL_GENERATION'
      ? 'The group has rebalanced without this consumer.'
      : 'The consumer is no longer a member of the group.',
  ]
}

const repeated: EventDescriber = (trace, event) => [
  `gets ${recordsAt(trace, event)} of ${partitionsAt(trace, event)} that ${fieldOf(trace, event, 'records') === 1 ? 'was' : 'were'} already read`,
  hasRule(trace, event, rule.PREFETCHED)
    ? 'The consumer does not know yet that it was removed from the group.'
    : 'The consumer starts at the last committed offset, which is before those records.',
]

/** Why a consumer sends the ConsumerGroupHeartbeat of a REQUEST event. */
export function heartbeatPurpose(trace: Trace, event: EventIndex): 'acknowledge' | 'leave' | 'join' {
  if (hasRule(trace, event, rule.ACKNOWLEDGE)) return 'acknowledge'
  return hasRule(trace, event, rule.CLOSING) || hasRule(trace, event, rule.MAX_POLL_INTERVAL) ? 'leave' : 'join'
}

const request: EventDescriber = (trace, event) => {
  const api = wordAt(trace, event, 'api')
  if (api !== 'ConsumerGroupHeartbeat')
    return [`sends ${api}${hasRule(trace, event, rule.PROCESSING) ? ' after its batch' : ''}`]
  const purpose = heartbeatPurpose(trace, event)
  if (purpose === 'acknowledge') return ['acknowledges its assignment with a heartbeat']
  return [`sends a heartbeat to ${purpose} the group`]
}

function reading(trace: Trace, event: EventIndex): EventText {
  const isCommit = hasRule(trace, event, rule.SLOW_COMMIT)
  if (hasRule(trace, event, rule.POLL_BLOCKS))
    return ['stops reading', 'Before Kafka 2.5, poll() does not return records during a rebalance.']
  if (hasRule(trace, event, rule.NO_COORDINATOR) && !hasPartitions(trace, event))
    return [
      'gives up on its coordinator and stops reading',
      'Before Kafka 2.5, poll() does not return records while the consumer has no coordinator.',
    ]
  if (!hasPartitions(trace, event))
    return [isCommit ? `waits in ${commitCallOf(trace)} and stops reading` : 'stops reading']
  return [`${isCommit ? `returns from ${commitCallOf(trace)} and ` : ''}reads ${partitionsAt(trace, event)}`]
}

const errorMeanings: { readonly [error: string]: string } = {
  REBALANCE_IN_PROGRESS: 'the group is rebalancing',
  UNKNOWN_MEMBER_ID: 'it is no longer a member',
  ILLEGAL_GENERATION: 'the group has rebalanced without it',
  MEMBER_ID_REQUIRED: 'it must join again with its new member ID',
  NOT_COORDINATOR: 'the coordinator has moved',
  COORDINATOR_NOT_AVAILABLE: 'the coordinator cannot write to the offsets topic',
  COORDINATOR_LOAD_IN_PROGRESS: 'the coordinator is still loading the group',
  INVALID_SESSION_TIMEOUT: 'its session timeout is outside the broker’s limits',
}

function response(trace: Trace, event: EventIndex): EventText {
  const [api, error] = [wordAt(trace, event, 'api'), wordAt(trace, event, 'error')]
  if (error === 'disconnected') return [`does not get a response to its ${api} request`]
  if (error !== 'NONE') return [`learns that ${errorMeanings[error]}`, `${api} returns ${error}.`]
  return [
    api === 'ConsumerGroupHeartbeat'
      ? 'receives an assignment in a heartbeat response'
      : `receives the ${api} response`,
  ]
}

const closed: EventDescriber = (trace, event) =>
  hasRule(trace, event, rule.REMAIN_IN_GROUP)
    ? ['is closed, but stays a member', 'The coordinator removes the consumer only when its session times out.']
    : ['is closed']

const recordSkipped: EventDescriber = (trace, event) => [
  `had committed a record of partition ${fieldOf(trace, event, 'partition')} before it finished processing it, so the group skips that record`,
]

function fetchesAgain(trace: Trace, event: EventIndex): EventText {
  if (hasRule(trace, event, rule.FETCH_RECONNECTED)) return ['can fetch again, because it has opened a new connection']
  return hasRule(trace, event, rule.FETCH_RETRANSMITTED)
    ? ['can fetch again, because TCP has retransmitted its lost Fetch']
    : ['gives up on its lost Fetch, and fetches on a new connection']
}

/** By event kind. */
export const consumerDescribers: readonly (readonly [number, EventDescriber])[] = [
  [
    kind.ACTIVITY,
    withName((trace, event) => [activitiesOf(trace)[wordAt(trace, event, 'activity') as kind.ConsumerActivity]]),
  ],
  [kind.READING, withName(reading)],
  [kind.ASSIGNED, withName(assigned)],
  [kind.REVOKED, withName(revoked)],
  [kind.LOST, withName(lost)],
  [kind.BATCH, withName(batch)],
  [kind.LONG_BATCH, withName(batch)],
  [
    kind.BATCH_DONE,
    withName((trace, event) => [`finishes its batch after ${formatDuration(waitBefore(trace, event))}`]),
  ],
  [kind.POLL_TIMEOUT, withName(pollTimeout)],
  [kind.SESSION_LOST, withName(sessionLost)],
  [kind.FETCHES_AGAIN, withName(fetchesAgain)],
  [kind.COMMIT_FAILED, commitFailed],
  [kind.REPEATED, withName(repeated)],
  [kind.RECORD_SKIPPED, withName(recordSkipped)],
  [kind.CLOSED, withName(closed)],
  [kind.REQUEST, withName(request)],
  [kind.RESPONSE, withName(response)],
]
