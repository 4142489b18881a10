// Compiles a variant of the client lab into the input of its run.

import { effectiveSettings } from '../../../../base/kafka/settings/effective.ts'
import type { Scenario } from '../../../../base/scenario/scenario.ts'
import { seedOf, variantOf, worldOf } from '../../../../base/scenario/variantWorld.ts'
import type { ClientInput, ClientWorld } from '../../../../simulation/client/input/world.ts'
import { compileClient } from './client.ts'

/** Adds a variant's seed and jitter to its compiled world. */
export const withRandomness = (world: ClientWorld, scenario: Scenario, variant: number): ClientInput => ({
  world,
  seed: seedOf(scenario, variant),
  jitter: worldOf(scenario, variant).jitter,
})

/** The scenario must have passed `parse`. */
export function compileConnections(scenario: Scenario, variant: number, eventLimit?: number): ClientInput {
  const settings = effectiveSettings(variantOf(scenario, variant), 'producer')
  return withRandomness(compileClient(scenario, variant, settings, eventLimit), scenario, variant)
}
