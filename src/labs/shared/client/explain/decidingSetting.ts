// Finds what decided the wait that an event ended, and the value of that setting in a variant.

import { type DecidingFactor, type SettingWithOrigin, withSetting } from '../../../../analysis/results/result.ts'
import { type Rule, ruleByNumber, rules } from '../../../../base/core/trace/rules.ts'
import {
  armedByOf,
  causeOf,
  fieldOf,
  hasKind,
  hasRule,
  kindOf,
  ruleOf,
  type Trace,
  timeOfRow,
  wordAt,
} from '../../../../base/core/trace/trace.ts'
import type { Scenario } from '../../../../base/scenario/scenario.ts'
import * as kind from '../../../../simulation/client/trace/events.ts'
import * as producerKind from '../../../../simulation/client/trace/producerEvents.ts'
import { PRODUCE_SENT } from '../../../../simulation/client/trace/producerRules.ts'
import { RECONNECT_BACKOFF, SYN_DOUBLED, SYN_RETRANSMITTED } from '../../../../simulation/client/trace/rules.ts'
import { describeLateDetection } from './lateDetection.ts'
import { limitingKeyOf, settingInForce } from './settingValue.ts'
import { explainUnfinishedAttempt } from './unfinishedAttempt.ts'

/** What the requests lab adds: the rule that decided a batch's wait. */
type RecordWaits = { ruleAt(row: number): Rule | undefined }

/**
 * What decided the wait that an event ended. For a connection attempt still in progress at the end of the run, what
 * would end it.
 */
export function decidingSettingOf(
  trace: Trace,
  row: number,
  scenario: Scenario,
  variant: number,
  records?: RecordWaits,
): DecidingFactor {
  const found = explainUnfinishedAttempt(trace, row, scenario, variant)
  // A poll starts its own wait, regardless of what ended the previous one.
  const own = kindOf(trace, row) === kind.POLL ? ruleOf(trace, row) : decidingRule(trace, row, records)
  const rule = found?.rule ?? own
  const description = found?.description ?? describeLateDetection(trace, row, scenario, variant)
  const find = (key: string): SettingWithOrigin | undefined => settingInForce(scenario, variant, key)
  const backoff = rule === rules[RECONNECT_BACKOFF] ? reconnectBackoffBefore(trace, row) : 0
  return withSetting({ owner: rule.owner, rule, ...(description && { description }) }, (key) =>
    find(limitingKeyOf(key, backoff, find)),
  )
}

/** The length of the reconnect backoff that ends with an event, or with its cause at the same instant. 0 if none does. */
function reconnectBackoffBefore(trace: Trace, row: number): number {
  for (let r = row; r >= 0 && timeOfRow(trace, r) === timeOfRow(trace, row); r = causeOf(trace, r)) {
    const start = armedByOf(trace, r)
    if (hasKind(trace, start, kind.STATE)) return fieldOf(trace, start, 'until') - timeOfRow(trace, start)
  }
  return 0
}

/** The rule that decided the wait: the event's own rule, or that of its cause at the same instant. */
function decidingRule(trace: Trace, row: number, records: RecordWaits | undefined): Rule {
  const ofBatch = records?.ruleAt(row)
  if (ofBatch) return ofBatch
  const isLaterSyn = kindOf(trace, row) === kind.SYN && fieldOf(trace, row, 'nth') > 0
  if (isLaterSyn) return synRule(trace, row)
  const armedBy = armedByOf(trace, row)
  if (armedBy >= 0) {
    const what = kindOf(trace, armedBy)
    // A backoff is decided by the event that started it.
    if (what === kind.METADATA) return ruleOf(trace, armedBy)
    if (what === kind.STATE) return ruleByNumber(RECONNECT_BACKOFF)
    // Nothing woke the loop early, so the poll timeout decided.
    if (what === kind.POLL) return ruleOf(trace, armedBy)
  }
  const own = ruleOf(trace, row)
  if (endsWait(trace, row) && own.setting !== undefined) return own
  const cause = causeOf(trace, row)
  if (cause < 0 || timeOfRow(trace, cause) !== timeOfRow(trace, row) || kindOf(trace, cause) === kind.FAULT) return own
  return decidingRule(trace, cause, records)
}

/**
 * The rule that retransmitted a SYN: the linear phase, which repeats the first delay, or the doubling after it, which
 * no sysctl controls.
 */
function synRule(trace: Trace, row: number): Rule {
  const before = armedByOf(trace, row)
  const wait = timeOfRow(trace, row) - timeOfRow(trace, before)
  const isLinear =
    fieldOf(trace, row, 'nth') > 1 && wait === timeOfRow(trace, before) - timeOfRow(trace, armedByOf(trace, before))
  return ruleByNumber(isLinear ? SYN_RETRANSMITTED : SYN_DOUBLED)
}

/**
 * A failed update, a lost connection, a new batch and a request each start a new wait. Their cause is what ended the
 * previous one.
 */
const endsWait = (trace: Trace, row: number): boolean => {
  const what = kindOf(trace, row)
  if (what === producerKind.BATCH) return wordAt(trace, row, 'to') !== 'OPEN'
  return what !== kind.METADATA && what !== kind.STATE && !hasRule(trace, row, PRODUCE_SENT)
}
