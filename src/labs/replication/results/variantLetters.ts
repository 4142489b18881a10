import { formatVariantLetters } from '../../../results/groupVariants.ts'

/** `variants A and C`. Brokers have letters too, so a letter alone would be ambiguous. */
export const nameVariants = (variants: readonly number[]): string =>
  `${variants.length === 1 ? 'variant' : 'variants'} ${formatVariantLetters(variants)}`
