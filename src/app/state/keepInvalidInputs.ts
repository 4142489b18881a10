// Keeps half-typed and invalid values over a reload. Valid values are in the URL.

import { encode } from '../../base/scenario/link/link.ts'
import { readStored, writeStored } from './localStorage.ts'
import { appState, type Draft, type InvalidInput, setAppState, useAppState } from './state.ts'

const NAME = 'invalid-inputs'

/** Restores the values that were typed into the current scenario, then stores each change. Returns a function that stops. */
export function keepInvalidInputs(): () => void {
  const { draft } = appState()
  const invalidInputs = storedFor(draft)
  if (invalidInputs) setAppState({ draft: { ...draft, invalidInputs } })
  return useAppState.subscribe((now, before) => {
    const hasAny = [now, before].some(({ draft }) => Object.keys(draft.invalidInputs).length > 0)
    if (now.draft !== before.draft && hasAny) store(now.draft)
  })
}

function store({ scenario, invalidInputs }: Draft): void {
  const text = Object.keys(invalidInputs).length > 0 ? JSON.stringify({ link: encode(scenario), invalidInputs }) : ''
  writeStored(NAME, text, 'sessionStorage')
}

function storedFor({ scenario }: Draft): Draft['invalidInputs'] | undefined {
  const text = readStored(NAME, 'sessionStorage')
  if (!text) return undefined
  try {
    const { link, invalidInputs }: Pick<Draft, 'invalidInputs'> & { link: unknown } = JSON.parse(text)
    return link === encode(scenario) && Object.values(invalidInputs).every(isWellFormed) ? invalidInputs : undefined
  } catch {
    // Another version of the page may have stored another format.
    return undefined
  }
}

const isWellFormed = ({ text, problem }: InvalidInput): boolean =>
  [text, problem.what, problem.hint].every((part) => typeof part === 'string')
