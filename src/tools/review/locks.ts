// The key `keep` locks settings. It limits the search and changes no run, so the other tests are made without it.

import { memoize } from '../../base/core/memoize.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'

export const withoutLocks = ({ keep, ...system }: Scenario): Scenario => system

const lockerOf = memoize((keep: readonly string[]) =>
  memoize((scenario: Scenario): Scenario => ({ ...scenario, keep })),
)

/** A scenario that is made from `system`, with its locks. The same arguments give the same object. */
export const withLocksOf = ({ keep }: Scenario, scenario: Scenario): Scenario =>
  keep ? lockerOf(keep)(scenario) : scenario
