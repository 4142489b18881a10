// Builds the rows above the logs in the table of a partition's steps: what becomes of each record, the writes that give
// no record, the skipped steps, and the decisions of the controller.
//
// The table has one column for each step of the schedule. Each row first gets a state for each step, and equal
// neighbors then become one span. For example, "Record m0" waits for the ISR in steps 1 to 4, is acknowledged in steps
// 5 to 7, and is lost from step 8 on. `texts` and `names` list the same words from long to short, for cells of any
// width.

import type { SpanRow, StepSpan } from '../../../analysis/results/steps/stepTable.ts'
import { formatList } from '../../../base/core/text/grammar.ts'
import { letterOf } from '../../../base/core/text/letter.ts'
import {
  type EventIndex,
  eventsOfKind,
  fieldOf,
  firstEventFrom,
  NO_EVENT,
  restFieldsOf,
  subjectAt,
  type Trace,
} from '../../../base/core/trace/trace.ts'
import { BROKERS } from '../../../simulation/replication/brokerSet.ts'
import { type PartitionConfig, STEP_MS } from '../../../simulation/replication/input/world.ts'
import * as kind from '../../../simulation/replication/trace/events.ts'
import { formatBrokers, recordRange } from '../../../simulation/replication/trace/names.ts'
import { outcomesAt, type PartitionOutcomes, type RecordOutcome, stepAt } from '../results/recordOutcomes.ts'
import { isrBefore } from '../trace/isr.ts'
import { fetchesOf } from './fetches.ts'

type State = Omit<StepSpan, 'first' | 'last'>

/** The state of a row after each step, from step 0 on. Undefined where the row has nothing to show. */
type States = readonly (State | undefined)[]

/** At least this many consecutive records with the same states share a row. */
const MIN_RECORDS_IN_RANGE = 3

/** Returns the rows that have anything to show. */
export function spanRowsOf(trace: Trace, lastStep: number, config: PartitionConfig): SpanRow[] {
  const outcomesByStep = Array.from({ length: lastStep + 1 }, (_, step) => outcomesAt(trace, step))
  const statesByRecord = listRecordStates(trace, outcomesByStep, config)
  const writeStates = outcomesByStep.map((outcomes, step) => findWriteState(trace, outcomes, step, config))
  const skipStates = outcomesByStep.map((outcomes, step) => findSkipState(trace, outcomes, step))
  const controllerStates = outcomesByStep.map((_, step) => findControllerState(trace, step))

  const rows: SpanRow[] = [
    ...groupRecords(statesByRecord).map((ids) => buildRecordRow(ids, statesByRecord)),
    { names: ['Writes'], kind: 'result', spans: mergeIntoSpans(writeStates, hasSameText) },
    { names: ['Impossible steps', 'Steps'], kind: 'note', spans: mergeIntoSpans(skipStates, hasSameEvent) },
    { names: ['Controller', 'ISR'], kind: 'detail', spans: mergeIntoSpans(controllerStates, hasSameText) },
  ]
  return rows.filter(({ spans }) => spans.length > 0)
}

/** Returns the states of each record, by its id. A record has no state before it is written. */
function listRecordStates(
  trace: Trace,
  outcomesByStep: readonly PartitionOutcomes[],
  config: PartitionConfig,
): States[] {
  // The id of a record is its position among these events. SENT_TO_NOBODY is a record that no leader receives.
  const writeEvents = eventsOfKind(trace, kind.RECORD_APPENDED, kind.SENT_TO_NOBODY)
  return writeEvents.map((writeEvent, id) =>
    outcomesByStep.map(({ records }, step) => {
      if (!records[id]) return undefined
      return describeRecordOutcome(records[id], config.acks) ?? describeWaitingRecord(trace, writeEvent, step, config)
    }),
  )
}

/**
 * Returns the state of a record, or undefined while it waits. Only a silent loss has the strong color, because the
 * producer can act on an error.
 */
