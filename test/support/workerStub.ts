// Runs the workers of the page's pool in the thread of the test. Their responses are still asynchronous.

import { waitFor } from '@testing-library/react'
import { vi } from 'vitest'
import { createJobHost } from '../../src/analysis/workers/jobHost.ts'
import type { JobRequest, JobResponse } from '../../src/analysis/workers/jobs.ts'
import { pool } from '../../src/analysis/workers/pagePool.ts'
import { doctorJobs } from '../../src/tools/doctor/jobs.ts'

class InThreadWorker {
  onmessage: ((event: { readonly data: JobResponse }) => void) | undefined
  private readonly handle = createJobHost(
    (response) => queueMicrotask(() => this.onmessage?.({ data: structuredClone(response) })),
    doctorJobs,
  )

  postMessage(request: JobRequest): void {
    this.handle(structuredClone(request))
  }

  terminate(): void {
    this.onmessage = undefined
  }
}

/** Makes new workers run in this thread. */
export function stubWorker(): void {
  pool.close()
  vi.stubGlobal('Worker', InThreadWorker)
}

/** Waits for a worker's result, with a timeout long enough for a busy machine. */
export const waitForWorker = (check: () => void): Promise<void> => waitFor(check, { timeout: 20_000 })
