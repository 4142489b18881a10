import { useRef } from 'react'
import { variantName } from '../../analysis/results/headline/variantNames.ts'
import { waitLimitsOf } from '../../analysis/review/waitLimits.ts'
import { copyVariant, removeVariant, setSetting } from '../../base/scenario/edit/edit.ts'
import { componentOf } from '../../base/scenario/labs.ts'
import { limits } from '../../base/scenario/limits.ts'
import { FieldError } from '../controls/FieldError.tsx'
import { useFocusAfterRemoval } from '../controls/focus.ts'
import { Icon } from '../controls/Icon.tsx'
import { ControlGroup, InputControl } from '../controls/InputControl.tsx'
import { DottedName } from '../controls/RichTextView.tsx'
import { Row } from '../controls/Row.tsx'
import { FormDialog } from '../scenario/form/FormDialog.tsx'
import { InputControls } from '../scenario/form/InputControls.tsx'
import { TitleField } from '../scenario/form/TitleField.tsx'
import { ReleaseMenu } from '../scenario/ReleaseMenu.tsx'
import type { VariantProps } from '../scenario/VariantFields.tsx'
import { ReleasePicker } from '../scenario/VariantFields.tsx'
import { edit } from '../state/edits.ts'
import { goToElement, goToFirst, usePanels } from '../state/panels.ts'
import { useAppState } from '../state/state.ts'

type Props = { readonly inputs: readonly string[]; onClose(): void }

const openAllSettings = (): void => usePanels.setState({ hasSettings: true })

export const SystemDialog = ({ inputs, onClose }: Props) => (
  <FormDialog title="Edit the system" kind="review-form review-system-form" onClose={onClose}>
    <SystemForm inputs={inputs} />
  </FormDialog>
)

/** The short form of a system: what its variants share, and the release and the settings of each. */
export function SystemForm({ inputs }: Pick<Props, 'inputs'>) {
  const variants = useAppState((state) => state.draft.scenario.variants)
  const compareSettings = (): void => {
    edit((system) => copyVariant(system, variants.length - 1))
    openAllSettings()
  }
  return (
    <div className="form-columns">
      <div>
        <TitleField />
        <div className="part review-sizes">
          <ControlGroup>
            <InputControls ids={inputs} />
          </ControlGroup>
        </div>
      </div>
      <div>
        <WaitLimits />
        {variants.map((variant, index) => (
          <VariantPart key={index} {...{ variant, index }} isOnly={variants.length === 1} />
        ))}
        <div className="part review-more">
          <button
            type="button"
            className="link"
            id="review-all-settings"
            aria-haspopup="dialog"
            onClick={openAllSettings}
          >
            All settings
          </button>
          {variants.length < limits.variants && (
            <>
              <ReleaseMenu onAdd={() => goToFirst(`[name="variants.${variants.length}.kafka"]`, 'nearest')} />
              <button type="button" className="link" aria-haspopup="dialog" onClick={compareSettings}>
                Compare other settings
              </button>
            </>
          )}
        </div>
      </div>
    </div>
  )
}

function WaitLimits() {
  const system = useAppState((state) => state.draft.scenario)
  return (
    <section className="part">
      <h3>Requirements</h3>
      <ControlGroup>
        {waitLimitsOf(system).map((input) => (
          <InputControl key={input.id} input={input} />
        ))}
      </ControlGroup>
    </section>
  )
}

function VariantPart({ variant, index, isOnly }: VariantProps & { readonly isOnly: boolean }) {
  const system = useAppState((state) => state.draft.scenario)
  const part = useRef<HTMLElement>(null)
  const goToNext = useFocusAfterRemoval(part, 'li > button', 'select')
  const settings = Object.entries(variant.config[componentOf(system.world.workload)] ?? {})
  const remove = (): void => {
    edit((before) => removeVariant(before, index))
    goToElement('review-all-settings', 'nearest')
  }
  return (
    <section className="part" ref={part}>
      <h3>
        {isOnly ? 'Release and settings' : variantName(system, index)}
        {!isOnly && (
          <button type="button" className="link aside" aria-label={`Remove variant ${index + 1}`} onClick={remove}>
            Remove
          </button>
        )}
      </h3>
      <Row name="Kafka release">
        <ReleasePicker {...{ variant, index }} />
      </Row>
      <FieldError path={`variants.${index}.kafka`} />
      {settings.length === 0 && <p className="quiet">All settings have their default.</p>}
      <ul className="review-settings">
        {settings.map(([key, value], n) => (
          <li key={key}>
            <code>
              <DottedName text={`${key}=${value}`} />
            </code>
            <button
              type="button"
              className="icon bare"
              aria-label={`Remove ${key}`}
              title="Use the default"
              onClick={() => {
                goToNext(n)
                edit((before) => setSetting(before, index, key, undefined))
              }}
            >
              <Icon name="remove" />
            </button>
          </li>
        ))}
      </ul>
    </section>
  )
}
