// Writes the first two lines of a review in the page. The first says what goes wrong and what fixes it. The second names
// the longest stop that no requirement limits, because the verdict says nothing about it:
//
//   Records fail in 2 of 12 failures. 1 change fixes both
//   Reads stop for up to 48 s if a consumer crashes.

import { NOTICED_MS } from '../../analysis/trials/fix.ts'
import type { Measure, Reading } from '../../base/core/measure.ts'
import { formatResultDuration } from '../../base/core/text/duration.ts'
import { capitalize, formatCount, lowerFirst } from '../../base/core/text/grammar.ts'
import { joinRichText, type RichText, strong, type TextPiece } from '../../base/core/text/richText.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { labReviewOf } from './failures.ts'
import { changedResultsOf, hasArrow } from './shownFailures.ts'
import type { Changes, Failure, FailureResult, Review, VariantReview } from './types.ts'
import {
  describeLostVerdicts,
  describeUntested,
  describeVariant,
  failuresAmong,
  holdsInPart,
  unmetPremiseOf,
} from './variantVerdict.ts'
import { canBeNamed, describeAsCondition, describeWhere, findSmallestLimit, requiredIn, verdictOf } from './words.ts'

/** A headline names this many kinds of harm. */
const MAX_HARMS = 3

const fails = (failure: FailureResult): boolean => verdictOf(failure) === 'fails'

/** Returns the first line, with a sentence for each variant. The failures and the changes are bold. */
export function shortHeadlineOf({ variants }: Review): RichText {
  const sentences = variants.map((variant): RichText => {
    const name = variants.length > 1 ? variant.name : undefined
    // Failures also miss a requirement if Kafka rejects the settings, but no run shows that. With an unmet premise, the system lacks
    // something that the simulation takes for granted. `describeVariant` has the words for both.
    const hasFailingRuns =
      variant.rejection === undefined && variant.failures.some(fails) && !unmetPremiseOf(variant.system)
    if (hasFailingRuns) return describeFailingVariant(variant, name)
    if (variant.isTesting.today) return [`Reviewing ${name ?? 'the system'}`]
    return [`${name ?? 'The system'} `, ...describeVariant(variant, 'your')]
  })
  return joinRichText(sentences, '. ')
}

/** Returns a text such as `Records fail in 2 of 12 failures so far. 1 change fixes both`. */
function describeFailingVariant(variant: VariantReview, variantName: string | undefined): RichText {
  const { system, failures, isTesting } = variant
  const failingWithoutFault = failures.filter((result) => fails(result) && result.failure.faults.length === 0)
  const failsWithoutFault = failingWithoutFault.length > 0

  const harms = `${describeHarms(system, failsWithoutFault ? failingWithoutFault : failures)} `
  const start = variantName ? `${variantName}: ${harms}` : capitalize(harms)
  const extent = failsWithoutFault ? [strong('even without a failure')] : describeExtent(variant)
  // While failures are being tested, the extent ends with "so far". The sentence about the fix must not repeat those words.
  const hasSaidSoFar = !failsWithoutFault && isTesting.today
  return [start, ...extent, ...describeFix(variant, hasSaidSoFar)].filter((piece) => piece !== '')
}

/** Returns what goes wrong in these failures: `records are lost or fail`, or `records fail or writes stop for too long`. */
function describeHarms(system: Scenario, failures: readonly FailureResult[]): string {
  const measures = Object.entries(labOf(system).measures)
  const losses = measures.filter(([, measure]) => measure.isLoss)
  const others = measures.filter(([, measure]) => !measure.isLoss)
  const harms: string[] = []
  for (const [id, measure] of [...losses, ...others]) {
    const failingOutcomes = failures
      .map(({ outcomes }) => outcomes[id])
      .filter((outcome) => outcome?.status === 'fails')
    if (failingOutcomes.length === 0) continue
    // A rule about the settings says only that the harm is possible. No run has shown it.
    const isOnlyPossible = failingOutcomes.some((outcome) => outcome?.failsByRule)
    harms.push(isOnlyPossible ? describePossibleHarm(measure) : describeHarm(measure))
  }
  if (harms.length === 0) return 'a requirement is not met'
  if (harms.length <= MAX_HARMS) return joinHarms(harms)
  return joinHarms([...harms.slice(0, MAX_HARMS - 1), 'other requirements are not met'])
}

