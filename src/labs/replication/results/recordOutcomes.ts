// Reads from a trace what happened to each record and when, and whether writes were blocked.

import { memoize } from '../../../base/core/memoize.ts'
import {
  type EventIndex,
  fieldOf,
  kindOf,
  restFieldsOf,
  ruleOf,
  type Trace,
  timeOf,
} from '../../../base/core/trace/trace.ts'
import { STEP_MS, stepOfInstant } from '../../../simulation/replication/input/world.ts'
import * as kind from '../../../simulation/replication/trace/events.ts'

/**
 * What happened to a record. Every field except `id` is an event of the trace, and is absent if that event did not
 * occur.
 */
export type RecordOutcome = {
  readonly id: number
  readonly acked?: number
  readonly failed?: number
  readonly unknown?: number
  /** The leader lacks the record although it was acknowledged (`lost`) or only visible to consumers (`unseen`). */
  readonly lost?: number
  readonly unseen?: number
}

type MutableOutcome = { -readonly [key in keyof RecordOutcome]: RecordOutcome[key] }

/** The events between which writes were blocked. `to` is absent if they stay blocked to the end. */
export type BlockedInterval = { readonly from: number; readonly to?: number }

export type PartitionOutcomes = {
  readonly records: readonly RecordOutcome[]
  /** The event from which writes stay blocked to the end, or undefined if they do not. */
  readonly blocked: number | undefined
  readonly blockedIntervals: readonly BlockedInterval[]
  /** The events of impossible steps. */
  readonly skipped: readonly number[]
  /**
   * The events of writes that were rejected for too few in-sync replicas (`refused`) or found no leader (`leaderless`).
   */
  readonly refused: readonly number[]
  readonly leaderless: readonly number[]
}

/** The outcomes at the end of a run, cached per trace. */
export const partitionOutcomes = memoize(readOutcomes)

const fieldByKind = new Map<number, Exclude<keyof RecordOutcome, 'id'>>([
  [kind.ACKNOWLEDGED, 'acked'],
  [kind.FAILED_AFTER_APPEND, 'failed'],
  [kind.UNANSWERED, 'unknown'],
  [kind.ACKED_LOST, 'lost'],
  [kind.VISIBLE_LOST, 'unseen'],
])

/** The outcomes after the given step. */
export const outcomesAt = (trace: Trace, step: number): PartitionOutcomes => readOutcomes(trace, step * STEP_MS)

function readOutcomes(trace: Trace, until = Number.POSITIVE_INFINITY): PartitionOutcomes {
  const records: MutableOutcome[] = []
  const skipped: number[] = []
  const refused: number[] = []
  const leaderless: number[] = []
  const blockedIntervals: { from: number; to?: number }[] = []
  for (let event = 0; event < trace.eventCount && timeOf(trace, event) <= until; event++) {
    const what = kindOf(trace, event)
    const mark = fieldByKind.get(what)
    if (mark) for (const id of restFieldsOf(trace, event)) if (records[id]) records[id][mark] ??= event
    if (what === kind.SENT_TO_NOBODY || what === kind.RECORD_APPENDED) {
      const id = fieldOf(trace, event, 'record')
      records[id] = { id }
    }
    if (what === kind.SKIPPED) (ruleOf(trace, event).id === 'no-leader-found' ? leaderless : skipped).push(event)
    if (what === kind.WRITE_REFUSED) refused.push(event)
    if (what === kind.WRITES_BLOCKED) blockedIntervals.push({ from: event })
    if (what === kind.WRITES_GO_ON) Object.assign(blockedIntervals.at(-1) ?? {}, { to: event })
    if (what === kind.LOST_NO_MORE) for (const id of restFieldsOf(trace, event)) clearLoss(records[id])
  }
  const last = blockedIntervals.at(-1)
  const blocked = last?.to === undefined ? last?.from : undefined
  return { records, blocked, blockedIntervals, skipped, refused, leaderless }
}

/** Whether a record was sent with acks=0. It then has an `acked` event, although no broker acknowledged it. */
const isFireAndForget = (trace: Trace, { acked }: RecordOutcome): boolean =>
  acked !== undefined && ruleOf(trace, acked).id === 'sent-blindly'

/** A record is no longer lost if a later leader has it. */
function clearLoss(record: MutableOutcome | undefined): void {
  delete record?.lost
  delete record?.unseen
}

/** The step of an event, counted from 1. Events before the first step have step 0. */
export const stepAt = (trace: Trace, event: EventIndex): number => stepOfInstant(timeOf(trace, event))

/** A record that was acknowledged and is lost. */
type LostRecord = RecordOutcome & { readonly acked: number; readonly lost: number }

export const ackedRecords = (trace: Trace): RecordOutcome[] =>
  partitionOutcomes(trace).records.filter(({ acked }) => acked !== undefined)

export const lostRecords = (trace: Trace): LostRecord[] =>
  ackedRecords(trace).filter((record): record is LostRecord => record.lost !== undefined)

export const idsOf = (records: readonly RecordOutcome[]): number[] => records.map(({ id }) => id)

/** The word for records that the producer considers written: `sent` with acks=0, otherwise `acknowledged`. */
export const successWord = (trace: Trace): 'sent' | 'acknowledged' =>
  ackedRecords(trace).some((record) => isFireAndForget(trace, record)) ? 'sent' : 'acknowledged'
