// Groups variants that have the same result text.

import { formatList } from '../core/text/grammar.ts'
import { letterOf } from '../core/text/letter.ts'

/** Lists variants by the letters shown on their badges. */
export const formatVariantLetters = (variants: readonly number[]): string => formatList(variants.map(letterOf))
