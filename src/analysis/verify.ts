// Verifies advice. All advice in the product goes through this: it is run with the scenario's own faults and without
// any, over seeds and fault times, and in each arrangement of the cluster.

import type { Measure, Reading } from '../core/measure.ts'
import { capitalize, lowerFirst } from '../core/text/grammar.ts'
import { labOf } from '../labs/index.ts'
import { amountOf, isBad, measuresBySeverity, rankOf } from '../results/measures.ts'
import type { Run } from '../results/run.ts'
import type { Experiment, Measurement } from '../results/trial.ts'
import type { Scenario } from '../scenario/scenario.ts'
import { withWorld } from '../scenario/scenario.ts'
import { Tester, variantAlone } from '../trials/tester.ts'
import type { SeededCondition } from './conditions.ts'
import { conditionsOf, otherSeedsOf } from './conditions.ts'
import { readingGain } from './gain.ts'
import { subjectOf } from './subject.ts'

export type Verdict = {
  /** The number of cases that were run with and without the change. */
  readonly cases: number
  /** A sentence about the first case that gets worse. The change must not be offered then. */
  readonly worse: string | undefined
  /** In how many cases the problem that it solves in the scenario remains. */
  readonly remaining: number
  /** Sentences with the numbers that get worse in exchange. */
  readonly tradeOffs: readonly string[]
}

type VerifyOptions = {
  /** The caller has judged the scenario's own case by a rule of its own. What gets worse in it is then a trade-off. */
  readonly isIntended?: boolean
}

/** A measure gets worse or better if it changes by more than this fraction, and a time by more than `NOISE_MS`. */
const NOTABLE = 0.1
const NOISE_MS = 50

/** Verifies changes of one scenario. It runs each case without the change only once. */
export class Verifier {
  private unchanged: readonly (Measurement | undefined)[] | undefined
  private readonly conditions: readonly SeededCondition[]

  /** The scenario has 1 variant (`variantAlone`). */
  constructor(
    private readonly scenario: Scenario,
    private readonly tester: Tester,
  ) {
    const all = conditionsOf(tester.model, scenario)
    this.conditions = all.filter((_, n) => n === 0 || tester.allows(3 * (n + 1)))
  }

  /** Undefined if the budget does not allow it, or if the scenario's own case reaches a limit. */
  *verify(changed: Scenario, { isIntended = false }: VerifyOptions = {}): Experiment<Verdict | undefined> {
    const { scenario, tester, conditions } = this
    const measureAll = (of: Scenario) =>
      tester.measure(conditions.map(({ apply, seed }) => ({ scenario: apply(of), seed })))
    this.unchanged ??= yield* measureAll(scenario)
    if (!tester.allows(conditions.length)) return undefined
    const [before, after] = [this.unchanged, yield* measureAll(changed)]
    if (!before[0] || !after[0]) return undefined
    const own = movesOf(scenario, before[0], after[0])
    const targets = own.filter(({ gain, isSerious }) => gain > 0 && isSerious).map(({ id }) => id)
    const accepted = isIntended ? own.filter(({ gain }) => gain < 0).map(({ id }) => id) : []
    const cases = conditions.flatMap(({ label, seed }, n) => {
      const [was, is] = [before[n], after[n]]
      const where = [label, seed === scenario.seed ? '' : `with seed ${seed}`].filter(Boolean).join(' ')
      // Releases make different random choices, so a seed is not the same case in 2 of them.
      const isSameCase = seed === scenario.seed || changed.variants[0].kafka === scenario.variants[0].kafka
      return was && is && isSameCase
        ? { where, is, moves: movesOf(scenario, was, is).filter(({ id }) => !accepted.includes(id)) }
        : []
    })
    const [worse] = cases.flatMap(({ where, moves }) => {
      const harm = harmOf(moves, targets)
      return harm ? sentence(where, harm.text) : []
    })
    const [target] = targets
    const hoped = after[0].readings[target]
    // A problem that remains in a smaller form must not be twice as large in another case.
    const remains = (reading: Reading | undefined): boolean =>
      isBad(reading) && (rankOf(reading) > rankOf(hoped) || (reading?.value ?? 0) > 2 * (hoped?.value ?? 0))
    const isMargin = ({ better, unit }: Measure): boolean => better === 'more' && unit === 'ms'
    const price = own.find(
      ({ id, gain, isSerious }) => gain < 0 && (isSerious || isMargin(labOf(scenario).measures[id])),
    )
    const costs = worse ? [] : yield* this.costOf(changed)
    // The scenario may have one of the usual faults.
    const prices = price && !costs.some((cost) => cost.endsWith(`${price.text}.`)) ? [sentence('', price.text)] : []
    return {
      cases: cases.length,
      worse,
      remaining: cases.filter(({ is }) => remains(is.readings[target])).length,
      tradeOffs: worse ? [] : [...new Set([...prices, ...costs])],
    }
  }

