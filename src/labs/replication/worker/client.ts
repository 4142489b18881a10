// The page's client for a partition worker. Each client has its own worker, which runs until the client is closed.

import { maxCheckBytes } from '../promises/search.ts'
import type { PartitionRequest, PartitionResponse } from './messages.ts'

/** The minimal interface to the worker, so that tests can replace it. */
export type PartitionWorkerClient = { ask(question: PartitionRequest): void; close(): void }

/**
 * Starts a worker. An error that the worker cannot report itself, such as running out of memory, arrives as `failed`
 * with the id of the last request.
 */
export function startPartitionWorker(onReply: (reply: PartitionResponse) => void): PartitionWorkerClient {
  let asked = 0
  let isThere = false
  const worker = new Worker(new URL('./worker.ts', import.meta.url), { type: 'module', name: 'timeout-lab-search' })
  worker.onmessage = (event: MessageEvent<PartitionResponse>) => {
    isThere = true
    onReply(event.data)
  }
  worker.onerror = (event) => {
    const why = isThere
      ? 'The worker stopped. It may have run out of memory.'
      : 'The worker’s script could not be loaded. Check your network connection.'
    onReply({ kind: 'failed', id: asked, message: event.message || why })
  }
  return {
    ask(question) {
      asked = question.id
      worker.postMessage(question)
    },
    close: () => worker.terminate(),
  }
}

/** Leaves one core for the page. */
export const maxConcurrentSearches = (): number => Math.min(Math.max((navigator.hardwareConcurrency || 2) - 1, 1), 4)

/** An upper bound on the memory of a search with the given state limit. */
export const maxSearchBytes = (statesMax: number): number => maxCheckBytes(statesMax)
