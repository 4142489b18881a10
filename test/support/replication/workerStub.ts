// Runs the replication worker in the thread of the test. Its responses are still asynchronous.

import { waitFor } from '@testing-library/react'
import { vi } from 'vitest'
import type { PartitionRequest, PartitionResponse } from '../../../src/labs/replication/worker/messages.ts'
import { createRequestHandler } from '../../../src/labs/replication/worker/requestHandler.ts'

class InThreadWorker {
  onmessage: ((event: { readonly data: PartitionResponse }) => void) | undefined
  private isOver = false
  private readonly answer = createRequestHandler((reply) =>
    queueMicrotask(() => {
      if (!this.isOver) this.onmessage?.({ data: structuredClone(reply) })
    }),
  )

  postMessage(question: PartitionRequest): void {
    this.answer({ data: structuredClone(question) })
  }

  terminate(): void {
    this.isOver = true
    this.answer({ data: { kind: 'halt', id: 0 } })
  }
}

/** Makes new workers run in this thread. */
export const stubWorker = (): void => void vi.stubGlobal('Worker', InThreadWorker)

/** Waits for a worker's result, with a timeout long enough for a busy machine. */
export const waitForWorker = (check: () => void): Promise<void> => waitFor(check, { timeout: 20_000 })
