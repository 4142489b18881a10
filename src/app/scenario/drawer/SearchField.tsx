import { type ClipboardEvent, type KeyboardEvent, useState } from 'react'
import { errorMessage } from '../../../base/core/errorMessage.ts'
import { formatCount } from '../../../base/core/text/grammar.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { focusUnlessTouch } from '../../controls/focus.ts'
import { edit } from '../../state/edits.ts'
import { clearSettingsSearch, useSettingsSearch } from '../../state/settingsSearch.ts'
import { appState, useAppState } from '../../state/state.ts'
import type { Pasted } from './pastedSettings.ts'
import { drawTimersOf } from './pictured.ts'
import { isConfiguration } from './typedLines.ts'
import { VariantQuestion } from './VariantQuestion.tsx'

/** What became of a text. `before` is the scenario that it has changed, if it has changed anything. */
type Outcome = Omit<Pasted, 'scenario'> & { readonly before?: Scenario }

async function apply(text: string, variants: number[]): Promise<Outcome> {
  try {
    const { withPastedSettings } = await import('./pastedSettings.ts')
    const { scenario: before } = appState().draft
    const { scenario, ...outcome } = withPastedSettings(before, text, variants)
    edit(() => scenario)
    if (appState().draft.scenario === before) return outcome
    drawTimersOf(outcome.applied.flatMap(({ id, isChanged }) => (isChanged ? id : [])))
    return { ...outcome, before }
  } catch (error) {
    return { applied: [], unused: [`The text was not read: ${errorMessage(error)}. Reload the page and try again.`] }
  }
}

/** The search of the drawer. It also takes settings: pasted ones at once, and a typed one with Enter. With several variants, it asks first. */
export function SearchField() {
  const text = useSettingsSearch()
  const [outcome, setOutcome] = useState<Outcome>()
  // Settings that wait until the user has said which variants get them.
  const [waiting, setWaiting] = useState<string>()
  const applyTo = (settings: string, variants: number[]): void => {
    setWaiting(undefined)
    void apply(settings, variants).then(setOutcome)
  }
  const take = (settings: string): void => {
    clearSettingsSearch()
    setOutcome(undefined)
    if (appState().draft.scenario.variants.length === 1) applyTo(settings, [0])
    else setWaiting(settings)
  }
  const onPaste = (event: ClipboardEvent): void => {
    const pasted = event.clipboardData.getData('text/plain')
    if (!isConfiguration(pasted)) return
    event.preventDefault()
    take(pasted)
  }
  const onKeyDown = (event: KeyboardEvent<HTMLElement>): void => {
    if (text === '' || !['Enter', 'Escape'].includes(event.key)) return
    // The drawer stays open.
    event.preventDefault()
    if (event.key === 'Escape') clearSettingsSearch()
    else if (isConfiguration(text)) take(text)
    else
      event.currentTarget.closest('.settings-form')?.querySelector<HTMLElement>('.setting :is(input, select)')?.focus()
  }
  return (
    <>
      <div className="settings-search">
        <input
          type="search"
          aria-label="Search the settings, or paste key=value lines"
          placeholder="Search, or paste key=value lines"
          autoComplete="off"
          autoCapitalize="none"
          spellCheck={false}
          value={text}
          ref={focusAtFirst}
          onChange={({ target }) => {
            setOutcome(undefined)
            useSettingsSearch.setState(target.value)
          }}
          {...{ onPaste, onKeyDown }}
        />
        {isConfiguration(text) && (
          <button type="button" onClick={() => take(text)}>
            Apply
          </button>
        )}
      </div>
      {waiting && (
        <VariantQuestion
          text={waiting}
          onChoose={(variants) => applyTo(waiting, variants)}
          onCancel={() => setWaiting(undefined)}
        />
      )}
      <div aria-live="polite">{outcome && <PastedOutcome {...outcome} />}</div>
    </>
  )
}

/** The drawer can also be opened for one of its fields. That then has the focus. */
function focusAtFirst(field: HTMLInputElement | null): void {
  focusUnlessTouch(field, () => !field?.closest('.settings-form')?.contains(document.activeElement))
}

function PastedOutcome({ applied, unused, before }: Outcome) {
  const isUndone = useAppState(({ past }) => before && !past.some(({ draft }) => draft.scenario === before))
  if (isUndone) return null
  return (
    <div className="pasted">
      <h4>{applied.length > 0 ? `Applied ${formatCount(applied.length, 'value')}` : 'Nothing was applied'}</h4>
      <ul>
        {applied.map(({ id, label, value }) => (
          <li key={`${id} ${value}`}>
            {label}: {value}
          </li>
        ))}
      </ul>
      {applied.length > 0 && unused.length > 0 && <h4>Not used</h4>}
      <ul className="value-note">
        {unused.map((says) => (
          <li key={says}>{says}</li>
        ))}
      </ul>
    </div>
  )
}
