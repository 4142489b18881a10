import { type Ref, useId, useState } from 'react'
import { flushSync } from 'react-dom'
import { ownRunOf } from '../../analysis/results/outcomes/tableRuns.ts'
import { shownTab } from '../../analysis/results/picture/shownTab.ts'
import { errorMessage } from '../../base/core/errorMessage.ts'
import { shownTitle } from '../../base/scenario/shownTitle.ts'
import { focusWithoutCaret } from '../controls/focus.ts'
import { useAnalysis } from '../state/analysis.ts'
import { hasScenario } from '../state/route.ts'
import { type ShareStatus, setShareStatus, useShareStatus } from '../state/shareStatus.ts'
import { shownRoute } from '../state/shownRoute.ts'
import { type AppState, appState, useAppState } from '../state/state.ts'
import { finishedSweep, useSweep } from '../state/sweep.ts'
import { useIsSweep } from '../state/sweepTab.ts'
import { AddressForm } from './AddressForm.tsx'
import { type Copy, copies, linkCopy, type NotCopied } from './copies.ts'
import { type Download, downloads, type ShareEntry } from './downloads.ts'
import { focusOnMount } from './focusOnMount.ts'
import { pageAddress, teamAddress } from './pageAddress.ts'
import { fileName, saveFile } from './saveFile.ts'
import { sweepCopies, sweepDownloads } from './sweepEntries.ts'
import './share.css'

/** An entry that neither copies nor downloads. */
export type ShareAction = ShareEntry & { readonly act: () => void }

export type ShareMenuItem = Copy | Download | ShareAction

/** `entries` replaces those of a lab. */
type Props = { readonly close: () => void; readonly entries?: readonly ShareMenuItem[] }

/** The contents of the Share menu. If nothing could be copied, it shows another way instead. */
export default function ShareMenu({ close, entries: own }: Props) {
  const [notCopied, setNotCopied] = useState<NotCopied>()
  const [asksAddress, setAsksAddress] = useState(false)
  const [showsMore, setShowsMore] = useState(false)
  // The open menu covers the status, so the entry that the user is waiting for repeats it.
  const status = useShareStatus()
  const [chosen, setChosen] = useState<string>()
  const warning = useAppState(editWarning)
  const finish = (status: ShareStatus): void => {
    close()
    setShareStatus(status)
  }
  const copy = async (entry: Copy): Promise<void> => {
    const outcome = await entry.copy()
    if ('problem' in outcome) setNotCopied(outcome)
    else finish({ text: outcome.confirmation })
  }
  const download = async ({ source, title, namesTab, ending, contents }: Download): Promise<void> => {
    const { scenario } = appState()[source === 'run' ? source : 'draft'] ?? appState().draft
    const tab = namesTab ? `-${shownTab(scenario, appState().view.chosen.tab)}` : ''
    const name = fileName(title ?? shownTitle(scenario).replace(/ \(edited\)$/, ''), tab + ending)
    finish({ text: `Preparing ${name}…`, isPending: true })
    saveFile(name, await contents())
    setShareStatus({ text: `Download started: ${name}` })
  }
  const choose = (entry: ShareMenuItem): void => {
    setChosen(entry.label)
    if ('act' in entry) {
      flushSync(close)
      return entry.act()
    }
    void ('copy' in entry ? copy(entry) : download(entry)).catch((error: unknown) =>
      finish({ text: `${entry.label} failed: ${errorMessage(error)}` }),
    )
  }
  const item = (entry: ShareMenuItem) => (
    <Item
      key={entry.label}
      entry={status?.isPending && entry.label === chosen ? { ...entry, purpose: status.text } : entry}
      onClick={() => choose(entry)}
    />
  )
  const isSweep = useIsSweep()
  const shown = <Kind extends ShareEntry>(ofRun: readonly Kind[], ofSweep: readonly Kind[]): readonly Kind[] =>
    isSweep ? [...ofSweep, ...ofRun.filter(({ source }) => source === 'draft')] : ofRun
  if (notCopied) return <Alternative {...notCopied} onDownload={choose} />
  if (asksAddress) return <AddressForm onSaved={() => finish({ text: `Links now use ${pageAddress()}` })} />
  const entries = own ?? [...shown(copies, sweepCopies), ...shown(downloads, sweepDownloads)]
  const address = teamAddress()
  const mainEntries = listMainEntries(entries, address !== undefined)
  return (
    <>
      <p className="share-text quiet">
        What you share contains broker names and settings. Nothing is sent to a server.
      </p>
      {warning && <p className="notice warn">{warning}</p>}
      {address && <p className="share-text quiet">Links use {address}</p>}
      {mainEntries.map(item)}
      <hr />
      <button type="button" aria-expanded={showsMore} onClick={() => setShowsMore(!showsMore)}>
        More formats
      </button>
      {showsMore && (
        <>
          {entries.filter(({ place }) => !place).map(item)}
          <button type="button" onClick={() => setAsksAddress(true)}>
            Set your team’s address
          </button>
        </>
      )}
    </>
  )
}

