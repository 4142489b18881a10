// Runs a review in stages, so that each row has a value early and the slow parts come last.

import { formatList } from '../../base/core/text/grammar.ts'
import type { RichText } from '../../base/core/text/richText.ts'
import { type Experiment, type TrialResult, together } from '../../base/runs/trial.ts'
import { keyOfTrial } from '../../base/runs/trials.ts'
import { labOf } from '../../base/scenario/labs.ts'
import { describeUnsimulated } from '../../base/scenario/openRules.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import type { Need, ProbedRow } from '../causes/probes.ts'
import { Probes } from '../causes/probes.ts'
import { AIMED_SHARE, ValueSearch } from '../causes/valueSearch.ts'
import { variantNamesOf } from '../results/headline/variantNames.ts'
import { isBad } from '../results/measures.ts'
import { scenarioCaveatsOf } from '../results/notes/assumptions.ts'
import { joinNotes } from '../results/notes/joinNotes.ts'
import { isMethod, textsOf } from '../results/notes/note.ts'
import { describeRejectedClient, rejectedClientOf } from '../results/notes/rejectedClient.ts'
import { SAMPLE } from '../sweep/findRanges.ts'
import type { Job } from '../trials/check.ts'
import { runJobs } from '../trials/check.ts'
import { adviceOfReview, unmetOf } from './changes.ts'
import { addDetails } from './details.ts'
import type { ReviewQuestion } from './question.ts'
import { labReviewOf, removedFailuresOf, reviewedVariantOf } from './rows.ts'
import { failureScenarioOf, type RowTest, rowOf, rowTestsOf } from './rowTest.ts'
import type { Changes, Review, Row, Unmet, VariantReview } from './types.ts'

/** A full test with changes stops at a new failure, and the search continues. The last one reports it as not met. */
const MAX_ROUNDS = 4
/** Progress is reported after this many trials. */
const CHUNK = 16

/** Each has the share of the work at which it starts, and the runs per row that it usually takes. */
const stages = {
  first: { activity: 'Running each failure', from: 0, runs: 4 },
  timelines: { activity: 'Running each failure', from: 0.08, runs: 1 },
  test: { activity: 'Testing many fault times', from: 0.1, runs: 30 },
  changes: { activity: 'Looking for changes, and testing them', from: 0.45, runs: 50 },
  causes: { activity: 'Testing the causes', from: 0.9, runs: 6 },
} as const

type StageName = keyof typeof stages

/** The state of one variant. */
class VariantWork {
  readonly system: Scenario
  readonly rejection: string | undefined
  readonly before: readonly RowTest[]
  private after: readonly RowTest[]
  private readonly values: ValueSearch
  /** The needs that have failed in any test so far. */
  private readonly failing = new Set<Need>()
  private found: Pick<Changes, 'advice' | 'unmet'> | undefined

  constructor(
    private readonly question: ReviewQuestion,
    private readonly index: number,
  ) {
    this.system = reviewedVariantOf(question.system, index)
    const rejected = rejectedClientOf(this.system, 0)
    this.rejection = rejected && describeRejectedClient(rejected)
    this.before = rowTestsOf(question, this.system, question.failures[index])
    this.after = this.before
    const rows = this.before.map(
      ({ required, failure }): ProbedRow => ({ required, scenarioOf: (system) => failureScenarioOf(system, failure) }),
    )
    this.values = new ValueSearch(this.system, new Probes(question.model, rows))
  }

  /** Tests the system as it is. */
  *test(): Experiment<void> {
    yield* together(this.before.map((test) => test.finish()))
  }

