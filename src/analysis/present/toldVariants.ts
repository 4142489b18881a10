// A presentation tells one variant after the other. `shownUntil` has the time in ms up to which each is drawn: -1 for
// nothing, and Infinity for all. It is undefined on a slide that hides nothing.

type ShownUntil = readonly number[] | undefined

/** Returns the variant that a slide is about, which is the last that has begun. */
export function toldVariantOf(shownUntil: ShownUntil): number | undefined {
  const variant = shownUntil?.findLastIndex((at) => at >= 0) ?? -1
  return variant >= 0 ? variant : undefined
}

/** Returns the drawn variants that have begun, so that no half of a slide is empty. Before any has, it is the first. */
export function begunVariantsOf(drawn: readonly number[], shownUntil: ShownUntil): readonly number[] {
  if (!shownUntil) return drawn
  const begun = drawn.filter((variant) => shownUntil[variant] >= 0)
  return begun.length > 0 ? begun : drawn.slice(0, 1)
}
