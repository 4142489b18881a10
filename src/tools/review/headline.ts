// Writes the headline of a review for its documents and the command line. For example:
//
//   Orders meets its requirements in 5 of 8 failures, and in all 8 with 2 changes. Today, records fail
//
// "Today" is the system without the proposed changes. This file also writes the notes that must stand next to a
// headline, because a failure can have the verdict "holds" although its runs do harm. "Two brokers fail in turn" only
// tests that no records are lost. If records fail there, it holds "only in part", and a note says so.

import { rankEnding } from '../../analysis/results/compare.ts'
import { isBad } from '../../analysis/results/measures.ts'
import { groupBy } from '../../base/core/groupBy.ts'
import { formatResultDuration } from '../../base/core/text/duration.ts'
import { capitalize, formatCount, formatList, lowerFirst } from '../../base/core/text/grammar.ts'
import { joinRichText, type RichText, strong } from '../../base/core/text/richText.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { labReviewOf, removedFailuresOf } from './failures.ts'
import { changedResultsOf } from './shownFailures.ts'
import type { FailureResult, MeasureOutcome, Review, Uncounted, VariantReview } from './types.ts'
import { describeVariant, failuresAmong, holdsInPart, isNoFailureTested, unmetPremiseOf } from './variantVerdict.ts'
import { describeAsCondition, formatFailureCount, hasVerdicts, verdictOf } from './words.ts'

/** A title with more words is a sentence, and no name. */
const MAX_NAME_WORDS = 4

/** Returns the headline. The numbers of failures in it are bold. */
export function headlineOf({ system, variants }: Review): RichText {
  const systemName = nameSystem(system)
  if (!hasVerdicts({ variants })) return describeProgress(systemName, variants)

  const sentences = variants.map((variant): RichText => {
    const subject = variants.length > 1 ? variant.name : systemName
    return [`${subject} `, ...describeVariant(variant, 'its')]
  })
  const testedFailures = variants
    .filter((variant) => !unmetPremiseOf(variant.system))
    .flatMap(({ failures }) => failures)
  const harmToday = describeHarmToday(system, testedFailures)
  if (harmToday) sentences.push([harmToday])
  const removed = removedFailuresOf(system).length
  if (removed > 0) sentences.push([`The review leaves out ${formatCount(removed, 'failure')}`])
  return joinRichText(sentences, '. ')
}

/** Returns `Orders` for the title `Orders: a zone fails`, whose second half names a fault. */
function nameSystem({ title }: Scenario): string {
  const [name] = title.split(': ')
  return name !== '' && name.split(' ').length <= MAX_NAME_WORDS ? name : 'The system'
}

/** Returns the headline while failures are still being tested. */
function describeProgress(systemName: string, variants: readonly VariantReview[]): RichText {
  const failingResults = variants
    .flatMap(({ failures }) => failures)
    .filter((failure) => verdictOf(failure) === 'fails')
  const failing = [...groupBy(failingResults, ({ failure }) => failure.id).values()].map(([failure]) => failure)
  if (failing.length === 0) return [`Reviewing ${systemName}`]
  return [`${systemName} misses its requirements in `, strong(formatFailureCount(failing)), ' so far']
}

/** Returns a sentence such as `Today, records are lost and reads stop for up to 303 s`. */
function describeHarmToday(system: Scenario, failures: readonly FailureResult[]): string | undefined {
  const clauses = [findWorstHarm(system, failures), describeLongestWait(system, failures)].filter(
    (text) => text !== undefined,
  )
  return clauses.length > 0 ? `Today, ${formatList(clauses)}` : undefined
}

/** Returns the most serious harm that misses a requirement, such as `records are lost`. The lab lists that one first. */
function findWorstHarm(system: Scenario, failures: readonly FailureResult[]): string | undefined {
  for (const [id, { harm, place }] of Object.entries(labOf(system).measures)) {
    // `harm` is a clause such as `records fail`. A measure has a `place` if the table of results always shows it.
    const isHarmInTable = harm && place
    if (isHarmInTable && failures.some(({ outcomes }) => outcomes[id]?.status === 'fails')) return harm
  }
  return undefined
}

