// A run as CSV (RFC 4180): a row per variant, or a row per event.

import type { Trace } from '../core/trace/trace.ts'
import type { Scenario } from '../scenario/scenario.ts'
import { eventReportsOf, reportOf } from './report.ts'
import { checkedLink } from './resultCheck.ts'
import type { ReportOptions, RunReport } from './types.ts'

type Cell = string | number

type Table = { readonly header: readonly string[]; readonly rows: Iterable<readonly Cell[]> }

/** The header and the rows, each with its CRLF. Only the first row has the version and the scenario's link. */
export function* toCsv(scenario: Scenario, traces: readonly Trace[], { events }: ReportOptions): Iterable<string> {
  const report = reportOf(scenario, traces)
  const { header, rows } = events ? eventTable(report, traces) : resultTable(report)
  yield formatRow([...header, 'version', 'scenario'])
  let origin: readonly Cell[] | undefined = [report.version, checkedLink(scenario, traces)]
  for (const row of rows) {
    yield formatRow([...row, ...(origin ?? ['', ''])])
    origin = undefined
  }
  if (origin) yield formatRow([...header.map(() => ''), ...origin])
}

const resultTable = ({ variants }: RunReport): Table => ({
  header: ['variant', 'kafka', 'result_ms', 'result_count', 'figure', 'outcome', 'details', 'digest'],
  rows: variants.map(({ name, kafka, result, digest }) => {
    const { value = '', unit, figure, outcome, details } = result
    return [name, kafka, ...(unit === 'ms' ? [value, ''] : ['', value]), figure, outcome, details, digest]
  }),
})

const eventTable = (report: RunReport, traces: readonly Trace[]): Table => ({
  header: ['variant', 'index', report.timeUnit === 'ms' ? 'time_ms' : 'step', 'component', 'kind', 'text'],
  rows: eventRows(report, traces),
})

function* eventRows({ variants }: RunReport, traces: readonly Trace[]): Table['rows'] {
  for (const [variant, { name }] of variants.entries())
    for (const { index, at, component, kind, text } of eventReportsOf(traces[variant]))
      yield [name, index, at, component, kind, text]
}

const formatRow = (cells: readonly Cell[]): string => `${cells.map(formatCell).join(',')}\r\n`

/** An apostrophe keeps a spreadsheet from running text as a formula. In some locales, a semicolon starts a cell too. */
function formatCell(cell: Cell): string {
  if (typeof cell === 'number') return String(cell)
  const text = cell.replace(/(^|;)(?=[\s"]*[=+\-@])/g, "$1'")
  return /[",;\t\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text
}
