// Finds one set of changes for all rows of a review.
//
// The changes are the lab's remedies, and `firstFix` judges each, as in What to set. This file only decides the order,
// and keeps the rows from being fixed at each other's cost. It tests with `Probes`.
//
//   1. Take the most serious requirement that fails in a probe.
//   2. Of the remedies that meet it, take the one that meets the most others too, and that breaks none in the probes of any
//      row. A wait can need several remedies, so one that only shortens it is kept if further ones then meet the limit.
//   3. Repeat, and then drop each change that the others have made unnecessary.
//
// For example, a producer has acks=1 and delivery.timeout.ms=15000. A crash loses records, so acks=all comes first. With
// it, a follower that stalls holds up writes for 45 s, and records fail in a row that was fine. That row is taken next.
//
// The caller tests the result in full. A case that fails there becomes a probe, and the search continues.

import type { Reading } from '../../base/core/measure.ts'
import { type Experiment, together } from '../../base/runs/trial.ts'
import { configRejectionsOf } from '../../base/scenario/configRejections.ts'
import { variableInputsOf } from '../../base/scenario/inputs/inputs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { optionOf, type TriedChange } from '../causes/advice.ts'
import { remediesFor } from '../causes/causeRemedies.ts'
import { ownerOf } from '../results/applied.ts'
import { rejectedClientOf } from '../results/rejectedClient.ts'
import type { Remedy, RemedyValues } from '../results/remedy.ts'
import type { Case, Cases } from '../trials/cases.ts'
import { passes } from '../trials/check.ts'
import { Baseline } from '../trials/compare.ts'
import { type Fixed, firstFix } from '../trials/fix.ts'
import { holds } from '../trials/requirement.ts'
import { explain, subjectOfCase } from './details.ts'
import { keyOfNeed, type Need, Probes, type Worsened } from './probes.ts'
import { labReviewOf } from './rows.ts'
import { endlessWaitIn, failureScenarioOf, type RowTest } from './rowTest.ts'

/** A remedy that is part of the set, and the need that it was chosen for. */
export type Chosen = Fixed<TriedChange> & {
  readonly remedy: Remedy
  readonly need: Need
  /** The measures that it makes worse in other rows. */
  readonly worsens: readonly Worsened[]
}

/** What the search for a need ends with. Without `isMet`, `chosen` are the remedies that came closest. */
export type Attempt = {
  readonly chosen: readonly Chosen[]
  readonly isMet: boolean
  readonly reading: Reading | undefined
}

/** The most remedies for one need, and in all. */
const MAX_CHAIN = 3
const MAX_CHOSEN = 12
/** The cases in which a remedy is compared in its own row. */
const CASES = 4
export const applyAll = (system: Scenario, changes: readonly Pick<TriedChange, 'apply'>[]): Scenario =>
  changes.reduce((before, { apply }) => apply(before, 0), system)

/** No configuration file has it. */
const isDesign = ({ scenario, settings }: TriedChange): boolean =>
  settings.some(({ id }) => id === 'replicas' || ownerOf(scenario, id) === 'design')

type Candidate = { readonly remedy: Remedy; readonly options: readonly TriedChange[] }
type Screen = (option: TriedChange) => Experiment<boolean>
export class ChangeSet {
  chosen: readonly Chosen[] = []
  readonly probes: Probes
  /** The needs that no setting meets, by `keyOfNeed`. */
  private readonly givenUp = new Map<string, Attempt>()

  /** `rows` are the tests of `system`, which has 1 variant. */
  constructor(
    private readonly system: Scenario,
    private readonly rows: readonly RowTest[],
  ) {
    this.probes = new Probes(rows)
  }

  get changed(): Scenario {
    return applyAll(this.system, this.chosen)
  }

  attemptAt(need: Need): Attempt | undefined {
    return this.givenUp.get(keyOfNeed(need))
  }

  /** Whether tests of all rows have a failure that the search has not given up on. */
  hasNewFailure(tests: readonly RowTest[]): boolean {
    return this.probes.failingInTests(tests).some((need) => !this.givenUp.has(keyOfNeed(need)))
  }

  /** Continues until each need holds in its probes, or is given up. */
  *search(): Experiment<void> {
    for (;;) {
      const failing = yield* this.probes.failingIn(this.changed)
      const need = failing.find((each) => !this.givenUp.has(keyOfNeed(each)))
      if (!need) break
      const attempt = yield* this.meet(this.changed, need, this.chosen.length < MAX_CHOSEN ? MAX_CHAIN : 0)
      if (attempt.isMet) this.chosen = [...this.chosen, ...attempt.chosen]
      else this.givenUp.set(keyOfNeed(need), attempt)
    }
    for (const each of this.chosen.length > 1 ? this.chosen : []) {
      const others = this.chosen.filter((other) => other !== each)
      const without = applyAll(this.system, others)
      if (configRejectionsOf(without).length > 0 || rejectedClientOf(without, 0)) continue
      const known = (yield* this.probes.failingIn(this.changed)).map(keyOfNeed)
      const isEnough = (yield* this.probes.failingIn(without)).every((need) => known.includes(keyOfNeed(need)))
      const scenario = failureScenarioOf(without, this.rows[each.need.row].failure)
      const margins = isEnough
        ? others.map((other) => this.probes.meetsWithMargin({ ...other, scenario }, each.need))
        : []
      if (margins.length > 0 && (yield* together(margins)).every(Boolean)) this.chosen = others
    }
  }

