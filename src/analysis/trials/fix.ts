// Finds the first change that meets a goal and does no harm, and what it costs. All advice goes through this.

import type { Experiment } from '../../base/runs/trial.ts'
import { labOf } from '../../base/scenario/labs.ts'
import { type Scenario, withWorld } from '../../base/scenario/scenario.ts'
import { compareReadings, endingOf, thresholds } from '../results/compare.ts'
import { isBad } from '../results/measures.ts'
import type { Remedy, UsualFault } from '../results/remedy.ts'
import { Baseline, type Move } from './compare.ts'
import { faultsOf } from './faults.ts'

export type FixGoal<Tried> = Pick<Remedy, 'mayFail'> & {
  /** The fault that a candidate makes worse. */
  exposedBy?(candidate: Tried): UsualFault | undefined
  /** A test with few runs, before the comparison. */
  screens?(candidate: Tried): Experiment<boolean>
  /** The test of a candidate that does no harm. */
  confirms?(candidate: Tried, moves: readonly Move[]): Experiment<boolean>
}

/** What gets worse under a condition, such as `if the leader stops`. It is empty for the scenario as it is. */
export type MeasuredCost = {
  readonly condition: string
  /** True if it occurs with the scenario's own faults. */
  readonly isOfScenario?: boolean
  readonly moves: readonly Move[]
  /** In ms. The length of the run, if a count keeps growing. */
  readonly countedUntil: number | undefined
  /** The run that shows it. */
  readonly scenario: Scenario
}

export type Fixed<Tried> = Tried & { readonly moves: readonly Move[]; readonly costs: readonly MeasuredCost[] }

/** Nobody notices a wait that stays below this. */
export const NOTICED_MS = 1000

/** The cases with each other fault, and without any. */
const OTHER_CASES = 4

export function* firstFix<Tried extends { readonly scenario: Scenario }>(
  own: Baseline,
  candidates: Iterable<Tried>,
  goal: FixGoal<Tried>,
): Experiment<Fixed<Tried> | undefined> {
  const { model, scenario } = own.cases
  const fails = ({ id, isWorse, was, is }: Move): boolean =>
    isWorse &&
    is.severity === 'failure' &&
    (was.severity !== 'failure' || endingOf(is) > endingOf(was) || labOf(scenario).measures[id].unit === 'count')
  for (const candidate of candidates) {
    if (goal.screens && !(yield* goal.screens(candidate))) continue
    const moves = yield* own.compare(candidate.scenario)
    if (!moves || (!goal.mayFail && moves.some(fails))) continue
    const healthy = faultsOf(scenario).length > 0 ? yield* withFault(own, candidate.scenario) : undefined
    if (healthy?.worse.some(({ was, is }) => isBad(is) && !isBad(was))) continue
    if (goal.confirms && !(yield* goal.confirms(candidate, moves))) continue
    const worse = moves.filter((move) => isCost(move) && !onlyReportsFailure(move, moves) && isNoticed(scenario, move))
    const isShown = worse.every(({ where }) => where === own.runs[0].where)
    const ofScenario = costOf(isShown ? '' : 'in some runs', own, candidate.scenario, worse)
    const costs = [...ofScenario.map((cost) => ({ ...cost, isOfScenario: true })), ...(healthy?.costs ?? [])]
    const others: MeasuredCost[] = []
    for (const usual of [goal.exposedBy?.(candidate) ?? [], model.verification?.(scenario).usualFaults ?? []].flat()) {
      const isNew = ({ id }: Move): boolean => others.every(({ moves }) => moves.every((move) => move.id !== id))
      others.push(...(yield* withFault(own, candidate.scenario, usual)).costs.filter(({ moves }) => moves.some(isNew)))
    }
    return { ...candidate, moves, costs: [...costs, ...others] }
  }
  return undefined
}

/** What gets worse with another fault in place of the scenario's, or with none. */
function* withFault(
  { cases, isLarge }: Baseline,
  changed: Scenario,
  usual?: UsualFault,
): Experiment<{ worse: Move[]; costs: MeasuredCost[] }> {
  const [before, after] = [cases.scenario, changed].map((each) =>
    withWorld({ ...each, until: 'auto' }, { faults: usual ? [usual.fault] : [] }),
  )
  const baseline = yield* Baseline.of(cases.model, before, isLarge ? 1 : OTHER_CASES)
  const moves = (yield* baseline.compare(after)) ?? []
  const worse = moves.filter(isCost).filter((move) => !onlyReportsFailure(move, moves))
  const noticed = worse.filter((move) => isNoticed(after, move))
  // The other measures mostly follow from these.
  const stated = noticed.filter(
    ({ id, was, is }) => id === usual?.measure || (is.severity === 'failure' && !isBad(was)),
  )
  const [next] = noticed.filter(({ was, is }) => was.value === 0 || is.fails)
  return {
    worse,
    costs: costOf(usual?.label ?? 'without a fault', baseline, after, stated.length > 0 || !next ? stated : [next]),
  }
}

/** A change also shifts the random timing, so a value close to one that occurs without it too is a cost only if it becomes the rule. */
const isCost = ({ measure, isWorse, was, is, before, after }: Move): boolean =>
  isWorse &&
  (endingOf(is) > endingOf(was) ||
    is.value < was.value ||
    before.every((each) => compareReadings(measure, each, after[after.length - 1], thresholds.sameCase) === 'worse') ||
    after[0].value > before[before.length >> 1].value)

/** Whether more records fail only because they no longer wait without an end. */
function onlyReportsFailure({ id }: Move, all: readonly Move[]): boolean {
  return id === 'failed' && all.some(({ was, is }) => was.atLeast && is.fails && !is.atLeast)
}

const isNoticed = (scenario: Scenario, { id, was, is }: Move): boolean =>
  labOf(scenario).measures[id].unit === 'count' || endingOf(is) > endingOf(was) || is.value >= NOTICED_MS

function costOf(condition: string, { cases }: Baseline, changed: Scenario, moves: readonly Move[]): MeasuredCost[] {
  if (moves.length === 0) return []
  const [{ id: measure, where }] = moves
  const variants = [
    { ...cases.scenario.variants[0], name: 'your settings' },
    { ...changed.variants[0], name: 'the change' },
  ]
  // Variants cannot differ in the cluster or the workload, so such a change is shown alone.
  const isShared = changed.variants[0] === cases.scenario.variants[0]
  const scenario = {
    ...cases.shown(where, isShared ? changed : { ...cases.scenario, variants }),
    title: 'The cost of a change',
    measure,
  }
  return [{ condition, moves, countedUntil: moves.find((move) => move.countedUntil)?.countedUntil, scenario }]
}
