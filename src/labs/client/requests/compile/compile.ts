// Compiles a variant of a scenario into the input of a client run.

import { effectiveSettings } from '../../../../kafka/settings/effective.ts'
import { endOf, limits, type Scenario } from '../../../../scenario/scenario.ts'
import { variantOf, worldOf } from '../../../../scenario/variantWorld.ts'
import { componentOf } from '../../../index.ts'
import { producerBehaviorOf } from '../../behavior/resolveProducer.ts'
import { compileClient } from '../../compile/client.ts'
import { withRandomness } from '../../compile/compile.ts'
import type { ClientInput, ClientWorld } from '../../compile/world.ts'
import { compileApiCall } from './apiCall.ts'
import { compileProducer } from './producer.ts'

/** The run input of a variant. */
export const clientInputOf = (scenario: Scenario, variant: number, rowLimit?: number): ClientInput =>
  withRandomness(compile(scenario, variant, rowLimit), scenario, variant)

/** Compiles a variant's world. The scenario must have passed `parse`. */
export function compile(scenario: Scenario, variant: number, rowLimit: number = limits.rows): ClientWorld {
  const spec = variantOf(scenario, variant)
  const world = worldOf(scenario, variant)
  const settings = effectiveSettings(spec, componentOf(world.workload))
  const client = compileClient(scenario, variant, settings, rowLimit)
  if ('known' in world.workload) return { ...client, apiCall: compileApiCall(world.workload, spec, client) }
  if (world.workload.kind !== 'produce') return client
  const producer = compileProducer(world, world.workload, producerBehaviorOf(spec), settings, endOf(scenario))
  return { ...client, producer }
}
