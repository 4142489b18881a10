import type { Compared } from '../result.ts'

/** Returns the indexes of the variants to draw: the compared ones and that of the selected event, or else all of them. */
export function drawnVariants(
  variantCount: number,
  compared: Compared,
  selectedVariant: number | undefined,
  drawsAll = false,
): number[] {
  const allVariants = [...Array(variantCount).keys()]
  if (drawsAll) return allVariants
  return allVariants.filter((variant) => compared.includes(variant) || variant === selectedVariant)
}
