// The main figure of a variant, and the counts that no measure has.

import type { VariantResult } from '../../../analysis/results/result.ts'
import { formatResultDuration } from '../../../base/core/text/duration.ts'
import { formatCount, formatTimes } from '../../../base/core/text/grammar.ts'
import { formatNumber } from '../../../base/core/text/number.ts'
import { linkedNumber } from '../../../base/core/text/richText.ts'
import { fieldOf } from '../../../base/core/trace/trace.ts'
import { skippedReadingOf } from '../../shared/group/skippedRecords.ts'
import { unreadTimeOf } from './amounts.ts'
import type { VariantRun } from './variantRun.ts'
import { findEventDecidingGap } from './waits.ts'

export function fullResult(run: VariantRun): VariantResult {
  const { trace, longestGap: gap, failedCommits, skips } = run
  const skipped = formatResultDuration(skips.reduce((sum, event) => sum + fieldOf(trace, event, 'length'), 0))
  return {
    headline: unreadTimeOf(run),
    of: gap?.endEvent === -1 ? 'unread when the run ends' : 'unread',
    event: gap ? findEventDecidingGap(trace, gap) : -1,
    facts: [
      [describeProgress(run)],
      failedCommits.length > 0
        ? ['A commit fails ', linkedNumber(formatTimes(failedCommits.length), failedCommits[0])]
        : [],
      skips.length > 0 ? ['The simulation skips ', linkedNumber(skipped, skips[0]), ' in which nothing changes'] : [],
    ],
  }
}

const describeProgress = ({ received, lag, trace }: VariantRun): string =>
  `The group processes ${formatNumber(Math.max(0, received - lag - skippedReadingOf(trace).value))} of ${formatCount(received, 'record')}`
