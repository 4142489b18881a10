// Does the work of the page's worker synchronously.

import type { WorkerRequest, WorkerResponse } from '../../src/analysis/workers/messages.ts'
import { runRequest } from '../../src/analysis/workers/runRequest.ts'
import { finish } from '../../src/base/runs/outcome.ts'
import { partOf } from '../../src/base/scenario/labs.ts'

/** The worker's reply to a request. */
export function replyTo(request: WorkerRequest, level: 'main' | 'all' = 'main'): WorkerResponse {
  const engine = partOf(request.plan.lab, 'engine')
  return finish(runRequest({ ...engine, lanes: (trace, input) => engine.lanes(trace, input, level) }, request))
}
