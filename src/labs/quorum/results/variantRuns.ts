// What is said of the variants of a question about a quorum.

import type { Trace } from '../../../core/trace/trace.ts'
import { variantName } from '../../../results/names.ts'
import type { ResultDifference } from '../../../results/result.ts'
import type { Scenario } from '../../../scenario/scenario.ts'
import { compileQuorum } from '../scenario/compile.ts'
import type { QuorumWorld } from '../scenario/world.ts'
import { type QuorumVariantRun, quorumDifference } from './result.ts'

const worldCache = new WeakMap<Scenario, (QuorumWorld | undefined)[]>()

/** The world that a variant's run took, undefined where it was no quorum's. */
export function quorumWorldOf(scenario: Scenario, variant: number): QuorumWorld | undefined {
  const worlds = worldCache.get(scenario) ?? []
  worldCache.set(scenario, worlds)
  if (!(variant in worlds)) {
    const { workload } = scenario.world
    worlds[variant] = workload.kind === 'quorum' ? compileQuorum(scenario, variant, workload) : undefined
  }
  return worlds[variant]
}

/** The variants of a question about a quorum, with their runs. */
export const quorumVariantRuns = (scenario: Scenario, traces: readonly Trace[]): QuorumVariantRun[] =>
  traces.flatMap((trace, variant) => {
    const world = quorumWorldOf(scenario, variant)
    return world ? [{ name: variantName(scenario, variant), trace, world }] : []
  })

/** The gap between two variants, undefined where the question is about no quorum. */
export function quorumVariantDifference(
  scenario: Scenario,
  traces: readonly Trace[],
  first: number,
  second: number,
): ResultDifference | undefined {
  const answers = quorumVariantRuns(scenario, traces)
  const [a, b] = [answers[first], answers[second]]
  return a && b && quorumDifference(a, b)
}
