// The points of a sweep as rows: the data of the charts.

import { median } from '../causes/gain.ts'
import type { Requirement } from '../results/requirementTypes.ts'
import { formatAmount } from '../trials/requirement.ts'
import { statusOfTally, type Tally } from '../trials/tally.ts'
import { ownPositionOf } from './axis.ts'
import type { PointFinding, PointVerdict } from './points.ts'
import type { SweepQuestion } from './question.ts'
import type { VariantSweep } from './sweep.ts'

export type SweepRow = PointFinding & {
  /** One per axis. Undefined for a variant's own value that is not on the axis. */
  readonly positions: readonly (number | undefined)[]
}

/** The values along the first axis. */
export function lineRowsOf({ axes }: SweepQuestion, { values, scenario }: VariantSweep): SweepRow[] {
  const others = axes.slice(1).map((axis) => ownPositionOf(axis, scenario))
  return values.map((value) => ({ ...value, positions: [value.at, ...others] }))
}

export const mapRowsOf = ({ map }: VariantSweep): SweepRow[] =>
  map?.cells.flatMap((cells, row) =>
    cells.flatMap((cell, column) => (cell ? { ...cell, positions: [map.columns[column], map.rows[row]] } : [])),
  ) ?? []

export const verdictTexts: { readonly [verdict in PointVerdict]: string } = {
  holds: 'always holds',
  sometimes: 'sometimes fails',
  fails: 'always fails',
  rejected: 'rejected',
  'not tested': 'not tested',
}

/** The median is that of the sample, because a search prefers bad runs. Undefined if no run has a value. */
export function spreadOfTally({
  least,
  most,
  sample,
}: Tally): { min: number; median: number; max: number } | undefined {
  return least <= most ? { min: least, median: sample.length > 0 ? median(sample) : least, max: most } : undefined
}

/** `0 to 1`, `at least 25 s`. */
export function formatTally({ measure }: Requirement, { least, most, worst }: Tally): string {
  if (least > most) return 'no value'
  const last = `${worst.reading?.atLeast && worst.reading.value === most ? 'at least ' : ''}${formatAmount(measure, most)}`
  return least === most ? last : `${formatAmount(measure, least)} to ${last}`
}

/** `0 to 1 (2 of 629 fail)`. */
export function formatCell(requirement: Requirement, tally: Tally): string {
  const status = statusOfTally(tally)
  if (status === 'not tested') return status
  return `${formatTally(requirement, tally)}${status === 'fails' ? ` (${tally.failed - tally.untested} of ${tally.runs} fail)` : ''}`
}
