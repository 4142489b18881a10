// Has the verdicts and the words that the page and all documents of a review share, so that they say the same.
//
// For example, the failure "A broker crashes" has the verdict `holds` for the requirement `writes stop for at most 30 s`.
// If its longest stop is 27 s, its cell says `27 s`, noting `3 s below the limit`.

import { formatCounted } from '../../analysis/results/measures.ts'
import { statusOf, type TestedStatus } from '../../analysis/results/notes/untested.ts'
import { MARGIN } from '../../analysis/results/remedy.ts'
import type { Requirement } from '../../analysis/results/requirementTypes.ts'
import { describeReading } from '../../analysis/sweep/runs.ts'
import { asksForEnd, formatAmount, formatScope, holds } from '../../analysis/trials/requirement.ts'
import type { Tally } from '../../analysis/trials/tally.ts'
import { groupBy } from '../../base/core/groupBy.ts'
import { keepsGrowing, type Reading } from '../../base/core/measure.ts'
import { formatPreciseDuration, formatResultDuration } from '../../base/core/text/duration.ts'
import { capitalize, formatCount, formatList, lowerFirst } from '../../base/core/text/grammar.ts'
import { formatNumber } from '../../base/core/text/number.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { labReviewOf } from './failures.ts'
import { isAbout } from './question.ts'
import type { Failure, FailureResult, Review } from './types.ts'

/** A value in the table of failures. `near` marks one that only just passes, and `note` says why. */
export type ReviewCell = { readonly text: string; readonly tone: 'failed' | 'near' | 'plain'; readonly note?: string }

/** The results of one failure, by variant. A variant that cannot have the failure has none. */
type ResultsOfFailure = { failure: Failure; failures: (FailureResult | undefined)[] }

const operatorWords = { '=': 'exactly', '<=': 'at most', '<': 'less than', '>=': 'at least', '>': 'more than' }

/** Matches the `W` of `Writes stop`, but not the `I` of `ISR shrinks`. */
const CAPITAL_OF_FIRST_WORD = /^[A-Z](?=[a-z])/

/** A longer title, such as that of several faults of the user's own, would not fit into a headline. */
const MAX_TITLE_LENGTH = 45

export const SCOPE = 'The review simulates your settings, but not the code of your application.'

export const titleOf = ({ system }: Pick<Review, 'system'>): string => `Review of ${system.title || 'a system'}`

/** Returns a failure as the end of a sentence: `if a broker crashes`. */
export function describeAsCondition({ title, faults }: Failure): string {
  return faults.length === 0 ? 'without a failure' : `if ${lowerFirst(title)}`
}

/**
 * Returns one of these failures as the end of a sentence: `if a broker crashes`. It is the most ordinary one, so that a
 * headline does not change with each run that arrives.
 */
export function describeExample(results: readonly FailureResult[]): string {
  const { failure } = chooseExample(results)
  return failure.title.length <= MAX_TITLE_LENGTH ? describeAsCondition(failure) : 'in a failure that you have added'
}

/** Returns the result of the most ordinary failure. There must be one. */
export function chooseExample(results: readonly FailureResult[]): FailureResult {
  const { plannedIds, failureIds: allIds } = labReviewOf(results[0].scenario)
  const failureIds = [...plannedIds, ...allIds]
  return results.toSorted((a, b) => failureIds.indexOf(a.failure.id) - failureIds.indexOf(b.failure.id))[0]
}

/** Counts failures for the reader: `2 failures`, `normal operation`, or both with "and". */
export function formatFailureCount(results: readonly { readonly failure: Failure }[]): string {
  const failures = results.filter(({ failure }) => failure.faults.length > 0).length
  if (failures === results.length) return formatCount(failures, 'failure')
  return failures > 0 ? `${formatCount(failures, 'failure')} and normal operation` : 'normal operation'
}

/** Returns the verdict of a failure. One failing run decides it at once. Any other status can change until the test is final. */
export function verdictOf({ status, isFinal }: FailureResult): TestedStatus | 'testing' {
  if (status === 'fails') return status
  return status && isFinal ? status : 'testing'
}

/**
 * What a person reads for a failure. The status `not tested` of the JSON has three meanings, and each has its own words:
 * the result `depends` on something that we do not know, a quick review has found `no problem`, or the failure was really
 * `not tested`, for example because its fault has no target.
 */
export type ShownVerdict = TestedStatus | 'testing' | 'depends' | 'no problem'

