// The words for a run with consumers.

import { asSimulated } from '../../../base/scenario/detail.ts'
import type { LabParts } from '../../../base/scenario/labs.ts'
import { waitsOf } from '../results/waits.ts'
import { withConsumers } from './cluster.ts'
import { compileWithGroup } from './compile.ts'
import { groupEvents } from './explain/events.ts'
import { groupRemedies } from './remedies.ts'
import { readWaitsOf } from './results/parts.ts'
import { readRun } from './results/readRun.ts'
import { groupStatements } from './results/statements.ts'

export const consumersModel: LabParts['consumersModel'] = {
  statements: groupStatements,
  waits(trace, scenario, variant) {
    const run = readRun(trace, compileWithGroup(asSimulated(scenario, trace), variant))
    return [...readWaitsOf(run), ...waitsOf(run)]
  },
  remedies: groupRemedies,
  events: groupEvents,
  withConsumers,
}
