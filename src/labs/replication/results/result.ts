// Describes the result of a run: how many acknowledged records are lost and at which step, what the producer knows
// about the other records, and whether writes are blocked.

import { formatCount } from '../../../core/text/grammar.ts'
import {
  joinRichText,
  linkedNumber,
  linkedText,
  type RichTextPart,
  type RichTextParts,
  strong,
} from '../../../core/text/richText.ts'
import { armedByOf, causeOf, firstRowFrom, kindOf, ruleOf, type Trace } from '../../../core/trace/trace.ts'
import { subjectAt, variantName } from '../../../results/names.ts'
import type { ResultDifference, VariantResult } from '../../../results/result.ts'
import type { Scenario } from '../../../scenario/scenario.ts'
import { describeRealDifferences } from '../realBrokers/differences.ts'
import { STEP_MS } from '../scenario/world.ts'
import * as kind from '../trace/events.ts'
import { formatRecordIds as named } from '../trace/sentences.ts'
import { isFireAndForget, partitionOutcomes, type RecordOutcome, stepAt, stepName } from './recordOutcomes.ts'
import { sentence } from './sentences.ts'

/** A record that was acknowledged and is lost. */
export type LostRecord = RecordOutcome & { readonly acked: number; readonly lost: number }

export const ackedRecords = (trace: Trace): RecordOutcome[] =>
  partitionOutcomes(trace).records.filter(({ acked }) => acked !== undefined)

export const lostRecords = (trace: Trace): LostRecord[] =>
  ackedRecords(trace).filter((record): record is LostRecord => record.lost !== undefined)

/**
 * The result of a run. The headline is the number of acknowledged records that are lost at the end. If none is lost and
 * writes are blocked, it says `blocked` instead.
 */
export function partitionResult(scenario: Scenario, variant: number, trace: Trace): VariantResult {
  const acked = ackedRecords(trace)
  const lost = lostRecords(trace)
  const { blocked } = partitionOutcomes(trace)
  const told = [...describeUnackedRecords(trace), ...describeBlockedWrites(trace)]
  // Failures come first, directly after the failure icon.
  const others = [...told.filter(({ isBad }) => isBad), ...told.filter(({ isBad }) => !isBad)]
  return {
    headline: lost.length,
    unit: `of ${acked.length} ${successWord(trace, acked)}`,
    of: 'lost',
    short: `of ${acked.length} lost`,
    row: lost[0]?.lost ?? acked.at(-1)?.acked ?? blocked ?? -1,
    ...(lost.length === 0 && headlineOverride(trace, acked, blocked)),
    sentence: lost.length > 0 ? describeLosses(trace, lost) : describeKeptRecords(trace, acked),
    caller: joinRichText(
      [
        ...others.map(({ says }) => says),
        ...describeSkippedSteps(trace),
        ...describeRealDifferences(scenario, variant),
      ],
      '; ',
    ),
    tone: lost.length > 0 ? 'bad' : acked.length > 0 ? 'good' : undefined,
    ...(others.some(({ isBad }) => isBad) && { callerTone: 'bad' as const }),
    ...(acked.length > 0 && { came: shortOutcome(trace, acked, lost) }),
  }
}

/** `m0 lost at step 3, m1 at step 5`, `m0 and m1 acknowledged`. */
function shortOutcome(trace: Trace, acked: readonly RecordOutcome[], lost: readonly LostRecord[]): string {
  if (lost.length === 0) return `${recordNames(acked)} ${successWord(trace, acked)}`
  const [first, ...later] = groupByLoss(lost).map(
    ([row, of]) => [recordNames(of), `at ${stepName(stepAt(trace, row))}`] as const,
  )
  return [first?.join(' lost '), ...later.map((words) => words.join(' '))].join(', ')
}

/** Groups records by the event in which they were lost. */
const groupByLoss = (lost: readonly LostRecord[]): (readonly [row: number, of: readonly LostRecord[]])[] =>
  [...new Set(lost.map((record) => record.lost))].map((row) => [row, lost.filter((record) => record.lost === row)])

/** Replaces the headline number if writes are blocked or nothing was acknowledged. */
function headlineOverride(
  trace: Trace,
  acked: readonly RecordOutcome[],
  blocked: number | undefined,
): Pick<VariantResult, 'word' | 'of' | 'row'> | undefined {
  if (blocked !== undefined) return { word: 'blocked', of: `from ${stepName(stepAt(trace, blocked))} on`, row: blocked }
  return acked.length === 0 ? { word: '0', of: 'acknowledged', row: -1 } : undefined
}

/** The word for records that the producer considers written: `sent` with acks=0, otherwise `acknowledged`. */
const successWord = (trace: Trace, [first]: readonly RecordOutcome[]): 'sent' | 'acknowledged' =>
  first && isFireAndForget(trace, first) ? 'sent' : 'acknowledged'

export const stepLink = (trace: Trace, row: number): RichTextPart => linkedNumber(stepName(stepAt(trace, row)), row)

export const recordNames = (records: readonly RecordOutcome[]): string => named(records.map(({ id }) => id))