function describeHarm({ harm, isClause, column }: Measure): string {
  if (isClause) return `${lowerFirst(column)} for too long`
  return harm ?? `the requirement on “${column}” is not met`
}

/** Turns `records are lost` into `records can be lost`, and `records fail` into `records can fail`. */
function describePossibleHarm({ harm, isLoss, column }: Measure): string {
  if (isLoss && harm) return harm.replace(' are ', ' be ').replace(' ', ' can ')
  return `the requirement on “${column}” is at risk`
}

/** Joins clauses with "or", without repeating their subject: `records are lost or fail`. */
function joinHarms(harms: readonly string[]): string {
  const clauses = harms.map((harm, index) => {
    if (index === 0) return harm
    const sharesSubject = harms[index - 1].startsWith('records ') && harm.startsWith('records ')
    return sharesSubject ? ` or ${harm.replace(/^records /, '')}` : `, or ${harm}`
  })
  // A last clause with its own subject is set off on both sides, so that what follows is about all clauses.
  const end = clauses.some((clause) => clause.startsWith(',')) ? ',' : ''
  return clauses.join('') + end
}

/** Returns where the harm occurs: `if a follower stalls`, or `in 2 of 12 failures so far`. */
function describeExtent({ failures: results, isTesting }: VariantReview): RichText {
  const failures = failuresAmong(results)
  const failing = failures.filter(fails)
  const untestedRemark = describeUntested(results)
  const soFar = isTesting.today ? ' so far' : ''
  const isNamed = failures.length === 1 || (canBeNamed(failing) && !isTesting.today)
  if (isNamed) return [strong(describeWhere(failing)), soFar, untestedRemark]
  return ['in ', strong(`${failing.length} of ${failures.length}`), ' failures', soFar, untestedRemark]
}

/** Returns a text such as `. 1 change fixes both`. It is empty until the failures that miss a requirement today have their new verdicts. */
function describeFix(variant: VariantReview, hasSaidSoFar: boolean): RichText {
  const { failures: todayResults, changes, isTesting } = variant
  const changedResults = changedResultsOf(variant)
  if (!changes || !changedResults) return []
  const failuresToFix = changedResults.filter((_, index) => fails(todayResults[index]))
  if (failuresToFix.some((failure) => verdictOf(failure) === 'testing')) return []

  const newlyFailing = changedResults.filter((failure, index) => {
    const verdictToday = verdictOf(todayResults[index])
    return fails(failure) && verdictToday !== 'testing' && verdictToday !== 'fails'
  })
  const isPlural = changes.proposal.length > 1
  const isGood = newlyFailing.length === 0 && failuresToFix.every((failure) => verdictOf(failure) === 'holds')
  const pieces: TextPiece[] = [
    '. ',
    { as: 'strong', isGood, text: nameChanges(changes) },
    ` ${describeGain(failuresToFix, isPlural)}`,
    ...describeLostVerdicts(todayResults, changedResults),
  ]
  if (isTesting.changes && !hasSaidSoFar) pieces.push(' so far')

  if (newlyFailing.length > 0) {
    // A failure has a `warning` if the test of the changes found a timing in which today's settings fail too. The changes do
    // not cause that problem, so the sentence must not blame them.
    const occursTodayToo = changedResults.some((failure, index) => fails(failure) && todayResults[index].warning)
    const where = describeWhere(newlyFailing, 'other failure')
    if (occursTodayToo) pieces.push(`. An extra run also finds a problem ${where}`)
    else pieces.push(`. ${isPlural ? 'They cause' : 'It causes'} a new problem ${where}`)
  }
  const othersInPart = changedResults.filter((failure) => holdsInPart(failure) && !failuresToFix.includes(failure))
  if (othersInPart.length > 0)
    pieces.push(`. The requirements hold only in part ${describeWhere(othersInPart, 'other failure')}`)
  return pieces
}

