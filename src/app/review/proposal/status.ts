// How far the proposal on screen is tested.

import type { VariantReview } from '../../../analysis/review/types.ts'
import { statusOfRows, verdictOf } from '../../../analysis/review/words.ts'
import { formatCount } from '../../../base/core/text/grammar.ts'

export function describeTest({ changes, isTesting }: VariantReview): string {
  const { rows = [], isOwn, rejection } = changes ?? {}
  const whose = isOwn ? 'yours, ' : ''
  const open = rows.filter((row) => verdictOf(row) === 'testing').length
  if (rejection) return `${whose}not tested`
  if (isTesting.changes)
    return `${whose}${open > 0 ? `${formatCount(open, 'row')} still to test` : 'still being tested'}`
  return (
    whose + (rows.some(({ status }) => status === 'not tested') ? 'not tested in some rows' : 'tested in each failure')
  )
}

export function whyNoChanges({ changes, rejection, rows }: VariantReview): string {
  if (rejection) return 'Correct the configuration first.'
  if (!changes) return statusOfRows(rows) === 'fails' ? 'Looking for changes…' : 'No row has failed so far.'
  return {
    holds: rows.some(({ uncounted }) => uncounted)
      ? 'No row fails. We propose no change for what a row does not count.'
      : 'These requirements need no change.',
    'not tested': 'No row fails, but not all were tested.',
    fails: 'No change of a setting was found.',
  }[statusOfRows(rows)]
}
