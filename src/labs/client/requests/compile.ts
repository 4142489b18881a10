// Compiles a variant of a scenario into the input of a client run.

import { effectiveSettings } from '../../../base/kafka/settings/effective.ts'
import { componentOf } from '../../../base/scenario/labs.ts'
import { limits } from '../../../base/scenario/limits.ts'
import { endOf, type Scenario } from '../../../base/scenario/scenario.ts'
import { variantOf, worldOf } from '../../../base/scenario/variantWorld.ts'
import type { ClientInput, ClientWorld } from '../../../simulation/client/input/world.ts'
import { reportsTopicError } from '../../shared/client/behavior/releases.ts'
import { producerBehaviorOf } from '../../shared/client/behavior/resolveProducer.ts'
import { compileApiCall } from '../../shared/client/compile/apiCall.ts'
import { compileClient } from '../../shared/client/compile/client.ts'
import { withRandomness } from '../../shared/client/compile/compile.ts'
import { compileProducer } from '../../shared/client/compile/producer.ts'

/** The run input of a variant. */
export const clientInputOf = (scenario: Scenario, variant: number, eventLimit?: number): ClientInput =>
  withRandomness(compile(scenario, variant, eventLimit), scenario, variant)

/** Compiles a variant's world. The scenario must have passed `parse`. */
export function compile(scenario: Scenario, variant: number, eventLimit: number = limits.events): ClientWorld {
  const spec = variantOf(scenario, variant)
  const world = worldOf(scenario, variant)
  const settings = effectiveSettings(spec, componentOf(world.workload))
  const client = compileClient(scenario, variant, settings, eventLimit)
  if ('known' in world.workload) return { apiCall: compileApiCall(world.workload, spec, world, client), ...client }
  if (world.workload.kind !== 'produce') return client
  const producer = compileProducer(world, world.workload, producerBehaviorOf(spec), settings, endOf(scenario))
  return { producer: { reportsTopicError: reportsTopicError(spec.kafka), ...producer }, ...client }
}