export function shownVerdictOf(result: FailureResult): ShownVerdict {
  const verdict = verdictOf(result)
  if (verdict !== 'not tested') return verdict
  if (result.dependence) return 'depends'
  return result.passesQuickTest ? 'no problem' : verdict
}

/** Returns whether the review has nothing against a failure, after a full test or after a quick one. */
export const isMet = (result: FailureResult): boolean => ['holds', 'no problem'].includes(shownVerdictOf(result))

export function holdsInPart(result: FailureResult): boolean {
  return verdictOf(result) === 'holds' && result.uncounted !== undefined
}

/** Returns the status of several failures together. A failure that is listed only if it misses a requirement does not have to hold. */
export function statusOfFailures(failures: readonly FailureResult[]): TestedStatus {
  return statusOf({
    fails: failures.some((failure) => verdictOf(failure) === 'fails'),
    isTested: failures.every((result) => verdictOf(result) === 'holds' || result.failure.isListedOnlyIfFailing),
  })
}

/** Returns the status of all variants as they are, without any changes. */
export function statusOfReview({ variants }: Pick<Review, 'variants'>): TestedStatus {
  return statusOfFailures(variants.flatMap(({ failures }) => failures))
}

/** Returns whether each failure has its last verdict, today and with the changes. */
export function hasVerdicts({ variants }: Pick<Review, 'variants'>): boolean {
  return variants.every(({ isTesting }) => !isTesting.today && !isTesting.changes)
}

/** Returns the requirements that a failure tests. */
export function requiredIn({ requirements }: Pick<Review, 'requirements'>, failure: Failure): Requirement[] {
  return requirements.filter((requirement) => isAbout(requirement, failure))
}

/** Returns the smallest upper limit that the requirements set for a measure, or Infinity if they set none. */
export function findSmallestLimit(requirements: readonly Requirement[], measureId: string): number {
  const upperLimits = requirements.filter((requirement) => requirement.id === measureId && isUpperLimit(requirement))
  return Math.min(...upperLimits.map(({ limit }) => limit))
}

const isUpperLimit = ({ operator }: Requirement): boolean => !operator.startsWith('>')

/** Returns a sentence such as `Required: no records are lost and no records fail.` */
export function describeRequirements({ system, requirements }: Review): string {
  const required = system.requirements
    ? formatList(requirements.map(describeRequirement))
    : labReviewOf(system).describeUsualRequirements(system)
  const sentence = `Required: ${required}.`
  const limitsWait = requirements.some((each) => each.measure.unit === 'ms' && !asksForEnd(each))
  return limitsWait ? sentence : `${sentence} There is no limit on how long writes or reads may stop.`
}

/** Returns a clause such as `no records fail` or `writes stop for at most 30 s`. */
export function describeRequirement(requirement: Requirement): string {
  const { measure, operator, limit, faults } = requirement
  const scope = faults ? ` with ${formatScope(faults)}` : ''
  if (measure.ending && asksForEnd(requirement)) return `${measure.ending.met}${scope}`
  const allowsNone = limit === 0 && isUpperLimit(requirement)
  if (allowsNone && measure.absence) return `${measure.absence}${scope}`

  const name = measure.column.replace(CAPITAL_OF_FIRST_WORD, (letter) => letter.toLowerCase())
  const bound = `${operatorWords[operator]} ${formatAmount(measure, limit)}${scope}`
  if (measure.isClause) return `${name} for ${bound}`
  return measure.unit === 'ms' ? `${name} is ${bound}` : `${name}: ${bound}`
}

/**
 * Returns how a requirement is missed: `The producer fails to send 18,000 records in the worst run, and 2 of 3 runs miss
 * the requirement.` If a rule about the settings fails it, that rule's own sentence is returned.
 */
export function describeMiss(scenario: Scenario, { id, measure }: Requirement, tally: Tally): string {
  const { reading, doubts = [] } = tally.worst
  const brokenRule = doubts.find(({ effect }) => effect === 'fails')
  if (brokenRule) return brokenRule.text
  if (!reading) return `The run has no result for “${measure.column}”.`

  const worstRun = `${capitalize(describeReading({ scenario }, id, reading, formatResultDuration))} in the worst run`
  // The tally's `failed` has all runs that do not hold, including those that could not test the requirement.
  const missedRuns = tally.failed - tally.untested
  if (missedRuns === tally.runs) return `${worstRun}.`
  return `${worstRun}, and ${formatNumber(missedRuns)} of ${formatNumber(tally.runs)} runs miss the requirement.`
}

