// Finds one set of changes for all rows of a review.
//
// The changes are the lab's remedies, and `firstFix` judges each, as in What to set. This file only decides the order,
// and keeps the rows from being fixed at each other's cost. A full test of all rows takes hundreds of runs, so it works
// with probes: for each requirement of a row, the cases that were the worst so far.
//
//   1. Take the most serious requirement that fails in a probe.
//   2. Take the first remedy that meets it, and that breaks no requirement in the probes of any row. A wait can need
//      several remedies, so one that only shortens it is kept if further ones then meet the limit.
//   3. Repeat, and then drop each change that the others have made unnecessary.
//
// For example, a producer has acks=1 and delivery.timeout.ms=15000. A crash loses records, so acks=all comes first. With
// it, a follower that stalls holds up writes for 45 s, and records fail in a row that was fine. That row is taken next.
//
// The caller tests the result in full. A case that fails there becomes a probe, and the search continues.

import { groupBy } from '../../base/core/groupBy.ts'
import type { Measure, Reading } from '../../base/core/measure.ts'
import { type Experiment, type Measurement, together } from '../../base/runs/trial.ts'
import { configRejectionsOf } from '../../base/scenario/configRejections.ts'
import { variableInputsOf } from '../../base/scenario/inputs/inputs.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { marginScenariosOf, optionOf, type TriedChange } from '../causes/advice.ts'
import { remediesFor } from '../causes/causeRemedies.ts'
import { ownerOf } from '../results/applied.ts'
import { rejectedClientOf } from '../results/rejectedClient.ts'
import type { Remedy, RemedyValues } from '../results/remedy.ts'
import { type Case, Cases } from '../trials/cases.ts'
import { passes } from '../trials/check.ts'
import { Baseline, endingOf, isSameCase, NOTABLE } from '../trials/compare.ts'
import { type Fixed, firstFix } from '../trials/fix.ts'
import { holds, type Requirement } from '../trials/requirement.ts'
import { explain, subjectOfCase } from './details.ts'
import { labReviewOf } from './rows.ts'
import { endlessWaitIn, failureScenarioOf, type RowTest } from './rowTest.ts'

/** A requirement of a row, by their indexes. */
export type Need = { readonly row: number; readonly requirement: number }

export type Worsened = { readonly row: number; readonly id: string }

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
/** In another row, a time counts as a cost if it grows by this factor and by this many ms. Less can be the timing. */
const COST_FACTOR = 1.5
const COST_MS = 3000

export const isClearlyWorse = ({ unit }: Measure, was: Reading, is: Reading): boolean =>
  unit === 'ms' ? is.value > Math.max(COST_FACTOR * was.value, was.value + COST_MS) : was.value === 0 && is.value > 0

export const applyAll = (system: Scenario, changes: readonly Pick<TriedChange, 'apply'>[]): Scenario =>
  changes.reduce((before, { apply }) => apply(before, 0), system)

/** No configuration file has it. */
const isDesign = ({ scenario, settings }: TriedChange): boolean =>
  settings.some(({ id }) => id === 'replicas' || ownerOf(scenario, id) === 'design')

type Probed = Measurement & { readonly where: Case }

export class ChangeSet {
  chosen: readonly Chosen[] = []
  /** The needs that no setting meets, by `keyOf`. */
  private readonly givenUp = new Map<string, Attempt>()
  /** By row. */
  readonly probes: Case[][]
  private readonly needs: readonly Need[]

  /** `rows` are the tests of `system`, which has 1 variant. */
  constructor(
    private readonly system: Scenario,
    private readonly rows: readonly RowTest[],
  ) {
    this.probes = rows.map(() => [])
    const order = Object.keys(labOf(system).measures)
    const placeOf = (need: Need): number => order.indexOf(this.requirementOf(need).id)
    this.needs = rows
      .flatMap(({ required }, row) => required.map((_, requirement) => ({ row, requirement })))
      .sort((a, b) => placeOf(a) - placeOf(b))
  }

  get changed(): Scenario {
    return applyAll(this.system, this.chosen)
  }

  requirementOf({ row, requirement }: Need): Requirement {
    return this.rows[row].required[requirement]
  }

  attemptAt(need: Need): Attempt | undefined {
    return this.givenUp.get(keyOf(need))
  }

  /** Whether tests of all rows have a failure that the search has not given up on. */
  hasNewFailure(tests: readonly RowTest[]): boolean {
    return this.failingInTests(tests).some((need) => !this.givenUp.has(keyOf(need)))
  }

