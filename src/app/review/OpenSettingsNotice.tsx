// Asks about the open settings from before the first run: above the results, and in the dialog for the files.

import { NEEDS_ANSWER } from '../../analysis/review/openQuestions.ts'
import { withNonBreakingSpaces } from '../controls/RichTextView.tsx'
import { useReview } from '../state/review.ts'
import { KeyButtons } from './KeyButton.tsx'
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
