// Runs promise checks in a worker. A check runs in slices, so that it can be paused and resumed.

import { errorMessage } from '../../../core/errorMessage.ts'
import { PromiseCheck } from '../promises/promise.ts'
import type { PartitionRequest, PartitionResponse } from './messages.ts'

/** How long the worker computes before it checks for messages. */
const SLICE_MS = 8
const STATES_PER_CLOCK_CHECK = 500
const PROGRESS_INTERVAL_MS = 100

/** A promise check in progress, with the id of its request. */
type Job = { readonly id: number; readonly promise: PromiseCheck }

/** Creates the message handler. Any exception is a bug and is reported as `failed`. */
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

  /** Runs the job until it is paused or done. A new promise request replaces the current job. */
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

  /** Runs `act`. If it throws, reports the error and returns false. */
  function guarded(id: number, act: () => void): boolean {
    try {
      act()
      return true
    } catch (error) {
      post({ kind: 'failed', id, message: errorMessage(error) })
      return false
    }
  }

  return ({ data }) => void guarded(data.id, () => answer(data))
}

function runSlice(promise: PromiseCheck): void {
  const end = performance.now() + SLICE_MS
  while (!promise.advance(STATES_PER_CLOCK_CHECK) && performance.now() < end);
}

/** Lets the worker handle pending messages. */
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