  /** What the change costs under the lab's usual faults, which the scenario may not have. */
  private *costOf(changed: Scenario): Experiment<string[]> {
    const { scenario, tester } = this
    const found: string[] = []
    for (const { label, fault, measures } of tester.model.verification?.(scenario).usualFaults ?? []) {
      const withFault = [scenario, changed].map((of) => withWorld(of, { faults: [fault] }))
      const runs = yield* tester.measure(
        otherSeedsOf(scenario).flatMap((seed) => withFault.map((of) => ({ scenario: of, seed, extend: true }))),
      )
      const moves = otherSeedsOf(scenario).map((_, n) => {
        const [before, after] = runs.slice(2 * n)
        return (
          before && after && movesOf(scenario, before, after).find(({ id, gain }) => measures.includes(id) && gain < 0)
        )
      })
      // With only 1 seed, the difference may be chance.
      const [first, second] = moves.filter((move) => move !== undefined)
      if (second) found.push(sentence(label, first.text))
    }
    return found
  }
}

/** A notable change of a measure. `isSerious`: it is a problem before or after. */
type Move = {
  readonly id: string
  readonly gain: number
  readonly isSerious: boolean
  readonly isFailure: boolean
  readonly text: string
}

/** The most serious measure first. */
function movesOf(scenario: Scenario, before: Measurement, after: Measurement): Move[] {
  const results = { scenario, readings: [before.readings, after.readings] }
  const { measures } = labOf(scenario)
  // The totals of runs that do not end depend on their lengths.
  const isComparable = before.isSettled || after.isSettled || before.until === after.until
  return measuresBySeverity(results).flatMap((id) => {
    const [was, is] = [before.readings[id], after.readings[id]]
    // A wait that the end of the run cuts off is only known to be worse if it is longer already.
    if (!was || !is || (is.atLeast && !before.isSettled && is.value <= was.value)) return []
    const gain = readingGain(measures[id], was, is)
    const isNoise = measures[id].unit === 'ms' && Math.abs(was.value - is.value) <= NOISE_MS
    if (Math.abs(gain) <= NOTABLE || (was.severity === is.severity && (isNoise || !isComparable))) return []
    const clause = `${is.subject} ${is.predicate.replace('#', amountOf(results, id, 1))}`
    const earlier =
      was.predicate === is.predicate ? ` instead of ${was.value === 0 ? 'none' : amountOf(results, id, 0)}` : ''
    const isFailure = is.severity === 'failure' && was.severity !== 'failure'
    return { id, gain, isSerious: isBad(was) || isBad(is), isFailure, text: clause + earlier }
  })
}

/**
 * What makes a case worse: a new failure, or a problem that grows while none of the `targets` shrinks. Otherwise a
 * growing problem is the price of a smaller one.
 */
function harmOf(moves: readonly Move[], targets: readonly string[]): Move | undefined {
  const isHelped = moves.some(({ id, gain }) => gain > 0 && targets.includes(id))
  return (
    moves.find(({ isFailure }) => isFailure) ?? moves.find(({ gain, isSerious }) => gain < 0 && isSerious && !isHelped)
  )
}

const sentence = (where: string, clause: string): string => `${capitalize(where ? `${where}, ${clause}` : clause)}.`

export const describeTradeOffs = (sentences: readonly string[] = []): string =>
  sentences.length > 0 ? `Trade-off: ${lowerFirst(sentences.join(' '))}` : ''

/** How advice was verified, and what it costs. */
export function describeVerdict({ cases, remaining, tradeOffs }: Verdict): string {
  const tested =
    cases > 1
      ? `${cases} cases tested${remaining > 0 ? `, of which ${remaining} still ${remaining > 1 ? 'have' : 'has'} the problem` : ''}.`
      : ''
  return `${tested} ${describeTradeOffs(tradeOffs)}`.trim()
}

/** Why nothing is offered, if no verdict allows its change. */
export function describeRejection(verdicts: readonly (Verdict | undefined)[]): string {
  const worse = verdicts.find((verdict) => verdict?.worse)?.worse
  return worse
    ? `No change is offered, because each one that was tested makes a case worse. ${worse}`
    : 'No change is offered, because the scenario is too large to test one.'
}

const EVENTS_PER_ADVICE = 150_000

/**
 * Verifies changes that were found without a run. `changed` are edits of the run's scenario, and only their `variant`
 * counts. A verdict is undefined if the runs are too large.
 */
export function* verifyAdvice(
  run: Run,
  variant: number,
  changed: readonly Scenario[],
  options?: VerifyOptions,
): Experiment<(Verdict | undefined)[]> {
  const budget = EVENTS_PER_ADVICE * (changed.length + 1)
  const subject = yield* subjectOf(run, variant, EVENTS_PER_ADVICE)
  const verifier =
    subject && new Verifier(subject.scenario, new Tester(run.model, subject.length, subject.cost, budget))
  const verdicts: (Verdict | undefined)[] = []
  for (const each of changed) verdicts.push(verifier && (yield* verifier.verify(variantAlone(each, variant), options)))
  return verdicts
}
