// Pairs the variants of a scenario with their compiled worlds and traces.

import type { Trace } from '../../../core/trace/trace.ts'
import { variantName } from '../../../results/variantNames.ts'
import type { Scenario } from '../../../scenario/scenario.ts'
import { compileQuorum } from '../scenario/compile.ts'
import type { QuorumWorld } from '../scenario/world.ts'
import type { QuorumVariantRun } from './result.ts'

const worldCache = new WeakMap<Scenario, (QuorumWorld | undefined)[]>()

/** The compiled world of a variant, or undefined if the scenario has no quorum. */
export function quorumWorldOf(scenario: Scenario, variant: number): QuorumWorld | undefined {
  const worlds = worldCache.get(scenario) ?? []
  worldCache.set(scenario, worlds)
  if (!(variant in worlds)) {
    const { workload } = scenario.world
    worlds[variant] = workload.kind === 'quorum' ? compileQuorum(scenario, variant, workload) : undefined
  }
  return worlds[variant]
}

export const quorumVariantRuns = (scenario: Scenario, traces: readonly Trace[]): QuorumVariantRun[] =>
  traces.flatMap((trace, variant) => {
    const world = quorumWorldOf(scenario, variant)
    return world ? [{ name: variantName(scenario, variant), trace, world }] : []
  })
