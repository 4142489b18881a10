// Derives the events of a step from the states before and after it, so that the search does not pay for creating events
// or text.

import { letterOf } from '../../base/core/text/letter.ts'
import { NONE } from '../../base/core/trace/eventKinds.ts'
import { brokersIn, has, NO_BROKER, sizeOf } from './brokerSet.ts'
import * as step from './input/schedule.ts'
import { logEndOffset, recordIdSet, recordIds } from './log.ts'
import type { Partition } from './partition.ts'
import { producerFailures } from './producerResponses.ts'
import { isLeaderUp, type State } from './state.ts'
import { idsIn, isrMembers } from './stateText.ts'
import * as kind from './trace/events.ts'
import type { PartitionRuleId } from './trace/rules.ts'
import { describePartitionEvent, type PartitionEvent } from './trace/sentences.ts'

/** An event with its description. The rules are in trace/rules.ts. */
export type DescribedEvent = PartitionEvent & { readonly what: string }

export const withDescription = (happened: PartitionEvent): DescribedEvent => ({
  ...happened,
  what: describePartitionEvent(happened),
})

type Emit = (kind: number, rule: PartitionRuleId, facts: readonly number[], broker?: number) => void

/** The events of a step: its direct effect first, then the consequences in order. */
export function stepEvents(p: Partition, before: State, taken: step.Step, after: State): DescribedEvent[] {
  const reasons: DescribedEvent[] = []
  const emit: Emit = (what, rule, facts, broker) => {
    reasons.push(
      withDescription({ kind: what, rule, facts, ...(broker !== undefined && { broker: letterOf(broker) }) }),
    )
  }
  emitStep(p, before, taken, after, emit)
  emitLeaderChange(p, before, taken, after, emit)
  emitTruncations(p, before, taken, after, emit)
  emitIsrChanges(p, before, taken, after, emit)
  emitWatermark(p, before, after, emit)
  emitAcks(p, before, after, emit)
  const lost = missingRecords(after) & ~missingRecords(before)
  const [acked, visible] = [lost & after.acked, lost & ~after.acked]
  if (acked !== 0) emit(kind.ACKED_LOST, lossRule(p), [after.leader, ...idsIn(acked)], after.leader)
  if (visible !== 0) emit(kind.VISIBLE_LOST, 'visible-lost', [after.leader, ...idsIn(visible)], after.leader)
  return [...reasons, ...producerFailures(p, before, after).map(withDescription)]
}

/** The acknowledged or visible records that a running leader lacks. */
const missingRecords = (s: State): number => (isLeaderUp(s) ? (s.acked | s.seen) & ~recordIdSet(s.log[s.leader]) : 0)

/** The rule for the loss of a record that the producer considers written. It depends on acks. */
export function lossRule({ acks }: Partition): PartitionRuleId {
  if (acks === 0) return 'sent-lost'
  if (acks === 1) return 'acked-by-one-lost'
  return acks === -1 ? 'acked-lost' : 'acked-by-number-lost'
}

/** Joins the descriptions of a step's events into one line. */
export const joinDescriptions = (reasons: readonly DescribedEvent[]): string =>
  reasons.map(({ what }) => what).join(' ')

function emitStep(p: Partition, before: State, taken: step.Step, after: State, emit: Emit): void {
  const b = step.brokerOf(taken)
  switch (step.kindOf(taken)) {
    case step.PRODUCE:
      return emitProduce(before, emit)
    case step.FETCH:
      return emitFetch(p, before, b, after, emit)
    case step.FETCH_LOST:
      return emit(kind.REPLICA_FETCH, 'fetch-lost', [logEndOffset(before.log[b]), 1], b)
    case step.DROP_BEHIND: {
      const behind = logEndOffset(before.log[before.leader]) - before.remoteEnd[b]
      return emit(kind.TOO_FAR_BEHIND, 'too-far-behind', [behind, p.lagMax], b)
    }
    case step.DROP_SLOW:
      return emit(kind.TOO_SLOW, 'too-slow', [], b)
    case step.CRASH:
      return emitCrash(before, b, after, emit)
    case step.DETECT:
      return emit(kind.DETECTED, 'detected', [b], b)
    case step.RESTART:
      return emit(kind.RESTARTED, 'restart', recordIds(before.log[b]), b)
  }
}