/** Returns `Your change`, or the number of changes that the review proposes. */
function nameChanges({ isOwn, proposal }: Changes): string {
  if (!isOwn) return formatCount(proposal.length, 'change')
  return proposal.length > 1 ? 'Your changes' : 'Your change'
}

/** Returns what the changes do for the failures that miss a requirement today. `failuresToFix` has those failures with the changes. */
function describeGain(failuresToFix: readonly FailureResult[], isPlural: boolean): string {
  const verdicts = failuresToFix.map(verdictOf)
  if (verdicts.includes('holds')) return `${isPlural ? 'fix' : 'fixes'} ${describeFixedShare(failuresToFix)}`
  if (verdicts.includes('not tested')) return 'could not be tested in full'
  return `${isPlural ? 'do' : 'does'} not fix that`
}

/** Returns what follows "fixes": `that`, `both`, `all 5` or `6 of them, and 1 more only in part`. At least one failure holds. */
function describeFixedShare(failuresToFix: readonly FailureResult[]): string {
  const inPart = failuresToFix.filter(holdsInPart).length
  const inFull = failuresToFix.filter((failure) => verdictOf(failure) === 'holds').length - inPart
  if (failuresToFix.length === 1) return inPart > 0 ? 'that only in part' : 'that'
  if (inFull === 0) return `${inPart} of them only in part`
  if (inPart > 0) return `${inFull} of them, and ${inPart} more only in part`
  if (inFull < failuresToFix.length) return `${inFull} of them`
  return inFull === 2 ? 'both' : `all ${inFull}`
}

/** `id` is that of the measure, and `subject` is `reads` or `writes`. */
export type UnlimitedStop = { readonly id: string; readonly subject: string; readonly text: string }

/** The worst wait of a failure. `when` says whether it is today's or that with the changes, and is empty if it is both. */
type Stop = { readonly id: string; readonly failure: Failure; readonly when: string; readonly reading: Reading }

/** Returns the longest stop that no requirement limits, today or with the changes, unless nobody would notice it. */
export function unlimitedStopOf(review: Review, variant: VariantReview): UnlimitedStop | undefined {
  const stops = collectUnlimitedStops(review, variant).filter(({ reading }) => reading.value >= NOTICED_MS)
  // A stop that outlasts its run (`atLeast`) counts as longer than any that ends.
  const openStops = stops.filter(({ reading }) => reading.atLeast)
  const candidates = openStops.length > 0 ? openStops : stops
  const [longest] = candidates.sort((a, b) => b.reading.value - a.reading.value)
  if (!longest) return undefined

  const { id, failure, when, reading } = longest
  const { column } = labOf(review.system).measures[id]
  const [subject] = lowerFirst(column).split(' ')
  return { id, subject, text: `${column} ${describeLength(reading)}${when} ${describeAsCondition(failure)}.` }
}

/**
 * Returns the worst waits that no requirement limits. A wait that the changes alter has two entries: today's and the new
 * one.
 */
function collectUnlimitedStops(review: Review, variant: VariantReview): Stop[] {
  const stops: Stop[] = []
  function add(id: string, failure: Failure, when: string, result: FailureResult | undefined): void {
    const reading = result?.outcomes[id]?.reading
    if (reading) stops.push({ id, failure, when, reading })
  }
  for (const [index, today] of variant.failures.entries()) {
    const { failure } = today
    // `measures` limits a failure to a few measures, such as lost records. Writes are expected to stop in such a failure.
    if (failure.measures) continue
    const proposed = changedResultsOf(variant)?.[index]
    for (const id of labReviewOf(review.system).waits) {
      if (findSmallestLimit(requiredIn(review, failure), id) !== Infinity) continue
      // `hasArrow` is true if the changes clearly alter the value. If Kafka rejects today's settings, only the changes have
      // one.
      const differsWithChanges = variant.rejection !== undefined || hasArrow(review, id, today, proposed)
      add(id, failure, differsWithChanges ? ' today' : '', today)
      if (differsWithChanges) add(id, failure, ' with the changes', proposed)
    }
  }
  return stops
}

function describeLength({ isEndless, atLeast, value }: Reading): string {
  if (isEndless) return 'forever'
  return `for ${atLeast ? 'over' : 'up to'} ${formatResultDuration(value)}`
}
