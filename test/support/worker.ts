// Does the work of the page's worker synchronously.

import type { WorkerRequest, WorkerResponse } from '../../src/analysis/workers/messages.ts'
import { runRequest } from '../../src/analysis/workers/runRequest.ts'
import { finish } from '../../src/base/runs/outcome.ts'
import { partOf } from '../../src/base/scenario/labs.ts'

/** The worker's reply to a request. */
export function replyTo(request: WorkerRequest): WorkerResponse {
  return finish(runRequest(partOf(request.plan.lab, 'engine'), request))
}
