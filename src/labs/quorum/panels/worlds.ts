// Values derived from a run, computed on first use and cached with the run.

import { memoizePerRun } from '../../../app/state/perRun.ts'
import { quorumWorldOf } from '../results/variantRuns.ts'
import type { QuorumWorld } from '../scenario/world.ts'

/** The world of each variant. */
export const worldsOf = memoizePerRun(({ scenario }): readonly (QuorumWorld | undefined)[] =>
  scenario.variants.map((_, variant) => quorumWorldOf(scenario, variant)),
)
