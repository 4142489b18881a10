// Opens the safe range of a timeout in the user's own scenario, from a link or from the list.

import { settingIdOf } from '../../base/kafka/settings/librdkafkaKeys.ts'
import { inputOf } from '../../base/scenario/inputs/inputs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { withOnlyVariant } from '../../base/scenario/variantWorld.ts'
import { hasTwoSides, readSides, twoSidedTimersOf, withBothSides } from '../sweep/sides/sides.ts'
import type { SidesKey } from '../sweep/sides/tradeOff.ts'
import { parseRequirement } from '../trials/parseRequirement.ts'
import { choiceWithKey, type TimeoutChoice } from './choices.ts'

/** `timeout` is the id of the input, and `key` its name in the scenario's client. */
type OwnTimeout = { readonly choice: TimeoutChoice; readonly timeout: string; readonly key: string }

/** Returns the timeouts that have a range in any variant. The part `choices` of all labs must be loaded. */
export function ownTimeoutsOf(scenario: Scenario): OwnTimeout[] {
  const found: OwnTimeout[] = []
  for (const timeout of new Set(twoSidedTimersOf(scenario).map(({ timer }) => timer.input ?? ''))) {
    const choice = choiceWithKey(timeout)
    const keys = scenario.variants.map((_, variant) => inputOf(scenario, timeout)?.keyIn?.(scenario, variant))
    const sharedKey = keys.every((key) => key === keys[0]) ? keys[0] : undefined
    if (choice) found.push({ choice, timeout, key: sharedKey ?? timeout })
  }
  return found
}

/**
 * Returns the scenario that shows the range of a timeout. It always has a limit, so that its headline is a range: the one
 * that it had for this timeout, or that of its requirements, or else the lab's example. The part `tradeOffs` must be loaded.
 */
export function withChosenTimeout(scenario: Scenario, { variant, ...key }: SidesKey): Scenario {
  const chosen = withBothSides(scenario, canShowVariant(scenario, key.timeout, variant) ? { ...key, variant } : key)
  const sides = readSides(chosen, chosen.bothSides ?? key)
  if (!sides || sides.limit !== undefined) return chosen
  const { failure, exampleLimit } = sides.tradeOff
  return withBothSides(chosen, { ...key, limit: requiredLimitOf(scenario, failure.measure) ?? exampleLimit })
}

/** Whether there are several variants to choose from, and this one has the timeout. */
function canShowVariant(scenario: Scenario, timeout: string, variant: number | undefined): variant is number {
  if (variant === undefined || scenario.variants.length === 1 || variant >= scenario.variants.length) return false
  return hasTwoSides(withOnlyVariant(scenario, variant), settingIdOf(timeout))
}

/** Returns the strictest upper limit that the scenario's requirements set for a measure, in ms. */
function requiredLimitOf(scenario: Scenario, measure: string): number | undefined {
  const limitsMs: number[] = []
  for (const text of scenario.requirements ?? []) {
    const parsed = parseRequirement(text, scenario, '')
    if ('problem' in parsed) continue
    const { id, operator, limit } = parsed.value
    const isUpperLimit = operator === '<=' || operator === '<'
    if (id === measure && isUpperLimit && limit > 0) limitsMs.push(limit)
  }
  return limitsMs.length > 0 ? Math.min(...limitsMs) : undefined
}
