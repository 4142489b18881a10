// The conditions under which advice is verified.

import { formatPreciseDuration } from '../core/text/duration.ts'
import type { Condition, LabModel } from '../labs/model.ts'
import { moveFault } from '../scenario/edit/edit.ts'
import type { Scenario } from '../scenario/scenario.ts'
import { limits } from '../scenario/scenario.ts'
import { faultsOf, withoutFaults } from './changes.ts'

/** When faults start, as fractions of the period of the lab's timers. */
const PHASES = [0.25, 0.5, 0.75]

export type SeededCondition = Condition & { readonly seed: number }

export const otherSeedsOf = ({ seed }: Scenario): number[] =>
  [1, 2, 3].map((offset) => (seed + offset) % (limits.seed + 1))

const own: Condition = { label: '', apply: (same) => same }
const none: Condition = { label: 'without a fault', apply: (before) => withoutFaults(before, faultsOf(before)) }

/** A fault that is there from the start is part of the setup, and stays. */
const movableFaults = (scenario: Scenario): number[] =>
  faultsOf(scenario).filter((index) => scenario.world.faults[index].at > 0)

const laterBy = (ms: number): Condition => ({
  label: `if the faults start ${formatPreciseDuration(ms)} later`,
  apply: (before) =>
    movableFaults(before).reduce((moved, index) => moveFault(moved, index, before.world.faults[index].at + ms), before),
})

const combined = (first: Condition, second: Condition): Condition => ({
  label: [first.label, second.label].filter(Boolean).join(' and '),
  apply: (before) => second.apply(first.apply(before)),
})

/** For a scenario with 1 variant. The first is the scenario itself, and the most telling ones follow. */
export function conditionsOf(model: LabModel, scenario: Scenario): SeededCondition[] {
  const withSeed = (seed: number, conditions: readonly Condition[]): SeededCondition[] =>
    conditions.map((condition) => ({ ...condition, seed }))
  if (!model.verification) return withSeed(scenario.seed, [own])
  const { period, arrangements = [] } = model.verification(scenario)
  const bases = faultsOf(scenario).length > 0 ? [own, none] : [own]
  const later = movableFaults(scenario).length > 0 ? PHASES.map((phase) => laterBy(Math.round(phase * period))) : []
  const arranged = (conditions: readonly Condition[]): Condition[] =>
    arrangements.flatMap((first) => conditions.map((second) => combined(first, second)))
  return [
    ...withSeed(scenario.seed, [...bases, ...arranged(bases), ...later]),
    ...otherSeedsOf(scenario).flatMap((seed, n) =>
      withSeed(seed, [own, ...later.slice(n, n + 1), ...arranged([later[n] ?? own])]),
    ),
  ]
}
