// The result of each variant in a few words, for its band in the timeline.

import { formatCount } from '../../../../core/text/grammar.ts'
import type { Trace } from '../../../../core/trace/trace.ts'
import { formatResultDuration } from '../../../../results/answer.ts'
import type { ResultTone } from '../../../../results/result.ts'
import type { Scenario } from '../../../../scenario/scenario.ts'
import type { LabResults } from '../../../lab.ts'
import type { BlockingCall } from '../results/flushAndClose.ts'
import { formatRecords } from '../results/phrases.ts'
import { compare } from './comparison.ts'
import { kindOfOutcome, type Outcome, outcomeOf, type Status } from './outcome.ts'

export const shortResults: LabResults['shortResults'] = (scenario, traces) => {
  const outcomes = traces.map((trace) => outcomeOf(scenario, trace))
  const kinds = outcomes.map(
    (each) => `${kindOfOutcome(each)} ${each.calls.some(({ outcome }) => outcome !== 'returns')}`,
  )
  // A pair that differs only in its exception must not be preferred to one that differs in what it delivers.
  const isSameKind = new Set(kinds).size === 1
  const namesException = isSameKind && new Set(outcomes.map(({ exception }) => exception)).size > 1
  const call = comparedCall(scenario, traces)
  const times = outcomes.map(({ ms }) => ms)
  return outcomes.map((outcome, i) => ({
    kind: namesException ? `${kinds[i]} ${outcome.exception}` : kinds[i],
    outcome: describeOutcome(outcome, namesException),
    figure: callFigureOf(outcome, call) ?? figureOf(outcome, times),
    tone: toneOf(outcome),
  }))
}

/** The flush(), close() or partitionsFor() that a headline about the first variant is about, if any. */
function comparedCall(scenario: Scenario, traces: readonly Trace[]): BlockingCall | undefined {
  const variants = traces.map((_, index) => ({ index, name: '' }))
  return variants.map((other) => compare(scenario, traces, [variants[0], other]).sides[0].call).find(Boolean)
}

function callFigureOf({ status, calls }: Outcome, compared: BlockingCall | undefined): string | undefined {
  const call = calls.find(({ name, at }) => name === compared?.name && at === compared.at)
  if (!call || status === 'stopped') return undefined
  return `${call.name}: ${call.outcome === 'blocks' ? formatLowerBound(call.ms) : formatResultDuration(call.ms)}`
}

/** Rounds down, because a wait of 10.9 s is not more than 11 s. */
export const formatLowerBound = (ms: number): string =>
  `more than ${formatResultDuration(ms < 10_000 ? ms : ms - (ms % 1000))}`

export function toneOf({ status }: Outcome): ResultTone {
  if (status === 'stopped' || status === 'empty') return 'plain'
  return status === 'ok' ? 'good' : 'bad'
}

const participles: { readonly [status in Status]: string } = {
  rejected: 'failed',
  failed: 'failed',
  blocked: 'blocked',
  duplicated: 'duplicated',
  pending: 'pending',
  unwritten: 'unwritten',
  ok: 'delivered',
}

function describeOutcome({ status, apiCall, counts, records, exception }: Outcome, namesException: boolean): string {
  if (status === 'stopped') return 'run stopped early'
  if (status === 'empty') return ''
  if (apiCall) {
    const ending = status === 'ok' ? 'returned' : status === 'failed' ? 'timed out' : 'still blocked'
    return `${ending}, ${formatCount(apiCall.attempts, 'attempt')}`
  }
  if (records.length === 1) return exception ?? `record ${participles[status]}`
  if (namesException) return `${counts.failed + counts.rejected} failed with ${exception}`
  const isSend = status === 'rejected' || status === 'blocked'
  const subject = isSend ? formatCount(counts[status], 'send() call') : formatRecords(counts[status], records.length)
  return `${subject} ${participles[status]}`
}

function figureOf({ status, ms, counts }: Outcome, others: readonly number[]): string {
  if (status === 'empty') return 'no records'
  const time = formatResultDuration(ms, others)
  if (status === 'stopped') return `at ${time}`
  if (status === 'pending' || status === 'blocked') return formatLowerBound(ms)
  if (ms === 0) return 'immediately'
  return counts[status] > 1 && status !== 'rejected' ? `up to ${time}` : time
}