/** For example, `m0, acknowledged at step 5, is lost at step 9`, followed by the cause. */
function describeLosses(trace: Trace, lost: readonly LostRecord[]): RichTextPart[] {
  return joinRichText(
    groupByLoss(lost).map(([row, of]) => {
      const acks = [...new Set(of.map(({ acked }) => stepAt(trace, acked)))]
      const when = `${successWord(trace, of)} at ${acks.length > 1 ? 'steps' : 'step'} ${acks.join(' and ')}`
      return [
        `${recordNames(of)}, ${when}, ${of.length === 1 ? 'is' : 'are'} lost at `,
        stepLink(trace, row),
        ...describeLossCause(trace, row, of.length),
      ]
    }),
    '; ',
  )
}

const elections: { readonly [rule: string]: string } = {
  'elected-uncleanly': 'an unclean election',
  'elected-whoever-lives': 'an unclean election',
  'elected-last-known': 'the election of the last known leader',
  preferred: 'a move to the preferred leader',
}

/**
 * Describes the election that caused a loss, and any earlier truncation of the new leader's log. `records` is the
 * number of lost records.
 */
export function describeLossCause(trace: Trace, row: number, records = 1): RichTextPart[] {
  const elected = causeOf(trace, row)
  if (elected < 0 || kindOf(trace, elected) !== kind.ELECTED) return []
  const leader = subjectAt(trace, elected).name
  const how = elections[ruleOf(trace, elected).id] ?? 'a clean election'
  const says: RichTextPart[] = [` by ${how}: ${leader} leads without ${records === 1 ? 'it' : 'them'}`]
  const before = armedByOf(trace, elected)
  if (before < 0 || ![kind.LOG_CUT, kind.LOG_LOST].includes(kindOf(trace, before))) return says
  const what = kindOf(trace, before) === kind.LOG_CUT ? 'its log was cut' : 'the end of its log was lost'
  return [...says, `, for ${what} at `, stepLink(trace, before)]
}

function describeKeptRecords(trace: Trace, acked: readonly RecordOutcome[]): RichTextPart[] {
  const [last] = acked.slice(-1)
  if (!last?.acked) return ['nothing is acknowledged']
  return [
    `${recordNames(acked)} ${acked.length === 1 ? 'is' : 'are'} ${successWord(trace, acked)}, by `,
    stepLink(trace, last.acked),
    ', and kept',
  ]
}

/** An additional remark on a result. `isBad` marks a failure. A pending or unknown outcome is not a failure. */
type Remark = { readonly says: RichTextPart[]; readonly isBad?: boolean }

function describeUnackedRecords(trace: Trace): Remark[] {
  const { records, refused, leaderless } = partitionOutcomes(trace)
  const others = records.filter(({ acked }) => acked === undefined)
  const of = (is: (record: RecordOutcome) => boolean, says: string, isBad = false): Remark[] => {
    const which = others.filter(is)
    return which.length === 0 ? [] : [{ says: [`${recordNames(which)} ${says}`], isBad }]
  }
  return [
    ...describeFailedWrites(trace, refused, 'is refused', 'are refused'),
    ...describeFailedWrites(trace, leaderless, 'finds no leader', 'find no leader'),
    ...of(({ failed }) => failed !== undefined, 'failed after the append', true),
    ...of(({ unknown, failed }) => unknown !== undefined && failed === undefined, 'unknown to the producer'),
    ...of(({ unknown, failed }) => unknown === undefined && failed === undefined, 'not answered yet'),
    ...of(({ unseen }) => unseen !== undefined, 'visible once, and lost', true),
  ]
}

/** `a write is refused at step 5`, `two writes find no leader, from step 6 on`. */
export function describeFailedWrites(trace: Trace, rows: readonly number[], one: string, more: string): Remark[] {
  const [first] = rows
  if (first === undefined) return []
  const says =
    rows.length === 1
      ? [`a write ${one} at `, stepLink(trace, first)]
      : [`${formatCount(rows.length, 'write')} ${more}, from `, stepLink(trace, first), ' on']
  return [{ says, isBad: true }]
}

/** `writes were blocked from step 3 to step 6, and are from step 7 on`. */
export function describeBlockedWrites(trace: Trace): Remark[] {
  const { standstills } = partitionOutcomes(trace)
  const parts = standstills.map(({ from, to }, i): RichTextPart[] => [
    `${i > 0 ? '' : 'writes '}${to === undefined ? 'are' : 'were'}${i > 0 ? '' : ' blocked'} from `,
    stepLink(trace, from),
    ...(to === undefined ? [' on'] : [' to ', stepLink(trace, to)]),
  ])
  return parts.length === 0 ? [] : [{ says: joinRichText(parts, ', and '), isBad: true }]
}

/**
 * The difference between two variants: how many fewer acknowledged records the second loses, and whether writes are
 * blocked in only one. If both are equal, compares the numbers of acknowledged records.
 */
