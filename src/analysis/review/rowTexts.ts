// The words around a row's picture: the head of each band, which runs are drawn, and the notes below it.

import { capitalize, formatCount, formatList } from '../../base/core/text/grammar.ts'
import { formatNumber } from '../../base/core/text/number.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { HeadContent, HeadFigure } from '../results/headline/heads.ts'
import { amountOf, isBad } from '../results/measures.ts'
import { holds } from '../trials/requirement.ts'
import type { DrawnCase, PicturedRun, RanBand } from './rowPicture.ts'
import { changedRowsOf } from './shownRows.ts'
import type { Failure, FailureResult, Review, VariantReview } from './types.ts'
import { describeUncounted } from './uncounted.ts'
import { requiredIn, verdictOf } from './words.ts'

/** A value of a run. Undefined if it is not worth a mention. */
function figureOf(review: Review, row: FailureResult, { run }: RanBand, id: string): HeadFigure | undefined {
  const reading = run.readings[0][id]
  const { column, unit } = labOf(review.system).measures[id]
  if (!reading) return undefined
  const isFailure = requiredIn(review, row.failure).some((each) => each.id === id && !holds(each, reading))
  if (!isFailure && !(unit === 'count' ? reading.value > 0 : isBad(reading))) return undefined
  const note = row.uncounted?.measures.includes(id) ? ' (not counted)' : ''
  return { id, words: [`${capitalize(column)}: `, amountOf(run, id, 0), note], isFailure }
}

/** `No records fail and no records are lost`. Only the full test of a row that holds can say so. */
function absenceIn({ system, columns }: Review, row: FailureResult): string {
  const { measures } = labOf(system)
  const absent = columns.flatMap((id) => {
    const outcome = row.outcomes[id]
    return (outcome?.status === 'holds' && outcome.reading.value === 0 && measures[id].absence) || []
  })
  return verdictOf(row) === 'holds' ? capitalize(formatList(absent)) : ''
}

/** `fails in 2 of 62 runs`. The band is the worst run, so without that, each run would seem to fail. */
function describeVerdict(row: FailureResult): string {
  const { failsByRule, failedRuns, runs } = row
  if (verdictOf(row) !== 'fails') return verdictOf(row)
  if (failsByRule) return 'fails by a rule'
  return failedRuns < runs ? `fails in ${formatNumber(failedRuns)} of ${formatCount(runs, 'run')}` : 'fails'
}

/** The row's verdict, and the figures of the band's run, those that fail first. It leaves out the measures that have a lane. */
export function bandHeadOf(review: Review, row: FailureResult, band: RanBand, inLanes: readonly string[]): HeadContent {
  const figures = review.columns
    .flatMap((id) => (!inLanes.includes(id) && figureOf(review, row, band, id)) || [])
    .sort((a, b) => Number(b.isFailure) - Number(a.isFailure))
  // A lane of failed or lost records says by itself that there are none.
  const hasLossLane = inLanes.some((id) => labOf(review.system).measures[id].isLoss)
  return { name: band.name, release: describeVerdict(row), figures, remark: hasLossLane ? '' : absenceIn(review, row) }
}

/** Returns a sentence that says which of the row's runs the bands show. */
export function describeDrawnCase({ worstOf }: DrawnCase, bands: number): string {
  if (bands === 1) {
    const runs = worstOf?.row.runs ?? 1
    return runs > 1 ? `This is the worst of ${formatCount(runs, 'run')}.` : 'This is one run.'
  }
  if (!worstOf) return 'Both runs use the same timing.'
  return worstOf.name === 'Today'
    ? 'Both runs use the timing that is worst for today’s settings.'
    : 'Both runs use the timing that is worst for the proposal.'
}

/** The caveats that all rows have, of those rows whose caveats are known. */
export const commonCaveatsOf = ({ rows }: VariantReview): string[] =>
  rows[0].caveats.filter((text) => rows.every(({ caveats, hasCaveats }) => !hasCaveats || caveats.includes(text)))

export type RowNote = {
  /** Undefined if all bands have it. */
  readonly band: PicturedRun['name'] | undefined
  /** A problem says why the row fails, is not tested, or holds only in part. */
  readonly kind: 'problem' | 'caveat'
  readonly text: string
}

/**
 * What the bands do not show, problems first: the cause, a rule, or why the row is not tested. The
 * caveats of all rows of a variant stand beside the list.
 */
export function rowNotesOf(variant: VariantReview, { id }: Failure): RowNote[] {
  const index = variant.rows.findIndex(({ failure }) => failure.id === id)
  const [today, proposed] = [variant.rows[index], changedRowsOf(variant)?.[index]]
  const common = commonCaveatsOf(variant)
  const textsOf = {
    problem: ({ problems, amounts = [], uncounted }: FailureResult) => [
      ...problems.filter((text) => !amounts.includes(text)),
      ...(uncounted ? [describeUncounted(uncounted)] : []),
    ],
    caveat: ({ nearMiss, caveats }: FailureResult) => [
      ...(nearMiss ? [nearMiss.text] : []),
      ...caveats.filter((text) => !common.includes(text)),
    ],
  }
  const notes = (['problem', 'caveat'] as const).flatMap((kind) => {
    const [before, after] = [today, proposed].map((row) => (row ? textsOf[kind](row) : []))
    return [...new Set([...before, ...after])].map((text): RowNote => {
      const isShared = !proposed || (before.includes(text) && after.includes(text))
      return { kind, text, band: isShared ? undefined : before.includes(text) ? 'Today' : 'Proposed' }
    })
  })
  // The length of a failure can follow from a setting, and the lane of the faults is today's.
  if (!proposed || proposed.failure.detail === today.failure.detail) return notes
  const text = `The failure differs from the one that is drawn (${proposed.failure.detail}).`
  return [{ kind: 'problem', band: 'Proposed', text }, ...notes]
}