function describeRecordOutcome(outcome: RecordOutcome, acks: number): State | undefined {
  // Each field is the event at which that has happened. `unseen` is the loss of a record that was never acknowledged. A
  // record can have several, such as `acked` and later `lost`, so a loss is checked before what preceded it.
  const { acked, failed, unknown, lost, unseen } = outcome
  if (lost !== undefined) return { tone: 'failed', texts: ['lost'], event: lost }
  if (acked !== undefined) {
    if (acks === 0) return { tone: 'plain', texts: ['sent, without a response', 'sent'], event: acked }
    return { tone: 'healthy', texts: ['acknowledged', 'acked'], event: acked }
  }
  if (unseen !== undefined) {
    const texts = failed === undefined ? ['lost, but never acknowledged', 'lost, not acked'] : ['failed, and lost']
    return { tone: 'collateral', texts, event: unseen }
  }
  if (failed !== undefined) return { tone: 'collateral', texts: ['failed after the append', 'failed'], event: failed }
  if (unknown !== undefined) return { tone: 'plain', texts: ['never acknowledged', 'not acked'], event: unknown }
  return undefined
}

/** Returns the state of a record that waits for its acknowledgment. At `appendEvent`, the leader has appended it. */
function describeWaitingRecord(trace: Trace, appendEvent: EventIndex, step: number, config: PartitionConfig): State {
  const texts = nameAwaitedReplicas(trace, appendEvent, step, config).map((awaited) => `waits for ${awaited}`)
  return { tone: 'pending', texts: [...texts, 'waits'], event: appendEvent }
}

/** Returns what a record waits for after a step, from the longest form to the shortest. */
function nameAwaitedReplicas(trace: Trace, appendEvent: EventIndex, step: number, config: PartitionConfig): string[] {
  if (!isAcksAll(config)) return [`${config.acks} replicas`]
  const id = fieldOf(trace, appendEvent, 'record')
  const leader = subjectAt(trace, appendEvent).host
  const isr = readIsrAfter(trace, step)
  const followers = isr.filter((broker) => broker !== leader)

  // A follower receives a record with one fetch, and confirms it with the next.
  const fetches = fetchesOf(trace).filter((fetch) => fetch.step <= step)
  const hasFetched = (follower: number, stage: 'received' | 'confirmed'): boolean =>
    fetches.some((fetch) => fetch.broker === follower && fetch[stage].includes(id))
  const unconfirmed = followers.filter((follower) => !hasFetched(follower, 'confirmed'))
  const haveAllReceived = followers.every((follower) => hasFetched(follower, 'received'))

  // If every follower in the ISR has confirmed the record, it can only be waiting for a larger ISR.
  if (unconfirmed.length === 0 && isr.length < config['min.insync.replicas']) return ['min.insync.replicas', 'min ISR']
  if (unconfirmed.length > 0 && haveAllReceived) {
    const names = formatList(unconfirmed.map(letterOf))
    return [`${names} to confirm`, names]
  }
  return ['all in-sync replicas', 'the ISR']
}

/**
 * Returns the state of the row "Writes": the write of this step is rejected or finds no leader, or a write would be
 * blocked if there were one. Returns undefined if writes work.
 */
function findWriteState(
  trace: Trace,
  { refused, leaderless, blocked, blockedIntervals }: PartitionOutcomes,
  step: number,
  config: PartitionConfig,
): State | undefined {
  const rejectionEvent = findEventInStep(trace, refused, step)
  if (rejectionEvent !== undefined) return { tone: 'collateral', texts: ['rejected'], event: rejectionEvent }
  const noLeaderEvent = findEventInStep(trace, leaderless, step)
  if (noLeaderEvent !== undefined) return { tone: 'collateral', texts: ['no leader'], event: noLeaderEvent }
  if (blocked !== undefined) return { tone: 'collateral', texts: ['blocked'], event: blocked }

  // A restart ends the block, because the follower can catch up. Until it has, a write would still be rejected.
  const blockEndEvent = blockedIntervals.at(-1)?.to
  if (blockEndEvent === undefined || !isAcksAll(config)) return undefined
  const isIsrTooSmall = readIsrAfter(trace, step).length < config['min.insync.replicas']
  return isIsrTooSmall ? { tone: 'collateral', texts: ['ISR too small', 'small ISR'], event: blockEndEvent } : undefined
}

function findSkipState(trace: Trace, { skipped }: PartitionOutcomes, step: number): State | undefined {
  const skipEvent = findEventInStep(trace, skipped, step)
  return skipEvent === undefined ? undefined : { tone: 'plain', texts: ['skipped'], event: skipEvent }
}

