import type { ReactNode } from 'react'
import { Dialog } from '../../controls/Dialog.tsx'
import { UndoButtons } from '../../frame/UndoButtons.tsx'
import { useHeadline } from '../../results/useHeadline.ts'
import { endsRun, useAppState, useDraftProblems } from '../../state/state.ts'
import '../../styles/forms.css'

type Props = {
  readonly title: string
  readonly kind: string
  readonly onClose: () => void
  readonly onCancel?: (() => void) | undefined
  readonly children: ReactNode
}

/** A dialog that edits the scenario. It covers the page, so it repeats the headline and the undo buttons. */
export function FormDialog({ title, kind, onClose, onCancel, children }: Props) {
  const head = (close: () => void): ReactNode => (
    <>
      <UndoButtons />
      <button type="button" className="primary" onClick={close}>
        Done
      </button>
      <CurrentResult />
    </>
  )
  return (
    <Dialog title={title} kind={`form-dialog ${kind}`} head={head} onClose={onClose} onCancel={onCancel}>
      <div className="form-body">{children}</div>
    </Dialog>
  )
}

function CurrentResult() {
  const crash = useAppState(({ notice }) => (notice?.kind === 'crash' ? notice.message : undefined))
  const error = useDraftProblems().at(0)?.what ?? crash
  const isOutdated = useAppState((state) => endsRun(state.notice))
  const headline = useHeadline()

  const renderResult = (): ReactNode => {
    if (error) return <span className="bad">The scenario cannot run. {error}</span>
    if (isOutdated) return 'No result. The run did not finish.'
    return headline?.sentence.map((part, index) => {
      if (typeof part === 'string') return part
      return (
        <mark key={index} className={`tone-${part.tone}`}>
          {part.text}
        </mark>
      )
    })
  }
  return (
    <p className="form-result" aria-live="polite" aria-atomic="true">
      {renderResult()}
    </p>
  )
}
