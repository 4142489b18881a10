// The result of a producer's run: the outcomes of its records, flush() and close(), and what ended the last record.

import { formatDuration, formatSecondsOrMillis } from '../../../../core/text/duration.ts'
import { formatCount, withArticle } from '../../../../core/text/grammar.ts'
import {
  joinRichText,
  linkedNumber,
  type RichTextPart,
  type RichTextParts,
  strong,
} from '../../../../core/text/richText.ts'
import { kindOf, type Trace, timeOfRow } from '../../../../core/trace/trace.ts'
import type { Word } from '../../../../core/trace/words.ts'
import { wordAt } from '../../../../results/names.ts'
import type { ResultDifference, VariantResult } from '../../../../results/result.ts'
import type { Scenario } from '../../../../scenario/scenario.ts'
import { headlineDifference } from '../../results/compareConnections.ts'
import { lastRecordEndRow } from '../../results/headlineEvent.ts'
import * as producerKind from '../../trace/producerEvents.ts'
import type { IntervalKind } from '../timeSpent/intervals.ts'
import { recordIntervalsOf } from '../timeSpent/record.ts'
import { describeOtherCalls } from './flushAndClose.ts'
import {
  attemptCountOf,
  decisiveRecord,
  describeDecisiveRecord,
  describeRecordEnd,
  recordsByOutcome,
  textOfPart,
} from './recordEnds.ts'
import { recordIndexOf, recordOutcomeOf } from './recordIndex.ts'

/** The result of a producer's run. The headline is the time at which its last record succeeded or failed. */
export function producerResult(trace: Trace): VariantResult {
  const row = lastRecordEndRow(trace)
  const { open, failed, count } = recordsByOutcome(trace)
  const sentence = [
    ...(count === 1 ? describeSingleRecord(trace) : describeManyRecords(trace)),
    ...describeLogCopies(trace),
  ]
  return {
    headline: row < 0 ? undefined : timeOfRow(trace, row),
    row,
    sentence,
    caller: describeOtherCalls(trace),
    tone: open.length + failed.length > 0 ? 'bad' : 'good',
  }
}

function describeSingleRecord(trace: Trace): RichTextPart[] {
  const outcome = recordOutcomeOf(trace, 0)
  const tries = attemptCountOf(trace, 0)
  if (outcome === undefined)
    return [`not done within ${formatDuration(trace.until)}; `, ...describeFinalState(trace, 0)]
  const row = recordIndexOf(trace).ended[0] ?? -1
  if (outcome === 'ok')
    return ['the record is done', tries > 1 ? `, by its ${ordinal(tries)} attempt` : ', at the first attempt']
  const sent = tries === 0 ? describeUnsent(trace, 0) : ` after ${formatCount(tries, 'attempt')}`
  return ['the record fails with ', linkedNumber(withArticle(outcome), row), sent]
}

/** Describes how far a record got that was never sent. */
function describeUnsent(trace: Trace, record: number): string {
  const { appended, memory, awaits } = recordIndexOf(trace)
  if ((appended[record] ?? -1) >= 0) return ', never sent'
  if ((memory[record] ?? -1) >= 0) return ', without memory'
  return (awaits[record] ?? -1) < 0 ? ' at once' : ', without metadata'
}

/** `all five records are done`; `three of five records fail, with two TimeoutExceptions and one NetworkException`. */
function describeManyRecords(trace: Trace): RichTextPart[] {
  const { count, ok, failed, open } = recordsByOutcome(trace)
  if (count === 0) return ['no record was sent']
  const all = formatCount(count, 'record')
  const every = count === 2 ? 'both records' : `all ${all}`
  const says: RichTextPart[][] = []
  if (ok.length > 0) says.push([ok.length === count ? `${every} are done` : `${numberOf(ok.length)} of ${all} done`])
  if (failed.length > 0) {
    const which =
      failed.length === count ? `${every} fail` : `${numberOf(failed.length)} fail${failed.length === 1 ? 's' : ''}`
    says.push([which, ' (', ...joinRichText(describeExceptionCounts(trace, failed), ', '), ')'])
  }
  if (open.length > 0) {
    const which = open.length === count ? `none of ${all}` : numberOf(open.length)
    says.push([
      open.length === count
        ? `${which} is done within ${formatDuration(trace.until)}`
        : `${which} still open after ${formatDuration(trace.until)}`,
    ])
  }
  return joinRichText(says, ', ')
}

const numberOf = (n: number): string => formatCount(n, '', '').trim()

/** How many records got each exception, the most frequent first. */
function describeExceptionCounts(trace: Trace, failed: readonly number[]): RichTextPart[][] {
  const { ended } = recordIndexOf(trace)
  const counts = new Map<Word, { count: number; row: number }>()
  for (const record of failed) {
    const row = ended[record] ?? -1
    const name = wordAt(trace, row, 1)
    counts.set(name, { count: (counts.get(name)?.count ?? 0) + 1, row: counts.get(name)?.row ?? row })
  }
  return [...counts]
    .sort(([, a], [, b]) => b.count - a.count)
    .map(([name, { count, row }]) => [linkedNumber(counts.size === 1 ? name : formatCount(count, name), row)])
}

const ordinals = ['first', 'second', 'third', 'fourth', 'fifth', 'sixth', 'seventh', 'eighth', 'ninth', 'tenth']
const ordinal = (n: number): string => ordinals[n - 1] ?? `${n}th`

