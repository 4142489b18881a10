// Answers the question "which setting made the client wait this long?" for an event that ends a wait. For example, a
// client gives up a connection attempt after 10 s. The answer is socket.connection.setup.timeout.ms, with its value in
// the variant.
//
// Each event records the rule of Kafka or of the kernel that it follows, and many rules name a setting. But an event's
// own rule is not always the answer. A new connection attempt has waited for the backoff that an earlier event started.
// So this file follows two links of an event: to its cause, and to the event that armed (started) its timer.

import { type DecidingFactor, type SettingWithOrigin, withSetting } from '../../../../analysis/results/result.ts'
import { type Rule, ruleByNumber, rules } from '../../../../base/core/trace/rules.ts'
import {
  armedByOf,
  causeOf,
  type EventIndex,
  fieldOf,
  hasKind,
  hasRule,
  kindOf,
  NO_EVENT,
  ruleOf,
  type Trace,
  timeOf,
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

/** The Requests lab also knows the rule that decided the wait of a batch of records. */
type RecordWaits = { ruleAt(event: EventIndex): Rule | undefined }

/**
 * Returns the rule and the setting that decided the wait that an event ended. For a connection attempt that is still in
 * progress at the end of the run, it returns what would end it.
 */
export function decidingSettingOf(
  trace: Trace,
  event: EventIndex,
  scenario: Scenario,
  variant: number,
  records?: RecordWaits,
): DecidingFactor {
  const unfinishedAttempt = explainUnfinishedAttempt(trace, event, scenario, variant)
  // A poll starts its own wait, regardless of what ended the previous one.
  const isPoll = kindOf(trace, event) === kind.POLL
  const ruleOfWait = isPoll ? ruleOf(trace, event) : findDecidingRule(trace, event, records)
  const rule = unfinishedAttempt?.rule ?? ruleOfWait
  const description = unfinishedAttempt?.description ?? describeLateDetection(trace, event, scenario, variant)
  // The `owner` of a rule says who decides, such as a setting, the kernel or the client's code.
  const factor = description ? { owner: rule.owner, rule, description } : { owner: rule.owner, rule }

  // `withSetting` adds the value of the setting that the rule names. Once the reconnect backoff has grown to its
  // maximum, the setting of that maximum decides it, so `limitingKeyOf` may swap the key.
  const backoffMs = rule === rules[RECONNECT_BACKOFF] ? measureReconnectBackoff(trace, event) : 0
  const findSetting = (key: string): SettingWithOrigin | undefined => settingInForce(scenario, variant, key)
  return withSetting(factor, (key) => findSetting(limitingKeyOf(key, backoffMs, findSetting)))
}

/** Returns the rule that decided the wait: that of the event's timer, its own, or that of a cause at the same instant. */
function findDecidingRule(trace: Trace, event: EventIndex, records: RecordWaits | undefined): Rule {
  const batchRule = records?.ruleAt(event)
  if (batchRule) return batchRule

  const isRetransmittedSyn = kindOf(trace, event) === kind.SYN && fieldOf(trace, event, 'nth') > 0
  if (isRetransmittedSyn) return findSynRule(trace, event)

  const armingEvent = armedByOf(trace, event)
  // A backoff is decided by the event that started it: a metadata update, or a connection's change of state.
  if (hasKind(trace, armingEvent, kind.METADATA)) return ruleOf(trace, armingEvent)
  if (hasKind(trace, armingEvent, kind.STATE)) return ruleByNumber(RECONNECT_BACKOFF)
  // Nothing woke the loop early, so the poll timeout decided.
  if (hasKind(trace, armingEvent, kind.POLL)) return ruleOf(trace, armingEvent)

  // No timer explains the event. If its own rule names a setting and is about the wait that has ended, that is the
  // answer.
  const eventRule = ruleOf(trace, event)
  if (!startsNewWait(trace, event) && eventRule.setting !== undefined) return eventRule

  // Otherwise, a cause in the same ms has ended the wait, and this event only follows from it. So ask the same question
  // about that cause. The search stops at a fault, because no setting decides when that starts.
  const cause = causeOf(trace, event)
  const hasImmediateCause = cause !== NO_EVENT && timeOf(trace, cause) === timeOf(trace, event)
  if (!hasImmediateCause || kindOf(trace, cause) === kind.FAULT) return eventRule
  return findDecidingRule(trace, cause, records)
}

/**
 * Returns whether an event starts a new wait, as a failed metadata update, a lost connection, a new batch and a request
 * do. Its own rule is then about that new wait, and its cause is what ended the previous one.
 */
function startsNewWait(trace: Trace, event: EventIndex): boolean {
  const eventKind = kindOf(trace, event)
  if (eventKind === producerKind.BATCH) return wordAt(trace, event, 'to') === 'OPEN'
  return eventKind === kind.METADATA || eventKind === kind.STATE || hasRule(trace, event, PRODUCE_SENT)
}

/**
 * Returns the rule by which the kernel retransmitted a SYN. In the linear phase, it repeats the first delay. After
 * that it doubles the delay, which no sysctl controls.
 */
function findSynRule(trace: Trace, syn: EventIndex): Rule {
  const isFirstRetransmission = fieldOf(trace, syn, 'nth') === 1
  if (isFirstRetransmission) return ruleByNumber(SYN_DOUBLED)
  const previousSyn = armedByOf(trace, syn)
  const delayMs = timeOf(trace, syn) - timeOf(trace, previousSyn)
  const previousDelayMs = timeOf(trace, previousSyn) - timeOf(trace, armedByOf(trace, previousSyn))
  return ruleByNumber(delayMs === previousDelayMs ? SYN_RETRANSMITTED : SYN_DOUBLED)
}

/** Returns the length in ms of the reconnect backoff that ends with an event, or with a cause at the same instant, or 0. */
function measureReconnectBackoff(trace: Trace, event: EventIndex): number {
  const eventAt = timeOf(trace, event)
  let current = event
  while (current !== NO_EVENT && timeOf(trace, current) === eventAt) {
    const armingEvent = armedByOf(trace, current)
    const startsBackoff = hasKind(trace, armingEvent, kind.STATE)
    if (startsBackoff) return fieldOf(trace, armingEvent, 'until') - timeOf(trace, armingEvent)
    current = causeOf(trace, current)
  }
  return 0
}
