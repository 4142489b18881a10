// Gives a run to each Java message that only names an error which a lab simulates.

import type { Word } from '../../../base/core/trace/words.ts'
import type { SituationId } from '../situations.ts'
import type { KnownMessage } from '../types.ts'

/** A run must have one of the errors in its trace, unless the row names other events. */
type Row = readonly [
  messageIds: readonly string[],
  errors: readonly Word[],
  situation: SituationId,
  own?: Partial<KnownMessage['run']>,
]

// biome-ignore format: a row is one line.
const rows: readonly Row[] = [
  [['java-closed'], ['NetworkException'], 'records without retries'],
  [['java-not-leader', 'not-leader-exception'], ['NOT_LEADER_OR_FOLLOWER', 'NOT_LEADER_FOR_PARTITION'], 'records'],
  [['invalid-topic'], ['INVALID_TOPIC_EXCEPTION'], 'records'],
  [['record-too-large'], ['RecordTooLargeException'], 'records'],
  [['java-not-enough-replicas'], ['NOT_ENOUGH_REPLICAS'], 'records with acks=all'],
  [['not-enough-after-append'], ['NOT_ENOUGH_REPLICAS_AFTER_APPEND'], 'records with acks=all', { kafka: '3.6' }],
  [['out-of-order-sequence'], ['OUT_OF_ORDER_SEQUENCE_NUMBER'], 'records with acks=all'],
  [['java-unknown-topic', 'unknown-partition'], [], 'first send', { endsIn: [{ rule: 'topic-unknown' }] }],
  [['java-buffer-full'], [], 'full buffer with a short block', { endsIn: [{ rule: 'memory-timed-out' }] }],
  [['java-rebalancing', 'commit-in-rebalance'], ['REBALANCE_IN_PROGRESS'], 'group'],
  [['java-member-id-required'], ['MEMBER_ID_REQUIRED'], 'group'],
  [['java-session-rejected', 'invalid-session'], ['INVALID_SESSION_TIMEOUT'], 'group'],
  [['java-removed'], ['UNKNOWN_MEMBER_ID', 'ILLEGAL_GENERATION'], 'group'],
  [['java-not-coordinator', 'java-coordinator-loading'], [], 'group', { endsIn: [{ kind: 'STATE', word: 'Loading' }] }],
  [['java-no-coordinator'], ['COORDINATOR_NOT_AVAILABLE'], 'committed'],
  [['java-leader-epoch'], ['FENCED_LEADER_EPOCH', 'UNKNOWN_LEADER_EPOCH'], 'quorum'],
]

const runs = new Map(
  rows.flatMap(([ids, errors, situation, own]) =>
    ids.map(
      (id) => [id, { situation, endsIn: errors.map((word) => ({ word })), isOfAnyProcess: true, ...own }] as const,
    ),
  ),
)

export function withRunOfError(message: KnownMessage): KnownMessage {
  const run = message.run ?? runs.get(message.id)
  return run ? { ...message, run } : message
}
