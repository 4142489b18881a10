// The pictures of a review's failing rows, for printing and for its HTML file. They are drawn once for each system.

import { errorMessage } from '../../../base/core/errorMessage.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import type { RowImage } from '../html/rowImages.ts'
import type { Review } from '../types.ts'
import { usePrintedPictures } from './state/printedPictures.ts'

let latest:
  | { readonly system: Scenario; readonly work: AbortController; readonly images: Promise<RowImage[]> }
  | undefined

/** The review must have its verdicts. Rejects if a run fails, and the next call then tries again. */
export function drawPrintedPictures(review: Review): Promise<RowImage[]> {
  const { system } = review
  if (latest?.system === system) return latest.images
  stopPrintedPictures()
  const work = new AbortController()
  const images = import('./rowImages.ts').then(({ rowImagesInWorker }) => rowImagesInWorker(review, work.signal))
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