  /** Takes the worst cases of tests of all rows as probes. */
  learnFrom(tests: readonly RowTest[]): void {
    const failing = this.failingInTests(tests)
    for (const [row, test] of tests.entries()) {
      const ofNeeds = failing.flatMap((need) => (need.row === row ? test.tallies[need.requirement].worst : []))
      const usual =
        this.probes[row].length + ofNeeds.length > 0
          ? []
          : [test.worst.get(test.main ?? '')?.where ?? test.tallies[0].worst]
      for (const { seed, delay, arrangement } of [...ofNeeds, ...usual])
        if (!this.probes[row].some((each) => isSameCase(each, { seed, delay, arrangement })))
          this.probes[row].push({ seed, delay, arrangement })
    }
  }

  private failingInTests(tests: readonly RowTest[]): Need[] {
    return this.needs.filter(({ row, requirement }) => tests[row].statusAt(requirement) === 'fails')
  }

  /** Continues until each need holds in its probes, or is given up. */
  *search(): Experiment<void> {
    for (;;) {
      const failing = yield* this.failingIn(this.changed)
      const need = failing.find((each) => !this.givenUp.has(keyOf(each)))
      if (!need) break
      const attempt = yield* this.meet(this.changed, need, this.chosen.length < MAX_CHOSEN ? MAX_CHAIN : 0)
      if (attempt.isMet) this.chosen = [...this.chosen, ...attempt.chosen]
      else this.givenUp.set(keyOf(need), attempt)
    }
    for (const each of this.chosen.length > 1 ? this.chosen : []) {
      const others = this.chosen.filter((other) => other !== each)
      const without = applyAll(this.system, others)
      if (configRejectionsOf(without).length > 0 || rejectedClientOf(without, 0)) continue
      const known = (yield* this.failingIn(this.changed)).map(keyOf)
      const isEnough = (yield* this.failingIn(without)).every((need) => known.includes(keyOf(need)))
      if (isEnough && (yield* this.hasMarginsIn(without, others, each))) this.chosen = others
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
        (_, requirement) => requirement === need.requirement || !this.givenUp.has(keyOf({ ...need, requirement })),
      )
      if (yield* passes(model, failureScenarioOf(applyAll(system, chosen), failure), others, 2 * CASES))
        return { design, more: chosen }
    }
    return undefined
  }

  /** Adds up to `most` remedies to a system. */
  private *meet(system: Scenario, need: Need, most: number): Experiment<Attempt> {
    const requirement = this.requirementOf(need)
    const { id } = requirement
    const { model } = this.rows[need.row].cases
    const scenario = failureScenarioOf(system, this.rows[need.row].failure)
    const worst = yield* this.worstIn(scenario, need)
    const reading = worst?.readings[id]
    const nothing = { chosen: [], isMet: holds(requirement, reading), reading }
    if (nothing.isMet || !worst || !reading || most === 0) return nothing

    const own = yield* Baseline.of(model, scenario, CASES, worst.where)
    const isEndless = endlessWaitIn(scenario, worst.readings) !== undefined
    const subject = isEndless ? undefined : yield* subjectOfCase(own.cases, worst.where, id)
    // A client that waits longer only fails later then.
    const canHelp = (option: TriedChange, remedy: Remedy): boolean =>
      !isDesign(option) && !(isEndless && !remedy.mayFail && ownerOf(scenario, option.settings[0].id) === 'producer')
    const remedies = remediesFor(model, scenario, subject ? { [id]: yield* explain(own.cases, subject) } : {}).filter(
      ({ avoids = [], reduces = [] }) => avoids.includes(id) || reduces.includes(id),
    )
    const tested = this
    function* meets(option: TriedChange): Experiment<boolean> {
      // A limit that the user has set on a wait is its own margin.
      for (const each of [option.scenario, ...(requirement.limit === 0 ? marginScenariosOf(option) : [])])
        if (!holds(requirement, (yield* tested.worstIn(each, need))?.readings[id])) return false
      return true
    }
    function* improves(option: TriedChange): Experiment<boolean> {
      const after = (yield* tested.worstIn(option.scenario, need))?.readings[id]
      return after !== undefined && endingOf(after) === 0 && after.value < (1 - NOTABLE) * (reading as Reading).value
    }
    for (const screens of most > 1 && !isEndless ? [meets, improves] : [meets])
      for (const remedy of remedies) {
        const options = this.optionsOf(scenario, remedy.options).filter((option) => canHelp(option, remedy))
        // If the largest change does not help, the others are not tried.
        if (options.length > 2 && !remedy.mayFail && !(yield* screens(options[options.length - 1]))) continue
        let worsens: readonly Worsened[] | undefined
        function* confirms({ apply }: TriedChange): Experiment<boolean> {
          worsens = yield* tested.worsenedBy(system, apply(system, 0), need, remedy)
          return worsens !== undefined
        }
        const fixed = yield* firstFix(own, options, { ...remedy, screens, confirms })
        if (!fixed || !worsens) continue
        const rest = yield* this.meet(fixed.apply(system, 0), need, most - 1)
        return { ...rest, chosen: [{ ...fixed, remedy, need, worsens }, ...rest.chosen] }
      }
    return nothing
  }

  private optionsOf(scenario: Scenario, all: readonly RemedyValues[]): TriedChange[] {
    const inputs = variableInputsOf(scenario)
    return all.flatMap((values) => optionOf(scenario, this.rows[0].cases.model, inputs, values) ?? [])
  }

  /** Undefined if the change breaks a requirement, or makes a row fail in a new way. */
  private *worsenedBy(
    before: Scenario,
    after: Scenario,
    own: Need,
    { mayFail }: Remedy,
  ): Experiment<Worsened[] | undefined> {
    const { measures } = labOf(before)
    const [old, now] = yield* together([this.probeAll(before), this.probeAll(after)])
    const failing = this.failingAmong(old).map(keyOf)
    const broken = this.failingAmong(now).filter((need) => !failing.includes(keyOf(need)))
    if (broken.some((need) => !mayFail || this.requirementOf(need).id === this.requirementOf(own).id)) return undefined
    const worse = [...this.rows.keys()].flatMap((row) =>
      Object.keys(measures).flatMap((id) => {
        const [was, is] = [old, now].map((all) => largestOf(all[row], id)?.readings[id])
        return was && is && measures[id].place && isClearlyWorse(measures[id], was, is) ? { row, id, was, is } : []
      }),
    )
    const failsAnew = worse.some(({ was, is }) => is.severity === 'failure' && was.severity !== 'failure')
    return failsAnew && !mayFail ? undefined : worse.filter(({ row }) => row !== own.row)
  }

  /** Whether the need of a dropped change still holds if its faults are longer and the other changes smaller. */
  private *hasMarginsIn(system: Scenario, others: readonly Chosen[], { need }: Chosen): Experiment<boolean> {
    const requirement = this.requirementOf(need)
    const scenario = failureScenarioOf(system, this.rows[need.row].failure)
    for (const each of requirement.limit === 0
      ? others.flatMap((other) => marginScenariosOf({ ...other, scenario }))
      : [])
      if (!holds(requirement, (yield* this.worstIn(each, need))?.readings[requirement.id])) return false
    return true
  }

  /** Undefined if a run reaches a limit. */
  private *worstIn(scenario: Scenario, need: Need): Experiment<Probed | undefined> {
    const runs = yield* this.probe(scenario, need.row)
    const requirement = this.requirementOf(need)
    const failing = runs.filter(({ readings }) => !holds(requirement, readings[requirement.id]))
    return runs.length < this.probes[need.row].length
      ? undefined
      : largestOf(failing.length > 0 ? failing : runs, requirement.id)
  }

  private *probe(scenario: Scenario, row: number): Experiment<Probed[]> {
    const cases = new Cases(this.rows[row].cases.model, scenario)
    const results = yield this.probes[row].map((each) => cases.trialOf(each))
    return results.flatMap(({ measured }, n) => (measured ? { where: this.probes[row][n], ...measured } : []))
  }

  private *probeAll(system: Scenario): Experiment<Probed[][]> {
    return yield* together(this.rows.map(({ failure }, row) => this.probe(failureScenarioOf(system, failure), row)))
  }

  private failingAmong(runs: readonly Probed[][]): Need[] {
    return this.needs.filter((need) => {
      const requirement = this.requirementOf(need)
      return runs[need.row].some(
        ({ readings: { [requirement.id]: reading } }) => reading && !holds(requirement, reading),
      )
    })
  }

  /** For each measure, the row with the largest value comes first, since its change is likely to do for the others. */
  private *failingIn(system: Scenario): Experiment<Need[]> {
    const runs = yield* this.probeAll(system)
    const sizeOf = (need: Need): number => {
      const { id } = this.requirementOf(need)
      return largestOf(runs[need.row], id)?.readings[id]?.value ?? 0
    }
    const byMeasure = groupBy(this.failingAmong(runs), (need) => this.requirementOf(need).id)
    return [...byMeasure.values()].flatMap((needs) => needs.toSorted((a, b) => sizeOf(b) - sizeOf(a)))
  }
}

const keyOf = ({ row, requirement }: Need): string => `${row} ${requirement}`

const largestOf = (runs: readonly Probed[], id: string): Probed | undefined =>
  runs.toSorted((a, b) => (b.readings[id]?.value ?? 0) - (a.readings[id]?.value ?? 0)).at(0)
