// The pictures of a review's failures that miss a requirement, for its HTML file and for printing. Their runs have a worker of their own.

import { createWorkerClient, type WorkerClient, type WorkerResponse } from '../../../analysis/workers/client.ts'
import { bandTrialOf, type PlannedBand, type RanBand, withRun } from '../failurePicture.ts'
import { type FailureImage, failureImagesOf } from '../html/failureImages.ts'
import type { Review } from '../types.ts'

/** The review must have its verdicts. Rejects if a run fails or is aborted. */
export async function failureImagesInWorker(review: Review, signal?: AbortSignal): Promise<FailureImage[]> {
  let client: WorkerClient | undefined
  let receive: (response: WorkerResponse) => void
  let id = 0
  const run = (band: PlannedBand): Promise<RanBand> =>
    new Promise((resolve, reject) => {
      signal?.throwIfAborted()
      signal?.addEventListener('abort', () => reject(signal.reason))
      receive = (response) =>
        response.kind === 'crashed' ? reject(new Error(response.message)) : resolve(withRun(band, response))
      const trial = bandTrialOf(band.scenario)
      client ??= createWorkerClient((response) => receive(response))
      client.send({ kind: 'run', id: ++id, plan: trial.plan, trial })
    })
  try {
    return await failureImagesOf(review, run)
  } finally {
    client?.close()
  }
}
