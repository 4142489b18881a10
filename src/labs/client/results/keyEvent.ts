// Chooses the event that best explains the headline of the Connections lab.

import { causeOf, type Trace } from '../../../core/trace/trace.ts'
import { firstEndedAttempt } from '../../../models/client/results/connectionAttempts.ts'
import type { Compared } from '../../../results/result.ts'
import type { Scenario } from '../../../scenario/scenario.ts'
import { analyzeRun, type RunAnalysis } from './analysis.ts'

/** In order of preference. Each returns a negative row or undefined if the run has no such event. */
const candidates: readonly ((run: RunAnalysis) => number | undefined)[] = [
  ({ producerId }) => (producerId?.isLate ? producerId.row : undefined),
  ({ at, rebootstrapRow }) => (at === undefined ? undefined : rebootstrapRow),
  ({ main, attempts }) => (main.late > main.total / 2 ? firstEndedAttempt(attempts)?.endRow : undefined),
  // The state change before the last attempt is the end of its backoff.
  ({ goal, trace, attempts }) =>
    goal === 'reconnect' && attempts.length > 0 ? causeOf(trace, attempts[attempts.length - 1].row) : undefined,
  ({ attempts }) => firstEndedAttempt(attempts)?.endRow,
  ({ attempts }) => attempts.find(({ end }) => end !== 'open')?.endRow,
  ({ send }) => (send?.state === 'failed' ? send.row : undefined),
  ({ row }) => row,
  ({ attempts }) => attempts.at(-1)?.synRow,
]

/** If both compared variants have such an event, it is that of the second. */
export function keyEvent(
  scenario: Scenario,
  traces: readonly Trace[],
  [first, second = first]: Compared,
): { readonly variant: number; readonly row: number } {
  const runs = [second, first].map((index) => analyzeRun(scenario, traces, index))
  const events = candidates.flatMap((find) => runs.map((run) => ({ variant: run.index, row: find(run) ?? -1 })))
  return events.find(({ row }) => row >= 0) ?? { variant: second, row: 0 }
}
