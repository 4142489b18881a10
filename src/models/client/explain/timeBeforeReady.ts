// Explains the time spent before the first metadata arrived or a leader became ready. The response itself is attributed
// to the network, and the waits before it to a setting or the kernel.

import { formatDuration } from '../../../core/text/duration.ts'
import { formatCount } from '../../../core/text/grammar.ts'
import { code, type RichTextPart, type RichTextParts } from '../../../core/text/richText.ts'
import { type Rule, rules } from '../../../core/trace/rules.ts'
import { kindOf, type Trace, timeOfRow, wordAt } from '../../../core/trace/trace.ts'
import { isReadyState } from '../../../core/trace/words.ts'
import type { Scenario } from '../../../scenario/scenario.ts'
import { firstMetadataRow, firstRowOfKind } from '../results/headlineEvent.ts'
import { type WaitTotals, waitsWithin } from '../results/waits.ts'
import { STATE } from '../trace/events.ts'
import { AWAITS } from '../trace/producerEvents.ts'
import { isProducerTrace } from './peers.ts'
import { settingInForce } from './settingValue.ts'
import { setupTimeoutRule } from './sysctlValue.ts'

const MAX_DESCRIBED_WAITS = 3

/**
 * The rule that decided most of the time up to `row`, and a breakdown. Undefined if the row is not an arrival (see
 * `isArrival`), or if there was no wait.
 */
export function explainTimeBeforeReady(
  trace: Trace,
  row: number,
  scenario: Scenario,
  variant: number,
): { readonly rule: Rule; readonly description: RichTextParts } | undefined {
  // If no send() of a producer waits for metadata, the time of its records is explained instead.
  const isBeside = isProducerTrace(trace) && firstRowOfKind(trace, AWAITS) < 0
  if (isBeside || !isArrival(trace, row)) return undefined
  const waits = waitsWithin(trace, row + 1, setupTimeoutRule(scenario, variant)).filter(isConfiguredWait)
  const [most] = waits
  // Rule numbers have gaps, which find() visits.
  const rule = most && rules.find((each) => each?.owner === most.owner && each.setting === most.setting)
  if (!rule) return undefined
  const parts = waits.slice(0, MAX_DESCRIBED_WAITS).map((waited) => describeWaitTotals(waited, scenario, variant))
  return {
    rule,
    description: [
      `It takes ${formatDuration(timeOfRow(trace, row))} to get here.`,
      ...parts.flatMap((part) => [' ', ...part]),
    ],
  }
}

/** Whether a row is the first metadata update, or a connection that becomes ready before it. */
function isArrival(trace: Trace, row: number): boolean {
  const first = firstMetadataRow(trace)
  if (row === first) return true
  return kindOf(trace, row) === STATE && isReadyState(wordAt(trace, row, 'to')) && (first < 0 || row < first)
}

/** Whether a setting or the kernel decides the length of the wait. */
const isConfiguredWait = ({ owner }: WaitTotals): boolean => owner === 'kernel' || owner === 'setting'

/** `The kernel (tcp_syn_retries=6) accounts for 131 s.` */
function describeWaitTotals(
  { owner, setting, total, times }: WaitTotals,
  scenario: Scenario,
  variant: number,
): RichTextPart[] {
  const found = setting === undefined ? undefined : settingInForce(scenario, variant, setting)
  const name = code(found ? `${found.key}=${found.value}` : (setting ?? ''))
  const subject = owner === 'kernel' ? ['The kernel', ...(setting ? [' (', name, ')'] : [])] : [name]
  const often = times > 1 ? ` in ${formatCount(times, 'wait')}` : ''
  return [...subject, ` accounts for ${formatDuration(total)}${often}.`]
}
