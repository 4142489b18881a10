// Groups variants that have the same result text.

import { formatList } from '../core/text/grammar.ts'
import { letterOf } from '../core/text/letter.ts'
import { type RichTextPart, type RichTextParts, strong, toPlainText } from '../core/text/richText.ts'

/** Lists variants by the letters shown on their badges. */
export const formatVariantLetters = (variants: readonly number[]): string => formatList(variants.map(letterOf))

/**
 * Returns each distinct text once, prefixed with the letters of its variants. There is no prefix if there is only one
 * variant.
 */
export function groupVariantsByText(texts: readonly RichTextParts[]): RichTextPart[][] {
  const groups: { readonly of: number[]; readonly says: RichTextParts; readonly text: string }[] = []
  texts.forEach((says, variant) => {
    const text = toPlainText(says)
    const alike = groups.find((group) => group.text === text)
    if (alike) alike.of.push(variant)
    else groups.push({ of: [variant], says, text })
  })
  return groups.map(({ of, says }) =>
    texts.length < 2 ? [...says] : [strong(formatVariantLetters(of)), ': ', ...says],
  )
}
