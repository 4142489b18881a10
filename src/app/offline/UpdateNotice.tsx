import { Icon } from '../controls/Icon.tsx'
import { appState, setAppState } from '../state/state.ts'

/** Offers a new version that is already downloaded. */
export default function UpdateNotice() {
  return (
    <div className="notice warn" role="status">
      <p>
        A new version of Timeout Lab is available.{' '}
        <button type="button" className="link" onClick={acceptUpdate}>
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

function acceptUpdate(): void {
  const { update } = appState()
  // Another tab may have accepted it already.
  if (update?.state !== 'installed') return location.reload()
  update.addEventListener('statechange', () => location.reload(), { once: true })
  update.postMessage('activate')
}
