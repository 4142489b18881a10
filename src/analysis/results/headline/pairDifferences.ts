// Lists all that two variants of a scenario differ in. Their names may state only one difference, and a headline must not
// credit that one with the result if there are more. Each difference is a phrase that can follow "They differ in":
//
//   the release (Kafka 2.6 and Kafka 2.7)
//   acks (1 and all)
//   their faults
//
// A default that differs between the releases is not listed, since it is part of the release.

import { lowerFirst } from '../../../base/core/text/grammar.ts'
import { releaseName } from '../../../base/kafka/releases.ts'
import { formatInputValue } from '../../../base/scenario/inputs/input.ts'
import type { VariantDifference, VariantPair } from '../../../base/scenario/inputs/variantDifferences.ts'
import { listVariantDifferences } from '../../../base/scenario/inputs/variantDifferences.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'

export type PairDifference = { readonly id: string; readonly text: string }

/** Returns the differences between the variants with these indexes. */
export function pairDifferencesOf(scenario: Scenario, first: number, second: number): PairDifference[] {
  const pair = [first, second] as const
  return listVariantDifferences(scenario, pair)
    .filter(({ hasOtherValue }) => hasOtherValue)
    .map((difference) => ({ id: difference.id, text: describePairDifference(scenario, pair, difference) }))
}

function describePairDifference(
  scenario: Scenario,
  pair: VariantPair,
  { id, label, input }: VariantDifference,
): string {
  if (id === 'faults') return 'their faults'
  if (!input) return `the behavior “${label}”`
  if (id === 'kafka')
    return `the release (${pair.map((variant) => releaseName(scenario.variants[variant].kafka)).join(' and ')})`

  const values = pair.map((variant) => formatInputValue(input, input.get(scenario, variant) ?? ''))
  // Only an input with a key in Kafka or Linux has `keyIn`. It is named by that key, and any other by its label.
  const name = input.keyIn ? id : `the ${lowerFirst(label)}`
  return `${name} (${values.join(' and ')})`
}
