// Does the work of the page's worker synchronously.

import { buildLanes } from '../../src/core/lanes/laneBuilder.ts'
import { headlessLabs } from '../../src/labs/headless.ts'
import { finish, runPlan } from '../../src/runs/outcome.ts'
import type { WorkerRequest, WorkerResponse } from '../../src/worker/messages.ts'

/** The worker's reply to a request. */
export function replyTo(request: WorkerRequest, level: 'main' | 'all' = 'main'): WorkerResponse {
  const { id, plan } = request
  const { engine } = headlessLabs[plan.lab]

  const outcome = finish(runPlan(engine, plan))
  const variants = outcome.traces.map((trace, variant) => {
    const { builder, ...rest } = engine.lanes(trace, plan.inputs[variant], level)
    return { group: buildLanes(builder), ...rest }
  })
  return { kind: 'ran', id, outcome, variants }
}
