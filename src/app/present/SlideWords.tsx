// The words above the picture of a slide.

import type { VerdictSlide } from '../../analysis/documents/verdictSlide.ts'
import type { AutomaticStep } from '../../analysis/present/automaticSteps.ts'
import { withNonBreakingSpaces } from '../controls/RichTextView.tsx'
import { Answer } from '../results/Answer.tsx'

type Props = {
  /** What the slide draws. The styles of its picture depend on it. */
  readonly kind: string
  /** The small line above the sentence. */
  readonly label?: string | undefined
  /** Without it, the slide has the headline of the run. */
  readonly sentence?: string | undefined
  /** The user's words. They come first, and the product's follow in smaller letters. */
  readonly caption?: string | undefined
}

export function SlideWords({ kind, label, sentence, caption }: Props) {
  return (
    <div className="present-words" data-kind={kind} aria-live={kind === 'live' ? 'off' : 'polite'}>
      {caption && <p className="present-text present-own">{withNonBreakingSpaces(caption)}</p>}
      {label && <p className="present-caption">{withNonBreakingSpaces(label)}</p>}
      {sentence === undefined ? (
        <Answer isEditable={false} />
      ) : (
        <h1 className="present-text">{withNonBreakingSpaces(sentence)}</h1>
      )}
    </div>
  )
}

/** Returns the words of an automatic slide. The answer has the headline, and so has a running system, below its question. */
export function wordsOf({ kind, caption, text }: AutomaticStep | VerdictSlide): Pick<Props, 'label' | 'sentence'> {
  if (kind === 'answer') return {}
  return kind === 'live' ? { label: text } : { label: caption, sentence: text }
}
