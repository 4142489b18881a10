import { showSection } from '../../../app/state/panels.ts'
import './advice.css'

export const ADVICE_SECTION = { id: 'batch-advice', title: 'Advice for slow batches' }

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
