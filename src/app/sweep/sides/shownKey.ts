// Completes the key `bothSides` for the page, which draws one variant.

import { usualAxisOf } from '../../../analysis/sweep/axis.ts'
import { type SweptVariant, sweptVariantsOf } from '../../../analysis/sweep/question.ts'
import { readSides } from '../../../analysis/sweep/sides/sides.ts'
import type { SidesKey } from '../../../analysis/sweep/sides/tradeOff.ts'
import { inputOf } from '../../../base/scenario/inputs/inputs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { withOnlyVariant } from '../../../base/scenario/variantWorld.ts'

/** Names the variant to draw: the key's own if that has the timeout, or else the last one that has it. Undefined if none has. */
export function withShownVariant(scenario: Scenario, { variant: chosen, ...key }: SidesKey): SidesKey | undefined {
  const candidates = [...scenario.variants.keys()].filter((variant) => hasTimeout(scenario, variant, key.timeout))
  const variant = candidates.find((each) => each === chosen) ?? candidates.at(-1)
  if (variant === undefined) return undefined
  return scenario.variants.length === 1 ? key : { ...key, variant }
}

/** Returns the variants that the user can choose from. Those that differ only in the timeout count once. */
export function variantChoicesOf(scenario: Scenario, timeout: string): SweptVariant[] {
  const input = inputOf(scenario, timeout)
  if (!input) return []
  const distinct = sweptVariantsOf(scenario, [usualAxisOf(input, scenario)])
  return distinct.filter(({ index }) => hasTimeout(scenario, index, timeout))
}

const hasTimeout = (scenario: Scenario, variant: number, timeout: string): boolean =>
  readSides(withOnlyVariant(scenario, variant), { timeout }) !== undefined
