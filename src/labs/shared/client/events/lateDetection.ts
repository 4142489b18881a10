// Explains a timeout that was detected late. Two settings are involved: the one that expired and the one that set the
// poll timeout.

import { formatMillis, formatSecondsOrMillis } from '../../../../base/core/text/duration.ts'
import { code, linkedNumber, type RichText } from '../../../../base/core/text/richText.ts'
import {
  armedByOf,
  type EventIndex,
  fieldOf,
  kindOf,
  ruleOf,
  type Trace,
  timeOf,
} from '../../../../base/core/trace/trace.ts'
import { usesLibrdkafka } from '../../../../base/kafka/clients.ts'
import { termsOf } from '../../../../base/kafka/vocabulary.ts'
import type { Scenario } from '../../../../base/scenario/scenario.ts'
import { CLOSE, CONNECT, SEND } from '../../../../simulation/client/trace/events.ts'
import { MIN_DETECTION_DELAY_MS, previousPoll } from './previousPoll.ts'
import { settingInForce } from './settingValue.ts'

/**
 * Describes how late a timeout was detected and which setting caused the delay. Undefined if it was detected
 * immediately.
 */
export function describeLateDetection(
  trace: Trace,
  event: EventIndex,
  scenario: Scenario,
  variant: number,
): RichText | undefined {
  const deadline = deadlineOf(trace, event)
  const late = deadline === undefined ? 0 : timeOf(trace, event) - deadline
  if (deadline === undefined || late <= MIN_DETECTION_DELAY_MS) return undefined
  const detected = `The timeout expires at ${formatMillis(deadline)}, but the client notices that ${formatSecondsOrMillis(late)} later.`
  if (usesLibrdkafka(trace, 'producer')) return [`${detected} The client checks it ${termsOf(trace).checks}.`]
  const poll = previousPoll(trace, event)
  if (poll < 0) return undefined
  const { setting } = ruleOf(trace, poll)
  if (setting === undefined) return undefined
  const value = settingInForce(scenario, variant, setting)?.value
  return [
    `${detected} The client is in a network poll that starts at `,
    linkedNumber(formatMillis(timeOf(trace, poll)), poll),
    ' and waits for ',
    code(value === undefined ? setting : `${setting}=${value}`),
    '.',
  ]
}

/** The deadline of the timeout that a CLOSE event reports. */
function deadlineOf(trace: Trace, event: EventIndex): number | undefined {
  const armedBy = armedByOf(trace, event)
  if (kindOf(trace, event) !== CLOSE || armedBy < 0) return undefined
  // A negative timeout expires immediately.
  if (kindOf(trace, armedBy) === CONNECT)
    return timeOf(trace, armedBy) + Math.max(fieldOf(trace, armedBy, 'setupTimeout'), 0)
  return kindOf(trace, armedBy) === SEND ? fieldOf(trace, armedBy, 'expiresAt') : undefined
}
