// A file without `until` has the default length of its lab, which can end in the middle of a fault. Scripts rely on the
// figures of that run, so they stay. What a person reads is about a run that lasts until the outcome is known.

import { leavesLengthOpen } from '../../analysis/export/reopen.ts'
import { endsTooEarly } from '../../analysis/results/notes/runLength.ts'
import type { Run } from '../../analysis/results/run.ts'
import { reachesLimit } from '../../base/runs/outcome.ts'
import { setUntil } from '../../base/scenario/edit/edit.ts'
import { limits } from '../../base/scenario/limits.ts'
import type { OptionValues } from './arguments.ts'
import type { Terminal } from './command.ts'
import type { Opened } from './readScenario.ts'
import type { scenarioOptions } from './scenarioOptions.ts'
import { simulate } from './simulate.ts'

/** Whether neither the file nor an option says how long the run is. */
export function isLengthOpen({ text, scenario }: Opened, values: OptionValues<typeof scenarioOptions>): boolean {
  const isSetByOption = values.until !== undefined || values.set?.some((each) => /^\s*until\s*=/i.test(each))
  return text !== undefined && !isSetByOption && leavesLengthOpen(text, scenario)
}

/** Returns the same scenario's run to its outcome, or undefined if that shows no more than `run`. */
export function runToOutcome(run: Run, terminal: Terminal): Run | undefined {
  if (!endsTooEarly(run)) return undefined
  const longer = simulate(setUntil(run.scenario, 'auto'), limits.eventsHeadless, terminal)
  return longer.until > run.until && !reachesLimit(longer) ? longer : undefined
}
