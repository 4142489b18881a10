// What the cell of a log holds: its records as chips, and a label.

import type { LogCell, StepsModel } from '../../analysis/results/steps/stepTable.ts'
import { sum } from '../../base/core/sum.ts'
import { textWidth } from '../svg/text.ts'
import { BOLD, type StepSpacing } from './sizes.ts'

export type RecordChip = {
  readonly text: string
  /** In pixels, without the space after it. */
  readonly width: number
  readonly isRemoved: boolean
  /** The high watermark comes after this chip. */
  readonly endsCommitted: boolean
}

/** Fewer consecutive records are as narrow as their range. */
const MIN_RANGE = 3

/** The records below the high watermark, those above it, and the removed ones. */
export function chipsOf(
  { records, highWatermark, removed }: LogCell,
  nameRecords: StepsModel['nameRecords'],
  { chipPadding }: StepSpacing,
): RecordChip[] {
  const parts = [records.slice(0, highWatermark), records.slice(highWatermark), removed?.records ?? []]
  return parts.flatMap((ids, part) =>
    rangesIn(ids).map((range, n, all) => {
      const text = nameRecords(range)
      const width = Math.ceil(textWidth(text, BOLD)) + 2 * chipPadding
      return { text, width, isRemoved: part === 2, endsCommitted: part === 0 && n === all.length - 1 }
    }),
  )
}

function rangesIn(ids: readonly number[]): number[][] {
  const ranges: number[][] = []
  for (const [n, id] of ids.entries()) {
    if (id === ids[n - 1] + 1) ranges[ranges.length - 1].push(id)
    else ranges.push([id])
  }
  return ranges.flatMap((range) => (range.length < MIN_RANGE ? range.map((id) => [id]) : [range]))
}

export const chipsWidth = (chips: readonly RecordChip[], { chipGap }: StepSpacing): number =>
  Math.max(sum(chips.map(({ width }) => width + chipGap)) - chipGap, 0)

/** The forms of a cell's label, the longest first. A role is named where it changes, and at `firstStep`. */
export function labelsOf(cells: readonly LogCell[], step: number, firstStep: number): string[] {
  const { role, removed } = cells[step]
  const isNew = step === firstStep || role !== cells[step - 1].role
  if (!removed) return isNew ? [role] : []
  const forms = [`${removed.verb} ${removed.records.length > 1 ? 'them' : 'it'}`, removed.verb]
  return isNew ? [...forms.map((form) => `${role}, ${form}`), role] : forms
}
