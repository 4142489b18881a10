// Finds the smallest change that avoids a bad result, and lists the changes with the largest effect.

import { labOf } from '../labs/index.ts'
import type { LabModel } from '../labs/model.ts'
import type { Spread, TestedChange } from '../results/analysis.ts'
import { figureOf, isBad, measuresBySeverity, rankOf } from '../results/measures.ts'
import type { Experiment, Measurement } from '../results/trial.ts'
import type { Scenario } from '../scenario/scenario.ts'
import type { Tester } from '../trials/tester.ts'
import type { Finding } from './cause.ts'
import type { Change } from './changes.ts'
import { changesTo, combine, defaultValues, isOffered } from './changes.ts'
import { gainOf, readingGain } from './gain.ts'
import type { Effect } from './search.ts'
import { CLEAR_GAIN, FULL_GAIN, LARGE_GAIN, SMALL_GAIN } from './search.ts'
import type { Subject } from './subject.ts'
import type { Verdict } from './verify.ts'
import { describeVerdict, Verifier } from './verify.ts'

export type Remedy = {
  readonly change: Change
  readonly after: Measurement
  readonly verdict: Verdict
  /** The lab's sentence about a missing margin. */
  readonly caution: string | undefined
}

const MAX_INPUTS = 3
/** Of the values that avoid the result, only this many from each end are verified. */
const SMALLEST_VALUES = 2
const LARGEST_VALUES = 2
/** The leading digits of the values that are tried. */
const ROUND_NUMBERS = [1, 1.2, 1.5, 2, 2.5, 3, 4, 5, 6, 8]
const MAX_LISTED = 3

/** Whether the problem is gone. A failure may remain as a delay. */
function avoids({ scenario, measure, base }: Subject, after: Measurement): boolean {
  const [was, is] = [base.readings[measure], after.readings[measure]]
  return isBad(was) && rankOf(is) < rankOf(was) && gainOf(labOf(scenario).measures, measure, base, after) >= FULL_GAIN
}

/** The first verified change that avoids the result in all cases, or else in the most. Settings come first. */
export function* findRemedy(
  subject: Subject,
  { effects, cause }: Finding,
  tester: Tester,
): Experiment<Remedy | undefined> {
  const { scenario } = subject
  const placeOf = ({ id, kind }: Change): number => (kind === 'setting' ? 0 : 100) + [...cause.inputs, id].indexOf(id)
  const candidates = effects
    .filter(({ changes, after }) => changes[0].input && avoids(subject, after))
    .map(({ changes }) => (changes.length > 1 ? combine(changes) : changes[0]))
    .filter((change) => isOffered(scenario, change))
    .filter((change, n, all) => all.findIndex(({ id }) => id === change.id) === n)
    .sort((a, b) => placeOf(a) - placeOf(b))
  const verifier = new Verifier(scenario, tester)
  let best: Remedy | undefined
  for (const candidate of candidates.slice(0, MAX_INPUTS)) {
    const steps = stepsTo(tester.model, scenario, candidate).filter((change) => isOffered(scenario, change))
    const results = yield* tester.measure(steps.map(({ apply }) => ({ scenario: apply(scenario, 0) })))
    const all = results.flatMap((after, n) => (after && avoids(subject, after) ? { change: steps[n], after } : []))
    // A value that only just works leaves much of the problem.
    const measured = ({ after }: (typeof all)[number]): number => after.readings[subject.measure]?.value ?? 0
    const avoiding = all.filter((each) => measured(each) <= (1 + LARGE_GAIN) * Math.min(...all.map(measured)))
    for (const { change, after } of avoiding.filter(
      (_, n) => n < SMALLEST_VALUES || n >= avoiding.length - LARGEST_VALUES,
    )) {
      const verdict = yield* verifier.verify(change.apply(scenario, 0))
      if (!verdict || verdict.worse || verdict.remaining >= (best?.verdict.remaining ?? Infinity)) continue
      const caution = tester.model.verification?.(change.apply(scenario, 0)).cautionFor?.(change.id)
      best = { change, after, verdict, caution }
      if (verdict.remaining === 0) return best
    }
  }
  return best
}

