// The page's side of the hatch: one worker, kept alive; a worker that died is replaced, and the page is told.

import type { WorkerRequest, WorkerResponse } from './messages.ts'

export type { VariantOutput, WorkerRequest, WorkerResponse } from './messages.ts'

/** What the page holds: it asks, replies come to the function that was given. */
export type WorkerClient = { ask(question: WorkerRequest): void; close(): void }

/** A worker as the hatch needs it, so that a test can stand in for it. */
export type WorkerPort = Pick<Worker, 'postMessage' | 'terminate' | 'onmessage' | 'onerror' | 'onmessageerror'>

/** A worker of its own. */
const createWorker = (): WorkerPort =>
  new Worker(new URL('./worker.ts', import.meta.url), { type: 'module', name: 'timeout-lab' })

/** A worker that has died so often without one answer is replaced again only when something new is asked. */
const MAX_FAILURES = 3
/** The longest run that the limits allow takes a few seconds: a worker that says nothing for so long hangs. */
const RESPONSE_TIMEOUT_MS = 30_000

/** Opens the hatch. `fresh` makes a worker, the first and any that replaces it. */
export function createWorkerClient(
  onReply: (reply: WorkerResponse) => void,
  fresh: () => WorkerPort = createWorker,
): WorkerClient {
  let asked = 0
  let deaths = 0
  let watch: ReturnType<typeof setTimeout> | undefined
  let port = connected()

  function connected(): WorkerPort {
    const made = fresh()
    made.onmessage = (event: MessageEvent<WorkerResponse>) => {
      deaths = 0
      if (event.data.id === asked) clearTimeout(watch)
      onReply(event.data)
    }
    made.onerror = (event) => died(event.message)
    made.onmessageerror = () => died('A message between page and worker could not be read.')
    return made
  }

  // What the worker could not catch itself, such as memory that ran out or a script that did not arrive.
  function died(message: string): void {
    clearTimeout(watch)
    port.terminate()
    if (++deaths < MAX_FAILURES) port = connected()
    onReply({ kind: 'crashed', id: asked, message: message || 'The worker stopped.', at: 0 })
  }

  return {
    ask(question) {
      asked = question.id
      clearTimeout(watch)
      if (deaths >= MAX_FAILURES) port = connected()
      watch = setTimeout(() => died('The worker does not answer.'), RESPONSE_TIMEOUT_MS)
      port.postMessage(question)
    },
    close() {
      clearTimeout(watch)
      port.terminate()
    },
  }
}
