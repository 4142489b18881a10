// The page's client for the simulation worker. It keeps one worker running, replaces it if it fails, and reports the
// failure.

import type { WorkerRequest, WorkerResponse } from './messages.ts'

export type { VariantOutput, WorkerRequest, WorkerResponse } from './messages.ts'

/** Sends requests to the worker. Responses go to the callback passed to `createWorkerClient`. */
export type WorkerClient = { ask(question: WorkerRequest): void; close(): void }

/** The part of Worker that the client uses, so that tests can supply a fake. */
export type WorkerPort = Pick<Worker, 'postMessage' | 'terminate' | 'onmessage' | 'onerror' | 'onmessageerror'>

/** The worker starts to load the engine of `lab` at once, while the page still loads its own part of that lab. */
export const createWorker = (lab = ''): WorkerPort =>
  new Worker(new URL('./worker.ts', import.meta.url), { type: 'module', name: lab })

/** After this many failures without a response, the worker is replaced only on the next request. */
const MAX_FAILURES = 3
/**
 * The longest allowed run takes a few seconds, so a worker that does not respond within this time is considered hung.
 */
const RESPONSE_TIMEOUT_MS = 30_000

/** Creates the client and starts a worker. `fresh` creates the first worker and any replacement. */
export function createWorkerClient(
  onReply: (reply: WorkerResponse) => void,
  fresh: () => WorkerPort = createWorker,
): WorkerClient {
  let asked = 0
  let failures = 0
  let watch: ReturnType<typeof setTimeout> | undefined
  let port = connected()

  function connected(): WorkerPort {
    const made = fresh()
    made.onmessage = (event: MessageEvent<WorkerResponse>) => {
      failures = 0
      if (event.data.id === asked) clearTimeout(watch)
      onReply(event.data)
    }
    made.onerror = (event) => fail(event.message)
    made.onmessageerror = () => fail('A message between page and worker could not be read.')
    return made
  }

  // Handles failures that the worker cannot catch, such as running out of memory or a script that fails to load.
  function fail(message: string): void {
    clearTimeout(watch)
    port.terminate()
    if (++failures < MAX_FAILURES) port = connected()
    onReply({ kind: 'crashed', id: asked, message: message || 'The worker stopped.', at: 0 })
  }

  return {
    ask(question) {
      asked = question.id
      clearTimeout(watch)
      if (failures >= MAX_FAILURES) port = connected()
      watch = setTimeout(() => fail('The worker does not respond.'), RESPONSE_TIMEOUT_MS)
      port.postMessage(question)
    },
    close() {
      clearTimeout(watch)
      port.terminate()
    },
  }
}
