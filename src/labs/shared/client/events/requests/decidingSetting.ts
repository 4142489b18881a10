// What decided a wait in the requests lab: as in the client lab, plus the waits of batches and records.

import type { LabEvents } from '../../../../../analysis/results/labModel.ts'
import type { Rule } from '../../../../../base/core/trace/rules.ts'
import { type EventIndex, fieldOf, kindOf, type Trace, timeOf, wordAt } from '../../../../../base/core/trace/trace.ts'
import * as producerKind from '../../../../../simulation/client/trace/producerEvents.ts'
import { batchIntervalsOf } from '../../results/recordIntervals.ts'
import { decidingSettingOf } from '../decidingSetting.ts'
import { retryBehindDuplicate } from './recordCause.ts'

/** Labels for timeouts that are arguments and not settings, by rule id. */
const argumentLeads: { readonly [rule: string]: string } = {
  'close-forced': 'The timeout of close() decides',
  'poll-empty': 'The timeout argument of poll() decides',
  'api-timed-out-given': 'The timeout argument of the call decides',
}

export const decidedForRecords: LabEvents['decided'] = (trace, event, scenario, variant) => {
  const found = decidingSettingOf(trace, event, scenario, variant, {
    ruleAt: (at) => batchWaitRule(trace, retryBehindDuplicate(trace, at) ?? at),
  })
  const lead = argumentLeads[found.rule.id]
  return lead ? { ...found, lead } : found
}

/**
 * The rule that decided the wait of a batch that is sent or re-enqueued. Undefined if the batch did not wait, or for
 * any other event.
 */
function batchWaitRule(trace: Trace, event: EventIndex): Rule | undefined {
  if (kindOf(trace, event) !== producerKind.BATCH) return undefined
  const to = wordAt(trace, event, 'to')
  if (to !== 'IN_FLIGHT' && to !== 'RETRYING') return undefined
  const at = timeOf(trace, event)
  return batchIntervalsOf(trace, fieldOf(trace, event, 'batch')).find((interval) => interval.to === at)?.rule
}
