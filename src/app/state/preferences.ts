// The stored preferences: the light or dark theme, and whether single letters are shortcuts.

import { readStored, writeStored } from './localStorage.ts'
import { appState, setAppState } from './state.ts'

type Theme = 'light' | 'dark'

function applyTheme(theme: Theme): void {
  document.documentElement.dataset.theme = theme
  setAppState({ theme })
}

/** Applies the theme before the first paint, and follows the system while the user has not chosen one. */
export function initTheme(): void {
  initPrintTheme()
  const chosen = readStored('theme')
  if (chosen === 'light' || chosen === 'dark') return applyTheme(chosen)
  const system = window.matchMedia?.('(prefers-color-scheme: dark)')
  const follow = (): void => {
    if (readStored('theme') === undefined) applyTheme(system?.matches ? 'dark' : 'light')
  }
  system?.addEventListener('change', follow)
  follow()
}

/** Printing always uses the light theme. */
function initPrintTheme(): void {
  window.addEventListener('beforeprint', () => {
    document.documentElement.dataset.theme = 'light'
  })
  window.addEventListener('afterprint', () => {
    document.documentElement.dataset.theme = appState().theme
  })
}

/** Toggles the theme and stores the choice. */
export function toggleTheme(): void {
  const theme = appState().theme === 'dark' ? 'light' : 'dark'
  writeStored('theme', theme)
  applyTheme(theme)
}

/** Restores the stored preference for single-letter shortcuts. */
export const initLetterShortcuts = (): void => setAppState({ letters: readStored('letters') !== 'off' })

export function setLetterShortcuts(on: boolean): void {
  writeStored('letters', on ? 'on' : 'off')
  setAppState({ letters: on })
}
