// A quick test of a changed system. A full test takes hundreds of runs, so this one runs only the cases that were the worst
// so far: 1 to 3 for each failure.

import { groupBy } from '../../../base/core/groupBy.ts'
import type { Reading, Readings } from '../../../base/core/measure.ts'
import { type Experiment, together } from '../../../base/runs/trial.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import type { LabModel } from '../../results/labModel.ts'
import type { Doubt, Requirement } from '../../results/requirementTypes.ts'
import { type Case, type Cases, isSameCase } from '../../trials/cases.ts'
import type { CaseCheck } from '../../trials/check.ts'
import { doubtsIn } from '../../trials/doubt.ts'
import { asksForEnd, excessOf, holds } from '../../trials/requirement.ts'
import { statusOfTally } from '../../trials/tally.ts'

/** One failure of a system, and what is required in it. */
export type ProbedFailure = {
  readonly required: readonly Requirement[]
  /** Returns the cases of the failure in a system. Their scenario is that system with the faults of the failure. */
  casesOf(system: Scenario): Cases
}

/** A need: one requirement in one failure. `failureIndex` is the index of the failure, and `index` that of the requirement in it. */
export type FailureRequirement = {
  readonly failureIndex: number
  readonly index: number
  readonly requirement: Requirement
}

/** The worst probe of a need. `reading` is undefined if a run reaches a limit. */
export type Probed = {
  readonly reading: Reading | undefined
  readonly readings: Readings
  readonly where: Case
  readonly isMet: boolean
  /** The keys of the settings that must change before a run can show that the need is met. */
  readonly keysToChange: readonly string[]
}

export const keysToChangeIn = (doubts: readonly Doubt[] = []): string[] =>
  doubts.flatMap(({ key, asksForChange }) => (key && asksForChange ? key : []))

export class Probes {
  /** By failure. */
  readonly cases: Case[][]
  readonly needs: readonly FailureRequirement[]
  /** The needs that have failed in a check. */
  private readonly missed = new Set<FailureRequirement>()

  constructor(
    readonly model: LabModel,
    readonly failures: readonly ProbedFailure[],
  ) {
    this.cases = failures.map(() => [])
    this.needs = failures.flatMap(({ required }, failureIndex) =>
      required.map((requirement, index) => ({ failureIndex, index, requirement })),
    )
  }

  /** The needs that fail. `checks` are by failure, and can lack some. */
  failingIn(checks: readonly (CaseCheck | undefined)[]): FailureRequirement[] {
    return this.needs.filter(
      ({ failureIndex, index }) =>
        checks[failureIndex] && statusOfTally(checks[failureIndex].tallyOf(index)) === 'fails',
    )
  }

  /** Takes the worst cases of checks as probes: those of the needs that fail, and of `others`. */
  learnFrom(checks: readonly (CaseCheck | undefined)[], others: readonly FailureRequirement[] = []): void {
    const failing = [...this.failingIn(checks), ...others]
    for (const need of failing) this.missed.add(need)
    for (const [failureIndex, check] of checks.entries()) {
      if (!check) continue
      for (const need of failing)
        if (need.failureIndex === failureIndex) this.add(failureIndex, check.tallies[need.index].worst)
      const last = this.failures[failureIndex].required.findLastIndex((each) => !asksForEnd(each))
      if (this.cases[failureIndex].length === 0) this.add(failureIndex, check.tallies[Math.max(0, last)].worst)
    }
  }

  add(failureIndex: number, { seed, delay, arrangement }: Case): void {
    const added = { seed, delay, arrangement }
    if (!this.cases[failureIndex].some((each) => isSameCase(each, added))) this.cases[failureIndex].push(added)
  }

  /** The needs of a failure share their runs. */
  *probe(system: Scenario, needs: readonly FailureRequirement[]): Experiment<Probed[]> {
    const byFailure = [...groupBy(needs, ({ failureIndex }) => failureIndex)]
    const all = new Map(
      (yield* together(byFailure.map(([failureIndex, own]) => this.probeFailure(system, failureIndex, own)))).flat(),
    )
    return needs.flatMap((need) => all.get(need) ?? [])
  }

  private *probeFailure(
    system: Scenario,
    failureIndex: number,
    needs: readonly FailureRequirement[],
  ): Experiment<[FailureRequirement, Probed][]> {
    const cases = this.failures[failureIndex].casesOf(system)
    const measures = needs
      .filter((need) => !asksForEnd(need.requirement) || this.missed.has(need))
      .map(({ requirement }) => requirement.id)
    const results = yield this.cases[failureIndex].map((each) => cases.trialOf(each, cases.scenario, measures))
    return needs.map((need) => {
      const { requirement } = need
      const all = results.map(({ measured }, n): Probed => {
        const { readings = {} } = measured ?? {}
        const doubts = measured ? doubtsIn(this.model, cases.scenario, requirement, measured) : []
        const exceeds = doubts.some(({ effect }) => effect === 'fails')
        return {
          readings,
          reading: readings[requirement.id],
          where: this.cases[failureIndex][n],
          isMet: !exceeds && holds(requirement, readings[requirement.id]),
          keysToChange: keysToChangeIn(doubts),
        }
      })
      const excess = ({ reading }: Probed): number => excessOf(requirement, reading?.value ?? Number.MAX_VALUE)
      return [need, all.sort((a, b) => Number(a.isMet) - Number(b.isMet) || excess(b) - excess(a))[0]]
    })
  }
}
