import { Field } from '../../../app/controls/Field.tsx'
import { Row } from '../../../app/controls/Row.tsx'
import { formatFieldDuration } from '../../../app/controls/values.ts'
import { showSection } from '../../../app/state/panels.ts'
import { useAppState } from '../../../app/state/state.ts'
import { applyFieldInput } from '../../../app/state/typing.ts'
import type { GroupControl } from './controls.ts'
import './advice.css'

export const ADVICE_SECTION = { id: 'batch-advice', title: 'Advice for slow batches' }

/** A number of the group, for the scenario panel. */
export function GroupInput({ label, path, field, valueIn, change }: GroupControl) {
  const value = valueIn(useAppState(({ draft }) => draft.scenario))
  return (
    <Row name={label}>
      <Field
        label={label}
        path={path}
        shown={field.unit === 'ms' ? formatFieldDuration(value) : String(value)}
        plain={String(value)}
        onText={(text) => applyFieldInput(field, path, text, change)}
      />
    </Row>
  )
}

/** Opens the advice, and closes the dialogs that cover it. */
export function AdviceLink() {
  const open = (): void => {
    for (const dialog of document.querySelectorAll('dialog')) dialog.close?.()
    showSection(ADVICE_SECTION.id)
  }
  return (
    <button type="button" className="link advice-link" onClick={open}>
      {ADVICE_SECTION.title}
    </button>
  )
}
