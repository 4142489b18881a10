// The whole page without a browser, for tests that need neither layout nor real workers.

import { act, cleanup, fireEvent, render, screen, within } from '@testing-library/react'
import { onTestFinished, vi } from 'vitest'
import { App } from '../../src/app/App.tsx'
import { openInitialUrl, startUrlSync } from '../../src/app/state/addressBar.ts'
import { runCurrentScenario } from '../../src/app/state/run.ts'
import { setAppState } from '../../src/app/state/state.ts'
import { stubCanvas } from './canvas.ts'
import { enter, openGroups } from './form.tsx'
import { openLab } from './page.ts'

let stopUrlSync = (): void => undefined

function closePage(): void {
  stopUrlSync()
  cleanup()
  history.replaceState(null, '', location.pathname)
  sessionStorage.clear()
  vi.restoreAllMocks()
  vi.unstubAllGlobals()
}

/** Opens a link as a new tab does. */
export async function openPage(link = 'c1.two-dead.3'): Promise<void> {
  closePage()
  onTestFinished(closePage)
  stubCanvas()
  vi.stubGlobal('matchMedia', (query) => Object.assign(new EventTarget(), { matches: query.includes('min-width') }))
  vi.stubGlobal('scrollTo', () => undefined)
  document.documentElement.scrollBy = () => undefined
  history.replaceState(null, '', `#${link}`)
  openLab()
  setAppState({ run: undefined })
  await openInitialUrl()
  runCurrentScenario()
  stopUrlSync = startUrlSync()
  await act(async () => render(<App />))
}

export const reload = () => openPage(location.hash.slice(1))

export async function click(name: string | RegExp, part = screen): Promise<void> {
  const button = await part.findByRole('button', { name })
  await act(async () => fireEvent.click(button))
}

/** The input bar and the drawer can both have a field. This is the last one. */
export const field = (name: string) => screen.getAllByRole('textbox', { name }).at(-1)

export const type = async (name: string, text: string) =>
  enter((await screen.findAllByRole('textbox', { name })).at(-1), text)

export const headline = () => document.querySelector('h1')

/** The value of the headline's measure in each variant. */
export const figures = () =>
  [...document.querySelectorAll('.result-figure')].map(({ textContent }) => textContent.replace(/\s/g, ' '))

/** Opens the drawer and all its groups, and returns its queries. */
export async function openSettings() {
  await click('Settings')
  const form = within(await screen.findByRole('dialog', { name: 'Settings' }))
  await form.findByLabelText('Title')
  openGroups()
  return form
}

export async function goToLab(title: string): Promise<void> {
  await click('Examples')
  await screen.findByRole('button', { name: title })
  await click(title)
  await screen.findByText(title, { selector: '.situation > span' })
}
