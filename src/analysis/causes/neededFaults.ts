// Finds the faults that a result needs, by removing them one after another.

import type { Experiment } from '../../base/runs/trial.ts'
import { gradeDifference } from '../results/measures.ts'
import { faultsOf, withoutFaults } from '../trials/faults.ts'
import type { Tester } from '../trials/tester.ts'
import type { CauseSubject } from './subject.ts'

/** With more faults, they are only removed and shortened together. */
export const MAX_SEPARATE_FAULTS = 8

/** `faults` has their indexes. If the budget did not allow a trial, its faults are among them, and `isTested` is false. */
type NeededFaults = { faults: number[]; isTested: boolean }

/**
 * Returns the faults that bring about the result. Two faults can hide each other, as when a broker is frozen twice over
 * the same time. Ending only one of them would not help, so both are returned.
 */
export function* neededFaults(subject: CauseSubject, tester: Tester): Experiment<NeededFaults> {
  const { scenario } = subject
  const all = faultsOf(scenario)
  const first = yield* findSufficientFaults(subject, tester, [])
  let faults = first.faults
  while (faults.length > 0 && faults.length < all.length) {
    const doOthersSuffice = yield* isSameWithout(subject, tester, faults)
    if (!doOthersSuffice) break
    const others = yield* findSufficientFaults(subject, tester, faults)
    if (others.faults.length === 0 || !others.isTested) break
    faults = [...faults, ...others.faults]
  }

  // Of equal faults on several nodes, any could be the one that is not needed.
  const sortOf = (index: number): string => JSON.stringify({ ...scenario.world.faults[index], node: 0 })
  const neededSorts = faults.map(sortOf)
  return { faults: all.filter((index) => neededSorts.includes(sortOf(index))), isTested: first.isTested }
}

/** Returns as few faults as possible that still give the result, in the scenario without the faults in `removed`. */
function* findSufficientFaults(
  subject: CauseSubject,
  tester: Tester,
  removed: readonly number[],
): Experiment<NeededFaults> {
  const present = faultsOf(subject.scenario).filter((index) => !removed.includes(index))
  const groups = present.length > MAX_SEPARATE_FAULTS ? [present] : present.toReversed().map((index) => [index])
  const unneeded = [...removed]
  let isTested = true
  for (const group of groups) {
    const isSame = yield* isSameWithout(subject, tester, [...unneeded, ...group])
    if (isSame) unneeded.push(...group)
    if (isSame === undefined) isTested = false
  }
  return { faults: present.filter((index) => !unneeded.includes(index)), isTested }
}

/** Returns whether the result stays the same without these faults, or undefined if the budget does not allow the trial. */
function* isSameWithout(
  { scenario, measure, base, isTime }: CauseSubject,
  tester: Tester,
  faults: number[],
): Experiment<boolean | undefined> {
  const [after] = yield* tester.measure([{ scenario: withoutFaults(scenario, faults) }])
  if (!after) return undefined
  const [was, is] = [base.readings[measure], after.readings[measure]]
  if (!was || !is) return false
  // The value of a wait that never ends is only the length of its run.
  if (isTime && was.isEndless && is.isEndless) return true
  return gradeDifference(was, is) === 0
}
