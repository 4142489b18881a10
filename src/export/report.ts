// The result of a run as plain data, for JSON, CSV and the library. Later releases only add fields.

import { toPlainText } from '../core/text/richText.ts'
import { declarationOf, type RunEndReason, type Trace, timeOfRow } from '../core/trace/trace.ts'
import { labOf } from '../labs/lab.ts'
import { chooseCompared, headlineOf, headlineText } from '../results/answer.ts'
import { sentenceOf, subjectAt, variantName } from '../results/names.ts'
import { notableRows } from '../results/notableEvents.ts'
import type { ShortResult } from '../results/result.ts'
import { formatFigure, normalizeSpaces, resultParagraphs } from '../results/transcript.ts'
import type { Scenario } from '../scenario/scenario.ts'
import { version } from './version.ts'

export type RunReport = {
  /** The version of Timeout Lab that ran the scenario. */
  readonly version: string
  readonly scenario: Scenario
  /** The answer in one sentence. */
  readonly headline: string
  /** The setting, kernel or behavior that decides. */
  readonly reason: string
  /** The unit of `at` and `until` in the variants. */
  readonly timeUnit: 'ms' | 'step'
  readonly variants: readonly VariantReport[]
}

export type VariantReport = {
  readonly name: string
  readonly kafka: string
  readonly result: ResultReport
  /** The last instant that the run covers. */
  readonly until: number
  /** `until` if the run is complete. Otherwise it reached an event limit, or the simulated client threw an exception. */
  readonly ended: RunEndReason
  /** An unsigned 32-bit hash of all events. Equal runs have equal digests. */
  readonly digest: number
  /** Present on request. Routine polls, waits and random draws are left out. */
  readonly events?: readonly EventReport[]
}

export type ResultReport = {
  /** The lab's main figure. Absent if the measured event did not occur. */
  readonly value?: number
  readonly unit: 'ms' | 'count'
  /** The main figure as text: `131,107 ms`, `100 ms margin`. May be empty. */
  readonly figure: string
  /** What happened, in a few words: `send() failed after 60 s`. May be empty. */
  readonly outcome: string
  /** What happened, in sentences. */
  readonly details: string
}

export type EventReport = {
  /** The position among all events of the run, from 0. */
  readonly index: number
  readonly at: number
  readonly component: string
  readonly kind: string
  readonly text: string
}

export type ReportOptions = { readonly events?: boolean }

/** The report of a run. `traces` has one trace per variant, and the scenario's lab must be loaded. */
export function reportOf(scenario: Scenario, traces: readonly Trace[], { events }: ReportOptions = {}): RunReport {
  const lab = labOf(scenario)
  const headline = headlineOf(scenario, traces, chooseCompared(scenario, traces))
  const short = lab.results.shortResults(scenario, traces)
  return {
    version,
    scenario,
    headline: normalizeSpaces(headlineText(headline)),
    reason: normalizeSpaces(toPlainText(headline.reason)),
    timeUnit: lab.events.steps ? 'step' : 'ms',
    variants: traces.map((trace, index) => ({
      name: variantName(scenario, index),
      kafka: scenario.variants[index].kafka,
      result: resultReportOf(scenario, index, trace, short[index]),
      until: trace.until,
      ended: trace.ended,
      digest: trace.digest,
      ...(events && { events: [...eventReportsOf(trace)] }),
    })),
  }
}

function resultReportOf(scenario: Scenario, variant: number, trace: Trace, short: ShortResult): ResultReport {
  const result = labOf(scenario).results.resultOf(trace, scenario, variant)
  return {
    ...(result.headline !== undefined && { value: result.headline }),
    unit: result.unit === undefined ? 'ms' : 'count',
    figure: normalizeSpaces(formatFigure(result)),
    outcome: normalizeSpaces(short.outcome),
    details: normalizeSpaces(resultParagraphs(scenario, result).join(' ')),
  }
}

/** The events of a run, one at a time, because there can be millions. */
export function* eventReportsOf(trace: Trace): Iterable<EventReport> {
  for (const index of notableRows(trace)) {
    yield {
      index,
      at: timeOfRow(trace, index),
      component: subjectAt(trace, index).name,
      kind: declarationOf(trace, index).name,
      text: normalizeSpaces(sentenceOf(trace, index)),
    }
  }
}
