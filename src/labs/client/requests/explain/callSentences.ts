// Describes the events of a consumer or admin client call: its timeout, its attempts, and how it ends.

import { formatMillis, formatSecondsOrMillis } from '../../../../core/text/duration.ts'
import { formatCount } from '../../../../core/text/grammar.ts'
import { fieldOf, kindOf, ruleOf, type Trace, timeOfRow } from '../../../../core/trace/trace.ts'
import type { Word } from '../../../../core/trace/words.ts'
import { wordAt } from '../../../../results/names.ts'
import { nodeName } from '../../explain/peers.ts'
import * as callKind from '../../trace/callEvents.ts'
import * as callRule from '../../trace/callRules.ts'
import { clientRuleText } from '../../trace/ruleTexts.ts'

type RowDescriber = (trace: Trace, row: number) => string

/** Whether a BLOCKED or UNBLOCKED row belongs to a consumer or admin client call rather than to send(). */
export const isApiCallRow = (trace: Trace, row: number): boolean => wordAt(trace, row, 0) !== 'send()'

export function describeCallStart(trace: Trace, row: number): string {
  const most = formatMillis(fieldOf(trace, row, 1) - timeOfRow(trace, row))
  const { setting } = ruleOf(trace, row)
  const bound = setting === undefined ? `the timeout that the call brought, ${most}` : `${setting} = ${most}`
  return `The application calls ${wordAt(trace, row, 0)}, which blocks until it is answered, at most for ${bound}.`
}

/** Describes how the call returns or throws. */
export function describeCallEnd(trace: Trace, row: number): string {
  const what = `${wordAt(trace, row, 0)}`
  const waited = formatSecondsOrMillis(fieldOf(trace, row, 2))
  if (wordAt(trace, row, 1) === 'response') return `${what} returns after ${waited}.`
  return `${what} ends with a TimeoutException after ${waited}, ${formatCount(attemptsBefore(trace, row), 'attempt')}. ${clientRuleText(ruleOf(trace, row)).says}`
}

const attemptName = (trace: Trace, row: number): string => {
  const what = wordAt(trace, row, 0)
  return `Attempt ${fieldOf(trace, row, 1)} at ${what === 'metadata' ? "the admin client's metadata" : what}`
}

const describeAttemptStart: RowDescriber = (trace, row) =>
  `${attemptName(trace, row)} goes to ${nodeName(trace, fieldOf(trace, row, 2))}, as leastLoadedNode chooses.`

const outcomeTexts: { readonly [outcome in Word]?: string } = {
  response: 'is answered',
  disconnected: 'fails: its connection is gone',
  timedOut: 'fails: its connection was closed by a timeout',
  unsent: 'ends unsent: its node did not become ready in time',
  'no node': 'finds no node to ask',
  metadata: 'is given to a node anew, as there is new metadata',
}

function describeAttemptEnd(trace: Trace, row: number): string {
  const what = `${attemptName(trace, row)} ${outcomeTexts[wordAt(trace, row, 2)] ?? 'ends'}`
  const retryAt = fieldOf(trace, row, 3)
  if (!Number.isFinite(retryAt)) return `${what}.`
  if (retryAt <= timeOfRow(trace, row)) return `${what}; the next one may begin at once.`
  return `${what}; the next one may begin after retry.backoff.ms, at ${formatMillis(retryAt)}.`
}

export const callDescribers: readonly (readonly [kind: number, teller: RowDescriber])[] = [
  [callKind.ATTEMPT, describeAttemptStart],
  [callKind.ATTEMPTED, describeAttemptEnd],
]

/** The reason for a select's timeout, by rule. The text follows `at most ... ms`. */
export const callWaitTexts: readonly (readonly [rule: number, says: string])[] = [
  [callRule.WAIT_API, 'then the time of a call is over'],
  [callRule.WAIT_HEARTBEAT, 'no poll of a consumer is longer than heartbeat.interval.ms'],
  [callRule.WAIT_ATTEMPT, 'a call is not sent yet, so it looks again after retry.backoff.ms'],
]

/** The number of attempts of the call before row `end`. Metadata attempts do not count. */
export function attemptsBefore(trace: Trace, end: number): number {
  let attempts = 0
  for (let row = 0; row < end; row++)
    if (kindOf(trace, row) === callKind.ATTEMPT && wordAt(trace, row, 0) !== 'metadata') attempts++
  return attempts
}
