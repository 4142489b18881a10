// The main figure of a variant.

import { formatCount } from '../../../core/text/grammar.ts'
import type { VariantResult } from '../../../results/result.ts'
import type { FailoverRun } from './failoverRun.ts'
import { readingsOf } from './readings.ts'

export function resultOf(run: FailoverRun): VariantResult {
  const { value, row = -1, atLeast } = readingsOf(run).outage ?? {}
  const acknowledged = run.records.filter(({ isAcknowledged }) => isAcknowledged).length
  return {
    headline: value,
    of: `without an acknowledgment${atLeast ? ' when the run ends' : ''}`,
    row,
    facts: [[`Acknowledged: ${acknowledged} of ${formatCount(run.records.length, 'record')}.`]],
  }
}