/** Where a record is at the end of the run. */
function describeFinalState(trace: Trace, record: number): RichTextPart[] {
  const last = recordIntervalsOf(trace, record).at(-1)
  if (!last) return ['just sent']
  const where: { readonly [what in IntervalKind]?: string } = {
    metadata: 'send() still waits for metadata',
    memory: 'send() still waits for memory',
    queued: 'still in the accumulator',
    connection: 'still waits for a connection',
    'in flight': 'still in flight',
    late: 'still waits, as nobody has looked',
  }
  const tries = last.what === 'in flight' && last.attempt > 1 ? `, ${ordinal(last.attempt)} attempt` : ''
  return [linkedNumber(where[last.what] ?? 'still open', last.row), tries]
}

/**
 * Describes batches that are in the log more than once, were deduplicated by idempotence, or are in the log although
 * they failed in the producer.
 */
function describeLogCopies(trace: Trace): RichTextPart[] {
  const { batches, copies: times, written, knownAgain } = recordIndexOf(trace)
  const known = [...knownAgain].filter((row) => row >= 0)
  let twice = 0
  let twiceRow = -1
  let unwanted = 0
  let unwantedRow = -1
  for (let batch = 0; batch < batches; batch++) {
    const row = written[batch] ?? -1
    if ((times[batch] ?? 0) > 1) {
      twice++
      twiceRow = row
    }
    if (row >= 0 && hasFailed(trace, batch)) {
      unwanted++
      unwantedRow = row
    }
  }
  return [
    ...(twice > 0
      ? ['; ', linkedNumber(`${formatCount(twice, 'batch', 'batches')} in the log more than once`, twiceRow)]
      : []),
    ...(known.length > 0
      ? [
          '; ',
          linkedNumber(
            `${formatCount(known.length, 'retried batch', 'retried batches')} known again`,
            known.at(-1) ?? -1,
          ),
        ]
      : []),
    ...(unwanted > 0
      ? [
          '; ',
          linkedNumber(
            `${formatCount(unwanted, 'failed batch', 'failed batches')} in the log all the same`,
            unwantedRow,
          ),
        ]
      : []),
  ]
}

function hasFailed(trace: Trace, batch: number): boolean {
  const last = recordIndexOf(trace)
    .rowsOf(batch)
    .findLast((row) => kindOf(trace, row) === producerKind.BATCH)
  const state = last === undefined ? undefined : wordAt(trace, last, 2)
  return state === 'FAILED' || state === 'ABORTED'
}

/** The difference between two variants' runs of one scenario. */
export function producerDifference(
  scenario: Scenario,
  traces: readonly Trace[],
  first: number,
  second: number,
): ResultDifference {
  const [a, b] = [first, second].map((variant) => traces[variant] as Trace) as [Trace, Trace]
  const [from, to] = [a, b].map((trace) => atOfRow(trace, lastRecordEndRow(trace))) as [
    number | undefined,
    number | undefined,
  ]
  return headlineDifference(scenario, traces, [first, second], [from, to], () =>
    explainRecordDifference(scenario, traces, first, second),
  )
}

const atOfRow = (trace: Trace, row: number): number | undefined => (row < 0 ? undefined : timeOfRow(trace, row))

/** Describes what ended the last record of each variant, and what took most of its time. */
function explainRecordDifference(
  scenario: Scenario,
  traces: readonly Trace[],
  first: number,
  second: number,
): RichTextParts {
  const runs = [first, second].map((variant) => traces[variant] as Trace)
  const tell =
    runs.every(headlineHidesFailure) && endAtSameInstant(runs) ? describeFailedRecords : describeDecisiveRecord
  const [a, b] = [first, second].map((variant) => tell(scenario, traces[variant] as Trace, variant, true)) as [
    RichTextPart[],
    RichTextPart[],
  ]
  const name = (variant: number): RichTextPart => strong(scenario.variants[variant]?.name ?? '')
  if (hasSameText(a, b)) return ['In both ', ...a, '.']
  return [name(first), ': ', ...a, '. ', name(second), ': ', ...b, '.']
}

/** Whether two rich texts read the same, even if they link to different rows. */
export const hasSameText = (a: readonly RichTextPart[], b: readonly RichTextPart[]): boolean =>
  JSON.stringify(a.map(textOfPart)) === JSON.stringify(b.map(textOfPart))

/** Whether a record failed but another one finished last, so that the headline is not about the failure. */
function headlineHidesFailure(trace: Trace): boolean {
  const row = lastRecordEndRow(trace)
  return (
    row >= 0 && recordsByOutcome(trace).failed.length > 0 && row !== recordIndexOf(trace).ended[decisiveRecord(trace)]
  )
}

const endAtSameInstant = (traces: readonly Trace[]): boolean =>
  new Set(traces.map((trace) => timeOfRow(trace, lastRecordEndRow(trace)))).size === 1

/** `three fail (TimeoutException), the last of them at 2003 ms: retries = 0 leaves no second attempt`. */
function describeFailedRecords(scenario: Scenario, trace: Trace, variant: number): RichTextPart[] {
  const { failed } = recordsByOutcome(trace)
  const record = decisiveRecord(trace)
  const row = recordIndexOf(trace).ended[record] ?? -1
  const many = failed.length > 1
  return [
    `${formatCount(failed.length, 'record')} ${many ? 'fail' : 'fails'} (`,
    ...joinRichText(describeExceptionCounts(trace, failed), ', '),
    many ? '), the last of them at ' : '), at ',
    linkedNumber(formatSecondsOrMillis(timeOfRow(trace, row)), row),
    ': ',
    ...describeRecordEnd(scenario, trace, variant, record),
  ]
}
