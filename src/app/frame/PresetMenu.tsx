import { type KeyboardEvent, useState } from 'react'
import { labs } from '../../labs/index.ts'
import { labOf } from '../../labs/lab.ts'
import { allPresets } from '../../scenario/findPreset.ts'
import type { Preset } from '../../scenario/preset.ts'
import type { Scenario } from '../../scenario/scenario.ts'
import { navigateToScenario } from '../state/addressBar.ts'
import { openFile } from '../state/files.ts'
import { appState, useAppState } from '../state/state.ts'

type Props = { readonly onDone: () => void }

/** The presets grouped by lab, with a search field and a button that opens a scenario file. */
export default function PresetMenu({ onDone }: Props) {
  const title = useAppState((state) => state.draft.scenario.title)
  const [sought, setSought] = useState('')
  const found = labs
    .map(
      ({ name, about }) => [name, about, presetsOfLab(name).filter((preset) => matchesSearch(preset, sought))] as const,
    )
    .filter(([, , own]) => own.length > 0)
  const choose = (chosen: Scenario) => {
    onDone()
    navigateToScenario(chosen)
  }
  return (
    <>
      <div className="sought" ref={scrollToCurrent}>
        <input
          type="search"
          name="sought"
          aria-label="Search the questions"
          placeholder={`Search ${allPresets().length} questions`}
          autoComplete="off"
          value={sought}
          onChange={(event) => setSought(event.target.value)}
          onKeyDown={handleSearchKey}
        />
      </div>
      {found.map(([lab, about, own]) => (
        <section key={lab} aria-label={`Questions about ${about}`} data-lab={lab}>
          <h2>Questions about {about}</h2>
          {sought === '' && (
            <p className="own">
              <button type="button" className="link" onClick={() => choose(newScenarioOf(lab))}>
                {newScenarioOf(lab).title}: one variant, all is well
              </button>
            </p>
          )}
          <ul onKeyDown={handleListKey}>
            {own.map((preset) => (
              <li key={preset.id}>
                <button
                  type="button"
                  aria-current={preset.title === title || undefined}
                  onClick={() => choose(preset.scenario)}
                >
                  <strong>{preset.title}</strong>
                  <span>{preset.question}</span>
                </button>
              </li>
            ))}
          </ul>
        </section>
      ))}
      {found.length === 0 && (
        <p className="quiet none" role="status">
          No question says all of these words.
        </p>
      )}
      <OpenFile onDone={onDone} />
    </>
  )
}

/** The search field, followed by the buttons of the matching presets. */
const focusTargets = (within: Element): HTMLElement[] => [
  ...(within.closest('.menu')?.querySelectorAll<HTMLElement>('input[type=search], li > button') ?? []),
]

/** Enter opens the first match. Down focuses it. */
function handleSearchKey(event: KeyboardEvent<HTMLInputElement>): void {
  const first = focusTargets(event.currentTarget)[1]
  if (event.key === 'Enter' && event.currentTarget.value.trim() !== '') first?.click()
  else if (event.key === 'ArrowDown') first?.focus()
  else return
  event.preventDefault()
}

/** Up and Down move between presets. Up on the first preset returns to the search field. */
function handleListKey(event: KeyboardEvent): void {
  const way = event.key === 'ArrowDown' ? 1 : event.key === 'ArrowUp' ? -1 : 0
  if (way === 0) return
  event.preventDefault()
  const stops = focusTargets(event.currentTarget)
  stops[stops.findIndex((stop) => stop === document.activeElement) + way]?.focus()
}

/** Whether every search word occurs in the preset's title, question or link name. */
function matchesSearch({ title, question, link }: Preset, sought: string): boolean {
  const text = `${title} ${question} ${link}`.toLowerCase()
  return sought
    .toLowerCase()
    .split(/\s+/)
    .every((word) => text.includes(word))
}

/**
 * Scrolls to the current preset, or else to the current lab. Focuses the search field except on touch devices, where
 * the keyboard would cover the list.
 */
function scrollToCurrent(within: HTMLElement | null): void {
  const menu = within?.closest<HTMLElement>('.menu')
  if (!menu) return
  const present = menu.querySelector('[aria-current]')?.parentElement
  const there = present ?? menu.querySelector(`[data-lab=${appState().draft.scenario.lab}]`)
  there?.scrollIntoView?.()
  if (window.matchMedia?.('(hover: hover)').matches) menu.querySelector('input')?.focus({ preventScroll: true })
}

const presetsOfLab = (name: string): readonly Preset[] => labOf({ lab: name }).presets

/** A scenario without faults, as a starting point for the user's own. */
const newScenarioOf = (name: string): Scenario => labOf({ lab: name }).form.newScenario()

/** Opens a scenario that was saved as a file because it was too long for a link. */
function OpenFile({ onDone }: Props) {
  const [key, setKey] = useState(0)
  const read = async (file: File | undefined) => {
    if (file) await openFile(file)
    // Remount the input so that the same file can be chosen again.
    setKey(key + 1)
    onDone()
  }
  return (
    <label className="button open-file">
      Open a question from a file …
      <input
        key={key}
        type="file"
        className="unseen"
        accept=".json,application/json"
        onChange={(event) => void read(event.target.files?.[0])}
      />
    </label>
  )
}
