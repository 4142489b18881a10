// What the time was spent on before the first metadata, or before a leader was ready: an answer that comes is the network's, and what
// it had to wait for is somebody else's.

import { formatDuration, formatSecondsOrMillis } from '../../../core/text/duration.ts'
import { formatCount } from '../../../core/text/grammar.ts'
import { code, type RichTextPart, type RichTextParts } from '../../../core/text/richText.ts'
import { type Rule, rules } from '../../../core/trace/rules.ts'
import { kindOf, type Trace, timeOfRow } from '../../../core/trace/trace.ts'
import { isReadyState } from '../../../core/trace/words.ts'
import { wordAt } from '../../../results/names.ts'
import type { Scenario } from '../../../scenario/scenario.ts'
import { firstMetadataRow, firstRowOfKind } from '../results/headlineEvent.ts'
import { type WaitTotals, waitsWithin } from '../results/waits.ts'
import { STATE } from '../trace/events.ts'
import { AWAITS } from '../trace/producerEvents.ts'
import { isProducerTrace } from './peers.ts'
import { settingInForce } from './settingValue.ts'
import { setupTimeoutRule } from './sysctlValue.ts'

/** So many owners are worth a word. */
const MAX_DESCRIBED_WAITS = 3

/** Who took most of the time up to a row, with the others; undefined where the row tells of no arrival, or nothing was waited for. */
export function explainTimeBeforeReady(
  trace: Trace,
  row: number,
  scenario: Scenario,
  variant: number,
): { readonly rule: Rule; readonly says: RichTextParts } | undefined {
  // Where no send() waits for metadata, the time of records counts.
  const isBeside = isProducerTrace(trace) && firstRowOfKind(trace, AWAITS) < 0
  if (isBeside || !isArrival(trace, row)) return undefined
  const waits = waitsWithin(trace, row + 1, setupTimeoutRule(scenario, variant)).filter(isConfiguredWait)
  const [most] = waits
  const rule = most && rules.find(({ owner, setting }) => owner === most.owner && setting === most.setting)
  if (!rule) return undefined
  const parts = waits.slice(0, MAX_DESCRIBED_WAITS).map((waited) => describeWaitTotals(waited, scenario, variant))
  return {
    rule,
    says: [
      `Of the ${formatDuration(timeOfRow(trace, row))} up to here: `,
      ...parts.flatMap((part, i) => (i > 0 ? ['; ', ...part] : part)),
      '.',
    ],
  }
}

/** The first metadata, or a connection that is ready before that. */
function isArrival(trace: Trace, row: number): boolean {
  const first = firstMetadataRow(trace)
  if (row === first) return true
  return kindOf(trace, row) === STATE && isReadyState(wordAt(trace, row, 1)) && (first < 0 || row < first)
}

/** A wait that somebody chose the length of. */
const isConfiguredWait = ({ owner }: WaitTotals): boolean => owner === 'kernel' || owner === 'setting'

/** `131 s until the kernel gave up (tcp_syn_retries = 6)`; `three waits, 20.1 s in all, for retry.backoff.ms = 100`. */
function describeWaitTotals(
  { owner, setting, total, times }: WaitTotals,
  scenario: Scenario,
  variant: number,
): RichTextPart[] {
  const value = setting === undefined ? undefined : settingInForce(scenario, variant, setting)?.value
  const name = value === undefined ? (setting ?? '') : `${setting} = ${value}`
  const whom = owner === 'kernel' ? ' for the kernel' : ' for a setting'
  const often = times > 1 ? ` in ${formatCount(times, 'wait')}` : ''
  return [formatSecondsOrMillis(total), often, whom, ...(name === '' ? [] : [' (', code(name), ')'])]
}
