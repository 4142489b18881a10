// Summaries for scenarios about records: when each variant finished them, what decided that, and what happened to
// requests and logs.

import { formatSecondsOrMillis } from '../../../../core/text/duration.ts'
import { formatCount } from '../../../../core/text/grammar.ts'
import { code, linkedNumber, type RichTextPart, type RichTextParts } from '../../../../core/text/richText.ts'
import { rules } from '../../../../core/trace/rules.ts'
import { armedByOf, fieldOf, kindOf, ruleOf, type Trace, timeOfRow } from '../../../../core/trace/trace.ts'
import type { Scenario } from '../../../../scenario/scenario.ts'
import { previousPoll } from '../../explain/previousPoll.ts'
import { CLOSE, EXPIRED, SEND } from '../../trace/events.ts'
import { REQUEST_TIMED_OUT } from '../../trace/rules.ts'
import type { WaitInterval } from '../timeSpent/intervals.ts'
import { recordIntervalsOf } from '../timeSpent/record.ts'
import { aboutVariant, joinSentences, joinWithAnd } from './phrases.ts'
import { decisiveRecord, describeRecordEnd } from './recordEnds.ts'
import { recordIndexOf, recordOutcomeOf } from './recordIndex.ts'
import { producerResult } from './records.ts'
import { describeLongestWaits } from './recordTime.ts'

/**
 * Describes, for each variant, the outcome of its records, what the application saw, and what ended the last record.
 */
export const summarizeRecords = (scenario: Scenario, traces: readonly Trace[]): RichTextParts[] =>
  traces.map((trace, variant) => {
    const { sentence, caller } = producerResult(trace)
    const record = decisiveRecord(trace)
    const isExplained = record < 0 || recordOutcomeOf(trace, record) === 'ok'
    const end = isExplained ? [] : describeRecordEnd(scenario, trace, variant, record)
    const waits = record < 0 ? [] : describeLongestWaits(scenario, trace, variant, record, end)
    return aboutVariant(scenario, variant, joinSentences([sentence, caller, waits, end]))
  })

/** Describes the age of the first request that timed out, and how late the timeout was detected. */
export const summarizeRequestTimeouts = (scenario: Scenario, traces: readonly Trace[]): RichTextParts[] =>
  traces.map((trace, variant) => aboutVariant(scenario, variant, describeFirstTimeout(trace)))

function describeFirstTimeout(trace: Trace): RichTextPart[] {
  const row = requestTimeoutRows(trace)[0]
  if (row === undefined) return ['no request times out']
  const sent = armedByOf(trace, row)
  const late = timeOfRow(trace, row) - fieldOf(trace, sent, 'expiresAt')
  const { setting } = ruleOf(trace, previousPoll(trace, row))
  const after: RichTextPart[] = setting === undefined ? [] : ['. The time of that poll depends on ', code(setting)]
  return [
    'a poll detects the timeout after ',
    linkedNumber(formatSecondsOrMillis(timeOfRow(trace, row) - timeOfRow(trace, sent)), row),
    `, ${formatSecondsOrMillis(late)} late`,
    ...after,
  ]
}

/** The rows at which a request timed out, whether or not its connection was closed. */
function requestTimeoutRows(trace: Trace): number[] {
  const found: number[] = []
  for (let row = 0; row < trace.rows; row++) {
    const armedBy = armedByOf(trace, row)
    const isClosing = kindOf(trace, row) === CLOSE && ruleOf(trace, row) === rules[REQUEST_TIMED_OUT]
    if (!isClosing && kindOf(trace, row) !== EXPIRED) continue
    if (armedBy >= 0 && kindOf(trace, armedBy) === SEND) found.push(row)
  }
  return found
}

/** Describes attempts that failed because another request's timeout closed their connection, in callback order. */
export const summarizeCollateralFailures = (scenario: Scenario, traces: readonly Trace[]): RichTextParts[] =>
  traces.map((trace, variant) => aboutVariant(scenario, variant, describeCollateralFailures(trace)))

function describeCollateralFailures(trace: Trace): RichTextPart[] {
  const { count, ended } = recordIndexOf(trace)
  const canceled: { interval: WaitInterval; record: number }[] = []
  for (let record = 0; record < count; record++) {
    const interval = recordIntervalsOf(trace, record).find(({ collateralOf }) => collateralOf !== undefined)
    if (interval) canceled.push({ interval, record })
  }
  const [first] = canceled
  if (first?.interval.collateralOf === undefined) return ['no request is canceled by the timeout of another']
  const end = ({ record }: { record: number }): number => ended[record] ?? -1
  const old = canceled
    .toSorted((a, b) => end(a) - end(b))
    .slice(0, 4)
    .map(({ interval: { from, to, row } }): RichTextPart[] => [linkedNumber(formatSecondsOrMillis(to - from), row)])
  const { to, collateralOf } = first.interval
  return [
    'a request times out after ',
    linkedNumber(formatSecondsOrMillis(to - timeOfRow(trace, collateralOf)), collateralOf),
    `, and the client closes the connection. This cancels ${formatCount(canceled.length, 'other record')} after `,
    ...joinWithAnd(old),
    ' in flight',
  ]
}

/** Describes how long each attempt of the first record was in flight. */
export const summarizeRecordAttempts = (scenario: Scenario, traces: readonly Trace[]): RichTextParts[] =>
  traces.map((trace, variant) => {
    const tries = inFlightIntervals(trace)
    if (tries.length === 0) return aboutVariant(scenario, variant, ['the record is never sent'])
    const parts = tries
      .slice(0, MAX_SHOWN_ATTEMPTS)
      .map(({ from, to, row }): RichTextPart[] => [linkedNumber(formatSecondsOrMillis(to - from), row)])
    const shown = tries.length > parts.length ? `the first ${parts.length} of ` : ''
    const subject = `${shown}${formatCount(tries.length, 'attempt is', 'attempts are')}`
    return aboutVariant(scenario, variant, [`${subject} in flight for `, ...joinWithAnd(parts)])
  })

const MAX_SHOWN_ATTEMPTS = 6

/** The in-flight intervals of the first record. Each includes the time until its timeout was detected. */
function inFlightIntervals(trace: Trace): WaitInterval[] {
  if (recordIndexOf(trace).count === 0) return []
  const tries: WaitInterval[] = []
  for (const interval of recordIntervalsOf(trace, 0)) {
    const last = tries.at(-1)
    if (interval.what === 'in flight') tries.push(interval)
    else if (interval.what === 'late' && last?.to === interval.from)
      tries[tries.length - 1] = { ...last, to: interval.to }
  }
  return tries
}
