// Tests laws that apply only to some generated scenarios.
//
// "The first change does not lengthen the wait" is true for an answer without changes, so it would pass if all advice
// were lost. Each such law therefore has a minimum number of scenarios to which it must apply. A sample or an unlucky
// seed can have too few. The last test then checks further scenarios, and fails if those are not enough either.

import { expect, test } from 'vitest'
import type { Scenario } from '../../src/base/scenario/scenario.ts'
import { nthScenario } from './ordinaryScenarios.ts'
import { linkFailuresTo } from './reproduction.ts'
import { sampledRuns } from './sample.ts'

/** Limits the extra scenarios, so that a law that never applies fails quickly. */
const MAX_FURTHER_CASES = 40

type Options<Law extends string> = { cases: number; further?: number; lab?: string; minimums: Record<Law, number> }

/** Declares the tests. A sample scales `cases` and `minimums`. `check` calls `applies` with each law that it tests. */
export function conditionalLaws<Law extends string>(
  title: string,
  { cases, further = MAX_FURTHER_CASES, lab, minimums }: Options<Law>,
  check: (scenario: Scenario, applies: (law: Law) => void) => void,
): void {
  const applied = new Map(Object.keys(minimums).map((law) => [law, new Set<number>()]))
  const rareLaws = (): string[] =>
    [...applied].flatMap(([law, { size }]) => (size < sampledRuns(minimums[law]) ? `${law}: only ${size}` : []))

  function checkCase(number: number): void {
    const scenario = nthScenario(number, lab)
    try {
      check(scenario, (law) => applied.get(law)?.add(number))
    } catch (error) {
      linkFailuresTo(scenario)
      throw error
    }
  }

  test.each([...Array(sampledRuns(cases)).keys()])(`generated scenario %i: ${title}`, checkCase)

  test(`enough scenarios test that ${title}`, () => {
    for (let number = sampledRuns(cases); number < cases + further && rareLaws().length > 0; number++) checkCase(number)
    expect(rareLaws()).toEqual([])
  })
}
