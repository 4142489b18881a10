import { type KeyboardEvent, type ReactNode, useEffect, useLayoutEffect, useRef, useState } from 'react'
import { Dialog } from '../controls/Dialog.tsx'
import { Lazy } from '../controls/Lazy.tsx'
import { OnDemand, useOnDemand } from '../controls/useOnDemand.ts'
import { UndoButtons } from '../frame/UndoButtons.tsx'
import { OutcomeBars } from '../results/OutcomeBars.tsx'
import { trackDialog } from '../state/dialogHistory.ts'
import { closeSettings } from '../state/panels.ts'
import { ChangeList } from './inputs/Changes.tsx'
import './scenario.css'
import './drawer.css'

// Not Suspense: React retries that with a low priority, which playback on a busy computer never leaves time for.
const settingsForm = new OnDemand(() => import('./drawer/SettingsForm.tsx'))

function Contents() {
  const SettingsForm = useOnDemand(settingsForm)?.default
  return (
    <>
      <div className="drawer-body">
        <Lazy>{SettingsForm && <SettingsForm />}</Lazy>
      </div>
      <ChangeList />
    </>
  )
}

/** All settings, in the place of the side column. The picture stays in view and in use. */
export function SettingsDrawer() {
  const root = useRef<HTMLDivElement>(null)
  const [opener] = useState(document.activeElement)
  useLayoutEffect(() => {
    const drawer = root.current
    // It ends at the bottom of the window, however far the page is scrolled.
    const fit = (): void => drawer?.style.setProperty('--top', `${Math.max(drawer.getBoundingClientRect().top, 0)}px`)
    const listeners = new AbortController()
    for (const type of ['scroll', 'resize']) addEventListener(type, fit, { signal: listeners.signal })
    fit()
    drawer?.focus({ preventScroll: true })
    return () => listeners.abort()
  }, [])
  useEffect(() => trackDialog(closeSettings), [])
  const close = (): void => {
    closeSettings()
    if (opener instanceof HTMLElement) opener.focus({ preventScroll: true })
  }
  const onKeyDown = ({ key, target, nativeEvent }: KeyboardEvent): void => {
    if (key === 'Escape' && !nativeEvent.defaultPrevented && !(target as Element).closest('dialog')) close()
  }
  return (
    <div className="side">
      <div className="drawer" role="dialog" aria-label="Settings" tabIndex={-1} ref={root} onKeyDown={onKeyDown}>
        <div className="drawer-head">
          <h2>Settings</h2>
          <button type="button" onClick={close}>
            Done
          </button>
        </div>
        <Contents />
      </div>
    </div>
  )
}

/** The same drawer over the page, where there is no side column: on a phone, with the outcomes, and in a review. */
export function SettingsSheet() {
  const head = (close: () => void): ReactNode => (
    <>
      <UndoButtons />
      <button type="button" className="primary" onClick={close}>
        Done
      </button>
    </>
  )
  return (
    <Dialog title="Settings" kind="drawer-sheet" head={head} onClose={closeSettings}>
      <OutcomeBars />
      <Contents />
    </Dialog>
  )
}
