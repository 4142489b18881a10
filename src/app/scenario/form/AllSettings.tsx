import { useEffect } from 'react'
import { labOf } from '../../../base/scenario/labs.ts'
import { focusRequestedField } from '../../controls/focus.ts'
import { usePanels } from '../../state/panels.ts'
import { useAppState } from '../../state/state.ts'
import { Faults } from '../Faults.tsx'
import { FormDialog } from './FormDialog.tsx'
import { DefaultWorld } from './InputControls.tsx'
import { Settings } from './Settings.tsx'
import { TitleField } from './TitleField.tsx'
import { VariantForms } from './VariantForms.tsx'

/** The dialog with the complete form. */
export default function AllSettings() {
  useEffect(focusRequestedField, [])
  return (
    <FormDialog title="All settings" kind="all-settings" onClose={close}>
      <CompleteForm />
    </FormDialog>
  )
}

const close = (): void => usePanels.setState({ allSettings: false })

/** What the variants share is in the first column, and what they compare in the second. */
export function CompleteForm() {
  const lab = useAppState((state) => state.draft.scenario.lab)
  const { World = DefaultWorld, Checks } = useAppState((state) => state.draft.page)
  return (
    <div className="form-columns">
      <div>
        <TitleField />
        <World />
        {labOf({ lab }).world !== 'none' && <Faults isComplete />}
      </div>
      <div>
        <Settings key={lab} />
        <VariantForms />
        {Checks && <Checks />}
      </div>
    </div>
  )
}
