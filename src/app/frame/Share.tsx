import { useEffect, useId, useState } from 'react'
import { formatNumber } from '../../core/text/number.ts'
import { limits } from '../../scenario/scenario.ts'
import { copyToClipboard } from '../controls/clipboard.ts'
import { Dialog } from '../controls/Dialog.tsx'
import { fitsLink, linkOf } from '../state/addressBar.ts'
import { fileText } from '../state/files.ts'
import { appState } from '../state/state.ts'

/** Chat applications start to truncate or reject links at about this length. */
const LONG_LINK_LENGTH = 1500
/** How long the "Copied" confirmation is shown. */
const CONFIRMED_MS = 6000

/** Whether the page is served from localhost, so that its URL does not work for other people. */
const isLocal = (): boolean => ['localhost', '127.0.0.1', '[::1]'].includes(location.hostname)

type Shared = { readonly outcome: 'copied' | 'refused' | 'too long'; readonly length: number }

/** The Share button. It copies the link, and says beforehand what the link contains. */
export default function Share() {
  const [shared, setShared] = useState<Shared>()
  const note = useId()
  useEffect(() => {
    if (!shared || shared.outcome === 'too long') return undefined
    const timer = setTimeout(() => setShared(undefined), CONFIRMED_MS)
    return () => clearTimeout(timer)
  }, [shared])
  const copy = async (): Promise<void> => {
    const link = linkOf(appState())
    const outcome = fitsLink(link) ? await copyToClipboard(`${location.href.split('#')[0]}#${link}`) : 'too long'
    setShared({ outcome, length: link.length })
  }
  return (
    <div className={shared && shared.outcome !== 'too long' ? 'share done' : 'share'}>
      <button type="button" className="primary" aria-describedby={note} onClick={() => void copy()}>
        Share
      </button>
      <p className="share-note" id={note} role="status">
        {noteFor(shared)}
      </p>
      {shared?.outcome === 'too long' && (
        <Dialog title="Too long for a link" kind="small" onClose={() => setShared(undefined)}>
          <p>
            This scenario needs {formatNumber(shared.length)} characters. A link can have{' '}
            {formatNumber(limits.linkLength)}. Send it as a file, which opens from the list of scenarios.
          </p>
          <p className="buttons">
            <button type="button" className="primary" onClick={saveFile}>
              Save as a file
            </button>
          </p>
        </Dialog>
      )}
    </div>
  )
}

function noteFor(shared: Shared | undefined): string {
  const contents = 'It contains broker names and settings.'
  if (shared?.outcome === 'refused') return 'The browser did not allow copying. Copy the link from the address bar.'
  if (shared?.outcome !== 'copied') return `Copies a link to this view. ${contents} They are not sent to a server.`
  return [
    `Link copied. ${contents}`,
    Object.keys(appState().draft.invalidInputs).length > 0 && 'For invalid fields, it has the last valid value.',
    shared.length > LONG_LINK_LENGTH &&
      `It has ${formatNumber(shared.length)} characters, too many for some chat programs.`,
    isLocal() && 'This address works only on this computer.',
  ]
    .filter(Boolean)
    .join(' ')
}

function saveFile(): void {
  const url = URL.createObjectURL(new Blob([fileText()], { type: 'application/json' }))
  const anchor = document.createElement('a')
  anchor.href = url
  anchor.download = 'timeout-lab.json'
  anchor.click()
  URL.revokeObjectURL(url)
}
