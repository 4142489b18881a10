// Chooses the words of a slide whose run has arrived. A stored sentence is shown only with the values that it is about.

import type { StagedSlide } from './stage.ts'

/** Returns the product's words on a slide. Without a sentence, it has the headline of its run. */
export function wordsOfStaged({ slide, step, claim, isEdited }: StagedSlide): {
  label?: string | undefined
  sentence?: string | undefined
} {
  if (claim) return { label: claim.source, sentence: `${claim.text} ${claim.verdict}` }
  if (step?.kind === 'live') return { label: step.text }
  if (step && step.kind !== 'answer') return { label: step.caption, sentence: step.text }
  if (slide.kind === 'step') return { sentence: slide.caption ?? '' }
  const { label, sentence } = slide
  return isEdited || slide.claim ? {} : { label, sentence }
}

/** Returns the user's words, unless they are the only ones of the slide. */
export const captionOfStaged = ({ slide }: StagedSlide): string | undefined =>
  slide.kind === 'step' ? undefined : slide.caption
