// Kafka rejects some timeouts that are shorter than another setting. This finds the second edit that makes one valid.
//
// For example, the user types 15 s for `delivery.timeout.ms`, which is below the `request.timeout.ms` of 30 s. The error
// then offers "Also lower request.timeout.ms to 5 s". After that edit, the typed value applies by itself.

import { parseTypedNumber } from '../../base/core/text/typedNumber.ts'
import { documentedKeyOf } from '../../base/kafka/settings/librdkafkaKeys.ts'
import { formatInputValue } from '../../base/scenario/inputs/input.ts'
import { inputOf } from '../../base/scenario/inputs/inputs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import type { ScenarioEdit } from './edits.ts'
import type { InvalidInput } from './state.ts'

type LoweringEdit = { readonly label: string; readonly apply: ScenarioEdit }

/** The other setting gets this share of the typed value, so that a retry or a heartbeat still fits into the timeout. */
const SHARE_OF_TYPED_VALUE = 1 / 3

/** Matches the start of `variants.1.config.producer`, and captures the index of the variant. */
const VARIANT_IN_PATH = /^variants\.(\d+)/

/**
 * Returns the edit that lowers another setting so that the typed `text` is valid, or undefined if no setting helps.
 * `retry` reads that text again in a given scenario, and returns undefined if it is still invalid there.
 */
export function findLoweringEdit({ text, problem, retry }: InvalidInput, scenario: Scenario): LoweringEdit | undefined {
  const typed = parseTypedNumber(text, { unit: 'ms', name: '' })
  if (!retry || !('value' in typed)) return undefined
  const loweredMs = chooseLoweredValue(typed.value)

  // The field can stand for one variant or for several, so its own variant is tried first, and then all.
  const variantOfField = Number(VARIANT_IN_PATH.exec(problem.path)?.[1] ?? 0)
  const variantLists = [[variantOfField], [...scenario.variants.keys()]]

  // `otherKeys` has the settings that the typed value conflicts with.
  for (const otherKey of problem.otherKeys ?? []) {
    // The input reads and writes this setting in the variants of the scenario.
    const input = inputOf(scenario, otherKey)
    if (!input) continue
    for (const variants of variantLists) {
      const variantsToLower = variants.filter((variant) => Number(input.get(scenario, variant)) > loweredMs)
      if (variantsToLower.length === 0) continue
      const apply: ScenarioEdit = (before) => input.set(before, variantsToLower, loweredMs)
      const makesTextValid = retry(apply(scenario)) !== undefined
      if (!makesTextValid) continue
      // The label uses the key that the variant's client documents, because librdkafka names some settings differently.
      const shownKey = documentedKeyOf(input.keyIn?.(scenario, variantsToLower[0]) ?? otherKey)
      return { label: `Also lower ${shownKey} to ${formatInputValue(input, loweredMs)}`, apply }
    }
  }
  return undefined
}

/** Returns the other setting's value in whole ms, with two significant digits: 3300 for a typed value of 10000. */
function chooseLoweredValue(typedMs: number): number {
  const roundedMs = Number((typedMs * SHARE_OF_TYPED_VALUE).toPrecision(2))
  return Math.max(Math.floor(roundedMs), 1)
}
