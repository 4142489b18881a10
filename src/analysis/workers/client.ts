// The page's end of the connection to the simulation worker. Runs happen in a Web Worker, so that the page stays
// responsive. For example, a drag of a slider sends requests 7, 8 and 9, and each response carries the id of its request.
//
// The client keeps one worker running. If that fails, the client reports the latest request as crashed, and the next request
// starts a new worker. There is no time limit, because a busy computer can hold up a worker for minutes. The user can stop
// a run instead.

import type { RunProgress, WorkerRequest, WorkerResponse } from './messages.ts'

export type { VariantOutput, WorkerRequest, WorkerResponse } from './messages.ts'

/** Sends requests to the worker. Responses go to the callback passed to `createWorkerClient`. */
export type WorkerClient = {
  /** `onProgress` is called a few times per second during a long run, until the next request. */
  send(request: WorkerRequest, onProgress?: (progress: RunProgress) => void): void
  /** Ends the worker and its run, which gets no response. A later request starts a new worker. */
  close(): void
  /** Gives up an idle worker, so that another client can use it. A later request starts a new one. */
  release(): WorkerPort | undefined
}

/** The part of Worker that the client uses, so that tests can supply a fake. */
export type WorkerPort = Pick<Worker, 'postMessage' | 'terminate' | 'onmessage' | 'onerror' | 'onmessageerror'>

type WorkerFailure = { readonly message: string; readonly isLoadError?: true }

// The engine has half its speed for about 5 runs, until the JIT compiler has warmed up. So a worker that is idle for a
// while repeats the first run of each lab whose number of events is in this range. A larger run warms it up by itself.
const WARM_UP_MIN_EVENTS = 3000
const WARM_UP_MAX_EVENTS = 30_000
const WARM_UP_AFTER_IDLE_MS = 1000

/** Starts a worker. It begins to load the engine of `lab` at once, while the page still loads its own part of that lab. */
export const createWorker = (lab = ''): WorkerPort =>
  new Worker(new URL('../../entry/worker.ts', import.meta.url), { type: 'module', name: lab })

/** Creates the client and starts its worker. `openWorker` supplies the first worker and any replacement. */
export function createWorkerClient(
  onReply: (reply: WorkerResponse) => void,
  openWorker: () => WorkerPort = createWorker,
): WorkerClient {
  let latestRequest: WorkerRequest | undefined
  let reportProgress: ((progress: RunProgress) => void) | undefined
  const warmLabs = new Set<string>()
  let warmUpTimer: ReturnType<typeof setTimeout> | undefined
  let worker: WorkerPort | undefined = startWorker()

  function send(request: WorkerRequest, onProgress?: (progress: RunProgress) => void): void {
    latestRequest = request
    reportProgress = onProgress
    clearTimeout(warmUpTimer)
    worker ??= startWorker()
    worker.postMessage(request)
  }

  function close(): void {
    clearTimeout(warmUpTimer)
    worker?.terminate()
    worker = undefined
  }

  function release(): WorkerPort | undefined {
    const releasedWorker = worker
    worker = undefined
    return releasedWorker
  }

  function startWorker(): WorkerPort {
    const newWorker = openWorker()
    let hasResponded = false
    newWorker.onmessage = ({ data }: MessageEvent<WorkerResponse | RunProgress>) => {
      hasResponded = true
      if (data.kind === 'progress') receiveProgress(data)
      else receiveResponse(data)
    }
    newWorker.onerror = ({ message }) => reportFailure(describeError(message, hasResponded))
    newWorker.onmessageerror = () => reportFailure({ message: 'A message between page and worker could not be read.' })
    return newWorker
  }

  function receiveProgress(progress: RunProgress): void {
    if (progress.id === latestRequest?.id) reportProgress?.(progress)
  }

  /** Passes on each response, also that of an earlier request. The caller decides whether it is still wanted. */
  function receiveResponse(response: WorkerResponse): void {
    if (response.id === latestRequest?.id) {
      scheduleWarmUp(latestRequest, response)
      // A worker does not fetch a script again after a failure, so the next request needs a new worker.
      if (response.kind === 'crashed' && response.isLoadError) close()
    }
    onReply(response)
  }

  function scheduleWarmUp(request: WorkerRequest, response: WorkerResponse): void {
    if (response.kind !== 'ran' || warmLabs.has(request.plan.lab)) return
    // A request with a `trial` draws a run of a review. The review's own workers need all cores, so there is no warm-up.
    if (request.trial) return
    const eventCount = response.outcome.traces.reduce((sum, trace) => sum + trace.eventCount, 0)
    if (eventCount < WARM_UP_MIN_EVENTS || eventCount > WARM_UP_MAX_EVENTS) return
    warmLabs.add(request.plan.lab)
    warmUpTimer = setTimeout(() => worker?.postMessage({ ...request, kind: 'warm up' }), WARM_UP_AFTER_IDLE_MS)
  }

  /** Handles a failure that the worker cannot catch, such as running out of memory or a script that fails to load. */
  function reportFailure(failure: WorkerFailure): void {
    close()
    if (latestRequest) onReply({ kind: 'crashed', id: latestRequest.id, at: 0, ...failure })
  }

  return { send, close, release }
}

/** Returns the failure behind a worker's error event. */
function describeError(message: string | undefined, hasResponded: boolean): WorkerFailure {
  if (message) return { message }
  if (hasResponded) return { message: 'The worker stopped.' }
  // The event for a script that cannot be fetched has no message. The text of a load error names what is missing.
  return { message: 'the script of the simulation', isLoadError: true }
}
