// Does the work of the page's worker synchronously.

import { buildLanes } from '../../src/core/lanes/laneBuilder.ts'
import { finish, runPlan } from '../../src/runs/outcome.ts'
import { partOf } from '../../src/scenario/labs.ts'
import type { WorkerRequest, WorkerResponse } from '../../src/worker/messages.ts'

/** The worker's reply to a request. */
export function replyTo(request: WorkerRequest, level: 'main' | 'all' = 'main'): WorkerResponse {
  const { id, plan } = request
  const engine = partOf(plan.lab, 'engine')

  const outcome = finish(runPlan(engine, plan))
  const variants = outcome.traces.map((trace, variant) => {
    const { builder, ...rest } = engine.lanes(trace, plan.inputs[variant], level)
    return { group: buildLanes(builder), ...rest }
  })
  return { kind: 'ran', id, outcome, variants }
}
