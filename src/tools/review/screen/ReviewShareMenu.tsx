import { useLayoutEffect } from 'react'
import { copyText, linkCopy } from '../../../app/share/copies.ts'
import { htmlDownload, scenarioDownload } from '../../../app/share/downloads.ts'
import { htmlFileOf } from '../../../app/share/htmlFile.ts'
import { localWarning } from '../../../app/share/link.ts'
import { teamAddress } from '../../../app/share/pageAddress.ts'
import ShareMenu, { type ShareMenuItem } from '../../../app/share/ShareMenu.tsx'
import { documentOptions } from '../../../app/share/snapshot.ts'
import { completeTable, withKnownVerdict } from '../../../app/state/proposalTables.ts'
import { setShareStatus } from '../../../app/state/shareStatus.ts'
import { appState } from '../../../app/state/state.ts'
import { scenarioWithView } from '../../../app/state/view/storedView.ts'
import { errorMessage } from '../../../base/core/errorMessage.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import type { DocumentOptions } from '../formats/blocks.ts'
import { reviewMarkdownOf } from '../formats/documents.ts'
import { writeReviewDocument } from '../html/reviewDocument.ts'
import type { Review } from '../types.ts'
import { hasVerdicts } from '../words.ts'
import { keepSelection } from './list/selection.ts'
import { drawPrintedPictures } from './printedImages.ts'
import { useFileRemarks } from './state/fileRemarks.ts'
import { reviewWithCauses, useReview } from './state/review.ts'

/** The Share menu of a review. Only the link and the scenario are available before it has its verdicts. */
export default function ReviewShareMenu({ close }: { readonly close: () => void }) {
  const isPending = useReview(({ review }) => !review || !hasVerdicts(review))
  useLayoutEffect(keepSelection, [])
  return <ShareMenu close={close} entries={[linkCopy, ...documentsOf(isPending), scenarioDownload]} />
}

/** Calls `write` with all causes and tables. If they are known, that is during the click, as Safari's clipboard requires. */
async function withCauses<Result>(write: (review: Review) => Promise<Result>): Promise<Result> {
  const review = reviewWithCauses()
  if (!(review instanceof Promise) && listOpenTables(review).length === 0) return write(withKnownTables(review))
  setShareStatus({ text: 'Finding the cause of each result for the document…', isPending: true })
  const complete = await review
  for (const comparison of listOpenTables(complete)) await completeTable(comparison, new AbortController().signal)
  setShareStatus({ text: 'The document is ready. You can get it from the Share menu.' })
  return write(withKnownTables(complete))
}

const withKnownTables = (review: Review): Review => ({
  ...review,
  variants: review.variants.map((each) => ({ ...each, changes: each.changes && withKnownVerdict(each.changes) })),
})

function listOpenTables(review: Review): Scenario[] {
  const open = withKnownTables(review).variants.filter(({ changes }) => !changes?.verdict)
  return open.map(({ changes }) => changes?.comparison).filter((comparison) => comparison !== undefined)
}

function documentsOf(isPending: boolean): ShareMenuItem[] {
  const common = { source: 'review', isPending } as const
  return [
    {
      ...common,
      label: 'Copy as Markdown',
      place: 2,
      purpose: 'The review for a pull request',
      copy: () =>
        withCauses((review) =>
          copyText(reviewMarkdownOf(review, reviewOptions()), ['Markdown copied.', localWarning()]),
        ),
    },
    {
      ...htmlDownload,
      ...common,
      purpose: 'The review, with nothing to install',
      ending: '-review.html',
      contents: () => withCauses(htmlOf),
    },
    {
      ...common,
      label: 'Print',
      place: 5,
      purpose: 'On paper or as a PDF file',
      act: () =>
        void withCauses(drawPrintedPictures).then(
          () => print(),
          (error: unknown) => setShareStatus({ text: `Print failed: ${errorMessage(error)}` }),
        ),
    },
  ]
}

async function htmlOf(review: Review): Promise<Blob> {
  const scenario = scenarioWithView(appState())
  const options = { ...reviewOptions(), ...(!teamAddress() && { urlOf: () => undefined }) }
  return htmlFileOf(scenario, writeReviewDocument(review, options, await drawPrintedPictures(review)))
}

function reviewOptions(): DocumentOptions {
  const { notes, problems } = useFileRemarks.getState()
  return { ...documentOptions(), notes, problems }
}