/** Returns the cell with the worst tested value of a measure in a failure. */
export function buildReviewCell(review: Review, result: FailureResult, measureId: string): ReviewCell {
  const outcome = result.outcomes[measureId]
  if (!outcome) return { text: '–', tone: 'plain' }
  const { reading, status } = outcome
  const isCount = labOf(review.system).measures[measureId].unit === 'count'
  const limit = findSmallestLimit(requiredIn(review, result.failure), measureId)
  const text = isCount ? formatWorstCount(reading) : formatWorstWait(reading, limit)

  if (status === 'fails') {
    // If only a rule fails the requirement, each run has a count of 0. A failing cell with `0` would puzzle, so it says
    // `possible`.
    const requirements = review.requirements.filter(({ id }) => id === measureId)
    const isMetInRuns = requirements.every((requirement) => holds(requirement, reading))
    if (isCount && reading.value === 0 && isMetInRuns) return { text: 'possible', tone: 'failed' }
    return { text, tone: 'failed' }
  }
  if (result.nearMiss?.measure === measureId) return { text, tone: 'near', note: 'near miss' }
  // `MARGIN` is 1.25, so this is a wait that would miss its limit if it were a quarter longer.
  const hasSmallMargin = !isCount && status === 'holds' && MARGIN * reading.value > limit
  if (hasSmallMargin)
    return { text, tone: 'near', note: `${formatResultDuration(limit - reading.value)} below the limit` }
  return { text, tone: 'plain' }
}

/** Returns `300`, `keeps growing`, or `300 so far` if no run has shown whether it stops. */
function formatWorstCount(reading: Reading): string {
  if (keepsGrowing(reading)) return 'keeps growing'
  const count = formatCounted(reading)
  return reading.countedUntil === undefined ? count : `${count} so far`
}

/** Returns `27 s`, `never ends`, or `over 60 s` for a wait that outlasts its run. */
function formatWorstWait({ value, isEndless, atLeast }: Reading, limitMs: number): string {
  if (isEndless) return 'never ends'
  const length = formatWaitLength(value, limitMs)
  return atLeast ? `over ${length}` : length
}

/** A wait that would be rounded to its limit keeps its digits, so that the verdict follows from it. */
function formatWaitLength(waitMs: number, limitMs: number): string {
  if (waitMs === 0) return '0'
  const rounded = formatResultDuration(waitMs)
  const readsAsLimit = limitMs < Infinity && rounded === formatResultDuration(limitMs)
  return readsAsLimit ? formatPreciseDuration(waitMs) : rounded
}

/** Returns what a comparison of releases does not show, or undefined if all variants have the same release. */
export function describeUpgrade({ system: { variants } }: Review): string | undefined {
  if (variants.every(({ kafka }) => kafka === variants[0].kafka)) return undefined
  return 'In each variant, the brokers and the Java clients have the same release, and use its defaults. The upgrade itself is not simulated, and neither is a migration from ZooKeeper to KRaft, which must come before 4.0.'
}

/** Returns sentences about what was run, and what that does not show. */
export function describeTests({ runs }: Review): string[] {
  return [
    `The review made ${formatCount(runs, 'run')}. Where it says "holds", the system has passed the full test of "timeout-lab verify", which starts the failure at many different moments and with many random seeds.`,
    'Each value is the worst that these runs found. The runs do not cover every possible timing, so they are not a proof.',
    SCOPE,
  ]
}

/** Returns the short form of `describeTests`, and of the notes about what no recording covers. */
export function describeSample({ runs, variants }: Review): string {
  const sample = `The results come from ${formatCount(runs, 'simulated run')}. The runs do not cover every possible timing, so they are not a proof.`
  // `method` has the sentences about what no recording of real Kafka covers.
  const lacksRecording = variants.some(({ method }) => method.length > 0)
  return lacksRecording ? `${sample} We have not compared this exact system with real Kafka.` : sample
}

/** Returns each failure with its result in each variant, in the order of the first variant that has it. */
export function comparisonOf({ variants }: Review): ResultsOfFailure[] {
  const allFailures = variants.flatMap(({ failures }) => failures).map((result) => result.failure)
  const failuresById = groupBy(allFailures, ({ id }) => id)
  return [...failuresById.values()].map(([failure]) => ({
    failure,
    failures: variants.map(({ failures }) => failures.find((result) => result.failure.id === failure.id)),
  }))
}
