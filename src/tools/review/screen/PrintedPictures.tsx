// The picture of each failure that misses a requirement, which the page has only on paper.
//
// A browser lays out the pages as soon as the user prints, and does not wait for a worker. So the pictures are drawn
// when the review is complete, and kept as text until then.

import { useEffect } from 'react'
import { withNonBreakingSpaces } from '../../../app/controls/RichTextView.tsx'
import { usePrinting } from '../../../app/frame/screenSize.ts'
import { type FailureNote, failureNotesOf } from '../failureTexts.ts'
import type { FailureImage } from '../html/failureImages.ts'
import type { Review } from '../types.ts'
import { drawPrintedPictures, stopPrintedPictures } from './printedImages.ts'
import { usePrintedPictures } from './state/printedPictures.ts'
import './printedPictures.css'

export function PrintedPictures({ review }: { readonly review: Review }) {
  const isPrinting = usePrinting()
  const { system, images, error } = usePrintedPictures()
  useEffect(() => {
    if (review.activity === undefined) void drawPrintedPictures(review)
  }, [review])
  // biome-ignore lint/correctness/useExhaustiveDependencies: an edit ends the work on the earlier system.
  useEffect(() => stopPrintedPictures, [review.system])
  if (!isPrinting) return null
  if (system !== review.system)
    return <p>The pictures of the failures are not ready yet. Print again when the review is complete.</p>
  if (!images) return <p>The pictures of the failures could not be drawn: {error}</p>
  return (
    <div className="printed-pictures">
      {images.map((image) => (
        <Figure
          key={`${image.variant} ${image.failure.id}`}
          image={image}
          notes={failureNotesOf(review.variants[image.variant], image.failure)}
          name={review.variants.length > 1 ? review.variants[image.variant].name : undefined}
        />
      ))}
    </div>
  )
}

type FigureProps = {
  readonly image: FailureImage
  readonly notes: readonly FailureNote[]
  readonly name: string | undefined
}

const Figure = ({ image, notes, name }: FigureProps) => (
  <figure>
    <figcaption>
      <b>{name ? `${name}: ${image.failure.title}` : image.failure.title}</b>. {image.runs}
    </figcaption>
    {/* biome-ignore lint/security/noDangerouslySetInnerHtml: the code of the images escapes each text. */}
    <div dangerouslySetInnerHTML={{ __html: image.svg }} />
    {notes.map(({ band, text }) => (
      <p key={text}>
        {band && <b>{band}: </b>}
        {withNonBreakingSpaces(text)}
      </p>
    ))}
  </figure>
)