/** Returns a clause such as `reads stop for up to 303 s`. A wait that misses its requirement comes before a longer one. */
function describeLongestWait(system: Scenario, failures: readonly FailureResult[]): string | undefined {
  const allWaits = collectWaits(system, failures)
  const failingWaits = allWaits.filter(({ status }) => status === 'fails')
  // `age` is how old a record is when it is read. It is not one of the waits. If it misses its requirement, it matters more
  // than a wait that passes.
  if (failingWaits.length === 0) {
    const failingAgesMs = failures.map(({ outcomes: { age } }) => (age?.status === 'fails' ? age.reading.value : 0))
    const oldestMs = Math.max(...failingAgesMs)
    if (oldestMs > 0) return `a record takes up to ${formatResultDuration(oldestMs)} to reach a consumer`
  }

  const candidates = failingWaits.length > 0 ? failingWaits : allWaits
  // A wait that does not end is the worst, and one that ends in an error comes next.
  const longest = candidates
    .filter(({ reading }) => isBad(reading))
    .sort((a, b) => rankEnding(b.reading) - rankEnding(a.reading) || b.reading.value - a.reading.value)
    .at(0)
  if (!longest) return undefined
  const { id, reading } = longest
  // The name of a wait is a clause, such as `Reads stop`. `atLeast` means that the run ended during the wait.
  const clause = lowerFirst(labOf(system).measures[id].column)
  return `${clause} for ${reading.atLeast ? 'over' : 'up to'} ${formatResultDuration(reading.value)}`
}

/** Returns the worst waits of each failure with the ids of their measures. A failure that only tests for a loss does not count. */
function collectWaits(system: Scenario, failures: readonly FailureResult[]): (MeasureOutcome & { id: string })[] {
  const waits: (MeasureOutcome & { id: string })[] = []
  for (const { outcomes, failure } of failures) {
    // `measures` limits a failure to a few measures, such as lost records. Writes are expected to stop in such a failure.
    if (failure.measures) continue
    for (const id of labReviewOf(system).waits) {
      const outcome = outcomes[id]
      if (outcome) waits.push({ ...outcome, id })
    }
  }
  return waits
}

/** Returns the sentences below the page's headline. */
export function headlineNotesOf(review: Review): string[] {
  return [...mergeNotesOfVariants(review, explainWhyNothingWasTested), ...uncountedNotesOf(review)]
}

/** Returns the sentences about harm that the verdict does not count. */
export function uncountedNotesOf(review: Review): string[] {
  const requiredIds = review.requirements.map(({ id }) => id)
  return [
    ...mergeNotesOfVariants(review, describeFailuresInPart),
    ...mergeNotesOfVariants(review, ({ system }) => labReviewOf(system).unrequiredRisksOf(system, requiredIds)),
  ]
}

/** Returns each sentence once. A sentence that only some variants have starts with their names. */
function mergeNotesOfVariants({ variants }: Review, writeNotes: (variant: VariantReview) => string[]): string[] {
  const notes: { text: string; variantName: string }[] = []
  for (const variant of variants) {
    for (const text of new Set(writeNotes(variant))) notes.push({ text, variantName: variant.name })
  }
  return [...groupBy(notes, ({ text }) => text)].map(([text, equalNotes]) => {
    if (equalNotes.length === variants.length) return text
    return `${formatList(equalNotes.map(({ variantName }) => variantName))}: ${text}`
  })
}

/** If no failure could be tested, returns the first reason of the first one. Each failure shows its own reasons. */
function explainWhyNothingWasTested({ system, failures }: VariantReview): string[] {
  // The headline itself names a premise of the simulation that the system does not meet.
  if (!isNoFailureTested(failures) || unmetPremiseOf(system)) return []
  return failuresAmong(failures)[0].problems.slice(0, 1)
}

/** For each failure that holds only in part, says what it misses today or with the changes, and why that does not count. */
function describeFailuresInPart(variant: VariantReview): string[] {
  const notes: string[] = []
  for (const [index, todayResult] of variant.failures.entries()) {
    const changedResult = changedResultsOf(variant)?.[index]
    const reason = (findUncounted(todayResult) ?? findUncounted(changedResult))?.reason
    if (!reason) continue
    notes.push(
      `${capitalize(describeAsCondition(todayResult.failure))}, ${describeHarm(todayResult, changedResult)}. ${reason}`,
    )
  }
  return notes
}

/** Returns a clause such as `records fail, also with the changes` or `records fail today`. */
function describeHarm(todayResult: FailureResult, changedResult: FailureResult | undefined): string {
  const today = findUncounted(todayResult)
  const changed = findUncounted(changedResult)
  // Until the failure with the changes is final, its harm can still appear, so the clause does not say "today" yet.
  const isKnownToDiffer = changedResult?.isFinal && today?.harm !== changed?.harm
  if (today && !isKnownToDiffer) return changed ? `${today.harm}, also with the changes` : today.harm

  const clauses: string[] = []
  if (today) clauses.push(`${today.harm} today`)
  if (changed) clauses.push(`${changed.harm} with the changes`)
  return clauses.join(', and ')
}

/** Returns the harm that a failure does not count, if the failure otherwise holds. */
function findUncounted(failure: FailureResult | undefined): Uncounted | undefined {
  return failure && holdsInPart(failure) ? failure.uncounted : undefined
}
