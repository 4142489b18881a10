// The bands of a row's picture, and their runs. rowLanes.ts has what they draw, and rowTexts.ts what they say.
//
// A band is the worst run of a row for one measure, today or with the proposal. The 2 bands are different cases. For
// example, writes stop longest today if the follower stalls at 24.2 s, and with the proposal if it stalls at 39.1 s. The
// row declares its fault at 10 s, so the bands are drawn 14.2 s and 29.1 s earlier, and share 1 lane of faults.
//
// A band is run like the trial that gave the row its value: for as long, and with the same reduction of a large system. A run in the lab can
// be exact, or end sooner, and so have another figure.

import { memoize } from '../../base/core/memoize.ts'
import type { Trial } from '../../base/runs/trial.ts'
import { labOf, partOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import type { Run } from '../results/run.ts'
import type { ShownRun } from '../results/view.ts'
import { Cases } from '../trials/cases.ts'
import { NOTICED_MS } from '../trials/fix.ts'
import { labReviewOf } from './rows.ts'
import { failureScenarioOf } from './rowTest.ts'
import type { Failure, Row } from './types.ts'

export type Band = {
  readonly name: 'Today' | 'Proposed'
  /** It has 1 variant. */
  readonly scenario: Scenario
  /** How much later than in the row's declaration its faults start, in ms. */
  readonly delay: number
}

export type RanBand = Band & { readonly run: ShownRun }

/** The id of the wait that a picture draws beside a count, such as that of the writes which fail. Undefined for a time. */
export function waitBeside(scenario: Scenario, measure: string, amountOf: (id: string) => number): string | undefined {
  const isCount = labOf(scenario).measures[measure].unit === 'count'
  return isCount ? labReviewOf(scenario).waits.find((id) => amountOf(id) >= NOTICED_MS) : undefined
}

/**
 * The worst run of a row for a measure. Until there is one, the failure as it is declared. If a count is 0 in all runs,
 * it is the run with the longest wait. Otherwise 2 arbitrary runs would be compared, and the proposal could look better by luck.
 */
export function bandOf(name: Band['name'], row: Row, measure: string): Band {
  const worstOf = (id: string): number => row.outcomes[id]?.reading.value ?? 0
  const decides = (worstOf(measure) === 0 && waitBeside(row.scenario, measure, worstOf)) || measure
  const scenario = row.outcomes[decides]?.scenario ?? row.scenario
  const delays = row.failure.faults.map(({ at }, n) => scenario.world.faults[n].at - at)
  return { name, scenario, delay: Math.max(0, ...delays) }
}

/** The case of a band with the values of another system, which has 1 variant, or with another length of the failure. */
export function bandWith({ name, scenario: { seed }, delay }: Band, system: Scenario, failure: Failure): Band {
  const cases = new Cases(partOf(system.lab, 'model'), failureScenarioOf(system, failure))
  return { name, scenario: cases.shown({ arrangement: 0, delay, seed }), delay }
}

/** The scenario that opens a band in the lab, with the requirements and the note of its row. */
export function labScenarioOf(
  { scenario }: Band,
  { scenario: { requirements, note } }: Row,
  measure: string,
): Scenario {
  return { ...scenario, measure, ...(requirements && { requirements }), ...(note && { note }) }
}

/** The trial of a band's scenario, with its trace. */
export const bandTrialOf = memoize(
  (scenario: Scenario): Trial => ({
    ...new Cases(partOf(scenario.lab, 'model'), scenario).trialOf({ arrangement: 0, delay: 0, seed: scenario.seed }),
    withTrace: true,
  }),
)

/** What the simulation of a band returns. */
type BandOutput = { readonly outcome: Omit<Run, 'model' | 'scenario'>; readonly variants: ShownRun['variants'] }

export const withRun = (band: Band, { outcome, variants }: BandOutput): RanBand => ({
  ...band,
  run: { ...outcome, variants, model: partOf(band.scenario.lab, 'model'), scenario: band.scenario },
})
