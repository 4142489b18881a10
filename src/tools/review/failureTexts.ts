// Writes the words around the picture of a review's failure, such as "A follower stalls". The picture has up to two bands,
// which are the same run with today's settings and with the proposed ones. It gets three kinds of text:
//
//   the head of each band    Today, fails in 2 of 62 runs. Reads stop: 48 s
//   which run is drawn       The failure starts at the moment that is worst for the proposed settings.
//   the notes below it       the cause, why the failure was not tested, and caveats.

import type { HeadContent, HeadFigure } from '../../analysis/results/headline/heads.ts'
import { formatMeasureAmount, isBad } from '../../analysis/results/measures.ts'
import { holds } from '../../analysis/trials/requirement.ts'
import { capitalize, formatCount, formatList } from '../../base/core/text/grammar.ts'
import { formatNumber } from '../../base/core/text/number.ts'
import { labOf } from '../../base/scenario/labs.ts'
import { onTarget } from './failureCases.ts'
import type { DrawnCase, PlannedBand, RanBand } from './failurePicture.ts'
import { changedResultsOf } from './shownFailures.ts'
import type { Failure, FailureResult, Review, VariantReview } from './types.ts'
import { describeUncounted } from './uncounted.ts'
import { requiredIn, shownVerdictOf, verdictOf } from './words.ts'

export type FailureNote = {
  /** The band that it is about. It is undefined if all bands have it. */
  readonly band: PlannedBand['name'] | undefined
  /** A problem says why the failure misses a requirement, is not tested, or holds only in part. */
  readonly kind: 'problem' | 'caveat'
  readonly text: string
}

/**
 * Returns the head of a band: the failure's verdict, and the figures of the band's run, those that fail first. A measure that
 * has a lane gets no figure, because the lane shows it.
 */
export function bandHeadOf(
  review: Review,
  failure: FailureResult,
  band: RanBand,
  measuresWithLane: readonly string[],
): HeadContent {
  const allFigures = review.columns
    .filter((id) => !measuresWithLane.includes(id))
    .map((id) => buildFigure(review, failure, band, id))
    .filter((figure) => figure !== undefined)
  const failingFigures = allFigures.filter(({ isFailure }) => isFailure)
  const otherFigures = allFigures.filter(({ isFailure }) => !isFailure)
  // A lane of failed or lost records says by itself that there are none.
  const hasLossLane = measuresWithLane.some((id) => labOf(review.system).measures[id].isLoss)
  return {
    name: band.name,
    // The verdict stands where the head of a variant has its release.
    release: describeVerdict(failure),
    figures: [...failingFigures, ...otherFigures],
    remark: hasLossLane ? '' : describeAbsentHarms(review, failure),
  }
}

/** Returns a value of the band's run, such as `Reads stop: 48 s`. Returns undefined if it is not worth a mention. */
function buildFigure(
  review: Review,
  result: FailureResult,
  { run }: RanBand,
  measureId: string,
): HeadFigure | undefined {
  // A band's run has only one variant.
  const reading = run.readings[0][measureId]
  if (!reading) return undefined
  const { column, unit } = labOf(review.system).measures[measureId]
  const requirements = requiredIn(review, result.failure).filter(({ id }) => id === measureId)
  const isFailure = requirements.some((requirement) => !holds(requirement, reading))
  const isNotable = unit === 'count' ? reading.value > 0 : isBad(reading)
  if (!isFailure && !isNotable) return undefined
  // Some failures test only a few measures. What they miss in the others does not count for their verdict.
  const remark = result.uncounted?.measures.includes(measureId) ? ' (not counted)' : ''
  return {
    id: measureId,
    words: [`${capitalize(column)}: `, formatMeasureAmount(run, measureId, 0), remark],
    isFailure,
  }
}

/** Returns `holds` or `fails in 2 of 62 runs`. The band is the worst run, so without the numbers each run would seem to fail. */
function describeVerdict(failure: FailureResult): string {
  const { failsByRule, failedRuns, runs } = failure
  if (verdictOf(failure) !== 'fails') return shownVerdictOf(failure)
  // A rule about the settings fails the failure, although no run misses a requirement.
  if (failsByRule) return 'fails: the settings are a risk'
  return failedRuns < runs ? `fails in ${formatNumber(failedRuns)} of ${formatCount(runs, 'run')}` : 'fails'
}

