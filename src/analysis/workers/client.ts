// The page's client for the simulation worker. It keeps one worker running, replaces it if it fails, and reports the
// failure.

import type { WorkerRequest, WorkerResponse } from './messages.ts'

export type { VariantOutput, WorkerRequest, WorkerResponse } from './messages.ts'

/** Sends requests to the worker. Responses go to the callback passed to `createWorkerClient`. */
export type WorkerClient = { send(request: WorkerRequest): void; close(): void }

/** The part of Worker that the client uses, so that tests can supply a fake. */
export type WorkerPort = Pick<Worker, 'postMessage' | 'terminate' | 'onmessage' | 'onerror' | 'onmessageerror'>

/** The worker starts to load the engine of `lab` at once, while the page still loads its own part of that lab. */
export const createWorker = (lab = ''): WorkerPort =>
  new Worker(new URL('../../entry/worker.ts', import.meta.url), { type: 'module', name: lab })

/** After this many failures without a response, the worker is replaced only on the next request. */
const MAX_FAILURES = 3
/**
 * The longest allowed run takes a few seconds, so a worker that does not respond within this time is considered hung.
 */
const RESPONSE_TIMEOUT_MS = 30_000

/**
 * A large run takes twice as long until the engine is compiled, which takes about 5 runs. So an idle worker repeats the
 * first run of this size in each lab. Larger ones are compiled within 1 run.
 */
const WARM_UP = { minRows: 3000, maxRows: 30_000, afterMs: 1000 }

/** Creates the client and starts a worker. `fresh` creates the first worker and any replacement. */
export function createWorkerClient(
  onReply: (reply: WorkerResponse) => void,
  fresh: () => WorkerPort = createWorker,
): WorkerClient {
  let latest: WorkerRequest | undefined
  const warmLabs = new Set<string>()
  let failures = 0
  /** Waits for the response, and after it for the warm-up. */
  let watch: ReturnType<typeof setTimeout> | undefined
  let port = connected()

  function connected(): WorkerPort {
    const made = fresh()
    made.onmessage = (event: MessageEvent<WorkerResponse>) => {
      failures = 0
      if (event.data.id === latest?.id) {
        clearTimeout(watch)
        planWarmUp(latest, event.data)
      }
      onReply(event.data)
    }
    made.onerror = (event) => fail(event.message)
    made.onmessageerror = () => fail('A message between page and worker could not be read.')
    return made
  }

  function planWarmUp(request: WorkerRequest, response: WorkerResponse): void {
    if (response.kind !== 'ran' || warmLabs.has(request.plan.lab)) return
    const rows = response.outcome.traces.reduce((sum, trace) => sum + trace.rows, 0)
    if (rows < WARM_UP.minRows || rows > WARM_UP.maxRows) return
    warmLabs.add(request.plan.lab)
    watch = setTimeout(() => port.postMessage({ ...request, kind: 'warm up' }), WARM_UP.afterMs)
  }

  // Handles failures that the worker cannot catch, such as running out of memory or a script that fails to load.
  function fail(message: string): void {
    clearTimeout(watch)
    port.terminate()
    if (++failures < MAX_FAILURES) port = connected()
    onReply({ kind: 'crashed', id: latest?.id ?? 0, message: message || 'The worker stopped.', at: 0 })
  }

  return {
    send(request) {
      latest = request
      clearTimeout(watch)
      if (failures >= MAX_FAILURES) {
        // This worker gets 1 try, and also takes the requests that come before its first response.
        failures = MAX_FAILURES - 1
        port = connected()
      }
      watch = setTimeout(() => fail('The worker does not respond.'), RESPONSE_TIMEOUT_MS)
      port.postMessage(request)
    },
    close() {
      clearTimeout(watch)
      port.terminate()
    },
  }
}
