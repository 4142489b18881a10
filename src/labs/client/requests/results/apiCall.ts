// The result of a consumer or admin client call: when it returned or threw, what ended it, and how many attempts it
// made.

import type { Statement } from '../../../../analysis/results/analysis.ts'
import type { VariantResult } from '../../../../analysis/results/result.ts'
import { formatDuration } from '../../../../base/core/text/duration.ts'
import { formatCount } from '../../../../base/core/text/grammar.ts'
import { code, linkedNumber, type TextPiece } from '../../../../base/core/text/richText.ts'
import { fieldOf, hasRule, kindOf, ruleOf, type Trace, timeOfRow, wordAt } from '../../../../base/core/trace/trace.ts'
import type { Scenario } from '../../../../base/scenario/scenario.ts'
import * as callKind from '../../../../simulation/client/trace/callEvents.ts'
import { API_RETURNS, NOT_ASSIGNED } from '../../../../simulation/client/trace/callRules.ts'
import { attemptsBefore, describeCallOutcome } from '../../../shared/client/explain/requests/callSentences.ts'
import { settingCode } from '../../../shared/client/explain/settingValue.ts'
import { callEndRow, callStartRow } from '../../../shared/client/results/headlineEvent.ts'
import { joinSentences } from './phrases.ts'

export function apiCallResult(trace: Trace): VariantResult {
  const row = callEndRow(trace)
  const facts =
    callStartRow(trace) < 0
      ? [['The consumer makes no blocking call']]
      : [describeCallEnd(trace), describeAttempts(trace, row < 0 ? trace.rows : row)]
  return { headline: row < 0 ? undefined : timeOfRow(trace, row), row, facts }
}

/** `listTopics() throws a TimeoutException after 60 s`. Empty if the call still blocks. */
function describeCallEnd(trace: Trace): TextPiece[] {
  const row = callEndRow(trace)
  if (row < 0) return []
  const waited = linkedNumber(formatDuration(fieldOf(trace, row, 'waited')), row)
  return [code(wordAt(trace, row, 'what')), ` ${describeCallOutcome(trace, row)} after `, waited]
}

/** Whether a timeout or the retry limit ended the call. */
const isLimited = (trace: Trace, end: number): boolean =>
  ![API_RETURNS, NOT_ASSIGNED].some((why) => hasRule(trace, end, why))

/** `The client makes 3 attempts. 2 attempts end with a disconnect. 1 attempt is never sent`. */
function describeAttempts(trace: Trace, end: number): TextPiece[] {
  const attempts = attemptsBefore(trace, end)
  let unsent = 0
  let lost = 0
  let internal = 0
  const errors = new Set<string>()
  for (let row = callStartRow(trace); row < end; row++) {
    if (kindOf(trace, row) === callKind.ATTEMPT && wordAt(trace, row, 'what') === 'metadata') internal++
    if (kindOf(trace, row) !== callKind.ATTEMPTED || wordAt(trace, row, 'what') === 'metadata') continue
    const outcome = wordAt(trace, row, 'outcome')
    if (outcome === 'unsent') unsent++
    else if (/^[A-Z_]+$/.test(outcome)) errors.add(outcome)
    else if (outcome !== 'response' && outcome !== 'metadata') lost++
  }
  if (attempts === 0 && internal > 0)
    return joinSentences([
      [`the client makes ${formatCount(internal, 'attempt')} to fetch metadata`],
      ['the request of the call is never sent'],
    ])
  const subjectOf = (count: number, one: string, many: string): string =>
    count === attempts
      ? `${count === 1 ? 'it' : 'each'} ${one}`
      : formatCount(count, `attempt ${one}`, `attempts ${many}`)
  return joinSentences([
    [`the client makes ${formatCount(attempts, 'attempt')}`],
    lost > 0 ? [`${subjectOf(lost, 'ends', 'end')} with a disconnect`] : [],
    unsent > 0 ? [`${subjectOf(unsent, 'is', 'are')} never sent`] : [],
    errors.size > 0 ? [`brokers respond with ${[...errors].join(' and ')}`] : [],
    internal > 0 ? [`the client also makes ${formatCount(internal, 'attempt')} to fetch metadata`] : [],
  ])
}

/** What ends a call that gets no response, or would end it in a longer run. */
export function describeCallLimit(scenario: Scenario, trace: Trace, variant: number): Statement {
  const end = callEndRow(trace)
  const start = callStartRow(trace)
  if (end >= 0 && !isLimited(trace, end))
    return {
      suspects: [],
      text: [
        hasRule(trace, end, NOT_ASSIGNED)
          ? 'The consumer has no partition until poll() has joined the group.'
          : 'The broker responds immediately.',
      ],
    }
  // Before KIP-266, poll() can outlast its timeout.
  const deadline = fieldOf(trace, start, 'deadline')
  if (end < 0 && (!Number.isFinite(deadline) || (wordAt(trace, start, 'what') === 'poll()' && deadline < trace.until)))
    return { suspects: [], text: ['No timeout ends the call.'] }
  const { setting } = ruleOf(trace, end < 0 ? start : end)
  const limit = setting === undefined ? 'its timeout argument' : settingCode(scenario, variant, setting)
  const suspects = [setting ?? 'call.timeout']
  if (end < 0)
    return { suspects, text: ['The call still blocks when the simulation ends, and would give up after ', limit, '.'] }
  if (setting === 'retries')
    return { suspects, text: ['The call fails when the client has no retry left (', limit, ').'] }
  return { suspects, text: ['The call gives up when ', limit, ' expires.'] }
}
