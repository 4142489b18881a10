import { asHeading, variantName } from '../../analysis/results/headline/variantNames.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import './variantSwitch.css'

type Props = {
  readonly scenario: Scenario
  readonly variants: readonly number[]
  readonly shown: number
  onChoose(variant: number): void
}

/** Chooses the variant of a picture that has room for only one. */
export const VariantSwitch = ({ scenario, variants, shown, onChoose }: Props) => (
  <fieldset className="variant-switch" aria-label="Variant in the picture">
    {variants.map((variant) => (
      <button key={variant} type="button" aria-pressed={variant === shown} onClick={() => onChoose(variant)}>
        {asHeading(variantName(scenario, variant))}
      </button>
    ))}
  </fieldset>
)
