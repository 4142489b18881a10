// The result of a consumer or admin client call: when it returned or threw, what ended it, and how many attempts it
// made.

import { formatDuration, formatSecondsOrMillis } from '../../../../core/text/duration.ts'
import { formatCount } from '../../../../core/text/grammar.ts'
import { code, linkedNumber, type RichTextPart, strong } from '../../../../core/text/richText.ts'
import { rules } from '../../../../core/trace/rules.ts'
import { fieldOf, kindOf, ruleOf, type Trace, timeOfRow } from '../../../../core/trace/trace.ts'
import { variantName, wordAt } from '../../../../results/names.ts'
import type { ResultDifference, VariantResult } from '../../../../results/result.ts'
import type { Scenario } from '../../../../scenario/scenario.ts'
import { settingInForce } from '../../explain/settingValue.ts'
import { headlineDifference } from '../../results/compareConnections.ts'
import { callEndRow } from '../../results/headlineEvent.ts'
import * as callKind from '../../trace/callEvents.ts'
import { API_RETRIES_EXHAUSTED, API_TIMED_OUT_GIVEN } from '../../trace/callRules.ts'
import * as kind from '../../trace/events.ts'
import { attemptsBefore } from '../explain/callSentences.ts'

export function apiCallResult(trace: Trace): VariantResult {
  const row = callEndRow(trace)
  const what = code(callNameOf(trace))
  if (row < 0) {
    const sentence = [
      what,
      ` still blocks after ${formatDuration(trace.until)}; `,
      ...describeAttempts(trace, trace.rows),
    ]
    return { headline: undefined, row, sentence, caller: [], tone: 'bad' }
  }
  const waited = linkedNumber(formatSecondsOrMillis(fieldOf(trace, row, 2)), row)
  const returned = wordAt(trace, row, 1) === 'response'
  const sentence = returned
    ? describeAttempts(trace, row)
    : [...describeAttempts(trace, row), '; ', ...describeEndReason(trace, row)]
  const caller = returned ? [what, ' returns after ', waited] : [what, ' throws a TimeoutException after ', waited]
  return { headline: timeOfRow(trace, row), row, sentence, caller, tone: returned ? 'good' : 'bad' }
}

const callNameOf = (trace: Trace): string => {
  for (let row = 0; row < trace.rows; row++) if (kindOf(trace, row) === kind.BLOCKED) return wordAt(trace, row, 0)
  return 'the call'
}

/** `one attempt, lost with its connection`; `three attempts, two of them lost with their connections, one never sent`. */
function describeAttempts(trace: Trace, end: number): RichTextPart[] {
  const attempts = attemptsBefore(trace, end)
  let unsent = 0
  let lost = 0
  let internal = 0
  for (let row = 0; row < end; row++) {
    if (kindOf(trace, row) === callKind.ATTEMPT && wordAt(trace, row, 0) === 'metadata') internal++
    if (kindOf(trace, row) !== callKind.ATTEMPTED || wordAt(trace, row, 0) === 'metadata') continue
    const outcome = wordAt(trace, row, 2)
    if (outcome === 'unsent') unsent++
    else if (outcome !== 'response' && outcome !== 'metadata') lost++
  }
  const parts = [
    attempts === 0 ? 'no attempt' : formatCount(attempts, 'attempt'),
    describeSubset(lost, attempts, lost > 1 ? 'lost with their connections' : 'lost with its connection'),
    describeSubset(unsent, attempts, 'never sent'),
    internal > 0 ? `beside ${formatCount(internal, 'attempt')} at its metadata` : '',
  ]
  return [parts.filter((part) => part !== '').join(', ')]
}

/** `one of them never sent`. If it applies to all attempts: `never sent`, `both never sent`. */
function describeSubset(n: number, all: number, what: string): string {
  if (n === 0) return ''
  if (n < all) return `${formatCount(n, 'of them', 'of them')} ${what}`
  return all === 1 ? what : `${all === 2 ? 'both' : 'all'} ${what}`
}

/** `ended by default.api.timeout.ms`. */
function describeEndReason(trace: Trace, row: number): RichTextPart[] {
  const { setting } = ruleOf(trace, row)
  if (ruleOf(trace, row) === rules[API_TIMED_OUT_GIVEN] || setting === undefined) return ['ended by its own timeout']
  if (ruleOf(trace, row) === rules[API_RETRIES_EXHAUSTED]) return ['ended by ', code(setting), ', which allows no more']
  return ['ended by ', code(setting)]
}

/** The difference between the calls of two variants, and which setting ended each. */
export function apiCallDifference(
  scenario: Scenario,
  traces: readonly Trace[],
  first: number,
  second: number,
): ResultDifference {
  const [from, to] = [first, second].map((variant) => apiCallResult(traces[variant] as Trace).headline)
  return headlineDifference(scenario, traces, [first, second], [from, to], () => [
    ...describeVariantCall(scenario, traces, first),
    ' ',
    ...describeVariantCall(scenario, traces, second),
  ])
}

function describeVariantCall(scenario: Scenario, traces: readonly Trace[], variant: number): RichTextPart[] {
  const trace = traces[variant] as Trace
  const row = callEndRow(trace)
  const name = strong(variantName(scenario, variant))
  if (row < 0) return [name, `: not ended within ${formatDuration(scenario.until)}.`]
  if (wordAt(trace, row, 1) === 'response')
    return [name, ': answered after ', linkedNumber(formatSecondsOrMillis(fieldOf(trace, row, 2)), row), '.']
  const { setting } = ruleOf(trace, row)
  const force = setting === undefined ? undefined : settingInForce(scenario, variant, setting)
  const origin = force === undefined ? [] : [` = ${force.value} (${force.origin})`]
  return [
    name,
    ': ended by ',
    setting === undefined ? 'its own timeout' : code(setting),
    ...origin,
    ', ',
    linkedNumber(formatSecondsOrMillis(fieldOf(trace, row, 2)), row),
    ' after the call.',
  ]
}
