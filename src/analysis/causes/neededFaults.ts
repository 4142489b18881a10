// Finds the faults that a result needs, by removing them one after another.

import type { Experiment } from '../../base/runs/trial.ts'
import { gradeDifference } from '../results/measures.ts'
import { faultsOf, withoutFaults } from '../trials/faults.ts'
import type { Tester } from '../trials/tester.ts'
import type { CauseSubject } from './subject.ts'

/** With more faults, they are only removed and shortened together. */
export const MAX_SEPARATE_FAULTS = 8

/** `faults` has their indexes. If the budget did not allow a trial, its faults are among them, and `isTested` is false. */
export function* neededFaults(
  { scenario, measure, base, isTime }: CauseSubject,
  tester: Tester,
): Experiment<{ faults: number[]; isTested: boolean }> {
  const all = faultsOf(scenario)
  let unneeded: number[] = []
  let isTested = true
  for (const group of all.length > MAX_SEPARATE_FAULTS ? [all] : all.toReversed().map((index) => [index])) {
    const [after] = yield* tester.measure([{ scenario: withoutFaults(scenario, [...unneeded, ...group]) }])
    const [was, is] = [base.readings[measure], after?.readings[measure]]
    // The value of a wait that never ends is only the length of its run.
    const isSame = was && is && (gradeDifference(was, is) === 0 || (isTime && was.isEndless && is.isEndless))
    if (isSame) unneeded = [...unneeded, ...group]
    if (!after) isTested = false
  }
  // Of equal faults on several nodes, any could be the one that is not needed.
  const sortOf = (index: number): string => JSON.stringify({ ...scenario.world.faults[index], node: 0 })
  const needed = all.filter((index) => !unneeded.includes(index)).map(sortOf)
  return { faults: all.filter((index) => needed.includes(sortOf(index))), isTested }
}