/** Returns a text such as `No records fail and no records are lost`. Only the full test of a failure that holds can say so. */
function describeAbsentHarms({ system, columns }: Review, failure: FailureResult): string {
  if (verdictOf(failure) !== 'holds') return ''
  const clauses: string[] = []
  for (const id of columns) {
    const outcome = failure.outcomes[id]
    if (outcome?.status !== 'holds' || outcome.reading.value !== 0) continue
    // `absence` is the clause for a value of 0, such as `no records fail`.
    const { absence } = labOf(system).measures[id]
    if (absence) clauses.push(absence)
  }
  return capitalize(formatList(clauses))
}

/** Returns a sentence that says which of the failure's runs the bands show. */
export function describeDrawnCase({ worstOf, rankedBy }: DrawnCase, bandCount: number): string {
  if (bandCount === 1) {
    const runs = worstOf?.failure.runs ?? 1
    return runs > 1 ? `This is the worst of ${formatCount(runs, 'run')} for “${rankedBy}”.` : 'This is one run.'
  }
  if (!worstOf) return 'Both runs start the failure at the same moment.'
  const [own, other] = worstOf.name === 'Today' ? ['today', 'with the proposal'] : ['with the proposal', 'today']
  return `This is the worst run for “${rankedBy}” ${own}, and the same run ${other}. Other values of its row can come from other runs.`
}

/** Returns the notes about what the bands do not show, problems first. */
export function failureNotesOf(variant: VariantReview, failure: Failure): FailureNote[] {
  const index = variant.failures.findIndex((result) => result.failure.id === failure.id)
  const today = variant.failures[index]
  const proposed = changedResultsOf(variant)?.[index]
  const commonCaveats = commonCaveatsOf(variant)

  const notes: FailureNote[] = []
  // The length of a failure can follow from a setting, so the proposal can change it. `detail` describes the failure in a
  // few words. The picture has only one lane of faults, which is today's, so a difference needs a note.
  if (proposed && onTarget(proposed.failure, 0).detail !== onTarget(today.failure, 0).detail) {
    const text = `The picture shows today’s failure. With the proposed settings, the review tests a different one (${proposed.failure.detail}).`
    notes.push({ kind: 'problem', band: 'Proposed', text })
  }
  notes.push(...mergeNotes('problem', today, proposed, listProblems))
  notes.push(...mergeNotes('caveat', today, proposed, (result) => listCaveats(result, commonCaveats)))
  return notes
}

/** Returns each text of the two failures once. A text that only one of them has names its band. */
function mergeNotes(
  kind: FailureNote['kind'],
  today: FailureResult | undefined,
  proposed: FailureResult | undefined,
  listTexts: (failure: FailureResult) => string[],
): FailureNote[] {
  const todayTexts = today ? listTexts(today) : []
  const proposedTexts = proposed ? listTexts(proposed) : todayTexts
  return [...new Set([...todayTexts, ...proposedTexts])].map((text): FailureNote => {
    if (!proposedTexts.includes(text)) return { kind, text, band: 'Today' }
    if (!todayTexts.includes(text)) return { kind, text, band: 'Proposed' }
    return { kind, text, band: undefined }
  })
}

/** Returns the cause, a rule, or why the failure is not tested. Its `amounts` only repeat values that the bands show. */
function listProblems({ problems, amounts = [], uncounted }: FailureResult): string[] {
  const texts = problems.filter((text) => !amounts.includes(text))
  if (uncounted) texts.push(describeUncounted(uncounted))
  return texts
}

/** The caveats that all failures have in common are left out, because they stand beside the list of failures. */
function listCaveats({ nearMiss, caveats }: FailureResult, commonCaveats: readonly string[]): string[] {
  const texts = caveats.filter((text) => !commonCaveats.includes(text))
  return nearMiss ? [nearMiss.text, ...texts] : texts
}

/** Returns the caveats that all failures have. A failure whose caveats are not known yet does not count. */
export function commonCaveatsOf({ failures }: VariantReview): string[] {
  const knownResults = failures.filter((failure) => failure.hasCaveats)
  return failures[0].caveats.filter((text) => knownResults.every((failure) => failure.caveats.includes(text)))
}
