// The words for a run with consumers.

import type { LabModel } from '../../../analysis/results/labModel.ts'
import { asSimulated } from '../../../base/scenario/detail.ts'
import { waitsOf } from '../results/waits.ts'
import { compileWithGroup } from './compile.ts'
import { groupEvents, type TraceEvents } from './explain/events.ts'
import { groupRemedies } from './remedies.ts'
import { readWaitsOf } from './results/parts.ts'
import { readRun } from './results/readRun.ts'
import { groupStatements } from './results/statements.ts'

/** What a model says about a trace. */
export type TraceModel = Required<Pick<LabModel, 'statements' | 'waits' | 'remedies'>> & {
  readonly events: TraceEvents
}

export const modelWithGroup: TraceModel = {
  statements: groupStatements,
  waits(trace, scenario, variant) {
    const run = readRun(trace, compileWithGroup(asSimulated(scenario, trace), variant))
    return [...readWaitsOf(run), ...waitsOf(run)]
  },
  remedies: groupRemedies,
  events: groupEvents,
}
