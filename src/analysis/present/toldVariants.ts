// A presentation tells one variant after the other. `shownUntil` has the time in ms up to which each is drawn: -1 for
// nothing, and Infinity for all. It is undefined on a slide that hides nothing.

type ShownUntil = readonly number[] | undefined

/** Returns the variant that a slide is about, which is the last that has begun. */
export function toldVariantOf(shownUntil: ShownUntil): number | undefined {
  const variant = shownUntil?.findLastIndex((at) => at >= 0) ?? -1
  return variant >= 0 ? variant : undefined
}

/** Returns the variants that a slide draws: only the one that it is about, or the first if none has begun. */
export function slideVariantsOf(drawn: readonly number[], shownUntil: ShownUntil): readonly number[] {
  return shownUntil ? [toldVariantOf(shownUntil) ?? drawn[0]] : drawn
}
