// The answer to each preset's question in the requests lab, computed from its run.

import type { RichTextParts } from '../../../../core/text/richText.ts'
import type { Trace } from '../../../../core/trace/trace.ts'
import type { Scenario } from '../../../../scenario/scenario.ts'
import type { Headlines, LabDetails } from '../../../lab.ts'
import {
  describeHeadlines,
  describeSeedRanges,
  type Summarizer,
  summarizeClientPreset,
} from '../../results/presetSummaries.ts'
import { aboutVariant } from './phrases.ts'
import {
  summarizeCollateralFailures,
  summarizeRecordAttempts,
  summarizeRecords,
  summarizeRequestTimeouts,
} from './recordSummaries.ts'
import { difference, resultOf } from './result.ts'

/** A scenario that was converted from the client lab may still ask the question of a preset there. */
export const requestAnswer: LabDetails['answer'] = (preset, scenario, traces, over) =>
  answers[preset]?.(scenario, traces, over) ?? summarizeClientPreset(preset, scenario, traces, over)

const answers: { readonly [preset: string]: Summarizer } = {
  'mute-broker': recordSummarizer(),
  'exact-boundary': recordSummarizer(summarizeRequestTimeouts),
  'late-answer': recordSummarizer(summarizeCollateralFailures),
  'retries-add-up': recordSummarizer(summarizeRecordAttempts),
  'delivery-budget': recordSummarizer(),
  'batch-expiry': recordSummarizer(),
  'dead-leader-record': recordSummarizer(),
  'refused-leader': recordSummarizer(),
  'leader-moves': recordSummarizer(),
  'close-in-flight': recordSummarizer(),
  'max-block': recordSummarizer(),
  'network-or-timeout': recordSummarizer(),
  duplicates: recordSummarizer(),
  'no-producer-id': recordSummarizer(),
  'one-retry-in-flight': recordSummarizer(),
  'mute-call': summarizeCalls,
  'admin-attempts': summarizeCalls,
  'buffer-full': summarizeCalls,
}

/** Summarizes when and how each variant finished its records. `also` adds paragraphs specific to the preset. */
function recordSummarizer(also?: (scenario: Scenario, traces: readonly Trace[]) => RichTextParts[]): Summarizer {
  return (scenario, traces, over) => [
    describeHeadlines(scenario, traces),
    ...summarizeRecords(scenario, traces),
    ...(also ? also(scenario, traces) : []),
    ...(over ? [describeSeedRanges(scenario, over)] : []),
  ]
}

/** Summarizes how each variant's API call or send() calls ended, and which setting decided. */
function summarizeCalls(scenario: Scenario, traces: readonly Trace[], over: Headlines | undefined): RichTextParts[] {
  const ends = traces.map((trace, i) => aboutVariant(scenario, i, resultOf(trace, scenario).sentence))
  const owners = traces.slice(1).map((_, i) => difference(scenario, traces, i, i + 1).sentence)
  return [
    describeHeadlines(scenario, traces),
    ...ends,
    ...owners,
    ...(over ? [describeSeedRanges(scenario, over)] : []),
  ]
}
