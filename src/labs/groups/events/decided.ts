// Names what decided the wait before an event, and links to what the event leads to.

import { type DecidingFactor, withSetting } from '../../../analysis/results/result.ts'
import { settingValue } from '../../../analysis/results/settingValue.ts'
import { linkedText, type RichText } from '../../../base/core/text/richText.ts'
import { causeOf, type EventIndex, hasKind, hasRule, ruleOf, type Trace } from '../../../base/core/trace/trace.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { keyInForce } from '../../../simulation/group/input/settingKeys.ts'
import type { GroupWorld } from '../../../simulation/group/input/world.ts'
import * as kind from '../../../simulation/group/trace/events.ts'
import { SESSION_TIMEOUT } from '../../../simulation/group/trace/rules.ts'
import { timeoutBehind } from '../../shared/group/events/membershipEnd.ts'
import { sentence } from '../../shared/group/events/sentences.ts'
import { groupWorldOf } from '../scenario/compile.ts'

/** For the errors of a former member, it is the timeout that ended the membership. */
export function decided(trace: Trace, event: EventIndex, scenario: Scenario, variant: number): DecidingFactor {
  const world = groupWorldOf(scenario, variant)
  const timeout = timeoutBehind(trace, event)
  const deciding = timeout < 0 ? event : timeout
  const general = ruleOf(trace, deciding)
  const rule = general.setting ? { ...general, setting: keyInForce(general.setting, world) } : general
  const description =
    deciding === event ? noteOn(trace, event, world) : ['The deciding event: ', linkTo(trace, deciding)]
  const factor = withSetting({ owner: rule.owner, rule, ...(description && { description }) }, (key) =>
    settingValue(scenario, variant, key),
  )
  // An old release can lack the setting of a rule.
  return factor.owner === 'setting' && !factor.setting ? { ...factor, owner: 'client' } : factor
}

const linkTo = (trace: Trace, event: EventIndex) => linkedText(sentence(trace, event), event)

function noteOn(trace: Trace, event: EventIndex, world: GroupWorld): RichText | undefined {
  if (!hasKind(trace, event, kind.REMOVED) || !hasRule(trace, event, SESSION_TIMEOUT)) return undefined
  if (!world.behavior.heartbeatThread && hasKind(trace, causeOf(trace, event), kind.LONG_BATCH))
    return ['Without a heartbeat thread (KIP-62), a consumer cannot send heartbeats while it processes a batch.']
  const request = world.config.protocol === 'consumer' ? 'heartbeat' : 'heartbeat or commit'
  return [`The session timer runs from the last ${request} that reached the coordinator.`]
}