/** Returns the entries above "More formats". If a link does not reach others, the HTML file comes first, because it does. */
function listMainEntries(entries: readonly ShareMenuItem[], doLinksReachOthers: boolean): ShareMenuItem[] {
  const placed = entries.filter(({ place }) => place).sort((a, b) => Number(a.place) - Number(b.place))
  if (doLinksReachOthers) return placed
  const files = placed.filter((entry) => 'ending' in entry && entry.ending.endsWith('.html'))
  const others = placed.filter((entry) => !files.includes(entry))
  const withTruePurpose = (entry: ShareMenuItem): ShareMenuItem =>
    entry.label === linkCopy.label ? { ...entry, purpose: 'It opens only on this computer' } : entry
  return [...files, ...others.map(withTruePurpose)]
}

function editWarning({ draft, run }: AppState): string | undefined {
  // A talk and a figure do not share the scenario.
  if (!hasScenario(shownRoute())) return undefined
  if (run && ownRunOf(run).scenario !== draft.scenario)
    return 'Your last edit has not been simulated. Only the link, the embed code and the scenario file include it.'
  return Object.keys(draft.invalidInputs).length > 0 ? 'For invalid fields, the last valid value is shared.' : undefined
}

type ItemProps = { readonly entry: ShareEntry; readonly onClick: () => void; readonly ref?: Ref<HTMLButtonElement> }

function Item({ entry: { label, purpose, source, isPending, needsTest }, onClick, ref }: ItemProps) {
  const id = useId()
  const hasRun = useAppState((state) => state.run !== undefined)
  const isTesting = useAnalysis((state) => state.isTesting)
  const condition = useAppState(({ playing }) => (playing ? 'playback is paused' : 'the result is tested'))
  const hasSweep = useSweep(finishedSweep) !== undefined
  const isWaiting = isPending || (source === 'run' ? needsTest && isTesting : source === 'sweep' && !hasSweep)
  const disabled = (source === 'run' && !hasRun) || isWaiting
  return (
    <button type="button" aria-label={label} aria-describedby={id} disabled={disabled} onClick={onClick} ref={ref}>
      {label} <small id={id}>{isWaiting ? `Available when ${condition}` : purpose}</small>
    </button>
  )
}

function Alternative({ problem, instead, onDownload }: NotCopied & { readonly onDownload: (entry: Download) => void }) {
  return (
    <>
      <p className="share-text" role="alert">
        {problem}
      </p>
      {typeof instead === 'string' ? (
        <textarea
          className="mono"
          aria-label="Text to copy"
          readOnly
          rows={6}
          value={instead}
          ref={focusOnMount}
          onMouseDown={focusWithoutCaret}
          onFocus={({ target }) => target.select()}
        />
      ) : (
        <Item entry={instead} onClick={() => onDownload(instead)} ref={focusOnMount} />
      )}
    </>
  )
}
