// The result of a consumer or admin client call: when it returned or threw, what ended it, and how many attempts it
// made.

import { formatDuration } from '../../../../core/text/duration.ts'
import { formatCount } from '../../../../core/text/grammar.ts'
import { code, linkedNumber, type RichTextPart } from '../../../../core/text/richText.ts'
import { rules } from '../../../../core/trace/rules.ts'
import { fieldOf, kindOf, ruleOf, type Trace, timeOfRow, wordAt } from '../../../../core/trace/trace.ts'
import { attemptsBefore } from '../../../../models/client/explain/requests/callSentences.ts'
import { settingCode } from '../../../../models/client/explain/settingValue.ts'
import { callEndRow, callStartRow } from '../../../../models/client/results/headlineEvent.ts'
import * as callKind from '../../../../models/client/trace/callEvents.ts'
import { API_RETRIES_EXHAUSTED } from '../../../../models/client/trace/callRules.ts'
import * as kind from '../../../../models/client/trace/events.ts'
import type { VariantResult } from '../../../../results/result.ts'
import type { Scenario } from '../../../../scenario/scenario.ts'
import { joinSentences } from './phrases.ts'

export function apiCallResult(trace: Trace): VariantResult {
  const row = callEndRow(trace)
  const what = code(callNameOf(trace))
  if (row < 0) {
    const sentence = joinSentences([
      [what, ` still blocks after ${formatDuration(trace.until)}`],
      describeAttempts(trace, trace.rows),
    ])
    return { headline: undefined, row, sentence, caller: [], tone: 'bad' }
  }
  const waited = linkedNumber(formatDuration(fieldOf(trace, row, 'waited')), row)
  const returned = wordAt(trace, row, 'outcome') === 'response'
  const sentence = joinSentences([describeAttempts(trace, row), returned ? [] : describeEndReason(trace, row)])
  const caller = returned ? [what, ' returns after ', waited] : [what, ' throws a TimeoutException after ', waited]
  return { headline: timeOfRow(trace, row), row, sentence, caller, tone: returned ? 'good' : 'bad' }
}

const callNameOf = (trace: Trace): string => {
  for (let row = 0; row < trace.rows; row++) if (kindOf(trace, row) === kind.BLOCKED) return wordAt(trace, row, 'what')
  return 'the call'
}

/** `The client makes 3 attempts. 2 attempts end with a disconnect. 1 attempt is never sent`. */
function describeAttempts(trace: Trace, end: number): RichTextPart[] {
  const attempts = attemptsBefore(trace, end)
  let unsent = 0
  let lost = 0
  let internal = 0
  for (let row = 0; row < end; row++) {
    if (kindOf(trace, row) === callKind.ATTEMPT && wordAt(trace, row, 'what') === 'metadata') internal++
    if (kindOf(trace, row) !== callKind.ATTEMPTED || wordAt(trace, row, 'what') === 'metadata') continue
    const outcome = wordAt(trace, row, 'outcome')
    if (outcome === 'unsent') unsent++
    else if (outcome !== 'response' && outcome !== 'metadata') lost++
  }
  const subjectOf = (count: number, one: string, many: string): string =>
    count === attempts
      ? `${count === 1 ? 'it' : 'each'} ${one}`
      : formatCount(count, `attempt ${one}`, `attempts ${many}`)
  return joinSentences([
    [`the client makes ${formatCount(attempts, 'attempt')}`],
    lost > 0 ? [`${subjectOf(lost, 'ends', 'end')} with a disconnect`] : [],
    unsent > 0 ? [`${subjectOf(unsent, 'is', 'are')} never sent`] : [],
    internal > 0 ? [`the client also makes ${formatCount(internal, 'attempt')} to fetch metadata`] : [],
  ])
}

function describeEndReason(trace: Trace, row: number): RichTextPart[] {
  const { setting } = ruleOf(trace, row)
  const isExhausted = ruleOf(trace, row) === rules[API_RETRIES_EXHAUSTED]
  return [setting ? code(setting) : 'the timeout argument', isExhausted ? ' allows no further retry' : ' ends the call']
}

/** What ends a call that gets no response, or would end it in a longer run. */
export function describeCallLimit(
  scenario: Scenario,
  trace: Trace,
  variant: number,
): [limit: RichTextPart, verb: string] {
  const end = callEndRow(trace)
  const { setting } = ruleOf(trace, end < 0 ? callStartRow(trace) : end)
  const limit = setting === undefined ? 'the timeout argument' : settingCode(scenario, variant, setting)
  return [limit, end < 0 ? ' would end the call' : ' ends the call']
}
