// Asks about the open settings from before the first run: above the results, and in the dialog for the files.

import { withNonBreakingSpaces } from '../../../app/controls/RichTextView.tsx'
import { edit } from '../../../app/state/edits.ts'
import { goToElement } from '../../../app/state/panels.ts'
import { useAppState } from '../../../app/state/state.ts'
import { findOffer, type Offer, withOffer } from '../answers.ts'
import { NEEDS_ANSWER } from '../openQuestions.ts'
import { KeyButtons } from './KeyButton.tsx'
import { useReview } from './state/review.ts'
import './proposal/sentences.css'

function accept(offer: Offer): void {
  edit((system) => withOffer(system, offer))
  goToElement('result')
}

export function OpenSettingsNotice() {
  const questions = useReview(({ review }) => review?.openSettings)
  const system = useAppState((state) => state.draft.scenario)
  if (!questions?.keys.length) return null
  const offers = questions.keys.map((key) => findOffer(system, key)).filter((offer) => offer !== undefined)
  return (
    <section className="notice warn open-settings" aria-label="Questions">
      <p>
        <b>{NEEDS_ANSWER}</b> {withNonBreakingSpaces(questions.reasons.join(' '))}
      </p>
      {offers.length > 0 && (
        <p className="review-keys">
          {offers.map((offer) => (
            <button key={offer.key} type="button" className="link" onClick={() => accept(offer)}>
              {offers.length > 1
                ? `Use ${offer.key}=${offer.value} for the ${offer.place}`
                : `Use ${offer.value} for the ${offer.place}`}
            </button>
          ))}
        </p>
      )}
      <KeyButtons list="assume" names={questions.keys} />
    </section>
  )
}
