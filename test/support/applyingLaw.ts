// Tests a law that applies only to some of the inputs from fast-check. conditionalLaws.ts does that for scenarios.
//
// "The review keeps the fix of the check" is true of a file without a fix, so it would pass if the check lost all its
// fixes. The law therefore has a minimum number of inputs to which it must apply.

import fc from 'fast-check'
import { expect } from 'vitest'
import { SEED } from './propertySeed.ts'
import { sampledRuns } from './sample.ts'

/** Limits the extra inputs, so that a law that never applies fails quickly. */
const MAX_FURTHER_INPUTS = 20

/**
 * Checks `runs` inputs, and further ones until the law has applied to `minimum` of them. A sample scales both numbers.
 * `check` returns whether the law has applied.
 */
export async function expectLawWhereItApplies<Input>(
  inputs: fc.Arbitrary<Input>,
  { runs, minimum, sample = sampledRuns }: { runs: number; minimum: number; sample?: typeof sampledRuns },
  check: (input: Input) => boolean | Promise<boolean>,
): Promise<void> {
  let checked = 0
  let applied = 0
  const law = fc.asyncProperty(inputs, async (input) => {
    if (checked >= sample(runs) && applied >= sample(minimum)) return
    checked++
    if (await check(input)) applied++
  })
  await fc.assert(law, { seed: SEED, numRuns: sample(runs) + MAX_FURTHER_INPUTS, endOnFailure: true })
  expect(applied, `the law applied to ${applied} of ${checked} inputs`).toBeGreaterThanOrEqual(sample(minimum))
}
