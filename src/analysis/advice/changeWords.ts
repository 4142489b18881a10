// Puts new values into the words of a proposal: what to set, and where.

import { capitalize, formatList } from '../../base/core/text/grammar.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import type { ProposedChange } from '../answer/proposal.ts'
import {
  addsRacks,
  appliedOf,
  applyValueChanges,
  librdkafkaClientOf,
  ownerOf,
  RACKS_CHANGE,
  settingsOf,
  type ValueChange,
} from '../results/applied.ts'
import { describeValue } from '../results/headline/variantNames.ts'
import { listConditionsOf } from '../results/stated/move.ts'

/** Matches a label that starts with a key, such as `acks=all`. */
const STARTS_WITH_KEY = /^\S+=/

/** `changed` has the new values in its only variant. `notes` come before the conditions that the settings' texts state. */
export function describeChange(
  changed: Scenario,
  settings: readonly ValueChange[],
  notes: readonly (string | undefined)[] = [],
): ProposedChange {
  const label = formatList(settings.map((setting) => describeSetting(changed, setting)))
  const sentences = new Set([...notes, ...listConditionsOf(changed, settings)].filter(Boolean))
  return {
    settings,
    applied: appliedOf(changed, settings),
    apply: (scenario, variant) => applyValueChanges(scenario, variant, settings),
    label: STARTS_WITH_KEY.test(label) ? label : capitalize(label),
    note: [...sentences].join(' ') || undefined,
  }
}

/** Returns the words for a new value. For librdkafka, they have the form `key=value`, with its own key. */
function describeSetting(changed: Scenario, setting: ValueChange): string {
  if (addsRacks(setting)) return RACKS_CHANGE
  const isForLibrdkafka = librdkafkaClientOf(changed, ownerOf(changed, setting.id))
  if (!isForLibrdkafka) return describeValue(setting.input, setting.to, [setting.to])
  const keyAndValue = Object.entries(settingsOf(changed, [setting])).flat()
  return keyAndValue.join('=')
}
