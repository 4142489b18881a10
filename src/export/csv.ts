// A run as CSV (RFC 4180): a row per variant, or a row per event.

import type { Trace } from '../core/trace/trace.ts'
import type { Scenario } from '../scenario/scenario.ts'
import { eventReportsOf, reportOf } from './report.ts'
import type { ReportOptions, RunReport } from './types.ts'

type Cell = string | number

/** The header and the rows, each with its CRLF. */
export function toCsv(scenario: Scenario, traces: readonly Trace[], { events }: ReportOptions): Iterable<string> {
  const report = reportOf(scenario, traces)
  return events ? eventRows(report, traces) : resultRows(report)
}

function* resultRows({ variants }: RunReport): Iterable<string> {
  yield formatRow(['variant', 'kafka', 'result_ms', 'result_count', 'figure', 'outcome', 'details', 'digest'])
  for (const { name, kafka, result, digest } of variants) {
    const { value = '', unit, figure, outcome, details } = result
    yield formatRow([name, kafka, ...(unit === 'ms' ? [value, ''] : ['', value]), figure, outcome, details, digest])
  }
}

function* eventRows({ variants, timeUnit }: RunReport, traces: readonly Trace[]): Iterable<string> {
  yield formatRow(['variant', 'index', timeUnit === 'ms' ? 'time_ms' : 'step', 'component', 'kind', 'text'])
  for (const [variant, { name }] of variants.entries())
    for (const { index, at, component, kind, text } of eventReportsOf(traces[variant]))
      yield formatRow([name, index, at, component, kind, text])
}

const formatRow = (cells: readonly Cell[]): string => `${cells.map(formatCell).join(',')}\r\n`

/** An apostrophe keeps a spreadsheet from running text as a formula. In some locales, a semicolon starts a cell too. */
function formatCell(cell: Cell): string {
  if (typeof cell === 'number') return String(cell)
  const text = cell.replace(/(^|;)(?=[\s"]*[=+\-@])/g, "$1'")
  return /[",;\t\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text
}
