// The page's pool. Its workers load the same script as the worker for edits.

import { createWorker } from './client.ts'
import type { JobResponse } from './jobs.ts'
import { Pool, type Spawn } from './pool.ts'

const MAX_WORKERS = 4
/** Long work, such as a review, repays the start of more workers. */
const MAX_WORKERS_FOR_LONG_WORK = 8

/** The lab whose engine a new worker loads at once. */
let expectedLab = ''

const spawn: Spawn = (onResponse, onError) => {
  let hasResponded = false
  const worker = createWorker(expectedLab)
  worker.onmessage = ({ data }: MessageEvent<JobResponse>) => {
    hasResponded = true
    onResponse(data)
  }
  worker.onerror = ({ message }) => {
    const likely = hasResponded
      ? 'The worker stopped. It may have run out of memory.'
      : 'The worker’s script could not be loaded. Check your network connection.'
    onError(message || likely)
  }
  return { post: (request) => worker.postMessage(request), terminate: () => worker.terminate() }
}

const cores = navigator.hardwareConcurrency || 2

/** It leaves 1 core for the page and its edits, unless the trials are large. */
export const pool = new Pool(
  spawn,
  Math.min(Math.max(cores - 1, 1), MAX_WORKERS),
  Math.min(cores, MAX_WORKERS_FOR_LONG_WORK),
)

/** Starts a worker that loads the engine of a lab. */
export function preparePool(lab: string): void {
  expectedLab = lab
  pool.prepare()
}
