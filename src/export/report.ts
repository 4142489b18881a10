// The result of a run as plain data, for JSON, CSV and the library.

import { toPlainText } from '../core/text/richText.ts'
import { declarationOf, type Trace, timeOfRow } from '../core/trace/trace.ts'
import { labOf } from '../labs/lab.ts'
import { chooseCompared, headlineOf, headlineText } from '../results/answer.ts'
import { sentenceOf, subjectAt, variantName } from '../results/names.ts'
import { notableRows } from '../results/notableEvents.ts'
import type { ShortResult } from '../results/result.ts'
import { formatFigure, normalizeSpaces, resultParagraphs } from '../results/transcript.ts'
import type { Scenario } from '../scenario/scenario.ts'
import { checkOf } from './resultCheck.ts'
import type { EventReport, ReportOptions, ResultReport, RunReport } from './types.ts'
import { version } from './version.ts'

/** The report of a run. `traces` has one trace per variant, and the scenario's lab must be loaded. */
export function reportOf(
  scenario: Scenario,
  traces: readonly Trace[],
  { events }: ReportOptions = {},
): RunReport<Scenario> {
  const lab = labOf(scenario)
  const headline = headlineOf(scenario, traces, chooseCompared(scenario, traces))
  const short = lab.results.shortResults(scenario, traces)
  return {
    version,
    check: checkOf(scenario, traces),
    scenario,
    headline: normalizeSpaces(headlineText(headline)),
    reason: normalizeSpaces(toPlainText(headline.reason)),
    timeUnit: lab.events.steps ? 'step' : 'ms',
    variants: traces.map((trace, index) => ({
      name: variantName(scenario, index),
      kafka: scenario.variants[index].kafka,
      result: resultReportOf(scenario, index, trace, short[index]),
      until: inTimeUnit(trace, trace.until),
      ended: trace.ended,
      digest: trace.digest,
      ...(events && { events: [...eventReportsOf(trace)] }),
    })),
  }
}

const inTimeUnit = (trace: Trace, at: number): number => labOf(trace).events.steps?.numberOf(at) ?? at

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
      at: inTimeUnit(trace, timeOfRow(trace, index)),
      component: subjectAt(trace, index).name,
      kind: declarationOf(trace, index).name,
      text: normalizeSpaces(sentenceOf(trace, index)),
    }
  }
}
