import { useEffect, useId, useState } from 'react'
import { formatNumber } from '../../core/text/number.ts'
import { Dialog } from '../controls/Dialog.tsx'
import { Icon } from '../controls/Icon.tsx'
import { fitsLink, linkOf } from '../state/addressBar.ts'
import { fileText } from '../state/files.ts'
import { appState, useAppState } from '../state/state.ts'

/** Chat applications start to truncate or reject links at about this length. */
const LONG_LINK_LENGTH = 1500
/** How long the "Copied" confirmation is shown. */
const CONFIRMED_MS = 4000
/** Avoids encoding a link at every step of a drag. */
const DEBOUNCE_MS = 150

/** Whether the page is served from localhost, so that its URL does not work for other people. */
const isLocal = (): boolean => ['localhost', '127.0.0.1', '[::1]'].includes(location.hostname)

/** The length of the link to the current scenario and view, debounced. */
function useLinkLength(): number | undefined {
  const [length, setLength] = useState<number>()
  useEffect(() => {
    let later: ReturnType<typeof setTimeout> | undefined
    const measure = () => setLength(linkOf(appState()).length)
    const follow = () => {
      clearTimeout(later)
      later = setTimeout(measure, DEBOUNCE_MS)
    }
    follow()
    const stop = useAppState.subscribe((now, before) => {
      if (before.run === undefined) return
      if (!now.playing && now.run !== before.run) follow()
      else if (!now.playing && (now.range !== before.range || now.selected !== before.selected)) follow()
    })
    return () => {
      clearTimeout(later)
      stop()
    }
  }, [])
  return length
}

/** The "Copy link" button, with a note on what the link contains. */
export default function Share() {
  const length = useLinkLength()
  const [state, setState] = useState<'idle' | 'copied' | 'refused'>('idle')
  const [tooLong, setTooLong] = useState(false)
  const isUnread = useAppState(({ draft }) => Object.keys(draft.invalidInputs).length > 0)
  const note = useId()
  useEffect(() => {
    if (state !== 'copied') return undefined
    const later = setTimeout(() => setState('idle'), CONFIRMED_MS)
    return () => clearTimeout(later)
  }, [state])
  const copy = async () => {
    const link = linkOf(appState())
    if (!fitsLink(link)) return setTooLong(true)
    setState(await copyToClipboard(`${location.href.split('#')[0]}#${link}`))
  }
  const text =
    length === undefined
      ? ''
      : `The link has ${formatNumber(length)} characters${length > LONG_LINK_LENGTH ? ', more than some chat programs let through' : ''}. `
  return (
    <div className={state === 'idle' ? 'share' : 'share told'}>
      <button
        type="button"
        className="primary"
        aria-label={length === undefined ? 'Copy link' : `Copy link, ${formatNumber(length)} characters`}
        aria-describedby={note}
        onClick={() => void copy()}
      >
        <Icon name={state === 'copied' ? 'done' : 'link'} />
        <span className="word">{state === 'copied' ? 'Copied' : 'Copy link'}</span>
        <span className="length">{length === undefined ? '' : `${formatNumber(length)} ch`}</span>
      </button>
      <p className="share-note" id={note} role="status">
        {state === 'copied' && (
          <>
            <strong>
              {isUnread
                ? 'Copied, but for what cannot be read: in its place is what was there before,'
                : 'Copied. Whoever opens it sees what you see,'}
            </strong>{' '}
            wherever this lab is served
            {isLocal() && '; this address leads to it on this machine only'}.
          </>
        )}
        {state === 'refused' && (
          <strong>The browser did not let the page copy: take the address from the address bar. </strong>
        )}
        {state === 'idle' && (
          <>{text}Broker names and settings travel in it; no server sees them. It opens wherever this lab is served.</>
        )}
      </p>
      {tooLong && (
        <Dialog title="Too long for a link" kind="small" onClose={() => setTooLong(false)}>
          <p>
            This question needs {formatNumber(length ?? 0)} characters, too many for a link. Save it as a file and send
            that; it opens from the list of questions.
          </p>
          <p className="buttons">
            <button type="button" className="primary" onClick={() => saveFile()}>
              Save as a file
            </button>
          </p>
        </Dialog>
      )}
    </div>
  )
}

async function copyToClipboard(text: string): Promise<'copied' | 'refused'> {
  try {
    await navigator.clipboard.writeText(text)
    return 'copied'
  } catch {
    return 'refused'
  }
}

function saveFile(): void {
  const url = URL.createObjectURL(new Blob([fileText()], { type: 'application/json' }))
  const anchor = document.createElement('a')
  anchor.href = url
  anchor.download = 'timeout-lab.json'
  anchor.click()
  URL.revokeObjectURL(url)
}
