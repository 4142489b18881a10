import { type KeyboardEvent, useEffect, useState } from 'react'
import { labNames } from '../../base/scenario/labs.ts'
import { loadPage } from '../state/loadPage.ts'
import { EntryGroups } from './EntryGroups.tsx'
import { Gallery } from './Gallery.tsx'
import { openCheck, type Pages, searchGroups } from './search.ts'
import './examples.css'
import { focusUnlessTouch } from '../controls/focus.ts'
import { openFile } from '../state/files.ts'
import { useAppState } from '../state/state.ts'

/** The gallery, and a search that finds all presets, sections and dialogs. */
export default function Examples() {
  const scenario = useAppState((state) => state.draft.scenario)
  const [query, setQuery] = useState('')
  const pages = useAllPages()
  const matches = query.trim() === '' ? undefined : searchGroups(query, scenario.lab, pages)
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: it only moves the focus between the controls inside.
    <div className="preset-groups" onKeyDown={handleKey}>
      <div className="examples-top">
        <h1>See what Kafka does when something fails</h1>
        <input
          type="search"
          name="query"
          ref={focusUnlessTouch}
          aria-label="Search scenarios and sections"
          placeholder="Search, or paste an error, a log or a configuration"
          autoComplete="off"
          value={query}
          onChange={(event) => setQuery(event.target.value)}
          onPaste={(event) => {
            // The field would join the lines of a log or a configuration.
            const text = event.clipboardData.getData('text/plain')
            if (!text.trim().includes('\n')) return
            event.preventDefault()
            openCheck(text)
          }}
        />
        <OpenFile />
      </div>
      {matches ? <EntryGroups groups={matches} /> : <Gallery />}
      {matches?.length === 0 && (
        <p className="quiet" role="status">
          Nothing matches. Try fewer words, the name of an exception, or a setting.
        </p>
      )}
    </div>
  )
}

/** Up and Down move through the search field and the matches. Enter in the field opens the first match. */
function handleKey(event: KeyboardEvent<HTMLElement>): void {
  const { key, target, currentTarget } = event
  const stops = [...currentTarget.querySelectorAll<HTMLElement>('[type=search], li > :is(a, button)')]
  const index = stops.indexOf(target as HTMLElement)
  if (index < 0) return
  if (key === 'Enter' && target instanceof HTMLInputElement && target.value.trim() !== '') stops[1]?.click()
  else if (key === 'ArrowDown') stops[index + 1]?.focus()
  else if (key === 'ArrowUp') stops[index - 1]?.focus()
  else return
  event.preventDefault()
}

/** Opens a scenario file, whatever its name is. */
function OpenFile() {
  const [key, setKey] = useState(0)
  const read = async (file: File | undefined) => {
    if (file) await openFile(file)
    // Remount the input so that the same file can be chosen again.
    setKey(key + 1)
  }
  return (
    <label className="open-file">
      Open a scenario file
      <input key={key} type="file" className="unseen" onChange={(event) => void read(event.target.files?.[0])} />
    </label>
  )
}

/** The pages that have arrived so far. The search finds the sections of only these. */
function useAllPages(): Pages {
  const { scenario, page } = useAppState((state) => state.draft)
  const [pages, setPages] = useState<Pages>({ [scenario.lab]: page })
  useEffect(() => {
    void Promise.allSettled(
      labNames().map((name) => loadPage(name).then((loaded) => setPages((known) => ({ ...known, [name]: loaded })))),
    )
  }, [])
  return pages
}
