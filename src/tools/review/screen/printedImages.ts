// The pictures of a review's failures that miss a requirement, for printing and for its HTML file. They are drawn once for each system.

import { errorMessage } from '../../../base/core/errorMessage.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import type { FailureImage } from '../html/failureImages.ts'
import type { Review } from '../types.ts'
import { usePrintedPictures } from './state/printedPictures.ts'

let latest:
  | { readonly system: Scenario; readonly work: AbortController; readonly images: Promise<FailureImage[]> }
  | undefined

/** The review must have its verdicts. Rejects if a run fails, and the next call then tries again. */
export function drawPrintedPictures(review: Review): Promise<FailureImage[]> {
  const { system } = review
  if (latest?.system === system) return latest.images
  stopPrintedPictures()
  const work = new AbortController()
  const images = import('./failureImages.ts').then(({ failureImagesInWorker }) =>
    failureImagesInWorker(review, work.signal),
  )
  images.then(
    (drawn) => usePrintedPictures.setState({ system, images: drawn }, true),
    (error: unknown) => {
      if (work.signal.aborted) return
      latest = undefined
      usePrintedPictures.setState({ system, error: errorMessage(error) }, true)
    },
  )
  latest = { system, work, images }
  return images
}

export function stopPrintedPictures(): void {
  latest?.work.abort()
  latest = undefined
}
