/** The number of a variant in a circle. It connects an input to the variant's head in the picture. */
export const VariantNumber = ({ variant }: { readonly variant: number }) => (
  <span className="variant-number" aria-hidden="true" data-number={variant + 1} />
)
