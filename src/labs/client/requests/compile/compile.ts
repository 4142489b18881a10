// A variant of a scenario as what the run of its client takes.

import { effectiveSettings } from '../../../../kafka/settings/effective.ts'
import { limits, type Scenario } from '../../../../scenario/scenario.ts'
import { variantOf, worldOf } from '../../../../scenario/variantWorld.ts'
import { componentOf } from '../../../lab.ts'
import { producerBehaviorOf } from '../../behavior/resolveProducer.ts'
import { compileClient } from '../../compile/client.ts'
import { withRandomness } from '../../compile/compile.ts'
import type { ClientInput, ClientWorld } from '../../compile/world.ts'
import { compileApiCall } from './apiCall.ts'
import { compileProducer } from './producer.ts'

/** What a run of a variant takes. */
export const clientInputOf = (scenario: Scenario, variant: number, rowLimit?: number): ClientInput =>
  withRandomness(compile(scenario, variant, rowLimit), scenario, variant)

/** A variant's world that has a client. The scenario has passed `parse`. */
export function compile(scenario: Scenario, variant: number, rowLimit: number = limits.rows): ClientWorld {
  const asked = variantOf(scenario, variant)
  const world = worldOf(scenario, variant)
  const settings = effectiveSettings(asked, componentOf(world.workload))
  const client = compileClient(scenario, variant, settings, rowLimit)
  if ('known' in world.workload) return { ...client, apiCall: compileApiCall(world.workload, asked, client) }
  if (world.workload.kind !== 'produce') return client
  const producer = compileProducer(world, world.workload, producerBehaviorOf(asked), settings, scenario.until)
  return { ...client, producer }
}