  /** Searches for changes and tests them in full. A case that fails there or barely holds becomes a probe, and the search is repeated. */
  *change(): Experiment<void> {
    const { values, before, question } = this
    const { probes } = values
    const retried = new Set<Need>()
    const barelyMet = (): Need[] =>
      [...this.failing].filter((need) => !retried.has(need) && isBarelyMet(need, this.after))
    const needsSearch = (): boolean =>
      barelyMet().length > 0 || probes.failingIn(this.after).some((need) => !values.unmet.includes(need))
    for (let round = 1; round <= MAX_ROUNDS && needsSearch(); round++) {
      const tight = barelyMet()
      for (const need of tight) retried.add(need)
      for (const need of probes.failingIn(this.after)) this.failing.add(need)
      probes.learnFrom(this.after, tight)
      yield* values.run([...this.failing])
      if (values.chosen.length === 0) {
        this.after = before
        break
      }
      const tests = rowTestsOf(question, values.changed, question.failures[this.index])
      yield* begin(tests)
      this.after = tests
      // The rows that have failed before are the most likely to fail again.
      const likely = tests.filter((_, row) => [...this.failing].some((need) => need.row === row))
      for (const some of [likely, tests])
        if (round === MAX_ROUNDS || !needsSearch()) yield* together(some.map((test) => test.finish()))
    }
    const { after } = this
    probes.learnFrom(after)
    // Both tables get the worst cases of each other. A row that holds does not, because `verify` would lack them.
    const repeats = (tests: readonly RowTest[], others: readonly RowTest[]): Job[] =>
      tests.flatMap((test, row) =>
        test.statusFor() === 'fails'
          ? test.repeat([...probes.cases[row], ...others[row].tallies.map(({ worst }) => worst)])
          : [],
      )
    yield* runJobs([...repeats(before, after), ...repeats(after, before)])
    const [advice, unmet] = yield* together([adviceOfReview(values, before, after), unmetOf(values, after)])
    this.found = { advice, unmet }
  }

  *explain(): Experiment<void> {
    for (const tests of new Set([this.before, this.after])) yield* together(tests.map(addDetails))
  }

  result(): VariantReview {
    const { question, system, rejection, found } = this
    const rowsOf = (tests: readonly RowTest[]): Row[] =>
      tests
        .map((test) => rowOf(test, question.system, [...this.before, ...this.after]))
        .map((row) => ({
          ...row,
          decidedBy: row.decidedBy ?? designIn(found?.unmet ?? [], row),
          ...(rejection !== undefined && { status: 'fails', isFinal: true, problems: [rejection] }),
        }))
    const rows = rowsOf(this.before)
    const order = orderOf(this.before)
    const sorted = (all: readonly Row[]): Row[] => order.map((row) => all[row])
    const review = labReviewOf(system)
    const removed = removedFailuresOf(question.system).map(({ title }) => title)
    const changes = rejection === undefined ? found : { advice: [], unmet: [] }
    return {
      ...{ name: variantNamesOf(question.system)[this.index], system, rejection, rows: sorted(rows) },
      changes: changes && {
        ...changes,
        system: this.values.changed,
        recommended: review.recommendedFor(this.values.changed),
        rows: sorted(this.after === this.before ? rows : rowsOf(this.after)),
      },
      assumed: [
        ...(system.assume
          ? [
              `Accepted without a test: ${formatList(system.assume)} ${system.assume.length > 1 ? 'do' : 'does'} not change the results.`,
            ]
          : []),
        ...scenarioCaveatsOf({
          ...system,
          unsimulated: [],
          ...(question.system.note && { note: question.system.note }),
        }),
        ...review.assumedIn(system),
      ],
      method: textsOf(joinNotes(this.before.map(({ details }) => details.notes.filter(isMethod)))),
      leftOut: [
        ...(removed.length > 0 ? [`The review was asked to leave out these rows: ${removed.join('; ')}.`] : []),
        ...describeUnsimulated(question.system),
        ...review.leftOutOf(system),
      ],
    }
  }
}

function isBarelyMet(
  { row, index, requirement: { measure, operator, limit } }: Need,
  tests: readonly RowTest[],
): boolean {
  const isLimit = measure.unit === 'ms' && operator.startsWith('<')
  return isLimit && tests[row].statusAt(index) === 'holds' && tests[row].tallyOf(index).most > AIMED_SHARE * limit
}

/** The first stages of `verify`. */
function* begin(tests: readonly RowTest[]): Experiment<void> {
  yield* runJobs(tests.flatMap((test) => test.first()))
  yield* runJobs(tests.flatMap((test) => test.sample(...SAMPLE)))
}

const designIn = (unmet: readonly Unmet[], { failure }: Row): RichText | undefined =>
  unmet.some((each) => each.failure === failure.id && each.design) ? ['the design'] : undefined

