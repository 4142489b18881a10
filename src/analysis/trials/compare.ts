// Runs the same cases with and without a change, and finds the measures that it moves.

import type { Measure, Reading } from '../../base/core/measure.ts'
import type { Experiment, Measurement, TrialResult } from '../../base/runs/trial.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { amountsDiffer, compareReadings, endingOf, thresholds } from '../results/compare.ts'
import type { LabModel } from '../results/labModel.ts'
import { isProblem, rankOf } from '../results/measures.ts'
import { type Case, Cases } from './cases.ts'

/** How a measure differs with a change. `was` and `is` are of the case `where`: the first if it shows that, or a typical one. */
export type Move = {
  readonly id: string
  readonly measure: Measure
  readonly isWorse: boolean
  readonly was: Reading
  readonly is: Reading
  readonly where: Case
  /** In ms. The length of the run behind `is`, if that is a count of a run that does not settle. */
  readonly countedUntil: number | undefined
  /** The readings of all cases, from the smallest to the largest. */
  readonly before: readonly Reading[]
  readonly after: readonly Reading[]
}

/** The events of the cases of one scenario. */
const EVENTS = 50_000
const MIN_CASES = 2
const LARGE_RUN = 15_000

export const isSameCase = (a: Case, b: Case): boolean =>
  a.seed === b.seed && a.delay === b.delay && a.arrangement === b.arrangement

/** The runs of a scenario without a change. */
export class Baseline {
  private constructor(
    readonly cases: Cases,
    /** The runs that stay within the limit of events. */
    readonly runs: readonly (Measurement & { readonly where: Case })[],
    /** Its runs take so many events that further tests use fewer cases. */
    readonly isLarge: boolean,
  ) {}

  /** Runs the first `count` cases, or fewer if they are large. `example` is a case with a problem that the first lacks. */
  static *of(model: LabModel, scenario: Scenario, count: number, example?: Case): Experiment<Baseline> {
    const cases = new Cases(model, scenario)
    const [own] = yield [cases.trialOf(cases.first(1)[0])]
    const all = own.measured ? cases.first(Math.min(count, Math.max(MIN_CASES, Math.floor(EVENTS / own.events)))) : []
    if (example && all.length > 0 && !all.some((each) => isSameCase(each, example))) all.splice(1, 1, example)
    const results: readonly TrialResult[] = [
      own,
      ...(all.length > 1 ? yield all.slice(1).map((each) => cases.trialOf(each)) : []),
    ]
    return new Baseline(
      cases,
      results.flatMap(({ measured }, n) => (measured ? { ...measured, where: all[n] } : [])),
      own.events > LARGE_RUN,
    )
  }

  /** The most serious measure first. Undefined if a run with the change reaches a limit. */
  *compare(changed: Scenario): Experiment<Move[] | undefined> {
    if (this.runs.length === 0) return []
    const results = yield this.runs.map(({ where }) => this.cases.trialOf(where, changed))
    const after = results.flatMap(({ measured }) => measured ?? [])
    if (after.length < results.length) return undefined
    const rank = ({ was, is }: Move): number => Math.max(rankOf(was), rankOf(is))
    return Object.entries(labOf(changed).measures)
      .flatMap(([id, measure]) => this.moveOf(id, measure, after) ?? [])
      .sort((a, b) => rank(b) - rank(a))
  }

  private moveOf(id: string, measure: Measure, changed: readonly Measurement[]): Move | undefined {
    const sign = measure.better === 'less' ? 1 : -1
    const pairs = this.runs.flatMap(({ readings: { [id]: was }, where, isSettled, until }, n) => {
      const is = changed[n].readings[id]
      if (!was || !is) return []
      // The totals of runs that do not end depend on their lengths.
      const isOpen = !isSettled && !changed[n].isSettled && (until !== changed[n].until || was.atLeast)
      const loss = isOpen && was.value > 0 && is.value > 0 ? 0 : sign * (is.value - was.value)
      const countedUntil = measure.unit === 'count' && !changed[n].isSettled ? changed[n].until : undefined
      return { was, is, where, countedUntil, loss, failure: endingOf(is) - endingOf(was) }
    })
    const sum = (of: (pair: (typeof pairs)[number]) => number): number =>
      pairs.reduce((total, each) => total + of(each), 0)
    const [failures, loss] = [sum((each) => each.failure), sum((each) => each.loss)]
    const total = sum(({ was }) => was.value)
    const isNotable = amountsDiffer(thresholds.sameCase, total, total + sign * loss, measure.unit)
    if (failures === 0 && !isNotable) return undefined
    const way = Math.sign(failures || loss)
    const moved = pairs.filter(
      (each) => way * (failures ? each.failure : each.loss) >= Math.abs(failures || loss) / pairs.length / 2,
    )
    // A gain is stated for the run that the user sees, even if other cases gain more.
    const [first] = pairs
    const gainsToo =
      way < 0 &&
      first.loss < 0 &&
      isProblem(measure, first.was) &&
      compareReadings(measure, first.was, first.is, thresholds.sameCase) === 'better'
    const shown = moved[0] === first || gainsToo ? first : moved.sort((a, b) => a.loss - b.loss)[moved.length >> 1]
    const { was, is, where, countedUntil } = shown
    const isSerious = isProblem(measure, was) || isProblem(measure, is) || Math.min(rankOf(was), rankOf(is)) === 0
    if (failures === 0 && (measure.unit === 'ms' ? Math.abs(shown.loss) < thresholds.sameCase.ms : !isSerious))
      return undefined
    const sorted = (side: 'was' | 'is'): Reading[] => pairs.map((each) => each[side]).sort((a, b) => a.value - b.value)
    return { id, measure, isWorse: way > 0, was, is, where, countedUntil, before: sorted('was'), after: sorted('is') }
  }
}
