// Finds the first change that meets a goal and does no harm, and what it costs. All advice goes through this.

import { capitalize, formatList } from '../../base/core/text/grammar.ts'
import type { Experiment } from '../../base/runs/trial.ts'
import { labOf } from '../../base/scenario/labs.ts'
import { type Scenario, withWorld } from '../../base/scenario/scenario.ts'
import type { Cost } from '../results/analysis.ts'
import { amountOf, isBad } from '../results/measures.ts'
import type { Remedy, UsualFault } from '../results/remedy.ts'
import { formatRunLength } from '../results/runLength.ts'
import { Baseline, endingOf, type Move } from './compare.ts'
import { faultsOf } from './faults.ts'

export type FixGoal<Tried> = Pick<Remedy, 'exposes' | 'mayFail'> & {
  /** A test with few runs, before the comparison. */
  screens?(candidate: Tried): Experiment<boolean>
  /** The test of a candidate that does no harm. */
  confirms?(candidate: Tried, moves: readonly Move[]): Experiment<boolean>
}

export type Fixed<Tried> = Tried & { readonly moves: readonly Move[]; readonly costs: readonly Cost[] }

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
    const worse = moves.filter(isCost)
    const isShown = worse.every(({ where }) => where === own.runs[0].where)
    const costs = [...costOf(isShown ? '' : 'in some runs', own, candidate.scenario, worse), ...(healthy?.costs ?? [])]
    const others: Cost[] = []
    for (const usual of [goal.exposes ?? [], model.verification?.(scenario).usualFaults ?? []].flat()) {
      const isNew = (id: string): boolean => others.every(({ measures }) => !measures.includes(id))
      others.push(
        ...(yield* withFault(own, candidate.scenario, usual)).costs.filter(({ measures }) => measures.some(isNew)),
      )
    }
    return { ...candidate, moves, costs: [...costs, ...others] }
  }
  return undefined
}

/** What gets worse with another fault in place of the scenario's, or with none. */
function* withFault(
  { cases }: Baseline,
  changed: Scenario,
  usual?: UsualFault,
): Experiment<{ worse: Move[]; costs: Cost[] }> {
  const [before, after] = [cases.scenario, changed].map((each) =>
    withWorld({ ...each, until: 'auto' }, { faults: usual ? [usual.fault] : [] }),
  )
  const baseline = yield* Baseline.of(cases.model, before, OTHER_CASES)
  const worse = ((yield* baseline.compare(after)) ?? []).filter(isCost)
  // The other measures mostly follow from these.
  const stated = worse.filter(({ id, was, is }) => id === usual?.measure || (is.severity === 'failure' && !isBad(was)))
  const [next] = worse.filter(({ was, is }) => was.value === 0 || is.fails)
  return {
    worse,
    costs: costOf(usual?.label ?? 'without a fault', baseline, after, stated.length > 0 || !next ? stated : [next]),
  }
}

/** A change also shifts the random timing, so a value that occurs without it too is a cost only if it becomes the rule. */
const isCost = ({ isWorse, was, is, before, after }: Move): boolean =>
  isWorse &&
  (endingOf(is) > endingOf(was) ||
    is.value < was.value ||
    before.every(({ value }) => value < after[after.length - 1].value) ||
    after[0].value > before[before.length >> 1].value)

function costOf(condition: string, { cases }: Baseline, changed: Scenario, moves: readonly Move[]): Cost[] {
  if (moves.length === 0) return []
  const clauses = moves.map(({ id, was, is }) => {
    const [before, after] = [0, 1].map((n) =>
      amountOf({ scenario: changed, readings: [{ [id]: was }, { [id]: is }] }, id, n),
    )
    const isLike = was.value > 0 && was.fails === is.fails && is.predicate.includes('#')
    return `${is.subject} ${is.predicate.replace('#', after)}${isLike ? ` instead of ${is.noun ? was.value : before}` : ''}`
  })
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
  const until = moves.find(({ countedUntil }) => countedUntil)?.countedUntil
  const length = until && `in a run of ${formatRunLength(until)}`
  return [
    {
      text: `${capitalize([condition, formatList(clauses), length].filter(Boolean).join(', '))}.`,
      measures: moves.map(({ id }) => id),
      scenario,
    },
  ]
}
