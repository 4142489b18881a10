// Compiles a variant into the input of a run: the settings in force, the consumers and the enabled faults.

import { faultPartsOf } from '../../../base/scenario/faultFields.ts'
import { withDefaults } from '../../../base/scenario/fields/fieldSet.ts'
import { limits } from '../../../base/scenario/limits.ts'
import { endOf, type Scenario, type World } from '../../../base/scenario/scenario.ts'
import { seedOf, variantOf, worldOf } from '../../../base/scenario/variantWorld.ts'
import { compileMembers, groupFaultOf } from '../../../models/group/scenario/compile.ts'
import type { GroupFault, GroupWorld } from '../../../models/group/scenario/world.ts'
import { groupFields, groupOf } from './types.ts'

/** The scenario must have passed `parse`. Throws if it belongs to another lab. */
export function groupWorldOf(scenario: Scenario, variant: number, rowLimit: number = limits.rows): GroupWorld {
  const { kind: _, rebalanceListener, ...workload } = withDefaults(groupFields, groupOf(scenario))
  const spec = variantOf(scenario, variant)
  const world = worldOf(scenario, variant)
  return {
    seed: seedOf(scenario, variant),
    until: endOf(scenario),
    rowLimit,
    latency: world.latency,
    hasListener: rebalanceListener,
    faults: faultsOf(scenario, world),
    ...compileMembers(spec, world.nodes.length),
    ...workload,
  }
}

const faultsOf = (scenario: Scenario, { faults, nodes }: World): readonly GroupFault[] =>
  faults
    .flatMap((fault, index) =>
      fault.on && fault.node < nodes.length
        ? faultPartsOf(scenario, fault).map((part) => groupFaultOf(part, index))
        : [],
    )
    .sort((a, b) => a.at - b.at)