  /** The first change of the design that meets a need, with the settings that it takes besides. */
  *redesign(need: Need): Experiment<{ design: TriedChange; more: readonly Chosen[] } | undefined> {
    const { changed } = this
    const scenario = failureScenarioOf(changed, this.rows[need.row].failure)
    const { model } = this.rows[need.row].cases
    const values = [
      ...remediesFor(model, scenario, {}).flatMap(({ options }) => options),
      ...labReviewOf(changed).designsFor(changed),
    ]
    for (const design of this.optionsOf(scenario, values).filter(isDesign)) {
      const system = design.apply(changed, 0)
      const { chosen, isMet } = yield* this.meet(system, need, 1)
      if (!isMet) continue
      const { required, failure } = this.rows[need.row]
      const others = required.filter(
        (_, requirement) => requirement === need.requirement || !this.givenUp.has(keyOfNeed({ ...need, requirement })),
      )
      if (yield* passes(model, failureScenarioOf(applyAll(system, chosen), failure), others, 2 * CASES))
        return { design, more: chosen }
    }
    return undefined
  }

  /** Adds up to `most` remedies to a system. */
  private *meet(system: Scenario, need: Need, most: number): Experiment<Attempt> {
    const requirement = this.probes.requirementOf(need)
    const { id } = requirement
    const scenario = failureScenarioOf(system, this.rows[need.row].failure)
    const worst = yield* this.probes.worstIn(scenario, need)
    const reading = worst?.readings[id]
    const nothing = { chosen: [], isMet: holds(requirement, reading), reading }
    if (nothing.isMet || !worst || !reading || most === 0) return nothing

    const own = yield* Baseline.of(this.rows[need.row].cases.model, scenario, CASES, worst.where)
    const isEndless = endlessWaitIn(scenario, worst.readings) !== undefined
    const candidates = yield* this.candidatesFor(own.cases, worst.where, id, isEndless)
    const meets: Screen = (option) => this.probes.meetsWithMargin(option, need)
    const improves: Screen = (option) => this.probes.improves(option, need, reading)
    for (const screens of most > 1 && !isEndless ? [meets, improves] : [meets])
      for (const { remedy, options } of yield* this.bestFirst(system, candidates, screens)) {
        let worsens: readonly Worsened[] | undefined
        const { probes } = this
        function* confirms({ apply }: TriedChange): Experiment<boolean> {
          worsens = yield* probes.worsenedBy(system, apply(system, 0), need, remedy)
          return worsens !== undefined
        }
        const fixed = yield* firstFix(own, options, { ...remedy, screens, confirms })
        if (!fixed || !worsens) continue
        const rest = yield* this.meet(fixed.apply(system, 0), need, most - 1)
        return { ...rest, chosen: [{ ...fixed, remedy, need, worsens }, ...rest.chosen] }
      }
    return nothing
  }

  /** The remedies for a measure that only take settings. If writes never resume, a producer that waits longer only fails later. */
  private *candidatesFor(cases: Cases, where: Case, id: string, isEndless: boolean): Experiment<Candidate[]> {
    const { model, scenario } = cases
    const subject = isEndless ? undefined : yield* subjectOfCase(cases, where, id)
    return remediesFor(model, scenario, subject ? { [id]: yield* explain(cases, subject) } : {}).flatMap((remedy) => {
      const isFutile = ({ settings: [step] }: TriedChange): boolean =>
        isEndless && !remedy.mayFail && ownerOf(scenario, step.id) === 'producer'
      const options = this.optionsOf(scenario, remedy.options).filter((each) => !isDesign(each) && !isFutile(each))
      return [remedy.avoids, remedy.reduces].flat().includes(id) && options.length > 0 ? { remedy, options } : []
    })
  }

  /**
   * The candidates with an option that passes, from that option on. First is the one that leaves the fewest needs open,
   * and then the one with the fewest settings. The lab's order decides the rest.
   */
  private *bestFirst(system: Scenario, candidates: readonly Candidate[], screens: Screen): Experiment<Candidate[]> {
    function* screened({ remedy, options }: Candidate): Experiment<Candidate[]> {
      // If the largest change does not help, the others are not tried.
      if (options.length > 2 && !remedy.mayFail && !(yield* screens(options[options.length - 1]))) return []
      for (const [n, option] of options.entries())
        if (yield* screens(option)) return [{ remedy, options: options.slice(n) }]
      return []
    }
    const passing = (yield* together(candidates.map(screened))).flat()
    if (passing.length < 2) return passing
    const open = (yield* this.probes.failingIn(system)).filter((need) => !this.givenUp.has(keyOfNeed(need)))
    const met = yield* together(
      passing.map(({ options: [option] }) =>
        together(
          open.map((need) =>
            this.probes.meetsWithMargin(
              { ...option, scenario: failureScenarioOf(option.apply(system, 0), this.rows[need.row].failure) },
              need,
            ),
          ),
        ),
      ),
    )
    const scoreOf = (candidate: Candidate): number => met[passing.indexOf(candidate)].filter(Boolean).length
    const sizeOf = ({ options: [{ settings }] }: Candidate): number => settings.length
    return passing.toSorted((a, b) => scoreOf(b) - scoreOf(a) || sizeOf(a) - sizeOf(b))
  }

  private optionsOf(scenario: Scenario, all: readonly RemedyValues[]): TriedChange[] {
    const inputs = variableInputsOf(scenario)
    return all.flatMap((values) => optionOf(scenario, this.rows[0].cases.model, inputs, values) ?? [])
  }
}