/** Returns the leader epoch, the ISR and the eligible leader replicas (ELR) after a step, as one text. */
function findControllerState(trace: Trace, step: number): State {
  const findLastEvent = (eventKind: number): EventIndex =>
    eventsOfKind(trace, eventKind).findLast((event) => stepAt(trace, event) <= step) ?? NO_EVENT
  const electionEvent = findLastEvent(kind.ELECTED)
  const isrEvent = findLastEvent(kind.IN_SYNC)
  const elrEvent = findLastEvent(kind.ELIGIBLE)
  const offlineEvent = findLastEvent(kind.OFFLINE)

  const isOffline = offlineEvent > electionEvent
  const epoch = electionEvent === NO_EVENT ? 0 : fieldOf(trace, electionEvent, 'epoch')
  const isr = isrEvent === NO_EVENT ? BROKERS : restFieldsOf(trace, isrEvent)
  const elr = elrEvent === NO_EVENT ? [] : restFieldsOf(trace, elrEvent)
  const parts = [isOffline ? 'no leader' : `epoch ${epoch}`, `ISR ${formatBrokers(isr)}`]
  if (elr.length > 0) parts.push(`ELR ${formatBrokers(elr)}`)

  // Before the controller's first decision, the first event of the run stands in.
  const latestEvent = Math.max(0, electionEvent, isrEvent, elrEvent, offlineEvent)
  return { tone: isOffline ? 'collateral' : 'plain', texts: [parts.join(', ')], event: latestEvent }
}

/** acks=all is stored as -1. */
const isAcksAll = ({ acks }: PartitionConfig): boolean => acks < 0

const findEventInStep = (trace: Trace, events: readonly EventIndex[], step: number): EventIndex | undefined =>
  events.find((event) => stepAt(trace, event) === step)

function readIsrAfter(trace: Trace, step: number): readonly number[] {
  // Step n happens at n × `STEP_MS` in the trace, so the first event from 1 ms later belongs to a later step.
  const firstEventAfterStep = firstEventFrom(trace, step * STEP_MS + 1)
  return isrBefore(trace, firstEventAfterStep)
}

const hasSameText = (a: State, b: State): boolean => a.texts[0] === b.texts[0]
const hasSameEvent = (a: State, b: State): boolean => a.event === b.event

/** Returns one span for each series of consecutive steps with the same state. Steps without a state stay empty. */
function mergeIntoSpans(states: States, isSame: (a: State, b: State) => boolean): StepSpan[] {
  const spans: StepSpan[] = []
  for (const [step, state] of states.entries()) {
    if (!state) continue
    const previous = spans.at(-1)
    const continuesPrevious = previous?.last === step - 1 && isSame(previous, state)
    if (continuesPrevious) spans[spans.length - 1] = { ...previous, last: step }
    else spans.push({ ...state, first: step, last: step })
  }
  return spans
}

/** Returns the ids of the records in each row. Consecutive records share one if each has the states of the first. */
function groupRecords(statesByRecord: readonly States[]): number[][] {
  const ranges: number[][] = []
  for (const [id, states] of statesByRecord.entries()) {
    const range = ranges.at(-1)
    if (range && matchesFromWriteOn(states, statesByRecord[range[0]])) range.push(id)
    else ranges.push([id])
  }
  return ranges.flatMap((ids) => (ids.length >= MIN_RECORDS_IN_RANGE ? [ids] : ids.map((id) => [id])))
}

/** Returns whether a record has the same state as an earlier record in each step since it was written. */
const matchesFromWriteOn = (states: States, earlierStates: States): boolean =>
  states.every((state, step) => !state || state.texts[0] === earlierStates[step]?.texts[0])

/** Returns the row of one record or of a range of records. */
function buildRecordRow(ids: readonly number[], statesByRecord: readonly States[]): SpanRow {
  const states = statesByRecord[ids[0]].map((state, step) => {
    const writtenIds = ids.filter((id) => statesByRecord[id][step] !== undefined)
    if (!state || writtenIds.length === ids.length) return state
    // While only a part of a range is written, the text names that part, as in `m0 to m1: waits`.
    const newestId = writtenIds[writtenIds.length - 1]
    const newestState = statesByRecord[newestId][step] ?? state
    return {
      ...state,
      event: newestState.event,
      texts: state.texts.map((text) => `${recordRange(writtenIds)}: ${text}`),
    }
  })
  const name = recordRange(ids)
  const longName = ids.length > 1 ? `Records ${name}` : `Record ${name}`
  return { names: [longName, name], kind: 'result', spans: mergeIntoSpans(states, hasSameText) }
}
