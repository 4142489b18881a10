// What producers come to know beside success: an error after the append, or no answer at all.

import * as kind from '../trace/events.ts'
import type { PartitionEvent } from '../trace/sentences.ts'
import { idAt, logEndOffset, recordIdSet, truncatedTo } from './log.ts'
import type { Partition } from './partition.ts'
import { epochOfRecord, isLeaderUp, type State } from './state.ts'
import { idsIn } from './stateText.ts'

/** What a step told, or will never tell, those that wait at the leader. */
export function producerFailures(p: Partition, before: State, after: State): PartitionEvent[] {
  return [...failuresAfterAppend(p, before, after), ...unknownOutcomes(p, before, after)]
}

/** What the producer is told where the leader appends nothing (possible.ts, `isTurnedAway`): `facts` are min.insync.replicas and who is in sync. */
export const rejectedWriteEvent = (facts: readonly number[]): PartitionEvent => ({
  kind: kind.WRITE_REFUSED,
  rule: 'too-few-in-sync',
  facts,
})

/** The high watermark passes a record, and the ISR is too small to call that a success (Partition.checkEnoughReplicasReachOffset). */
function failuresAfterAppend(p: Partition, before: State, after: State): PartitionEvent[] {
  if (p.acks !== -1 || !isLeaderUp(after) || after.epoch !== before.epoch) return []
  const ids = idsIn(committedRecords(after) & ~committedRecords(before) & currentEpochRecords(after) & ~after.acked)
  return ids.length === 0 ? [] : [{ kind: kind.FAILED_AFTER_APPEND, rule: 'after-append', facts: ids }]
}

/** Whoever took the records of a producer that still waits leads no more. */
function unknownOutcomes(p: Partition, before: State, after: State): PartitionEvent[] {
  if (!isLeaderUp(before) || (after.epoch === before.epoch && isLeaderUp(after))) return []
  const ids = idsIn(pendingRecords(p, before))
  if (ids.length === 0) return []
  return [{ kind: kind.UNANSWERED, rule: after.epoch === before.epoch ? 'leader-gone' : 'not-leader', facts: ids }]
}

/** The records below the leader's high watermark. */
const committedRecords = (s: State): number =>
  recordIdSet(truncatedTo(s.log[s.leader] as number, s.hw[s.leader] as number))

/** The records at a leader that it appended itself, in its epoch. */
function currentEpochRecords(s: State): number {
  const log = s.log[s.leader] as number
  let ids = 0
  for (let offset = 0; offset < logEndOffset(log); offset++) {
    const id = idAt(log, offset)
    if (epochOfRecord(s, id) === s.epoch) ids |= 1 << id
  }
  return ids
}

/** Those of them whose producers have had no answer yet. */
function pendingRecords(p: Partition, s: State): number {
  if (p.acks === 0 || p.acks === 1 || !isLeaderUp(s)) return 0
  // With acks=all whatever lies below the high watermark is answered, be it with an error.
  return currentEpochRecords(s) & ~s.acked & ~(p.acks === -1 ? committedRecords(s) : 0)
}
