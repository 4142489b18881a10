// The main figure of a variant.

import type { VariantResult } from '../../../analysis/results/result.ts'
import { formatCount } from '../../../base/core/text/grammar.ts'
import { formatNumber } from '../../../base/core/text/number.ts'
import { roundedCount } from '../trace/queries.ts'
import type { FailoverRun } from './failoverRun.ts'
import { readingsOf } from './readings.ts'
import { totalCountOf } from './records.ts'

export function resultOf(run: FailoverRun): VariantResult {
  const { value, event = -1, atLeast } = readingsOf(run).outage ?? {}
  const sum = (records: FailoverRun['records']): number => roundedCount(run.trace, totalCountOf(records))
  const acknowledged = sum(run.records.filter(({ isAcknowledged }) => isAcknowledged))
  const all = sum(run.records)
  // The counts of a reduced run are rounded, which can hide a few records.
  const isNearlyAll = acknowledged === all && run.records.some(({ isAcknowledged }) => !isAcknowledged)
  const share = isNearlyAll ? 'nearly all of' : `${formatNumber(acknowledged)} of`
  return {
    headline: value,
    of: `without an acknowledgment${atLeast ? ' when the run ends' : ''}`,
    event,
    facts: [[`Acknowledged when the run ends: ${share} ${formatCount(all, 'record')}.`]],
  }
}
