import { useEffect } from 'react'
import { setTitle } from '../../../base/scenario/edit/edit.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import { limits } from '../../../base/scenario/limits.ts'
import { sanitizeText } from '../../../base/scenario/parse/reader.ts'
import { focusRequestedField } from '../../controls/focus.ts'
import { edit, endGesture } from '../../state/edits.ts'
import { usePanels } from '../../state/panels.ts'
import { useAppState } from '../../state/state.ts'
import { Faults } from '../Faults.tsx'
import { FormDialog } from './FormDialog.tsx'
import { DefaultWorld } from './InputControls.tsx'
import { Settings } from './Settings.tsx'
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
        <Title />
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

function Title() {
  const scenario = useAppState((state) => state.draft.scenario)

  return (
    <div className="part">
      <h3>Title</h3>
      <textarea
        className="title-field"
        name="title"
        aria-label="Title"
        placeholder="Your own scenario"
        rows={2}
        autoComplete="off"
        maxLength={limits.titleLength}
        value={scenario.title}
        onChange={(event) => edit((before) => setTitle(before, sanitizeText(event.target.value)), 'title')}
        onBlur={endGesture}
        onKeyDown={(event) => {
          if (event.key !== 'Enter') return
          event.preventDefault()
          endGesture()
        }}
      />
    </div>
  )
}
