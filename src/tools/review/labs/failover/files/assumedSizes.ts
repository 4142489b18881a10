// Fits the sizes that nobody has stated to what the files show.

import type { Scenario } from '../../../../../base/scenario/scenario.ts'
import { failoverOf } from '../../../../../labs/failover/scenario/types.ts'
import { factsIn } from './facts.ts'
import type { ReadFile, Remarks } from './remarks.ts'
import { withWorkload } from './servers.ts'

/** The subnets of MSK state the zones. Compose without racks only suggests 1 zone, so that stays an assumption. */
export function withZonesOfFiles(system: Scenario, files: readonly ReadFile[], remarks: Remarks): Scenario {
  for (const file of files) {
    const [subnets, ...others] = factsIn([file], 'subnets')
    if (subnets && others.length === 0 && subnets.count <= system.world.nodes.length) {
      remarks.applied.push({ file: file.name, component: 'cluster', key: 'zones', value: String(subnets.count) })
      return withWorkload(system, { zones: subnets.count })
    }
    if (factsIn([file], 'single host').length > 0 && factsIn(files, 'rack').length === 0) {
      remarks.note(file.name, 'Compose runs all brokers on one host, so the review assumes one zone.')
      return withWorkload(system, { zones: 1 })
    }
  }
  return system
}

/** More consumers than partitions would be idle. */
export function withoutIdleConsumers(system: Scenario): Scenario {
  const { consumers, partitions } = failoverOf(system)
  return consumers > partitions ? withWorkload(system, { consumers: partitions }) : system
}
