// Finds the defaults that change with a release or a client, and that can decide an outcome of the run.
//
// For example, an upgrade from Kafka 2.8 to 4.1 changes about ten defaults. One of them turns acks=1 into acks=all, which
// decides when a write is acknowledged. That is listed as a difference, and the new default of linger.ms is not.

import type { Input } from '../../../base/scenario/inputs/input.ts'
import { inputOf } from '../../../base/scenario/inputs/inputs.ts'
import type { VariantPair } from '../../../base/scenario/inputs/variantDifferences.ts'
import { listVariantDifferences, toDifference } from '../../../base/scenario/inputs/variantDifferences.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import type { Run } from '../run.ts'
import { namedPartsOf } from '../waits/measuredParts.ts'
import { listOccurringOutcomes } from './leadOutcome.ts'

/** Returns the inputs of those settings. Neither variant sets them. */
export function listDecidingDefaults(run: Run, pair: VariantPair): Input[] {
  const { scenario } = run
  const occurringIds = listOccurringOutcomes(run, pair)
  const inputIds = new Set<string>()
  for (const { id, settings = [] } of labOf(scenario).outcomes) {
    if (!occurringIds.includes(id)) continue
    for (const key of settings) inputIds.add(key)
    // A timer decides a wait if it ends a part of it.
    const parts = pair.flatMap((variant) => namedPartsOf(run, variant, id))
    for (const { input } of parts) if (input) inputIds.add(input)
  }
  for (const { id } of listVariantDifferences(scenario, pair)) inputIds.delete(id)

  return [...inputIds]
    .map((id) => inputOf(scenario, id))
    .filter((input) => input !== undefined)
    .filter((input) => toDifference(input, scenario, pair).hasOtherValue)
}
