import { type ReactNode, useEffect, useEffectEvent, useId, useRef } from 'react'
import { trackDialog } from '../state/dialogHistory.ts'

/** Closes the enclosing dialog, which returns the focus to the element that opened it. */
type Close = () => void

type Props = {
  readonly title: string
  /** An additional CSS class. */
  readonly kind: string
  /** Renders the header's contents. Defaults to a Close button. */
  readonly head?: (close: Close) => ReactNode
  readonly onClose: () => void
  /** Called before `onClose`, if Esc closes it. */
  readonly onCancel?: (() => void) | undefined
  readonly children: ReactNode | ((close: Close) => ReactNode)
}

/** A modal dialog that is open while mounted. Esc, Back or a click on the backdrop also closes it. */
export function Dialog({ title, kind, head = closeButton, onClose, onCancel, children }: Props) {
  const dialog = useRef<HTMLDialogElement>(null)
  const heading = useId()
  useEffect(() => dialog.current?.showModal?.(), [])
  const close = () => dialog.current?.close?.()
  // The close event comes later, possibly after a Forward that has opened the dialog again.
  const closeAtOnce = useEffectEvent(() => {
    close()
    onClose()
  })
  useEffect(() => trackDialog(() => closeAtOnce()), [])
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: a click beside the sheet closes it; Esc does so too, by the browser.
    <dialog
      className={`sheet ${kind}`}
      aria-labelledby={heading}
      ref={dialog}
      onCancel={({ target, currentTarget }) => target === currentTarget && onCancel?.()}
      onClose={(event) => {
        // Dialogs can be nested. The outer one must stay open.
        event.stopPropagation()
        onClose()
      }}
      onClick={(event) => {
        if (event.target === event.currentTarget) close()
      }}
    >
      <div className="sheet-inside">
        <header className="sheet-head">
          <h2 id={heading}>{title}</h2>
          {head(close)}
        </header>
        {typeof children === 'function' ? children(close) : children}
      </div>
    </dialog>
  )
}

const closeButton = (close: Close): ReactNode => (
  <button type="button" onClick={close}>
    Close
  </button>
)