function emitProduce(before: State, emit: Emit): void {
  const id = before.nextRecordId
  if (!isLeaderUp(before)) return emit(kind.SENT_TO_NOBODY, 'sent-blindly', [id])
  const { leader } = before
  const offset = logEndOffset(before.log[leader])
  emit(kind.RECORD_APPENDED, 'append', [id, offset, before.epoch], leader)
}

function emitFetch(p: Partition, before: State, f: number, after: State, emit: Emit): void {
  const from = logEndOffset(before.log[f])
  if (p.truncationOffset(before, f) >= 0) return
  const got = recordIdSet(after.log[f]) & ~recordIdSet(before.log[f])
  emit(kind.REPLICA_FETCH, 'fetch', [from, 0, ...idsIn(got)], f)
  if (after.hw[f] !== before.hw[f]) {
    emit(kind.FOLLOWER_MARK, 'follower-watermark', [before.hw[f], after.hw[f]], f)
  }
}

function emitCrash(before: State, b: number, after: State, emit: Emit): void {
  emit(kind.CRASHED, 'crash', [after.hw[b], logEndOffset(after.log[b])], b)
  const lost = recordIdSet(before.log[b]) & ~recordIdSet(after.log[b])
  if (lost !== 0) emit(kind.LOG_LOST, 'log-lost', idsIn(lost), b)
}

function emitLeaderChange(p: Partition, before: State, taken: step.Step, after: State, emit: Emit): void {
  const { leader } = after
  if (leader === NO_BROKER && before.leader !== NO_BROKER) {
    return emit(kind.OFFLINE, p.unclean ? 'nobody-lives' : 'nobody-elected', [p.unclean ? 1 : 0])
  }
  if (after.epoch === before.epoch) return
  const isUp = has(after.up, leader) ? 1 : 0
  emit(
    kind.ELECTED,
    electionRule(p, before, taken, after),
    [after.epoch, isUp, ...recordIds(after.log[leader])],
    leader,
  )
}

/** The rule by which the new leader was elected. */
function electionRule(p: Partition, before: State, taken: step.Step, after: State): PartitionRuleId {
  const { behavior } = p
  if (step.kindOf(taken) === step.PREFER) return 'preferred'
  if (has(before.isr & after.live, after.leader)) {
    return behavior.electionOrder === 'ISR' ? 'elected-by-seniority' : 'elected-by-assignment'
  }
  const wasEligible = has(before.elr, after.leader) && has(before.live, after.leader)
  if (behavior.eligibleLeaders && wasEligible) return 'elected-eligible'
  if (behavior.eligibleLeaders && before.lastKnownLeader === after.leader) return 'elected-last-known'
  return behavior.uncleanSetting ? 'elected-uncleanly' : 'elected-whoever-lives'
}

function emitTruncations(p: Partition, before: State, taken: step.Step, after: State, emit: Emit): void {
  const isCrash = step.kindOf(taken) === step.CRASH
  for (let b = 0; b < 3; b++) {
    const cut = recordIdSet(before.log[b]) & ~recordIdSet(after.log[b])
    if (cut === 0 || (isCrash && b === step.brokerOf(taken))) continue
    emit(kind.LOG_CUT, truncationRule(p, before, taken, b), [logEndOffset(after.log[b]), ...idsIn(cut)], b)
  }
}

function truncationRule(p: Partition, before: State, taken: step.Step, b: number): PartitionRuleId {
  if (step.kindOf(taken) !== step.FETCH) return 'cut-to-watermark'
  const { truncation } = p.behavior
  if (truncation === 'common prefix') return 'cut-to-common-prefix'
  return truncation === 'one epoch round' && !has(before.epochRequested, b) ? 'cut-to-epoch-end' : 'cut-to-leader-end'
}

