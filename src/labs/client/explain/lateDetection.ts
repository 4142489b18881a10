// A timeout that was over before anybody looked: two settings decide, the one that was over and the one that the loop slept for.

import { formatMillis, formatSecondsOrMillis } from '../../../core/text/duration.ts'
import { code, linkedNumber, type RichTextParts } from '../../../core/text/richText.ts'
import { armedByOf, fieldOf, kindOf, ruleOf, type Trace, timeOfRow } from '../../../core/trace/trace.ts'
import type { Scenario } from '../../../scenario/scenario.ts'
import { CLOSE, CONNECT, SEND } from '../trace/events.ts'
import { previousPoll } from './previousPoll.ts'
import { settingInForce } from './settingValue.ts'

/** A comparison that is strict finds a timeout no sooner than 1 ms after it is over. */
const MIN_DETECTION_DELAY_MS = 1

/** How late the timeout of a row was seen, and what the loop slept for; undefined where it was seen at once. */
export function describeLateDetection(
  trace: Trace,
  row: number,
  scenario: Scenario,
  variant: number,
): RichTextParts | undefined {
  const deadline = deadlineOf(trace, row)
  const late = deadline === undefined ? 0 : timeOfRow(trace, row) - deadline
  const poll = previousPoll(trace, row)
  if (deadline === undefined || late <= MIN_DETECTION_DELAY_MS || poll < 0) return undefined
  const { setting } = ruleOf(trace, poll)
  if (setting === undefined) return undefined
  const value = settingInForce(scenario, variant, setting)?.value
  return [
    `It was over at ${formatMillis(deadline)}, and seen ${formatSecondsOrMillis(late)} later: `,
    code(value === undefined ? setting : `${setting} = ${value}`),
    ' decided when, for which the loop had gone to sleep at ',
    linkedNumber(formatMillis(timeOfRow(trace, poll)), poll),
    '.',
  ]
}

/** When the timeout that a row tells of was over. */
function deadlineOf(trace: Trace, row: number): number | undefined {
  const armedBy = armedByOf(trace, row)
  if (kindOf(trace, row) !== CLOSE || armedBy < 0) return undefined
  // A timeout below zero is over before it begins.
  if (kindOf(trace, armedBy) === CONNECT) return timeOfRow(trace, armedBy) + Math.max(fieldOf(trace, armedBy, 1), 0)
  return kindOf(trace, armedBy) === SEND ? fieldOf(trace, armedBy, 3) : undefined
}
