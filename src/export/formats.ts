// The output formats of a run. A new format is a file in this folder and a row in this table.

import type { Trace } from '../core/trace/trace.ts'
import { transcriptLines } from '../results/transcript.ts'
import type { Scenario } from '../scenario/scenario.ts'
import { toCsv } from './csv.ts'
import { toJson } from './json.ts'
import type { ReportOptions } from './types.ts'

/** Returns the text in parts, because the events of a long run do not fit in one string. */
export type Format = (scenario: Scenario, traces: readonly Trace[], options: ReportOptions) => Iterable<string>

export const formats: ReadonlyMap<string, Format> = new Map([
  ['text', transcriptLines],
  ['json', toJson],
  ['csv', toCsv],
])
