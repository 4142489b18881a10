// Describes the events of a consumer or admin client call: its timeout, its attempts, and how it ends.

import { formatDuration, formatMillis } from '../../../../../base/core/text/duration.ts'
import { formatCount, withArticle } from '../../../../../base/core/text/grammar.ts'
import {
  type EventIndex,
  fieldOf,
  hasRule,
  kindOf,
  ruleOf,
  type Trace,
  timeOf,
  wordAt,
} from '../../../../../base/core/trace/trace.ts'
import type { Word } from '../../../../../base/core/trace/words.ts'
import * as callKind from '../../../../../simulation/client/trace/callEvents.ts'
import * as callRule from '../../../../../simulation/client/trace/callRules.ts'
import { BLOCKED } from '../../../../../simulation/client/trace/events.ts'
import { nodeName } from '../peers.ts'
import type { ClientEventDescriber } from '../sentences.ts'

/** Whether a BLOCKED or UNBLOCKED event belongs to a consumer or admin client call rather than to send(). */
export const isApiCallEvent = (trace: Trace, event: EventIndex): boolean => wordAt(trace, event, 'what') !== 'send()'

export function describeCallStart(trace: Trace, event: EventIndex): string {
  const most = fieldOf(trace, event, 'deadline') - timeOf(trace, event)
  const { setting } = ruleOf(trace, event)
  if (!Number.isFinite(most)) return `The application calls ${wordAt(trace, event, 'what')}, which has no timeout.`
  const bound = setting === undefined ? `a timeout of ${formatDuration(most)}` : `${setting}=${most}`
  return `The application calls ${wordAt(trace, event, 'what')} with ${bound}.`
}

/** `returns`, `returns no records`, `throws a TimeoutException`. */
export function describeCallOutcome(trace: Trace, end: number): string {
  const outcome = wordAt(trace, end, 'outcome')
  if (outcome === 'empty result')
    return `returns no ${wordAt(trace, end, 'what') === 'poll()' ? 'records' : 'partitions'}`
  return outcome === 'response' ? 'returns' : `throws ${withArticle(outcome)}`
}

/** Describes how the call returns or throws. */
export function describeCallEnd(trace: Trace, event: EventIndex): string {
  const what = `${wordAt(trace, event, 'what')}`
  const waited = formatDuration(fieldOf(trace, event, 'waited'))
  const outcome = wordAt(trace, event, 'outcome')
  if (outcome !== 'TimeoutException') return `${what} ${describeCallOutcome(trace, event)} after ${waited}.`
  return `${what} throws a TimeoutException after ${waited} and ${formatCount(attemptsBefore(trace, event), 'attempt')}.`
}

const attemptName = (trace: Trace, event: EventIndex): string => {
  const what = wordAt(trace, event, 'what')
  const attempt = fieldOf(trace, event, 'attempt')
  if (what === 'metadata') return `Attempt ${attempt} to fetch metadata`
  const isMethod = what.endsWith('()')
  return isMethod ? `Attempt ${attempt} of ${what}` : `Attempt ${attempt} (${what})`
}

const describeAttemptStart: ClientEventDescriber = (trace, event) =>
  `${attemptName(trace, event)} goes to ${nodeName(trace, fieldOf(trace, event, 'node'))}${hasRule(trace, event, callRule.ATTEMPT_DIRECTED) ? '' : ', chosen by leastLoadedNode'}.`

const outcomeTexts: { readonly [outcome in Word]?: string } = {
  response: 'gets a response',
  disconnected: 'fails because its connection was lost',
  timedOut: 'fails because the client closed the connection after a timeout',
  unsent: 'is not sent. The connection to its broker was not ready in time',
  'no node': 'does not find an available broker',
  metadata: 'has to choose its broker again after a metadata update',
}

function describeAttemptEnd(trace: Trace, event: EventIndex): string {
  const outcome = wordAt(trace, event, 'outcome')
  const what = `${attemptName(trace, event)} ${outcomeTexts[outcome] ?? `gets ${outcome}`}`
  const retryAt = fieldOf(trace, event, 'retryAt')
  if (!Number.isFinite(retryAt)) return `${what}.`
  if (retryAt <= timeOf(trace, event)) return `${what}. The next attempt can start immediately.`
  return `${what}. The next attempt can start at ${formatMillis(retryAt)} (retry.backoff.ms).`
}

export const callDescribers: readonly (readonly [kind: number, describe: ClientEventDescriber])[] = [
  [callKind.ATTEMPT, describeAttemptStart],
  [callKind.ATTEMPTED, describeAttemptEnd],
]

/** The reason for a select's timeout, by rule. Each is a sentence without its period. */
export const callWaitTexts: readonly (readonly [rule: number, description: string])[] = [
  [callRule.WAIT_API, 'At the end of this wait, a call times out'],
  [callRule.WAIT_HEARTBEAT, 'A consumer’s network poll lasts at most heartbeat.interval.ms'],
  [callRule.WAIT_ATTEMPT, 'A call is waiting to be sent (retry.backoff.ms)'],
]

/** The number of attempts of the call before event `end`. Metadata attempts do not count. */
export function attemptsBefore(trace: Trace, end: number): number {
  let attempts = 0
  for (let event = end - 1; event >= 0 && kindOf(trace, event) !== BLOCKED; event--)
    if (kindOf(trace, event) === callKind.ATTEMPT && wordAt(trace, event, 'what') !== 'metadata') attempts++
  return attempts
}
