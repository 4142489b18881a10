import { useEffect } from 'react'
import { labs } from '../../../labs/index.ts'
import { labOf } from '../../../labs/lab.ts'
import { panelsOf } from '../../../labs/loadPage.ts'
import { setTitle } from '../../../scenario/edit/edit.ts'
import { sanitizeText } from '../../../scenario/parse/reader.ts'
import { limits } from '../../../scenario/scenario.ts'
import { focusRequestedField } from '../../controls/focus.ts'
import { edit, endGesture } from '../../state/edits.ts'
import { usePanels } from '../../state/panels.ts'
import { useAppState } from '../../state/state.ts'
import { convertToSibling } from '../../state/switchLab.ts'
import { Faults } from '../Faults.tsx'
import { FormDialog } from './FormDialog.tsx'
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
  const panels = panelsOf({ lab })
  return (
    <div className="form-columns">
      <div>
        <Title />
        {panels && <panels.World />}
        {labOf({ lab }).form.world !== 'none' && <Faults isComplete />}
      </div>
      <div>
        <Settings key={lab} />
        <VariantForms />
        {panels?.Advice && <panels.Advice />}
      </div>
    </div>
  )
}

function Title() {
  const scenario = useAppState((state) => state.draft.scenario)
  const sibling = labs.find(({ name }) => name === labOf(scenario).sibling?.name)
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
      {sibling && (
        <button
          type="button"
          className="link"
          onClick={(event) => {
            event.currentTarget.closest('dialog')?.close?.()
            void convertToSibling()
          }}
        >
          Show this in {sibling.title}
        </button>
      )}
    </div>
  )
}
