// The main figure of a variant.

import type { VariantResult } from '../../../analysis/results/result.ts'
import { formatCount } from '../../../base/core/text/grammar.ts'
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
