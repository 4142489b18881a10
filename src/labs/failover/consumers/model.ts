// The words for a run with consumers.

import type { LabModel } from '../../../analysis/results/labModel.ts'
import { waitsOf } from '../results/waits.ts'
import { nodeStatesOf, toNodeLane } from '../stateLane.ts'
import { failoverTimers } from '../timers.ts'
import { groupEvents, type TraceEvents } from './events/events.ts'
import { groupRemedies } from './remedies.ts'
import { consumerName, readWaitsOf } from './results/parts.ts'
import { consumerStatesOf } from './results/states.ts'
import { readRunOf } from './results/variantRun.ts'

/** What a model says about a trace. */
export type TraceModel = Required<Pick<LabModel, 'waits' | 'remedies' | 'nodeStates'>> & {
  readonly events: TraceEvents
}

export const modelWithGroup: TraceModel = {
  waits(trace, scenario, variant) {
    const run = readRunOf(trace, scenario, variant)
    return [...readWaitsOf(run), ...waitsOf(run, failoverTimers(scenario)[variant])]
  },
  nodeStates(trace, scenario, variant, partition) {
    const run = readRunOf(trace, scenario, variant)
    const consumers = [...run.input.scale.consumers.keys()].map((consumer) =>
      toNodeLane(trace, consumerName(trace, consumer), consumerStatesOf(run, consumer)),
    )
    return [...nodeStatesOf(run, partition), ...consumers]
  },
  remedies: groupRemedies,
  events: groupEvents,
}
