import { lazy, useRef } from 'react'
import { variantName } from '../../analysis/results/variantNames.ts'
import { formatList } from '../../base/core/text/grammar.ts'
import { listedRelease, releaseName } from '../../base/kafka/releases.ts'
import { addComparedRelease } from '../../base/scenario/edit/compareRelease.ts'
import { labOf } from '../../base/scenario/labs.ts'
import { limits } from '../../base/scenario/limits.ts'
import { changedSwitches } from '../../base/scenario/switches.ts'
import { FieldError } from '../controls/FieldError.tsx'
import { useFocusAfterRemoval } from '../controls/focus.ts'
import { Icon } from '../controls/Icon.tsx'
import { Lazy } from '../controls/Lazy.tsx'
import { Menu } from '../controls/Menu.tsx'
import { VariantNumber } from '../controls/VariantNumber.tsx'
import { edit } from '../state/edits.ts'
import { useAppState } from '../state/state.ts'
import { DroppedSwitches } from './DroppedSwitches.tsx'
import type { VariantProps } from './VariantFields.tsx'
import { VariantMenu } from './VariantMenu.tsx'

const ReleaseChoices = lazy(() => import('./ReleaseChoices.tsx'))

/** The variants in the scenario panel, each with a menu. */
export function Variants() {
  const variants = useAppState((state) => state.draft.scenario.variants)
  const section = useRef<HTMLElement>(null)
  const focusVariant = useFocusAfterRemoval(section, '.dropdown > button')
  return (
    <section aria-label="Variants" ref={section}>
      <h3>Variants</h3>
      <ul>
        {variants.map((variant, index) => (
          <VariantLine key={index} variant={variant} index={index} onRemove={() => focusVariant(index)} />
        ))}
      </ul>
      {variants.length < limits.variants && <ReleaseMenu onAdd={() => focusVariant(variants.length)} />}
    </section>
  )
}

/** Adds a variant with the chosen release. The newest release is first. */
export function ReleaseMenu({ onAdd }: { readonly onAdd: () => void }) {
  return (
    <Lazy>
      <Menu isLazy label="Compare another release" button="Compare another release" className="link">
        {(close) => {
          const add = (kafka: string): void => {
            close()
            onAdd()
            edit((scenario) => addComparedRelease(scenario, kafka))
          }
          return <ReleaseChoices add={add} />
        }}
      </Menu>
    </Lazy>
  )
}

type LineProps = VariantProps & { readonly onRemove: () => void }

function VariantLine({ variant, index, onRemove }: LineProps) {
  const { releases } = useAppState(({ draft }) => labOf(draft.scenario))
  const name = useAppState(({ draft }) => variantName(draft.scenario, index))
  const listed = listedRelease(releases, variant.kafka)
  const followed = listed?.id === variant.kafka ? variant.kafka : (listed?.recorded ?? listed?.id)
  return (
    <li>
      <div className="variant">
        <VariantNumber variant={index} />
        <span className="variant-title">
          {name} {followed !== variant.kafka && <small>follows {followed} </small>}
          {name === variant.name && <OverrideHint variant={variant} />}
        </span>
        <VariantMenu
          label={`Edit variant ${index + 1}`}
          button={<Icon name="more" />}
          className="icon bare"
          {...{ index, onRemove }}
        />
      </div>
      <FieldError path={`variants.${index}.kafka`} />
      <DroppedSwitches variant={variant} index={index} />
    </li>
  )
}

/** Says that a variant has overrides, if its name is only that of its release. */
function OverrideHint({ variant }: Pick<VariantProps, 'variant'>) {
  const { faults: _, ...world } = variant.world ?? {}
  const parts = [...(changedSwitches(variant).length > 0 ? ['behavior'] : []), ...Object.keys(world)]
  return variant.name === releaseName(variant.kafka) && parts.length > 0 && <small>different {formatList(parts)}</small>
}
