// Describes the events of a consumer or admin client call: its timeout, its attempts, and how it ends.

import { formatDuration, formatMillis } from '../../../../../base/core/text/duration.ts'
import { formatCount, withArticle } from '../../../../../base/core/text/grammar.ts'
import {
  fieldOf,
  hasRule,
  kindOf,
  ruleOf,
  type Trace,
  timeOfRow,
  wordAt,
} from '../../../../../base/core/trace/trace.ts'
import type { Word } from '../../../../../base/core/trace/words.ts'
import * as callKind from '../../../../../simulation/client/trace/callEvents.ts'
import * as callRule from '../../../../../simulation/client/trace/callRules.ts'
import { BLOCKED } from '../../../../../simulation/client/trace/events.ts'
import { nodeName } from '../peers.ts'
import type { RowDescriber } from '../sentences.ts'

/** Whether a BLOCKED or UNBLOCKED row belongs to a consumer or admin client call rather than to send(). */
export const isApiCallRow = (trace: Trace, row: number): boolean => wordAt(trace, row, 'what') !== 'send()'

export function describeCallStart(trace: Trace, row: number): string {
  const most = fieldOf(trace, row, 'deadline') - timeOfRow(trace, row)
  const { setting } = ruleOf(trace, row)
  if (!Number.isFinite(most)) return `The application calls ${wordAt(trace, row, 'what')}, which has no timeout.`
  const bound = setting === undefined ? `a timeout of ${formatDuration(most)}` : `${setting}=${most}`
  return `The application calls ${wordAt(trace, row, 'what')} with ${bound}.`
}

/** `returns`, `returns no records`, `throws a TimeoutException`. */
export function describeCallOutcome(trace: Trace, end: number): string {
  const outcome = wordAt(trace, end, 'outcome')
  if (outcome === 'empty result')
    return `returns no ${wordAt(trace, end, 'what') === 'poll()' ? 'records' : 'partitions'}`
  return outcome === 'response' ? 'returns' : `throws ${withArticle(outcome)}`
}

/** Describes how the call returns or throws. */
export function describeCallEnd(trace: Trace, row: number): string {
  const what = `${wordAt(trace, row, 'what')}`
  const waited = formatDuration(fieldOf(trace, row, 'waited'))
  const outcome = wordAt(trace, row, 'outcome')
  if (outcome !== 'TimeoutException') return `${what} ${describeCallOutcome(trace, row)} after ${waited}.`
  return `${what} throws a TimeoutException after ${waited} and ${formatCount(attemptsBefore(trace, row), 'attempt')}.`
}

const attemptName = (trace: Trace, row: number): string => {
  const what = wordAt(trace, row, 'what')
  const attempt = fieldOf(trace, row, 'attempt')
  if (what === 'metadata') return `Attempt ${attempt} to fetch metadata`
  const isMethod = what.endsWith('()')
  return isMethod ? `Attempt ${attempt} of ${what}` : `Attempt ${attempt} (${what})`
}

const describeAttemptStart: RowDescriber = (trace, row) =>
  `${attemptName(trace, row)} goes to ${nodeName(trace, fieldOf(trace, row, 'node'))}${hasRule(trace, row, callRule.ATTEMPT_DIRECTED) ? '' : ', chosen by leastLoadedNode'}.`

const outcomeTexts: { readonly [outcome in Word]?: string } = {
  response: 'gets a response',
  disconnected: 'fails because its connection was lost',
  timedOut: 'fails because the client closed the connection after a timeout',
  unsent: 'is not sent. The connection to its broker was not ready in time',
  'no node': 'does not find an available broker',
  metadata: 'has to choose its broker again after a metadata update',
}

function describeAttemptEnd(trace: Trace, row: number): string {
  const outcome = wordAt(trace, row, 'outcome')
  const what = `${attemptName(trace, row)} ${outcomeTexts[outcome] ?? `gets ${outcome}`}`
  const retryAt = fieldOf(trace, row, 'retryAt')
  if (!Number.isFinite(retryAt)) return `${what}.`
  if (retryAt <= timeOfRow(trace, row)) return `${what}. The next attempt can start immediately.`
  return `${what}. The next attempt can start at ${formatMillis(retryAt)} (retry.backoff.ms).`
}

export const callDescribers: readonly (readonly [kind: number, describe: RowDescriber])[] = [
  [callKind.ATTEMPT, describeAttemptStart],
  [callKind.ATTEMPTED, describeAttemptEnd],
]

/** The reason for a select's timeout, by rule. Each is a sentence without its period. */
export const callWaitTexts: readonly (readonly [rule: number, description: string])[] = [
  [callRule.WAIT_API, 'At the end of this wait, a call times out'],
  [callRule.WAIT_HEARTBEAT, 'A consumer’s network poll lasts at most heartbeat.interval.ms'],
  [callRule.WAIT_ATTEMPT, 'A call is waiting to be sent (retry.backoff.ms)'],
]

/** The number of attempts of the call before row `end`. Metadata attempts do not count. */
export function attemptsBefore(trace: Trace, end: number): number {
  let attempts = 0
  for (let row = end - 1; row >= 0 && kindOf(trace, row) !== BLOCKED; row--)
    if (kindOf(trace, row) === callKind.ATTEMPT && wordAt(trace, row, 'what') !== 'metadata') attempts++
  return attempts
}
