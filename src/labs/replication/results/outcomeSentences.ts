// Sentences about what happened to the records and writes of a run. Steps link to their events.

import { stepName } from '../../../analysis/results/text/names.ts'
import { letterOf } from '../../../base/core/text/letter.ts'
import { joinRichText, linkedNumber, type TextPiece } from '../../../base/core/text/richText.ts'
import { causeOf, type EventIndex, fieldOf, kindOf, restFieldsOf, type Trace } from '../../../base/core/trace/trace.ts'
import * as kind from '../../../simulation/replication/trace/events.ts'
import { formatRecordIds, itOrThem, recordsAre } from '../../../simulation/replication/trace/names.ts'
import { effectiveRule, findRecordRemoval, isLastCopyLoss } from './history.ts'
import {
  ackedRecords,
  idsOf,
  lostRecords,
  partitionOutcomes,
  type RecordOutcome,
  stepAt,
  successWord,
} from './recordOutcomes.ts'

/** A whole sentence with its period. */
export type Sentence = TextPiece[]

export const paragraphOf = (sentences: readonly Sentence[]): TextPiece[] => joinRichText(sentences, ' ')

const stepLink = (trace: Trace, event: EventIndex): TextPiece => linkedNumber(stepName(stepAt(trace, event)), event)

/** A sentence that ends with the step of an event. */
const atStep = (text: string, trace: Trace, event: EventIndex): Sentence => [`${text} at `, stepLink(trace, event), '.']

/** Groups record ids by one of their events. */
function groupByEvent(
  records: readonly RecordOutcome[],
  event: 'acked' | 'lost',
): [eventIndex: EventIndex, ids: number[]][] {
  const events = new Set(records.flatMap((record) => record[event] ?? []))
  return [...events].map((eventIndex) => [eventIndex, idsOf(records.filter((record) => record[event] === eventIndex))])
}

export const describeAcknowledgments = (trace: Trace): Sentence[] =>
  groupByEvent(ackedRecords(trace), 'acked').map(([event, ids]) =>
    atStep(`${recordsAre(ids)} ${successWord(trace)}`, trace, event),
  )

/** Which acknowledged records are lost and why, or else which are kept. */
export function describeAckedRecords(trace: Trace): Sentence[] {
  const [acked, lost] = [ackedRecords(trace), lostRecords(trace)]
  if (acked.length === 0) return [['No record is acknowledged.']]
  if (lost.length === 0) return [[`${recordsAre(idsOf(acked))} not lost.`]]
  return groupByEvent(lost, 'lost').flatMap(([event, ids]) => [
    atStep(`${recordsAre(ids)} lost`, trace, event),
    ...describeLossCause(trace, event, ids),
  ])
}

const elections: { readonly [rule: string]: string } = {
  'elected-uncleanly': 'in an unclean election',
  'elected-whoever-lives': 'in an unclean election',
  'elected-last-known': 'as the last known leader',
  preferred: 'as the preferred leader',
}

/** The election that caused a loss, and the earlier removal of the records from the new leader's log, if any. */
function describeLossCause(trace: Trace, loss: number, ids: readonly number[]): Sentence[] {
  const leader = letterOf(fieldOf(trace, loss, 'leader'))
  const how = elections[effectiveRule(trace, causeOf(trace, loss)).id] ?? 'in a clean election'
  const election = isLastCopyLoss(trace, loss)
    ? [`No replica has ${itOrThem(ids)} any more.`]
    : [`${leader} is elected without ${itOrThem(ids)} ${how}.`]
  const removal = findRecordRemoval(trace, loss, ids)
  if (removal < 0) return [election]
  const removed = formatRecordIds(restFieldsOf(trace, removal).filter((id) => ids.includes(id)))
  const what = kindOf(trace, removal) === kind.LOG_CUT ? `truncated ${removed}` : `lost ${removed} in a crash`
  return [election, atStep(`${leader} ${what}`, trace, removal)]
}

/** `A write is rejected at step 5.`, `2 writes are rejected, the first at step 6.` */
function describeWrites(trace: Trace, events: readonly EventIndex[], one: string, many: string): Sentence[] {
  if (events.length === 0) return []
  return [
    atStep(events.length === 1 ? `A write ${one}` : `${events.length} writes ${many}, the first`, trace, events[0]),
  ]
}

function describeBlockedIntervals(trace: Trace): Sentence[] {
  const intervals = partitionOutcomes(trace).blockedIntervals.map(({ from, to }) => [
    'from ',
    stepLink(trace, from),
    ' to ',
    to === undefined ? 'the end' : stepLink(trace, to),
  ])
  return intervals.length === 0 ? [] : [['Writes are blocked ', ...joinRichText(intervals, ' and '), '.']]
}

/** A sentence about the matching records that were not acknowledged, if there are any. */
function describeUnacked(
  trace: Trace,
  matches: (record: RecordOutcome) => boolean,
  write: (ids: number[]) => string,
): Sentence[] {
  const records = partitionOutcomes(trace).records.filter((record) => record.acked === undefined && matches(record))
  return records.length === 0 ? [] : [[write(idsOf(records))]]
}

/** All failures other than the loss of an acknowledged record. */
export const describeFailures = (trace: Trace): Sentence[] => [
  ...describeWrites(trace, partitionOutcomes(trace).refused, 'is rejected', 'are rejected'),
  ...describeWrites(trace, partitionOutcomes(trace).leaderless, 'does not find a leader', 'do not find a leader'),
  ...describeUnacked(
    trace,
    ({ failed }) => failed !== undefined,
    (ids) => `${recordsAre(ids)} appended, but the producer gets an error.`,
  ),
  ...describeUnacked(
    trace,
    ({ unseen }) => unseen !== undefined,
    (ids) => `${recordsAre(ids)} lost after consumers could read ${itOrThem(ids)}.`,
  ),
  ...describeBlockedIntervals(trace),
]

export const describePendingRecords = (trace: Trace): Sentence[] => [
  ...describeUnacked(
    trace,
    ({ unknown, failed }) => unknown !== undefined && failed === undefined,
    (ids) => `The producer does not know the outcome of ${formatRecordIds(ids)}.`,
  ),
  ...describeUnacked(
    trace,
    ({ unknown, failed }) => unknown === undefined && failed === undefined,
    (ids) => `${recordsAre(ids)} still in flight.`,
  ),
]

export function describeSkippedSteps(trace: Trace): Sentence[] {
  const { skipped } = partitionOutcomes(trace)
  if (skipped.length === 0) return []
  return [
    [
      `This variant skips ${skipped.length === 1 ? '' : `${skipped.length} steps, starting with `}`,
      stepLink(trace, skipped[0]),
      '.',
    ],
  ]
}
