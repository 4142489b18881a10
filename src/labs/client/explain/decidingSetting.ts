// Who owned the wait that a row ended, and what the owner's value is in a variant.

import type { RichTextParts } from '../../../core/text/richText.ts'
import { type Rule, rules } from '../../../core/trace/rules.ts'
import { armedByOf, causeOf, fieldOf, kindOf, ruleOf, type Trace, timeOfRow } from '../../../core/trace/trace.ts'
import { wordAt } from '../../../results/names.ts'
import type { DecidingFactor } from '../../../results/result.ts'
import { withSetting } from '../../../results/result.ts'
import type { Scenario } from '../../../scenario/scenario.ts'
import * as kind from '../trace/events.ts'
import * as producerKind from '../trace/producerEvents.ts'
import { PRODUCE_SENT } from '../trace/producerRules.ts'
import { RECONNECT_BACKOFF, SYN_DOUBLED, SYN_RETRANSMITTED } from '../trace/rules.ts'
import { describeLateDetection } from './lateDetection.ts'
import { settingInForce } from './settingValue.ts'
import { explainTimeBeforeReady } from './timeBeforeReady.ts'
import { explainUnfinishedAttempt } from './unfinishedAttempt.ts'

/** What the requests lab adds: the rule that decided a batch's wait, and where a record's time went. */
type RecordWaits = { ruleAt(row: number): Rule | undefined; readonly says: RichTextParts | undefined }

/** Who owned the wait that a row ended; of a connection that goes on at the end of the run, who would end it. */
export function decidingSettingOf(
  trace: Trace,
  row: number,
  scenario: Scenario,
  variant: number,
  records?: RecordWaits,
): DecidingFactor {
  const found =
    explainUnfinishedAttempt(trace, row, scenario, variant) ?? explainTimeBeforeReady(trace, row, scenario, variant)
  // A look begins a wait of its own, whoever ended the one before.
  const own = kindOf(trace, row) === kind.POLL ? ruleOf(trace, row) : decidingRule(trace, row, records)
  const rule = found?.rule ?? own
  const says = found?.says ?? records?.says ?? describeLateDetection(trace, row, scenario, variant)
  return withSetting({ owner: rule.owner, rule, ...(says && { says }) }, (key) =>
    settingInForce(scenario, variant, key),
  )
}

/** The rule that names the owner: the row's own, or that of what it follows from at the same instant. */
function decidingRule(trace: Trace, row: number, records: RecordWaits | undefined): Rule {
  const ofBatch = records?.ruleAt(row)
  if (ofBatch) return ofBatch
  const isLaterSyn = kindOf(trace, row) === kind.SYN && fieldOf(trace, row, 0) > 0
  if (isLaterSyn) return synRule(trace, row)
  const armedBy = armedByOf(trace, row)
  if (armedBy >= 0) {
    const what = kindOf(trace, armedBy)
    // A backoff is owned by the row that began it.
    if (what === kind.METADATA) return ruleOf(trace, armedBy)
    if (what === kind.STATE) return rules[RECONNECT_BACKOFF] as Rule
    // What the loop slept for, and nothing woke it.
    if (what === kind.POLL) return ruleOf(trace, armedBy)
  }
  const own = ruleOf(trace, row)
  if (endsWait(trace, row) && own.setting !== undefined) return own
  const cause = causeOf(trace, row)
  if (cause < 0 || timeOfRow(trace, cause) !== timeOfRow(trace, row) || kindOf(trace, cause) === kind.FAULT) return own
  return decidingRule(trace, cause, records)
}

/** Who sent a SYN again: the linear phase, in which each wait is the first one once more, or the doubling after it, which no sysctl owns. */
function synRule(trace: Trace, row: number): Rule {
  const before = armedByOf(trace, row)
  const wait = timeOfRow(trace, row) - timeOfRow(trace, before)
  const isLinear =
    fieldOf(trace, row, 0) > 1 && wait === timeOfRow(trace, before) - timeOfRow(trace, armedByOf(trace, before))
  return rules[isLinear ? SYN_RETRANSMITTED : SYN_DOUBLED] as Rule
}

/** A failed update, a lost connection, a batch and a request begin a wait of their own; what ended the one before is their cause. */
const endsWait = (trace: Trace, row: number): boolean => {
  const what = kindOf(trace, row)
  if (what === producerKind.BATCH) return wordAt(trace, row, 2) !== 'OPEN'
  return what !== kind.METADATA && what !== kind.STATE && ruleOf(trace, row) !== rules[PRODUCE_SENT]
}
