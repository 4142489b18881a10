// Summarizes the result of each replication preset. The text is computed from the runs, so it follows changes to the
// settings.

import { capitalize } from '../../../core/text/grammar.ts'
import { letterOf } from '../../../core/text/letter.ts'
import { linkedText, type RichTextParts, strong, toPlainText } from '../../../core/text/richText.ts'
import { NONE } from '../../../core/trace/eventKinds.ts'
import { fieldOf, kindOf, restFieldsOf, type Trace } from '../../../core/trace/trace.ts'
import { subjectAt } from '../../../results/names.ts'
import type { Scenario } from '../../../scenario/scenario.ts'
import { describeRealDifferences } from '../realBrokers/differences.ts'
import * as kind from '../trace/events.ts'
import { formatRecordIds, recordsAre } from '../trace/names.ts'
import { lastRow, lastRowOfKind } from './history.ts'
import {
  atStep,
  describeAckedRecords,
  describeBlockedIntervals,
  describeRejectedWrites,
  describeUnacked,
  paragraphOf,
  type Sentence,
  stepLink,
} from './outcomeSentences.ts'
import { ackedRecords, idsOf, lostRecords, partitionOutcomes, successWord } from './recordOutcomes.ts'
import { describeVariantResult } from './result.ts'
import { sentence } from './sentences.ts'
import { nameVariants } from './variantLetters.ts'

/** The preset's summary, followed by the result of each variant and the reason for its first skipped step. */
export const describePartitionPreset = (
  preset: string,
  scenario: Scenario,
  traces: readonly Trace[],
): RichTextParts[] => [
  summaryOf(preset, scenario, traces),
  ...traces.map((trace, variant) => [
    ...describeVariantResult(scenario, variant, trace),
    ...partitionOutcomes(trace)
      .skipped.slice(0, 1)
      .flatMap((row) => [' ', linkedText(sentence(trace, row), row)]),
  ]),
]

type Summarizer = {
  /** The condition that a yes-or-no question asks about. */
  readonly isYes?: (trace: Trace) => boolean
  readonly summarize: (trace: Trace, scenario: Scenario, variant: number) => Sentence[]
}

const hasLoss = (trace: Trace): boolean => lostRecords(trace).length > 0
const toleratesCrash = (trace: Trace): boolean => !hasLoss(trace) && partitionOutcomes(trace).blocked === undefined
const hasJoined = (trace: Trace): boolean => lastJoin(trace) >= 0 && kindOf(trace, lastJoin(trace)) === kind.IN_SYNC

/** Other presets use describeOutcome. */
const summarizers: { readonly [preset: string]: Summarizer } = {
  'kafka-1555-case-1': { summarize: describeOutcomeWithUnacked },
  'kafka-1555-case-2': { summarize: describeLeader },
  'kafka-1555-case-3-1': { isYes: hasJoined, summarize: describeIsrJoin },
  'one-message-behind': { isYes: toleratesCrash, summarize: describeOutcome },
  'acks-three-two-crashes': { isYes: hasLoss, summarize: describeOutcome },
  'min-isr-is-not-enough': { isYes: hasLoss, summarize: describeOutcome },
  'not-enough-after-append': { summarize: describeResponses },
  'stale-watermark-join': { summarize: describeIsrJoin },
  'last-replica-standing': { summarize: describeLeader },
  'eligible-leader-replicas': { summarize: describeLeaderAndWrites },
  'rolling-crashes': { summarize: describeOfflineCause },
  'elr-tolerance': { summarize: describeLeader },
  'zombie-leader': { summarize: describeOutcomeWithUnacked },
}

/** For example, `No. Variants A and C: … Variant B: …` */
function summaryOf(preset: string, scenario: Scenario, traces: readonly Trace[]): RichTextParts {
  const { isYes, summarize }: Summarizer = summarizers[preset] ?? { summarize: describeOutcome }
  const texts = traces.map((trace, variant) => paragraphOf(summarize(trace, scenario, variant)))
  const plain = texts.map(toPlainText)
  const groups = [...new Set(plain)].map((text) => {
    const variants = plain.flatMap((other, variant) => (other === text ? [variant] : []))
    return [...(traces.length > 1 ? [strong(capitalize(nameVariants(variants))), ': '] : []), ...texts[variants[0]]]
  })
  return paragraphOf([...(isYes ? [[strong(yesOrNo(traces, isYes))]] : []), ...groups])
}

function yesOrNo(traces: readonly Trace[], isYes: (trace: Trace) => boolean): string {
  const variants = traces.flatMap((trace, variant) => (isYes(trace) ? [variant] : []))
  if (variants.length === 0) return 'No.'
  return variants.length === traces.length ? 'Yes.' : `Yes, in ${nameVariants(variants)}.`
}

function describeOutcome(trace: Trace): Sentence[] {
  return [...describeAckedRecords(trace), ...describeRejectedWrites(trace), ...describeBlockedIntervals(trace)]
}

