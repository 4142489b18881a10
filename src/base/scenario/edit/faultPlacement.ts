// Where the fault list and the timeline put a new fault.

import type { Fault } from '../faults.ts'
import { endOf, type Scenario } from '../scenario.ts'

/** The index of the first node without a fault, or 0 if all have one. */
export function firstHealthyNode({ world: { nodes, faults } }: Scenario): number {
  const healthy = nodes.findIndex((_, node) => !faults.some((fault) => fault.node === node))
  return Math.max(healthy, 0)
}

/**
 * Places a copy of a fault so that it does not overlap the original: right after it, or on the next broker if the
 * original does not end within the run.
 */
export function placementOfCopy({ at, until, node }: Fault, scenario: Scenario): Partial<Fault> {
  if (until !== undefined && until < endOf(scenario)) return { at: until, until: until + until - at }
  return { node: (node + 1) % scenario.world.nodes.length }
}
