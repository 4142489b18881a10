// Light or dark: as the system asks until the visitor chooses, then as chosen.

import { readStored, writeStored } from './localStorage.ts'
import { appState, setAppState } from './state.ts'

type Theme = 'light' | 'dark'

function applyTheme(theme: Theme): void {
  document.documentElement.dataset.theme = theme
  setAppState({ theme })
}

/** Puts the theme on before the first paint, and follows the system as long as nothing was chosen. */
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

/** Paper is light. */
function initPrintTheme(): void {
  window.addEventListener('beforeprint', () => {
    document.documentElement.dataset.theme = 'light'
  })
  window.addEventListener('afterprint', () => {
    document.documentElement.dataset.theme = appState().theme
  })
}

/** The other theme, from now on. */
export function toggleTheme(): void {
  const theme = appState().theme === 'dark' ? 'light' : 'dark'
  writeStored('theme', theme)
  applyTheme(theme)
}

/** Whether single letters are keys, as it was left. */
export const initLetterShortcuts = (): void => setAppState({ letters: readStored('letters') !== 'off' })

export function setLetterShortcuts(on: boolean): void {
  writeStored('letters', on ? 'on' : 'off')
  setAppState({ letters: on })
}
