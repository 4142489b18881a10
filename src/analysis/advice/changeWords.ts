// Puts a change that has been tried into the words of an advice: what to set, and what that costs.

import { capitalize, formatList } from '../../base/core/text/grammar.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { costOf } from '../causes/effects.ts'
import type { Advice } from '../results/analysis.ts'
import {
  addsRacks,
  appliedOf,
  librdkafkaClientOf,
  ownerOf,
  RACKS_CHANGE,
  settingsOf,
  type ValueChange,
} from '../results/applied.ts'
import { describeValue } from '../results/headline/variantNames.ts'
import { statedDrawbacksOf } from '../results/stated/move.ts'
import type { MeasuredCost } from '../trials/fix.ts'
import type { TriedChange } from './remedies/triedChange.ts'

type MeasuredChange = TriedChange & { readonly costs: readonly MeasuredCost[] }
type ChangeDescription = Pick<Advice, 'settings' | 'applied' | 'apply' | 'label' | 'costs'>

/** Matches a label that starts with a key, such as `acks=all`. */
const STARTS_WITH_KEY = /^\S+=/

/** Returns the parts of an advice that say what to set, and what that costs. */
export function describeTriedChange({ scenario, settings, apply, costs }: MeasuredChange): ChangeDescription {
  const label = formatList(settings.map((setting) => describeSetting(scenario, setting)))
  const measuredCosts = costs.map(costOf)
  // No run measures these costs. They are fixed sentences about a setting.
  const statedCosts = statedDrawbacksOf(scenario, settings).map((text) => ({ text, measures: [] }))
  return {
    settings,
    applied: appliedOf(scenario, settings),
    apply,
    label: STARTS_WITH_KEY.test(label) ? label : capitalize(label),
    costs: [...measuredCosts, ...statedCosts],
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
