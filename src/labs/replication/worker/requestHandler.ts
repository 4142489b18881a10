// The worker's part that knows partitions: a schedule as a picture shows it, and promises, which are checked in slices so that they can
// stop within one and go on later.

import { PromiseCheck } from '../promises/promise.ts'
import type { PartitionRequest, PartitionResponse } from './messages.ts'

/** How long it works before it looks for a message. */
const SLICE_MS = 8
/** States between two looks at the clock. */
const STATES_PER_CLOCK_CHECK = 500
/** How often it tells how far it is. */
const PROGRESS_INTERVAL_MS = 100

/** A promise under way, by the id of its question. */
type Job = { readonly id: number; readonly promise: PromiseCheck }

/** What answers questions about partitions. Whatever is thrown is our own slip, and told. */
export function createRequestHandler(
  post: (reply: PartitionResponse) => void,
): (event: { readonly data: PartitionRequest }) => void {
  let job: Job | undefined
  let isHalted = true
  let isWorking = false

  function answer(question: PartitionRequest): void {
    const { id } = question
    if (question.kind === 'promise') job = { id, promise: new PromiseCheck(question.order) }
    isHalted = question.kind === 'halt'
    if (!isWorking) void work()
  }

  /** Works until it is halted or done; a newer promise takes the place of the one under way. */
  async function work(): Promise<void> {
    isWorking = true
    let told = performance.now()
    while (job !== undefined && !isHalted) {
      const { id, promise } = job
      if (!guarded(id, () => runSlice(promise)) || promise.result) job = undefined
      if (promise.result) post({ kind: 'promise', id, verdict: promise.result })
      else if (performance.now() - told > PROGRESS_INTERVAL_MS) {
        told = performance.now()
        post({ kind: 'progress', id, progress: promise.progress() })
      }
      await yieldToEventLoop()
    }
    isWorking = false
  }

  /** False where it failed, which is told. */
  function guarded(id: number, act: () => void): boolean {
    try {
      act()
      return true
    } catch (slip) {
      post({ kind: 'failed', id, message: slip instanceof Error ? slip.message : String(slip) })
      return false
    }
  }

  return ({ data }) => void guarded(data.id, () => answer(data))
}

function runSlice(promise: PromiseCheck): void {
  const end = performance.now() + SLICE_MS
  while (!promise.advance(STATES_PER_CLOCK_CHECK) && performance.now() < end);
}

/** Lets messages in. */
function yieldToEventLoop(): Promise<void> {
  const { port1: here, port2: there } = new MessageChannel()
  return new Promise((resolve) => {
    here.onmessage = () => {
      here.close()
      resolve()
    }
    there.postMessage(0)
  })
}