/** The indexes of the rows: the one without a failure, and then by status, by harm, and by the longest wait. */
function orderOf(tests: readonly RowTest[]): number[] {
  const ranks = tests.map((test): number[] => {
    const worstOf = (id: string): number => test.worst.get(id)?.reading.value ?? 0
    const { measures } = labOf(test.scenario)
    const harms = Object.keys(measures).filter((id) => measures[id].harm && measures[id].place)
    return [
      Number(test.failure.faults.length === 0),
      ['holds', 'not tested', 'fails'].indexOf(test.statusFor() ?? 'holds'),
      ...harms.map(worstOf),
      Math.max(...labReviewOf(test.scenario).waits.map(worstOf)),
    ]
  })
  return [...tests.keys()].sort((a, b) => ranks[b].map((rank, n) => rank - ranks[a][n]).find(Boolean) ?? 0)
}

/** The lab's usual columns, and those that a requirement is about. */
function columnsOf({ system, requirements }: ReviewQuestion, works: readonly VariantWork[]): string[] {
  const { measures } = labOf(system)
  const tests = works.flatMap(({ before }) => before)
  const has = (id: string | undefined): boolean => tests.some(({ worst }) => worst.has(id ?? ''))
  const occurs = (id: string): boolean => tests.some(({ worst }) => isBad(worst.get(id)?.reading))
  const { waits } = labReviewOf(system)
  const isUsual = (id: string): boolean =>
    Boolean(measures[id].place) && has(id) && (!has(measures[id].yieldsTo) || occurs(id))
  const placeOf = (id: string): number =>
    waits.includes(id) ? waits.indexOf(id) - waits.length : (measures[id].place ?? Infinity)
  return Object.keys(measures)
    .filter((id) => isUsual(id) || requirements.some((each) => each.id === id))
    .sort((a, b) => placeOf(a) - placeOf(b))
}

/** The same question has the same review on every machine. `onProgress` gets it as far as it is known, at once and then often. */
export function* reviewOf(question: ReviewQuestion, onProgress?: (review: Review) => void): Experiment<Review> {
  const { system, requirements } = question
  const works = system.variants.map((_, index) => new VariantWork(question, index))
  const accepted = works.filter(({ rejection }) => rejection === undefined)
  const rows = accepted.flatMap(({ before }) => before)
  const known = new Map<string, TrialResult>()
  let runs = 0
  const resultOf = (activity: string | undefined, progress: number): Review => ({
    ...{ system, requirements, activity, progress, runs },
    columns: columnsOf(question, works),
    variants: works.map((work) => work.result()),
  })

  /** The stages repeat many trials, and a pool would run them again in another worker. */
  function* inStage(name: StageName, experiment: Experiment<unknown>): Experiment<void> {
    const { activity, from, runs: usual } = stages[name]
    const to = Object.values(stages).find((stage) => stage.from > from)?.from ?? 1
    const earlier = runs
    const report = (): void =>
      onProgress?.(resultOf(activity, to - (to - from) / (1 + (2 * (runs - earlier)) / (usual * rows.length + 1))))
    for (let step = experiment.next([]); !step.done; ) {
      report()
      const keys = step.value.map(keyOfTrial)
      const missing = [...new Map(step.value.map((trial, n) => [keys[n], trial]))].filter(([key]) => !known.has(key))
      for (let first = 0; first < missing.length; first += CHUNK) {
        if (first > 0) report()
        const chunk = missing.slice(first, first + CHUNK)
        const results = yield chunk.map(([, trial]) => trial)
        chunk.forEach(([key], n) => known.set(key, results[n]))
        runs += chunk.length
      }
      const results = keys.map((key) => known.get(key) as TrialResult)
      for (const [key, { withTrace }] of missing) if (withTrace) known.delete(key)
      step = experiment.next(results)
    }
  }

  yield* inStage('first', begin(rows))
  yield* inStage('timelines', together(rows.map(addDetails)))
  yield* inStage('test', together(accepted.map((work) => work.test())))
  yield* inStage('changes', together(accepted.map((work) => work.change())))
  yield* inStage('causes', together(accepted.map((work) => work.explain())))
  return resultOf(undefined, 1)
}
