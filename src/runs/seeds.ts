// Runs a scenario with many seeds, to show how much its measures depend on randomness.

import type { Readings } from '../core/measure.ts'
import type { LabEngine } from '../labs/engine.ts'
import type { Plan } from '../scenario/compile.ts'
import type { Steps } from './outcome.ts'
import { runPlan } from './outcome.ts'

/** The readings by variant and seed. */
export type SeedReadings = readonly (readonly Readings[])[]

/** Runs each variant with the seeds 1 to `seeds` in place of its own seed. */
export function* runSeeds(engine: LabEngine, plan: Plan, seeds: number): Steps<SeedReadings> {
  const found = plan.inputs.map((): Readings[] => [])
  for (let seed = 1; seed <= seeds; seed++) {
    const { readings } = yield* runPlan(engine, { ...plan, inputs: plan.inputs.map((input) => ({ ...input, seed })) })
    for (const [variant, each] of readings.entries()) found[variant].push(each)
  }
  return found
}