/** The round values from the present one up to that of the change, the change itself, and Kafka's default. */
function stepsTo(model: LabModel, scenario: Scenario, change: Change): Change[] {
  const { input, value: to } = change
  const from = input?.get(scenario, 0)
  if (!input || typeof from !== 'number' || typeof to !== 'number') return [change]
  const round = [1, 10, 100, 1000, 10_000, 100_000, 1_000_000].flatMap((scale) =>
    ROUND_NUMBERS.map((digits) => Math.round(digits * scale)),
  )
  const between = round.filter((value) => value > Math.min(from, to) && value < Math.max(from, to))
  return changesTo(model, scenario, input, [
    ...(to > from ? between : between.toReversed()).slice(0, ROUND_NUMBERS.length),
    to,
    ...defaultValues(scenario, input),
  ])
}

/** The remedy, then one change per input, the largest effect first. A value within `spread` may be chance, and is left out. */
export function listChanges(
  subject: Subject,
  { effects, main, keys }: Finding,
  remedy: Remedy | undefined,
  spread: Spread | undefined,
): TestedChange[] {
  const { scenario, measure, base } = subject
  const measured = ({ readings }: Measurement): number => readings[measure]?.value ?? 0
  const isChance = ({ after, isConfirmed }: Effect): boolean =>
    !isConfirmed && spread !== undefined && measured(after) >= spread.min && measured(after) <= spread.max
  const isUnchanged = ({ after }: Effect): boolean => new Set(figuresOf(subject, after)).size === 1
  // Only a verified change may look like advice.
  const single = effects.filter(
    ({ changes: [change, second], after }) =>
      !second &&
      after.readings[measure] &&
      isOffered(scenario, change) &&
      (change.kind === 'fault' || !avoids(subject, after)),
  )
  const near = single.filter(({ changes, isFar }) => !isFar && keys.includes(changes[0].id))
  const best = Math.max(0, ...single.flatMap(({ changes, gain }) => (changes[0].input?.keyIn ? gain : [])))
  const pairs = effects.filter(
    ({ changes, gain, after }) => changes.length > 1 && gain >= best + LARGE_GAIN && !avoids(subject, after),
  )
  const listed = [
    ...single
      .filter((effect) => effect.gain >= SMALL_GAIN && !isChance(effect))
      .sort(
        (a, b) =>
          Number(b.changes === main?.changes) - Number(a.changes === main?.changes) ||
          Number(a.isFar) - Number(b.isFar) ||
          b.gain - a.gain,
      ),
    ...pairs.map((pair) => ({ ...pair, changes: [combine(pair.changes)] })),
    ...near.filter((effect) => effect.gain <= -SMALL_GAIN && !isChance(effect)).sort((a, b) => a.gain - b.gain),
    // The timeout that people would try first.
    ...near
      .filter(
        ({ changes: [{ id }] }) =>
          id.includes('timeout') && near.every((other) => other.changes[0].id !== id || isUnchanged(other)),
      )
      .slice(0, 1),
  ].map(({ changes: [change], after }): Pick<Remedy, 'change' | 'after'> & Partial<Remedy> => ({ change, after }))
  const shown = [...(remedy ? [remedy] : []), ...listed]
    .filter(({ change }, n, all) => all.findIndex((other) => other.change.id === change.id) === n)
    .slice(0, MAX_LISTED)
    .filter(({ after }) => !remedy || new Set(figuresOf(subject, after)).size > 1)
  const largest = Math.max(1, measured(base), ...shown.map(({ after }) => measured(after)))
  return shown.map(({ change: { label, isShared, apply }, after, verdict, caution = '' }) => {
    const [was, is] = figuresOf(subject, after)
    const { measures } = labOf(scenario)
    const price = measuresBySeverity({ scenario, readings: [after.readings] }).find(
      (id) =>
        id !== measure &&
        isBad(after.readings[id]) &&
        readingGain(measures[id], base.readings[id], after.readings[id]) <= -CLEAR_GAIN,
    )
    const other =
      price === undefined || verdict ? '' : `, but ${figureOf({ scenario, readings: [after.readings] }, price, 0)}`
    const figure =
      was === is
        ? 'no change'
        : is + (readingGain(measures[measure], base.readings[measure], after.readings[measure]) > 0 ? other : '')
    return {
      label,
      figure,
      share: measured(after) / largest,
      isShared,
      apply,
      ...(verdict && { advice: `${describeVerdict(verdict)} ${caution}`.trim() }),
    }
  })
}

/** The result before and after a change. Two waits without an end are the same. */
function figuresOf({ scenario, measure, base }: Subject, after: Measurement): string[] {
  const isEndless = [base, after].every(({ readings }) => readings[measure]?.atLeast)
  const readings = [base.readings, isEndless ? base.readings : after.readings]
  return readings.map((_, n) => figureOf({ scenario, readings }, measure, n))
}