function emitIsrChanges(p: Partition, before: State, taken: step.Step, after: State, emit: Emit): void {
  const { behavior } = p
  const b = step.brokerOf(taken)
  const stepKind = step.kindOf(taken)
  const isr = isrMembers(after)
  if (after.isr & ~before.isr && after.epoch === before.epoch) {
    const rule = behavior.join === 'high watermark' ? 'joins' : 'joins-after-epoch-start'
    emit(kind.IN_SYNC, rule, [b, ...isr], b)
  } else if (after.isr !== before.isr) {
    emit(kind.IN_SYNC, isrShrinkRule(p, before, taken, after), [NONE, ...isr])
  } else if (stepKind === step.DETECT && has(after.isr, b)) {
    emit(kind.LAST_STAYS, 'last-stays', [], b)
  }
  if ((stepKind === step.FETCH || stepKind === step.FETCH_LOST) && !has(after.isr, b))
    emitFailedJoin(p, before, b, emit)
  if (after.elr !== before.elr) {
    emit(kind.ELIGIBLE, stepKind === step.RESTART ? 'unclean-restart' : 'eligible-leaders', brokersIn(after.elr))
  }
  const knewPositions = before.remoteEnd.some((end) => end >= 0) && !after.remoteEnd.some((end) => end >= 0)
  if (stepKind === step.DETECT && isLeaderUp(after) && after.epoch === before.epoch && knewPositions) {
    emit(kind.POSITIONS_FORGOTTEN, 'positions-forgotten', [], after.leader)
  }
}

/**
 * Emits why a fetching follower does not join the ISR. A follower that must truncate first does not report a position,
 * so it gets no event.
 */
function emitFailedJoin(p: Partition, before: State, f: number, emit: Emit): void {
  if (p.truncationOffset(before, f) >= 0) return
  const from = logEndOffset(before.log[f])
  const mark = before.hw[before.leader]
  if (from < mark) return emit(kind.STAYS_OUT, 'stays-out', [from, mark], f)
  emit(kind.STAYS_OUT, 'stays-out-of-epoch', [from, before.epochStart], f)
}

/** The rule for an ISR change other than a join. A leader elected from outside the ISR becomes its only member. */
function isrShrinkRule(p: Partition, before: State, taken: step.Step, after: State): PartitionRuleId {
  const stepKind = step.kindOf(taken)
  if (stepKind === step.DROP_BEHIND) return 'too-far-behind'
  if (stepKind === step.DROP_SLOW) return 'too-slow'
  if (after.epoch !== before.epoch && !has(before.isr, after.leader)) return electionRule(p, before, taken, after)
  return stepKind === step.RESTART ? 'unclean-restart' : 'dead-leaves'
}

function emitWatermark(p: Partition, before: State, after: State, emit: Emit): void {
  if (!isLeaderUp(after)) return
  const { leader } = after
  const [from, to] = [before.hw[leader], after.hw[leader]]
  if (to > from) emit(kind.LEADER_MARK, 'watermark-rises', [from, to, p.minIsr], leader)
  const isFrozen = p.behavior.watermarkNeedsMinIsr && !p.hasMinIsr(after)
  const shrank = sizeOf(after.isr) < sizeOf(before.isr)
  if (isFrozen && shrank && to < logEndOffset(after.log[leader])) {
    emit(kind.LEADER_MARK, 'watermark-frozen', [to, to, p.minIsr], leader)
  }
}

function emitAcks(p: Partition, before: State, after: State, emit: Emit): void {
  const acked = after.acked & ~before.acked
  if (acked === 0) return
  if (p.acks === 0) return emit(kind.ACKNOWLEDGED, 'sent-blindly', idsIn(acked))
  if (p.acks === 1) return emit(kind.ACKNOWLEDGED, 'acked-at-append', idsIn(acked), after.leader)
  const byAll = p.behavior.minInsyncReplicas ? 'acked-by-all' : 'acked-by-in-sync'
  const rule = p.acks === -1 ? byAll : 'acked-by-number'
  emit(kind.ACKNOWLEDGED, rule, idsIn(acked), after.leader)
}
