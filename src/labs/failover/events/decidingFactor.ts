// Finds what decided the time of an event in a failover. For example, a partition gets a new leader because the old one's
// session has ended, so the deciding factor is broker.session.timeout.ms=9000.
//
// Each event cites the rule of Kafka that it follows. The `owner` of that rule says what decides: a `setting`, the
// `kernel`, the simulated `world`, or `client`, which stands for Kafka's own code, also in a broker.

import { type DecidingFactor, withSetting } from '../../../analysis/results/result.ts'
import { settingValue } from '../../../analysis/results/settingValue.ts'
import type { Rule } from '../../../base/core/trace/rules.ts'
import { causeOf, type EventIndex, hasKind, ruleOf, type Trace } from '../../../base/core/trace/trace.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { HEARTBEAT_EXPIRED, PARTITION } from '../../../simulation/cluster/trace/events.ts'
import { decidedForRecords } from '../../shared/client/events/requests/decidingSetting.ts'
import { runOf } from '../results/variantRun.ts'
import { isClusterEvent } from './topics.ts'

/** Returns what decided the length of the wait that ended with this event. */
export function findDecidingFactor(
  trace: Trace,
  event: EventIndex,
  scenario: Scenario,
  variant: number,
): DecidingFactor {
  if (!isClusterEvent(trace, event)) return decidedForRecords(trace, event, scenario, variant)
  const rule = findDecidingClusterRule(trace, event, scenario, variant)
  return decidingFactorOf(rule, scenario, variant)
}

/**
 * Returns the rule that decided the time of an event of a broker or the controller. That is usually the event’s own
 * rule.
 */
function findDecidingClusterRule(trace: Trace, event: EventIndex, scenario: Scenario, variant: number): Rule {
  const rule = ruleOf(trace, event)
  if (hasKind(trace, event, HEARTBEAT_EXPIRED)) {
    // Which setting limits a heartbeat, if any does, depends on the variant.
    const setting = runOf(trace, scenario, variant).input.heartbeatTimeout.decidedBy
    if (setting) return { ...rule, owner: 'setting', setting }
  }
  // Unless a change of a partition has a setting of its own, it was decided by the session whose end caused it.
  const isDecidedBySession = hasKind(trace, event, PARTITION) && rule.owner === 'client'
  if (isDecidedBySession) return ruleOf(trace, causeOf(trace, event))
  return rule
}

/**
 * Returns a rule as a deciding factor, with the value that its setting has in the variant. If the variant has no such
 * setting, Kafka's own code decides.
 */
export function decidingFactorOf(rule: Rule, scenario: Scenario, variant: number): DecidingFactor {
  // `withSetting` adds the field `setting` if the rule names one, and the variant has a value for it.
  const factor = withSetting({ owner: rule.owner, rule }, (key) => settingValue(scenario, variant, key))
  const lacksSetting = factor.owner === 'setting' && !factor.setting
  if (lacksSetting) return { ...factor, owner: 'client' }
  return factor
}
