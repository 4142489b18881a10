// Asks about the open settings from before the first run: above the results, and in the dialog for the files.

import { withNonBreakingSpaces } from '../../../app/controls/RichTextView.tsx'
import { NEEDS_ANSWER } from '../openQuestions.ts'
import { KeyButtons } from './KeyButton.tsx'
import { useReview } from './state/review.ts'
import './proposal/sentences.css'

export function OpenSettingsNotice() {
  const questions = useReview(({ review }) => review?.openSettings)
  if (!questions?.keys.length) return null
  return (
    <section className="notice warn open-settings" aria-label="Questions">
      <p>
        <b>{NEEDS_ANSWER}</b> {withNonBreakingSpaces(questions.reasons.join(' '))}
      </p>
      <KeyButtons list="assume" names={questions.keys} />
    </section>
  )
}
