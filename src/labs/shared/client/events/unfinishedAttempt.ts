// Explains what would end a connection attempt that is still in progress at the end of the run, and when.

import { formatMillis } from '../../../../base/core/text/duration.ts'
import type { RichText } from '../../../../base/core/text/richText.ts'
import { NO_RULE, type Rule, ruleByNumber } from '../../../../base/core/trace/rules.ts'
import { type EventIndex, fieldOf, kindOf, subjectOf, type Trace, wordAt } from '../../../../base/core/trace/trace.ts'
import { usesLibrdkafka } from '../../../../base/kafka/clients.ts'
import type { Scenario } from '../../../../base/scenario/scenario.ts'
import { CONNECT, SEND, STATE } from '../../../../simulation/client/trace/events.ts'
import { KERNEL_GAVE_UP, UNBOUNDED_WAIT } from '../../../../simulation/client/trace/rules.ts'
import { type ConnectionAttempt, connectionAttemptsIn, setupDeadlineOf } from '../results/connectionAttempts.ts'
import { expectedEndRule } from '../results/waits.ts'
import { ruleTextIn } from './ruleTextIn.ts'
import { setupTimeoutRule } from './sysctlValue.ts'

/**
 * What would end the wait that `event` started. Undefined unless that wait is still in progress at the end of the run.
 */
export function explainUnfinishedAttempt(
  trace: Trace,
  event: EventIndex,
  scenario: Scenario,
  variant: number,
): { readonly rule: Rule; readonly description: RichText } | undefined {
  if (!beginsWait(trace, event) || lastEvent(trace, subjectOf(trace, event), STATE) !== event) return undefined
  const connect = lastEvent(trace, subjectOf(trace, event), CONNECT)
  const attempt = connectionAttemptsIn(trace, trace.eventCount).find((each) => each.event === connect)
  if (attempt?.end !== 'open' || (attempt.readyAt !== undefined && !attempt.asking)) return undefined
  const ender = expectedEndRule(attempt, setupTimeoutRule(scenario, variant))
  if (ender === NO_RULE) {
    const rule = ruleByNumber(UNBOUNDED_WAIT)
    return {
      rule,
      description: ['The client is still waiting when the simulation ends. ', ruleTextIn(trace, rule).description],
    }
  }
  const at = formatMillis(deadlineOf(trace, attempt, ender))
  const detection =
    ender === KERNEL_GAVE_UP || usesLibrdkafka(trace, 'producer')
      ? ''
      : ' The client would notice that in its next network poll.'
  return {
    rule: ruleByNumber(ender),
    description: [
      `The client is still waiting when the simulation ends. The timeout would expire at ${at}.${detection}`,
    ],
  }
}

/** Whether the connection enters a state in which it waits for a response. */
function beginsWait(trace: Trace, event: EventIndex): boolean {
  if (kindOf(trace, event) !== STATE) return false
  const to = wordAt(trace, event, 'to')
  return to === 'CONNECTING' || to === 'CHECKING_API_VERSIONS' || to === 'CONNECTED'
}

/** The last event of a kind about a subject, -1 for none. */
function lastEvent(trace: Trace, subject: number, what: number): EventIndex {
  for (let event = trace.eventCount - 1; event >= 0; event--) {
    if (kindOf(trace, event) === what && subjectOf(trace, event) === subject) return event
  }
  return -1
}

function deadlineOf(trace: Trace, attempt: ConnectionAttempt, ender: number): number {
  if (ender === KERNEL_GAVE_UP) return attempt.at + attempt.kernelGivesUpAfter
  if (ender !== attempt.expiryRule) return setupDeadlineOf(attempt)
  return fieldOf(trace, lastEvent(trace, subjectOf(trace, attempt.event), SEND), 'expiresAt')
}
