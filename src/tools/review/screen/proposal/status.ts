// How far the proposal on screen is tested.

import { formatCount } from '../../../../base/core/text/grammar.ts'
import type { VariantReview } from '../../types.ts'
import { statusOfFailures, verdictOf } from '../../words.ts'

export function describeTest({ changes, isTesting }: VariantReview): string {
  const { failures = [], isOwn, rejection } = changes ?? {}
  const whose = isOwn ? 'your values, ' : ''
  const open = failures.filter((failure) => verdictOf(failure) === 'testing').length
  if (rejection) return `${whose}not tested`
  if (isTesting.changes) return `${whose}${open > 0 ? `${formatCount(open, 'test')} remaining` : 'still being tested'}`
  if (failures.some(({ status }) => status === 'not tested')) return `${whose}only partly tested`
  return isOwn ? 'Your values ran in each failure.' : 'These values ran in each failure.'
}

export function whyNoChanges({ changes, rejection, failures }: VariantReview): string {
  if (rejection) return 'Correct the configuration first.'
  if (!changes)
    return statusOfFailures(failures) === 'fails'
      ? 'Looking for changes…'
      : 'The review has not found a problem so far.'
  return {
    holds: failures.some(({ uncounted }) => uncounted)
      ? 'The requirements hold wherever they count. The review does not propose changes for results that are marked “not counted”.'
      : 'The system meets these requirements without any change.',
    'not tested': 'No run has missed a requirement, but the review cannot confirm that they all hold.',
    fails: 'The review did not find a change of the settings that helps.',
  }[statusOfFailures(failures)]
}
