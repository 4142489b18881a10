// Summaries for scenarios about records: when each variant finished them, what decided that, and what happened to
// requests and logs.

import { formatSecondsOrMillis } from '../../../../core/text/duration.ts'
import { formatCount } from '../../../../core/text/grammar.ts'
import { code, linkedNumber, type RichTextPart, type RichTextParts, strong } from '../../../../core/text/richText.ts'
import { rules } from '../../../../core/trace/rules.ts'
import { armedByOf, fieldOf, kindOf, ruleOf, type Trace, timeOfRow } from '../../../../core/trace/trace.ts'
import type { Scenario } from '../../../../scenario/scenario.ts'
import { previousPoll } from '../../explain/previousPoll.ts'
import { CLOSE, EXPIRED, SEND } from '../../trace/events.ts'
import { REQUEST_TIMED_OUT } from '../../trace/rules.ts'
import type { WaitInterval } from '../timeSpent/intervals.ts'
import { recordIntervalsOf } from '../timeSpent/record.ts'
import { describeDecisiveRecord } from './recordEnds.ts'
import { recordIndexOf } from './recordIndex.ts'
import { producerResult } from './records.ts'

const nameOf = (scenario: Scenario, variant: number): RichTextPart => strong(scenario.variants[variant]?.name ?? '')

/**
 * Describes, for each variant, the outcome of its records, what the application saw, and what ended the last record.
 */
export const summarizeRecords = (scenario: Scenario, traces: readonly Trace[]): RichTextParts[] =>
  traces.map((trace, variant) => {
    const { sentence, caller } = producerResult(trace)
    const seen = caller.length > 0 ? ['; ', ...caller] : []
    return [
      nameOf(scenario, variant),
      ': ',
      ...sentence,
      ...seen,
      '. ',
      ...capitalize(describeDecisiveRecord(scenario, trace, variant)),
      '.',
    ]
  })

/** Capitalizes the first part, unless it is formatted text such as a setting's name. */
function capitalize([first, ...rest]: readonly RichTextPart[]): RichTextPart[] {
  if (first === undefined) return []
  return [typeof first === 'string' ? first.charAt(0).toUpperCase() + first.slice(1) : first, ...rest]
}

/** Describes the age of the first request that timed out, and how late the timeout was detected. */
export const summarizeRequestTimeouts = (scenario: Scenario, traces: readonly Trace[]): RichTextParts[] =>
  traces.map((trace, variant) => [nameOf(scenario, variant), ': ', ...describeFirstTimeout(trace)])

function describeFirstTimeout(trace: Trace): RichTextPart[] {
  const row = requestTimeoutRows(trace)[0]
  if (row === undefined) return ['no request timed out.']
  const sent = armedByOf(trace, row)
  const late = timeOfRow(trace, row) - fieldOf(trace, sent, 3)
  const { setting } = ruleOf(trace, previousPoll(trace, row))
  const after: RichTextPart[] = setting === undefined ? [] : [', when a wait for ', code(setting), ' was over']
  return [
    'seen after ',
    linkedNumber(formatSecondsOrMillis(timeOfRow(trace, row) - timeOfRow(trace, sent)), row),
    `, ${formatSecondsOrMillis(late)} late`,
    ...after,
    '.',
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
  traces.map((trace, variant) => [nameOf(scenario, variant), ': ', ...describeCollateralFailures(trace)])

function describeCollateralFailures(trace: Trace): RichTextPart[] {
  const { count, ended } = recordIndexOf(trace)
  const killed: { stretch: WaitInterval; record: number }[] = []
  for (let record = 0; record < count; record++) {
    const stretch = recordIntervalsOf(trace, record).find(({ collateralOf }) => collateralOf !== undefined)
    if (stretch) killed.push({ stretch, record })
  }
  const [first] = killed
  if (first?.stretch.collateralOf === undefined) return ['no attempt goes down with another.']
  const end = ({ record }: { record: number }): number => ended[record] ?? -1
  const old = killed
    .toSorted((a, b) => end(a) - end(b))
    .slice(0, 4)
    .map(({ stretch: { from, to, row } }): RichTextPart[] => [linkedNumber(formatSecondsOrMillis(to - from), row)])
  const one = killed.length === 1
  return [
    `${formatCount(killed.length, 'record')} ${one ? 'goes' : 'go'} down with the connection, after `,
    ...joinWithAnd(old),
    ' in flight, since one request on it had been in flight for ',
    linkedNumber(
      formatSecondsOrMillis(first.stretch.to - timeOfRow(trace, first.stretch.collateralOf)),
      first.stretch.collateralOf,
    ),
    '.',
  ]
}

/** Describes how long each attempt of the first record was in flight. */
export const summarizeRecordAttempts = (scenario: Scenario, traces: readonly Trace[]): RichTextParts[] =>
  traces.map((trace, variant) => {
    const tries = inFlightIntervals(trace)
    if (tries.length === 0) return [nameOf(scenario, variant), ': no attempt.']
    const parts = tries
      .slice(0, MAX_SHOWN_ATTEMPTS)
      .map(({ from, to, row }): RichTextPart[] => [linkedNumber(formatSecondsOrMillis(to - from), row)])
    const more = tries.length - MAX_SHOWN_ATTEMPTS
    return [
      nameOf(scenario, variant),
      `: ${formatCount(tries.length, 'attempt')} in flight, for `,
      ...(more > 0 ? [...joinWithCommas(parts), ' and so on.'] : [...joinWithAnd(parts), '.']),
    ]
  })

const MAX_SHOWN_ATTEMPTS = 6

/** `a`, `a and b`, `a, b and c`. */
function joinWithAnd(parts: readonly RichTextPart[][]): RichTextPart[] {
  const last = parts.at(-1) ?? []
  return parts.length < 2 ? last : [...joinWithCommas(parts.slice(0, -1)), ' and ', ...last]
}

const joinWithCommas = (parts: readonly RichTextPart[][]): RichTextPart[] =>
  parts.flatMap((part, i) => (i === 0 ? part : [', ', ...part]))

/** The in-flight intervals of the first record. Each includes the time until its timeout was detected. */
function inFlightIntervals(trace: Trace): WaitInterval[] {
  if (recordIndexOf(trace).count === 0) return []
  const tries: WaitInterval[] = []
  for (const stretch of recordIntervalsOf(trace, 0)) {
    const last = tries.at(-1)
    if (stretch.what === 'in flight') tries.push(stretch)
    else if (stretch.what === 'late' && last?.to === stretch.from) tries[tries.length - 1] = { ...last, to: stretch.to }
  }
  return tries
}
