import { useEffect } from 'react'
import { shownTitle } from '../../base/scenario/findPreset.ts'
import { labNames } from '../../base/scenario/labs.ts'
import { loadPage } from '../state/loadPage.ts'
import type { Pages, SearchEntry } from './search.ts'
import { allGroups, documentEntries, openCheck, proposalGroups, questionEntries, searchGroups } from './search.ts'
import './presetMenu.css'
import { type KeyboardEvent, useState } from 'react'
import { focusUnlessTouch } from '../controls/focus.ts'
import { openFile } from '../state/files.ts'
import { useAppState } from '../state/state.ts'

type Props = { readonly onDone: () => void }

/** "What do you want to know?": the questions, the lists of presets, and a search that also finds sections and dialogs. */
export default function PresetMenu({ onDone }: Props) {
  const scenario = useAppState((state) => state.draft.scenario)
  const [query, setQuery] = useState('')
  const [list, setList] = useState<'questions' | 'proposals' | 'all'>('questions')
  const pages = useAllPages()
  const shown = query.trim() === '' ? list : 'matches'
  const groups = {
    questions: () => [],
    proposals: proposalGroups,
    all: () => allGroups(scenario.lab),
    matches: () => searchGroups(query, scenario.lab, pages),
  }[shown]()
  const listLink = (name: typeof list, label: string) => (
    <button
      type="button"
      className="link"
      aria-pressed={shown === name}
      onClick={() => {
        setQuery('')
        setList(name)
      }}
    >
      {label}
    </button>
  )
  return (
    <>
      <input
        type="search"
        name="query"
        ref={focusUnlessTouch}
        aria-label="Search scenarios and sections"
        placeholder="Search, or paste an error, a log or a configuration"
        autoComplete="off"
        value={query}
        onChange={(event) => setQuery(event.target.value)}
        onKeyDown={handleKey}
        onPaste={(event) => {
          // The field would join the lines of a log or a configuration.
          const text = event.clipboardData.getData('text/plain')
          if (!text.trim().includes('\n')) return
          event.preventDefault()
          onDone()
          openCheck(text)
        }}
      />
      <div className="preset-groups" key={shown + query}>
        {shown === 'questions' && (
          <>
            <Entries entries={questionEntries()} className="questions" onDone={onDone} />
            <Entries entries={documentEntries} className="documents" onDone={onDone} />
          </>
        )}
        {groups.map(({ heading, lab, entries }) => (
          <div key={`${lab} ${heading}`}>
            <h3>
              {heading} <span className="aside">{lab}</span>
            </h3>
            <Entries entries={entries} onDone={onDone} />
          </div>
        ))}
        {shown === 'matches' && groups.length === 0 && (
          <p className="quiet" role="status">
            Nothing matches. Try fewer words, the name of an exception, or a setting.
          </p>
        )}
      </div>
      <div className="preset-lists">
        {shown !== 'questions' && listLink('questions', 'Questions')}
        {listLink('proposals', 'Presets by KIP or ticket')}
        {listLink('all', 'All presets')}
        <OpenFile onDone={onDone} />
      </div>
    </>
  )
}

function Entries({
  entries,
  className,
  onDone,
}: Props & { readonly entries: readonly SearchEntry[]; readonly className?: string }) {
  const current = useAppState((state) => shownTitle(state.draft.scenario).replace(/ \(edited\)$/, ''))
  return (
    <ul className={className} onKeyDown={handleKey}>
      {entries.map(({ title, description, open }) => (
        <li key={title}>
          <button
            type="button"
            aria-current={title === current || undefined}
            onClick={() => {
              onDone()
              open()
            }}
          >
            <strong>{title}</strong> <span>{description}</span>
          </button>
        </li>
      ))}
    </ul>
  )
}

/** Up and Down move through the search field and the matches. Enter in the field opens the first match. */
function handleKey(event: KeyboardEvent<HTMLElement>): void {
  const { key, target, currentTarget } = event
  const stops = [
    ...(currentTarget.closest('dialog')?.querySelectorAll<HTMLElement>('[type=search], li > button') ?? []),
  ]
  const index = stops.indexOf(target as HTMLElement)
  if (key === 'Enter' && target instanceof HTMLInputElement && target.value.trim() !== '') stops[1]?.click()
  else if (key === 'ArrowDown') stops[index + 1]?.focus()
  else if (key === 'ArrowUp') stops[index - 1]?.focus()
  else return
  event.preventDefault()
}

/** Opens a scenario file, whatever its name is. */
function OpenFile({ onDone }: Props) {
  const [key, setKey] = useState(0)
  const read = async (file: File | undefined) => {
    if (file) await openFile(file)
    // Remount the input so that the same file can be chosen again.
    setKey(key + 1)
    onDone()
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
