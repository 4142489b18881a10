// Does the work of the page's worker synchronously.

import type { WorkerRequest, WorkerResponse } from '../../src/analysis/workers/messages.ts'
import { buildLanes } from '../../src/base/core/lanes/laneBuilder.ts'
import { finish, runPlan } from '../../src/base/runs/outcome.ts'
import { partOf } from '../../src/base/scenario/labs.ts'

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