function describeOutcomeWithUnacked(trace: Trace): Sentence[] {
  const hasAcks = ackedRecords(trace).length > 0
  return [
    ...describeOutcome(trace),
    ...describeUnacked(
      trace,
      () => hasAcks,
      (ids) => `${recordsAre(ids)} never acknowledged.`,
    ),
  ]
}

/** The last event in which a follower joined the ISR or failed to join it, or -1. */
const lastJoin = (trace: Trace): number =>
  lastRow(trace, (row) => {
    const what = kindOf(trace, row)
    return what === kind.STAYS_OUT || (what === kind.IN_SYNC && fieldOf(trace, row, 'joined') !== NONE)
  })

/** Describes whether a follower joined the ISR, and any loss that followed. */
function describeIsrJoin(trace: Trace): Sentence[] {
  const row = lastJoin(trace)
  if (row < 0) return [['No follower tries to join the ISR.']]
  return [
    ['At ', stepLink(trace, row), `, ${sentence(trace, row)}`],
    ...(hasLoss(trace) ? describeAckedRecords(trace) : []),
  ]
}

/** Describes the final leader and the records that it lacks. */
function describeLeader(trace: Trace): Sentence[] {
  const elected = lastRowOfKind(trace, kind.ELECTED)
  const offline = lastRowOfKind(trace, kind.OFFLINE)
  if (offline > elected) return [atStep('The partition goes offline', trace, offline)]
  const leader = elected < 0 ? letterOf(0) : subjectAt(trace, elected).name
  const crash = lastRow(trace, (row) => kindOf(trace, row) === kind.CRASHED && subjectAt(trace, row).name === leader)
  if (crash > elected || (elected >= 0 && fieldOf(trace, elected, 'up') === 0))
    return [[`The leader ${leader} is down and is not replaced.`]]
  if (elected < 0) return [[`${leader} remains the leader.`]]
  return [atStep(`${leader} becomes the leader`, trace, elected), ...describeMissingRecords(trace, elected)]
}

/** Describes which records sent before an election are missing from the new leader's log. */
function describeMissingRecords(trace: Trace, elected: number): Sentence[] {
  const log = restFieldsOf(trace, elected)
  const before = partitionOutcomes(trace).records.filter(({ sent }) => sent < elected)
  const lacks = before.filter(({ id }) => !log.includes(id))
  if (before.length === 0) return []
  if (lacks.length === 0) return [[`It has ${formatRecordIds(idsOf(before))}.`]]
  const promised = lacks.filter(({ acked }) => acked !== undefined && acked < elected)
  const ids = idsOf(promised.length > 0 ? promised : lacks)
  return [
    [
      `It lacks ${formatRecordIds(ids)}, which ${ids.length === 1 ? 'was' : 'were'} ${promised.length > 0 ? successWord(trace) : 'never acknowledged'}.`,
    ],
  ]
}

/** Describes the final leader, whether writes are accepted, and whether real brokers elected a different leader. */
function describeLeaderAndWrites(trace: Trace, scenario: Scenario, variant: number): Sentence[] {
  const blocked = describeBlockedIntervals(trace)
  return [
    ...describeLeader(trace),
    ...(blocked.length > 0 ? blocked : [['Writes continue.']]),
    ...describeRealDifferences(scenario, variant),
  ]
}

/** Explains an offline partition by the crash of its only in-sync replica. */
function describeOfflineCause(trace: Trace): Sentence[] {
  const offline = lastRowOfKind(trace, kind.OFFLINE)
  if (offline < lastRowOfKind(trace, kind.ELECTED) || offline < 0) return describeLeader(trace)
  const [shrunk, crash] = [lastRowOfKind(trace, kind.IN_SYNC, offline), lastRowOfKind(trace, kind.CRASHED, offline)]
  const isr = shrunk < 0 ? [] : restFieldsOf(trace, shrunk)
  if (isr.length !== 1 || crash < shrunk || subjectAt(trace, crash).name !== letterOf(isr[0] as number))
    return describeLeader(trace)
  return [
    atStep(`${letterOf(isr[0])} becomes the only in-sync replica`, trace, shrunk),
    atStep('It crashes', trace, crash),
  ]
}

/** Describes the producer's response for each record, and the leader's final log. */
function describeResponses(trace: Trace): Sentence[] {
  const responses = partitionOutcomes(trace).records.map(({ id, acked, failed }): Sentence => {
    if (acked !== undefined) return atStep(`m${id} is ${successWord(trace)}`, trace, acked)
    if (failed !== undefined) return atStep(`m${id} fails after the append`, trace, failed)
    return [`m${id} is not acknowledged.`]
  })
  const log: number[] = []
  for (let row = 0; row < trace.rows; row++) {
    if (kindOf(trace, row) === kind.ELECTED) log.splice(0, log.length, ...restFieldsOf(trace, row))
    if (kindOf(trace, row) === kind.RECORD_APPENDED) log.push(fieldOf(trace, row, 'record'))
  }
  return [...responses, [log.length === 0 ? 'The log is empty.' : `The log contains ${formatRecordIds(log)}.`]]
}
