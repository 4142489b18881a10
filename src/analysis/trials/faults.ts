// The edits of faults that tests need.

import { moveFault, setVariantFault } from '../../base/scenario/edit/edit.ts'
import { faultKindOf } from '../../base/scenario/faultFields.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'

/** The indexes of the faults that apply. */
export const faultsOf = ({ world }: Scenario): number[] =>
  world.faults.flatMap(({ on, node }, index) => (on && node < world.nodes.length ? index : []))

/** For a scenario with 1 variant. */
export const withoutFaults = (scenario: Scenario, faults: readonly number[]): Scenario =>
  faults.reduce((before, fault) => setVariantFault(before, 0, fault, false), scenario)

export const withFaultsLater = (scenario: Scenario, faults: readonly number[], ms: number): Scenario =>
  faults.reduce((moved, index) => moveFault(moved, index, scenario.world.faults[index].at + ms), scenario)

/** What to correct, if one of the faults with these indexes is a mistake in a configuration and does not end. */
export const correctionOf = (scenario: Scenario, indexes: readonly number[]): string | undefined =>
  indexes
    .map((index) => scenario.world.faults[index])
    .flatMap(({ kind, until }) => (until === undefined && faultKindOf(scenario, kind).correction) || [])
    .at(0)
