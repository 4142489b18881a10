import { useState } from 'react'
import { Icon } from '../controls/Icon.tsx'
import { appState, setAppState } from '../state/state.ts'
import { pageIsQuiet } from './quiet.ts'

/** Offers a new version that is already downloaded. */
export default function UpdateNotice() {
  const [isAccepted, setAccepted] = useState(false)
  const accept = (): void => {
    setAccepted(true)
    void switchToUpdate()
  }
  if (isAccepted)
    return (
      <div className="notice warn" role="status">
        <p>Updating Timeout Lab…</p>
      </div>
    )
  return (
    <div className="notice warn" role="status">
      <p>
        A new version of Timeout Lab is available.{' '}
        <button type="button" className="link" onClick={accept}>
          Reload to update
        </button>
      </p>
      <button type="button" className="icon bare" aria-label="Update later" onClick={dismiss}>
        <Icon name="remove" />
      </button>
    </div>
  )
}

const dismiss = (): void => setAppState({ update: undefined })

async function switchToUpdate(): Promise<void> {
  // The click itself can load scripts. In Chromium, a request restarts the old worker as it stops, which stalls the update.
  if (appState().update?.state === 'installed') await pageIsQuiet()
  const { update } = appState()
  // Another tab may have accepted it already.
  if (update?.state !== 'installed') return location.reload()
  update.addEventListener('statechange', () => location.reload(), { once: true })
  update.postMessage('activate')
}