export function partitionDifference(
  scenario: Scenario,
  traces: readonly Trace[],
  first: number,
  second: number,
): ResultDifference {
  const [a, b] = [traces[first] as Trace, traces[second] as Trace]
  const name = (variant: number): RichTextPart => strong(variantName(scenario, variant))
  const losses = lostRecords(a).length - lostRecords(b).length
  const stops = blockedAtEnd(b) - blockedAtEnd(a)
  const writes = stops > 0 ? 'writes stop' : 'writes go on'
  const isSent = [a, b].some((trace) => successWord(trace, ackedRecords(trace)) === 'sent')
  const promises = losses === 0 && stops === 0 && !isSent ? ackedRecords(a).length - ackedRecords(b).length : 0
  const ms = losses + promises
  const what =
    promises !== 0
      ? 'acknowledged'
      : stops === 0
        ? 'lost'
        : `lost, ${(stops > 0) === (ms > 0) ? 'but' : 'and'} ${writes}`
  return {
    ms,
    unit: ms > 0 ? 'fewer' : 'more',
    atLeast: false,
    none: false,
    words: [what, what],
    ...(ms === 0 && stops !== 0 && { word: writes }),
    tells: 2 * Math.abs(losses) + Math.abs(stops) + Math.abs(promises) / 100,
    sentence: [
      name(first),
      ': ',
      ...describeVariantResult(scenario, traces, first),
      '. ',
      name(second),
      ': ',
      ...describeVariantResult(scenario, traces, second),
      '.',
    ],
  }
}

/** 1 if writes are blocked at the end, otherwise 0. */
const blockedAtEnd = (trace: Trace): number => (partitionOutcomes(trace).blocked === undefined ? 0 : 1)

function describeVariantResult(scenario: Scenario, traces: readonly Trace[], variant: number): RichTextPart[] {
  const { sentence: says, caller } = partitionResult(scenario, variant, traces[variant] as Trace)
  return caller.length === 0 ? [...says] : [...says, '; ', ...caller]
}

/** The headlines of all variants. Used for scenarios without a summary of their own. */
export function describeHeadlines(scenario: Scenario, traces: readonly Trace[]): RichTextParts {
  const figures = traces.map((trace, variant): RichTextPart[] => [
    strong(variantName(scenario, variant)),
    ': ',
    describeHeadline(scenario, variant, trace),
  ])
  return [...joinRichText(figures, '; '), '.']
}

/** The details below the summary: each variant's result and its first skipped step. */
export const describeVariantResults = (scenario: Scenario, traces: readonly Trace[]): RichTextParts[] =>
  traces.map((trace, variant) => [
    strong(variantName(scenario, variant)),
    ': ',
    ...describeVariantResult(scenario, traces, variant),
    '.',
    ...explainFirstSkippedStep(trace),
  ])

/** `2 of 2 acknowledged lost`, `blocked from step 5 on`. */
function describeHeadline(scenario: Scenario, variant: number, trace: Trace): RichTextPart {
  const { headline, unit, of, word, row } = partitionResult(scenario, variant, trace)
  const says = word === undefined ? `${headline} ${unit} ${of}` : `${word} ${of}`
  return row < 0 ? says : linkedNumber(says, row)
}

/** `step 7 is impossible here`, `three steps are impossible here, from step 7 on`. */
function describeSkippedSteps(trace: Trace): RichTextPart[][] {
  const { skipped } = partitionOutcomes(trace)
  const [first] = skipped
  if (first === undefined) return []
  if (skipped.length === 1) return [[stepLink(trace, first), ' is impossible here']]
  return [[`${formatCount(skipped.length, 'step')} are impossible here, from `, stepLink(trace, first), ' on']]
}

/** Explains why the first skipped step was impossible. */
function explainFirstSkippedStep(trace: Trace): RichTextPart[] {
  const [first] = partitionOutcomes(trace).skipped
  return first === undefined ? [] : [' ', linkedNumber(sentence(trace, first), first)]
}

/** The event kinds that the record list and the result already show. */
const outcomeKinds: readonly number[] = [
  kind.ACKNOWLEDGED,
  kind.ACKED_LOST,
  kind.VISIBLE_LOST,
  kind.LOST_NO_MORE,
  kind.WRITES_BLOCKED,
  kind.WRITES_GO_ON,
]

/** Describes the effects of a step and marks failures. Omits the step itself and the events in `outcomeKinds`. */
export function describeStepEffects(
  trace: Trace,
  step: number,
): { readonly said: RichTextParts; readonly isBad: boolean }[] {
  const happened: { said: RichTextParts; isBad: boolean }[] = []
  for (let row = firstRowFrom(trace, step * STEP_MS); row < trace.rows && stepAt(trace, row) === step; row++) {
    const what = kindOf(trace, row)
    if (what === kind.STEP || what === kind.SKIPPED || outcomeKinds.includes(what)) continue
    const isBad = [kind.FAILED_AFTER_APPEND, kind.UNANSWERED, kind.WRITE_REFUSED].includes(what)
    happened.push({ said: [linkedText(sentence(trace, row), row)], isBad })
  }
  return happened
}
