// A client's run on one line, for tables of cases.

import { stateReading } from '../../../src/analysis/results/headline/readingWords.ts'
import { formatMeasureAmount } from '../../../src/analysis/results/measures.ts'
import { columnIdsOf } from '../../../src/analysis/results/table.ts'
import { groupBy } from '../../../src/base/core/groupBy.ts'
import { capitalize } from '../../../src/base/core/text/grammar.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import { connectionAttemptsIn } from '../../../src/labs/shared/client/results/connectionAttempts.ts'
import { variantResult } from '../results.ts'
import { runOf } from '../run.ts'

/** The readings in the table of the first variant, in their own words. */
export function readingsText(scenario: Scenario): string {
  const run = runOf(scenario)
  return columnIdsOf(run)
    .flatMap((id) => {
      const reading = run.readings[0][id]
      if (!reading || reading.severity === 'none') return []
      return `${capitalize(stateReading(scenario, reading, formatMeasureAmount(run, id, 0)))}.`
    })
    .join(' ')
}

/** The readings, and the connection attempts of the trace until the result. `open` means that one has not ended. */
export function outcomeText(scenario: Scenario): string {
  const [trace] = runOf(scenario).traces
  const { event } = variantResult(trace, scenario, 0)
  const attempts = connectionAttemptsIn(trace, event < 0 ? trace.eventCount : event + 1)
  const ends = [...groupBy(attempts, ({ end }) => end)].map(([end, { length }]) => `${length} ${end}`)
  const brokers = new Set(attempts.map(({ host }) => host)).size
  const lost = attempts.reduce((sum, { synsLost }) => sum + synsLost, 0)
  return `${readingsText(scenario)} | brokers: ${brokers} | ${ends.join(', ')} | lost SYNs: ${lost}`
}
