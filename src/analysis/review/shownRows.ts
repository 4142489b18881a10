// What the page and the documents both derive from rows.

import type { Measure, Reading } from '../../base/core/measure.ts'
import { capitalize } from '../../base/core/text/grammar.ts'
import { labOf } from '../../base/scenario/labs.ts'
import { median } from '../causes/gain.ts'
import type { WaitBar } from '../export/document/blocks.ts'
import { compareReadings, thresholds } from '../results/compare.ts'
import { formatCounted } from '../results/measures.ts'
import { NOTICED_MS } from '../trials/fix.ts'
import { labReviewOf } from './rows.ts'
import type { FailureResult, Review, VariantReview } from './types.ts'
import { cellOf, isGrowing, verdictOf } from './words.ts'

/** The rows with the changes. Undefined if there is no change. */
export const changedRowsOf = ({ changes }: VariantReview): readonly FailureResult[] | undefined =>
  changes?.advice.length ? changes.rows : undefined

/** The failing rows first. Among the others, the one without a failure is the last. */
export function listedRowsOf({ rows }: VariantReview): FailureResult[] {
  const rankOf = (row: FailureResult): number =>
    verdictOf(row) === 'fails' ? 0 : row.failure.faults.length > 0 ? 1 : 2
  return rows.toSorted((a, b) => rankOf(a) - rankOf(b))
}

/** The id of the measure that a row is first shown with: the most serious harm or the longest wait that fails, if any. */
export function mainMeasureOf({ system }: Pick<Review, 'system'>, { outcomes }: FailureResult): string {
  const { measures } = labOf(system)
  const valueAt = (id: string): number => outcomes[id]?.reading.value ?? 0
  const waits = labReviewOf(system).waits.toSorted((a, b) => valueAt(b) - valueAt(a))
  const ids = Object.keys(measures)
  const harms = ids.filter((id) => measures[id].harm && measures[id].place)
  const failing = [...harms, ...waits, ...ids].filter((id) => outcomes[id]?.status === 'fails')
  // No run shows a failure by a rule.
  return failing.find((id) => !outcomes[id]?.failsByRule) ?? failing.at(0) ?? waits[0]
}

/** A requirement that a row misses. `id` is that of its measure. */
export type Harm = { readonly id: string; readonly text: string }

/** What a row misses, in a few words each: `25,000 records fail`, `Reads stop for 60 s`. */
export function harmsOf(review: Review, row: FailureResult): Harm[] {
  return Object.entries(labOf(review.system).measures).flatMap(
    ([id, { harm, harmOfOne, isLoss, isClause, column }]) => {
      const outcome = row.outcomes[id]
      if (outcome?.status !== 'fails') return []
      const { reading } = outcome
      const { text } = cellOf(review, row, id)
      if (isLoss && harm && reading.value === 0) return { id, text: `Risk that ${harm}` }
      if (harm && isGrowing(row.outcomes, id)) return { id, text: capitalize(`${harm} until the run ends`) }
      const counted = reading.value === 1 ? harmOfOne : harm
      if (isLoss && counted) return { id, text: capitalize(`${formatCounted(reading)} ${counted}`) }
      if (isClause) return { id, text: reading.isEndless ? `${column} without end` : `${column} for ${text}` }
      return { id, text: `${capitalize(column)}: ${text}` }
    },
  )
}

/** A wait in ms that is drawn in full even if most rows have none. A failover or a stall fits into it. */
const UNCUT_WAIT = 90_000
/** The bars have at least this scale in ms, so that a wait of a few milliseconds looks short. */
const MIN_SCALE = 10_000

/** The wait in ms that fills a bar. One that is far longer than the others is cut, or it would hide them. */
export function scaleOfWaits({ system, variants }: Review): number {
  const waits = variants
    .flatMap(({ rows }) => rows)
    .flatMap(({ outcomes }) => labReviewOf(system).waits.flatMap((id) => outcomes[id]?.reading ?? []))
    .flatMap(({ value, atLeast }) => (atLeast ? [] : value))
  const most = Math.max(UNCUT_WAIT, waits.length > 0 ? 4 * median(waits) : 0)
  return Math.max(MIN_SCALE, ...waits.filter((wait) => wait <= most))
}

export function waitBarOf({ value, atLeast }: Pick<Reading, 'value' | 'atLeast'>, scale: number): WaitBar {
  const isCut = Boolean(atLeast) || value > scale
  return { share: isCut ? 1 : value / scale, isCut }
}

/** Compares the worst values of the same cases. A count of records varies more with the timing than a wait does. */
export const compareWorst = (measure: Measure, was: Reading, is: Reading): ReturnType<typeof compareReadings> =>
  compareReadings(measure, was, is, measure.unit === 'ms' ? thresholds.worstCase : thresholds.sameCase)

/** Whether a measure differs between 2 rows of one failure by more than a change shifts the timing anyway. */
export function differsIn(
  { system }: Review,
  id: string,
  was: FailureResult | undefined,
  is: FailureResult | undefined,
): boolean {
  const [before, after] = [was, is].map((row) => row?.outcomes[id]?.reading)
  return !!before && !!after && compareWorst(labOf(system).measures[id], before, after) !== 'same'
}

/** Whether the list has an arrow from today's value to the proposed one. Both must be of the same cases. */
export function hasArrow(
  review: Review,
  id: string,
  today: FailureResult,
  proposed: FailureResult | undefined,
): boolean {
  if (!today.sharedRuns || !proposed?.sharedRuns) return false
  const [was, is] = [today, proposed].map((row) => cellOf(review, row, id))
  const crossesLimit = (was.tone === 'failed') !== (is.tone === 'failed')
  return crossesLimit || differsIn(review, id, today, proposed)
}

/**
 * For the rows of one failure in each variant: the values that fail, that are long waits, or in which the variants
 * clearly differ. One that is clearly worse than in the first variant says so.
 */
export function comparedValuesOf(review: Review, rows: readonly (FailureResult | undefined)[]): string[] {
  const { measures } = labOf(review.system)
  const isWorse = (id: string, a: FailureResult | undefined, b: FailureResult | undefined): boolean => {
    const [was, is] = [a, b].map((row) => row?.outcomes[id]?.reading)
    return (
      was !== undefined && is !== undefined && compareReadings(measures[id], was, is, thresholds.otherCase) === 'worse'
    )
  }
  const matters = (id: string, row: FailureResult | undefined): boolean =>
    (row !== undefined && cellOf(review, row, id).tone !== 'plain') ||
    (measures[id].unit === 'ms' && (row?.outcomes[id]?.reading.value ?? 0) >= NOTICED_MS) ||
    rows.some((other) => isWorse(id, other, row))
  const shown = review.columns.filter((id) => rows.some((row) => matters(id, row)))
  function valueIn(row: FailureResult, id: string): string {
    const { text, note } = cellOf(review, row, id)
    const remarks = [isWorse(id, rows[0], row) && 'worse', note].filter(Boolean).join(', ')
    return `${measures[id].column}: ${text}${remarks && ` (${remarks})`}`
  }
  return rows.map((row) => shown.flatMap((id) => (row?.outcomes[id] ? valueIn(row, id) : [])).join(', '))
}
