// The words for a run with consumers.

import type { LabModel } from '../../../analysis/results/labModel.ts'
import { waitsOf } from '../results/waits.ts'
import { failoverTimers } from '../timers.ts'
import { groupEvents, type TraceEvents } from './events/events.ts'
import { groupRemedies } from './remedies.ts'
import { readWaitsOf } from './results/parts.ts'
import { groupStatements } from './results/statements.ts'
import { readRunOf } from './results/variantRun.ts'

/** What a model says about a trace. */
export type TraceModel = Required<Pick<LabModel, 'statements' | 'waits' | 'remedies'>> & {
  readonly events: TraceEvents
}

export const modelWithGroup: TraceModel = {
  statements: groupStatements,
  waits(trace, scenario, variant) {
    const run = readRunOf(trace, scenario, variant)
    return [...readWaitsOf(run), ...waitsOf(run, failoverTimers(scenario)[variant])]
  },
  remedies: groupRemedies,
  events: groupEvents,
}
