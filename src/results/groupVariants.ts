// What several variants say to one question: those that say the same say it together.

import { formatList } from '../core/text/grammar.ts'
import { letterOf } from '../core/text/letter.ts'
import { type RichTextPart, type RichTextParts, strong, toPlainText } from '../core/text/richText.ts'

/** Variants by their letters, as the page shows them beside their names. */
export const formatVariantLetters = (variants: readonly number[]): string => formatList(variants.map(letterOf))

/** What each variant says behind the letters of all that say the same. One alone needs no letter. */
export function groupVariantsByText(said: readonly RichTextParts[]): RichTextPart[][] {
  const groups: { readonly of: number[]; readonly says: RichTextParts; readonly text: string }[] = []
  said.forEach((says, variant) => {
    const text = toPlainText(says)
    const alike = groups.find((group) => group.text === text)
    if (alike) alike.of.push(variant)
    else groups.push({ of: [variant], says, text })
  })
  return groups.map(({ of, says }) => (said.length < 2 ? [...says] : [strong(formatVariantLetters(of)), ': ', ...says]))
}
