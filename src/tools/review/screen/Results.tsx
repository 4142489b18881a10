import { Fragment, useCallback, useEffect, useState } from 'react'
import { usePrinting, useScreenSize } from '../../../app/frame/screenSize.ts'
import { trackDialog } from '../../../app/state/dialogHistory.ts'
import { goToElement, goToFirst } from '../../../app/state/panels.ts'
import { appState } from '../../../app/state/state.ts'
import type { Review } from '../types.ts'
import { describeUpgrade } from '../words.ts'
import { FailureList } from './list/FailureList.tsx'
import { ListActions } from './list/ListActions.tsx'
import { keepSelection, type Selection } from './list/selection.ts'
import { OpenSettingsNotice } from './OpenSettingsNotice.tsx'
import { PremiseNotice } from './PremiseNotice.tsx'
import { FailurePicture } from './picture/FailurePicture.tsx'
import { Assumptions } from './proposal/Assumptions.tsx'
import { ProposalPanel } from './proposal/ProposalPanel.tsx'
import { Remaining } from './proposal/Remaining.tsx'
import { useReview } from './state/review.ts'

type Props = { readonly review: Review; readonly selection: Selection }

/** The list beside the proposal and the picture of the selected failure. A phone has either the list or the picture. */
export function Results({ review, selection }: Props) {
  const { variant, failure: result, measure } = selection
  const earlier = useReview((state) => state.earlier)
  const isNarrow = useScreenSize() === 'narrow'
  const [openedBy, setOpenedBy] = useState<'link' | 'click' | undefined>(() =>
    appState().view.chosen.row ? 'link' : undefined,
  )
  const isEachPrinted = usePrinting() && review.variants.length > 1
  const upgrade = describeUpgrade(review)
  const showList = useCallback((): void => {
    setOpenedBy(undefined)
    goToFirst('.review-line.selected button', 'center')
  }, [])
  useEffect(
    () => (isNarrow && openedBy === 'click' ? trackDialog(showList) : undefined),
    [isNarrow, openedBy, showList],
  )

  function showPicture(): void {
    if (!isNarrow) return
    setOpenedBy('click')
    goToElement('review-back')
  }

  return (
    <>
      {variant.rejection && (
        <p className="notice fail">Kafka would not start with these settings. {variant.rejection}</p>
      )}
      <PremiseNotice system={variant.system} />
      <OpenSettingsNotice />
      <div className="review-columns">
        <section className="review-rows" aria-label="Failures" hidden={isNarrow && openedBy !== undefined}>
          <div className="review-scroll">
            <FailureList {...{ review, earlier, selection }} onOpen={showPicture} />
          </div>
          {upgrade && <p className="review-upgrade">{upgrade}</p>}
          <div className="review-more">
            <ListActions system={review.system} />
            <Assumptions {...{ review, variant }} />
          </div>
        </section>
        <div className="review-detail" onPointerDownCapture={keepSelection} onFocusCapture={keepSelection}>
          {isEachPrinted ? <EachProposal review={review} /> : <ProposalPanel {...{ review, variant }} />}
          {(!isNarrow || openedBy) && (
            <div className="review-selected">
              {isNarrow && (
                <button type="button" className="link" id="review-back" onClick={showList}>
                  ‹ All failures
                </button>
              )}
              <FailurePicture
                key={`${review.variants.indexOf(variant)} ${result.failure.id}`}
                {...{ review, variant, failure: result, measure }}
              />
            </div>
          )}
          {!isEachPrinted && <Remaining {...{ review, variant }} />}
        </div>
      </div>
    </>
  )
}

/** Paper has no selection, so it has the changes of each variant. */
const EachProposal = ({ review }: Pick<Props, 'review'>) =>
  review.variants.map((variant, n) => (
    <Fragment key={n}>
      <h2 className="review-variant">{variant.name}</h2>
      <ProposalPanel {...{ review, variant }} />
      <Remaining {...{ review, variant }} />
    </Fragment>
  ))
