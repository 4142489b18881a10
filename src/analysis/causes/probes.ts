// A quick test of a changed system. A full test takes hundreds of runs, so this one runs only the cases that were the worst
// so far: 1 to 3 for each failure.

import { groupBy } from '../../base/core/groupBy.ts'
import type { Reading, Readings } from '../../base/core/measure.ts'
import { type Experiment, together } from '../../base/runs/trial.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import type { LabModel } from '../results/labModel.ts'
import type { Doubt, Requirement } from '../results/requirementTypes.ts'
import { type Case, Cases } from '../trials/cases.ts'
import type { CaseCheck } from '../trials/check.ts'
import { isSameCase } from '../trials/compare.ts'
import { doubtsIn } from '../trials/doubt.ts'
import { excessOf, holds } from '../trials/requirement.ts'
import { statusOfTally } from '../trials/tally.ts'

/** One failure of a system, and what is required in it. */
export type ProbedRow = { readonly required: readonly Requirement[]; scenarioOf(system: Scenario): Scenario }

/** A need: one requirement in one failure. `row` is the index of the failure, and `index` that of the requirement in it. */
export type RowRequirement = { readonly row: number; readonly index: number; readonly requirement: Requirement }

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
  /** By row. */
  readonly cases: Case[][]
  readonly needs: readonly RowRequirement[]

  constructor(
    readonly model: LabModel,
    readonly rows: readonly ProbedRow[],
  ) {
    this.cases = rows.map(() => [])
    this.needs = rows.flatMap(({ required }, row) =>
      required.map((requirement, index) => ({ row, index, requirement })),
    )
  }

  /** The needs that fail. `checks` are by row, and can lack some. */
  failingIn(checks: readonly (CaseCheck | undefined)[]): RowRequirement[] {
    return this.needs.filter(({ row, index }) => checks[row] && statusOfTally(checks[row].tallyOf(index)) === 'fails')
  }

  /** Takes the worst cases of checks as probes: those of the needs that fail, and of `others`. */
  learnFrom(checks: readonly (CaseCheck | undefined)[], others: readonly RowRequirement[] = []): void {
    const failing = [...this.failingIn(checks), ...others]
    for (const [row, check] of checks.entries()) {
      if (!check) continue
      for (const need of failing) if (need.row === row) this.add(row, check.tallies[need.index].worst)
      if (this.cases[row].length === 0) this.add(row, check.tallies[check.tallies.length - 1].worst)
    }
  }

  add(row: number, { seed, delay, arrangement }: Case): void {
    const added = { seed, delay, arrangement }
    if (!this.cases[row].some((each) => isSameCase(each, added))) this.cases[row].push(added)
  }

  /** The needs of a row share their runs. */
  *probe(system: Scenario, needs: readonly RowRequirement[]): Experiment<Probed[]> {
    const byRow = [...groupBy(needs, ({ row }) => row)]
    const all = new Map((yield* together(byRow.map(([row, own]) => this.probeRow(system, row, own)))).flat())
    return needs.flatMap((need) => all.get(need) ?? [])
  }

  private *probeRow(
    system: Scenario,
    row: number,
    needs: readonly RowRequirement[],
  ): Experiment<[RowRequirement, Probed][]> {
    const cases = new Cases(this.model, this.rows[row].scenarioOf(system))
    const measures = needs.map(({ requirement }) => requirement.id)
    const results = yield this.cases[row].map((each) => cases.trialOf(each, cases.scenario, measures))
    return needs.map((need) => {
      const { requirement } = need
      const all = results.map(({ measured }, n): Probed => {
        const { readings = {} } = measured ?? {}
        const doubts = measured ? doubtsIn(this.model, cases.scenario, requirement, measured) : []
        const exceeds = doubts.some(({ effect }) => effect === 'fails')
        return {
          readings,
          reading: readings[requirement.id],
          where: this.cases[row][n],
          isMet: !exceeds && holds(requirement, readings[requirement.id]),
          keysToChange: keysToChangeIn(doubts),
        }
      })
      const excess = ({ reading }: Probed): number => excessOf(requirement, reading?.value ?? Number.MAX_VALUE)
      return [need, all.sort((a, b) => Number(a.isMet) - Number(b.isMet) || excess(b) - excess(a))[0]]
    })
  }
}
