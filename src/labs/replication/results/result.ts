// Describes the result of a run: how many acknowledged records are lost and at which step, what the producer knows
// about the other records, and whether writes are blocked.

import { type RichTextPart, strong } from '../../../core/text/richText.ts'
import type { Trace } from '../../../core/trace/trace.ts'
import { variantName } from '../../../results/names.ts'
import type { ResultDifference, VariantResult } from '../../../results/result.ts'
import type { Scenario } from '../../../scenario/scenario.ts'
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
  stepName,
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
    row: lost[0]?.lost ?? acked.at(-1)?.acked ?? blocked ?? -1,
    ...(lost.length === 0 && headlineOverride(trace, acked, blocked)),
    sentence: paragraphOf([...describeAcknowledgments(trace), ...describeAckedRecords(trace)]),
    caller: paragraphOf([
      ...failures,
      ...describePendingRecords(trace),
      ...describeSkippedSteps(trace),
      ...describeRealDifferences(scenario, variant),
    ]),
    tone: lost.length > 0 ? 'bad' : acked.length > 0 ? 'good' : undefined,
    ...(failures.length > 0 && { callerTone: 'bad' as const }),
  }
}

/** Replaces the headline number if writes are blocked or nothing was acknowledged. */
function headlineOverride(
  trace: Trace,
  acked: readonly RecordOutcome[],
  blocked: number | undefined,
): Pick<VariantResult, 'word' | 'of' | 'row'> | undefined {
  if (blocked !== undefined) return { word: 'blocked', of: `from ${stepName(stepAt(trace, blocked))}`, row: blocked }
  return acked.length === 0 ? { word: '0', of: 'acknowledged', row: -1 } : undefined
}

/**
 * The difference between two variants: how many fewer acknowledged records the second loses, and whether writes are
 * blocked in only one. If both are equal, compares the numbers of acknowledged records.
 */
export function partitionDifference(
  scenario: Scenario,
  traces: readonly Trace[],
  first: number,
  second: number,
): ResultDifference {
  const [a, b] = [traces[first] as Trace, traces[second] as Trace]
  const losses = lostRecords(a).length - lostRecords(b).length
  const stops = blockedAtEnd(b) - blockedAtEnd(a)
  const writes = stops > 0 ? 'writes are blocked' : 'writes continue'
  const isSent = [a, b].some((trace) => successWord(trace) === 'sent')
  const acks = losses === 0 && stops === 0 && !isSent ? ackedRecords(a).length - ackedRecords(b).length : 0
  const ms = losses + acks
  const what =
    acks !== 0 ? 'acknowledged' : stops === 0 ? 'lost' : `lost, ${(stops > 0) === (ms > 0) ? 'but' : 'and'} ${writes}`
  return {
    ms,
    unit: ms > 0 ? 'fewer' : 'more',
    atLeast: false,
    none: false,
    words: [what, what],
    ...(ms === 0 && stops !== 0 && { word: writes }),
    tells: 2 * Math.abs(losses) + Math.abs(stops) + Math.abs(acks) / 100,
    sentence: paragraphOf([first, second].map((variant) => describeVariantResult(scenario, variant, traces[variant]))),
  }
}

/** 1 if writes are blocked at the end, otherwise 0. */
const blockedAtEnd = (trace: Trace): number => (partitionOutcomes(trace).blocked === undefined ? 0 : 1)

/** A variant's name, followed by its whole result. */
export function describeVariantResult(scenario: Scenario, variant: number, trace: Trace): RichTextPart[] {
  const { sentence, caller } = partitionResult(scenario, variant, trace)
  return [strong(variantName(scenario, variant)), ': ', ...sentence, ...(caller.length > 0 ? [' ', ...caller] : [])]
}
