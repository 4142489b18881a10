// Describes the result of a run: how many acknowledged records are lost and at which step, what the producer knows
// about the other records, and whether writes are blocked.

import type { VariantResult } from '../../../analysis/results/result.ts'
import { stepName } from '../../../analysis/results/text/names.ts'
import type { Trace } from '../../../base/core/trace/trace.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { describeRealDifferences } from '../realBrokers/differences.ts'
import {
  describeAckedRecords,
  describeAcknowledgments,
  describeFailures,
  describePendingRecords,
  describeSkippedSteps,
  paragraphOf,
} from './outcomeSentences.ts'
import {
  ackedRecords,
  lostRecords,
  partitionOutcomes,
  type RecordOutcome,
  stepAt,
  successWord,
} from './recordOutcomes.ts'

/**
 * The result of a run. The headline is the number of acknowledged records that are lost at the end. If none is lost and
 * writes are blocked, it says `blocked` instead.
 */
export function partitionResult(scenario: Scenario, variant: number, trace: Trace): VariantResult {
  const acked = ackedRecords(trace)
  const lost = lostRecords(trace)
  const { blocked } = partitionOutcomes(trace)
  const failures = describeFailures(trace)
  return {
    headline: lost.length,
    unit: `of ${acked.length} ${successWord(trace)}`,
    of: 'lost',
    event: lost[0]?.lost ?? acked.at(-1)?.acked ?? blocked ?? -1,
    ...(lost.length === 0 && headlineOverride(trace, acked, blocked)),
    facts: [
      paragraphOf([...describeAcknowledgments(trace), ...describeAckedRecords(trace)]),
      paragraphOf([
        ...failures,
        ...describePendingRecords(trace),
        ...describeSkippedSteps(trace),
        ...describeRealDifferences(scenario, variant),
      ]),
    ],
  }
}

/** Replaces the headline number if writes are blocked or nothing was acknowledged. */
function headlineOverride(
  trace: Trace,
  acked: readonly RecordOutcome[],
  blocked: number | undefined,
): Pick<VariantResult, 'word' | 'of' | 'event'> | undefined {
  if (blocked !== undefined) return { word: 'blocked', of: `from ${stepName(stepAt(trace, blocked))}`, event: blocked }
  return acked.length === 0 ? { word: '0', of: 'acknowledged', event: -1 } : undefined
}
