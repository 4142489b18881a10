import { act, fireEvent, render, screen } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { listenForShortcuts } from '../../src/app/frame/shortcuts.ts'
import * as links from '../../src/app/share/link.ts'
import * as png from '../../src/app/share/png.ts'
import ShareMenu from '../../src/app/share/ShareMenu.tsx'
import { collectText, fileName } from '../../src/app/share/saveFile.ts'
import { currentSnapshot } from '../../src/app/share/snapshot.ts'
import { setShareStatus, useShareStatus } from '../../src/app/state/shareStatus.ts'
import { setAppState } from '../../src/app/state/state.ts'
import { encode } from '../../src/base/scenario/link/link.ts'
import { currentScenario, openLab } from '../support/page.ts'

const CHECKED_URL = /\/#c1\.two-dead\.1\.r\d[\w-]+$/
const status = () => useShareStatus.getState()?.text

beforeEach(() => {
  openLab()
  // This installs a fake clipboard.
  userEvent.setup()
  setShareStatus(undefined)
  render(<ShareMenu close={() => undefined} />)
  fireEvent.click(screen.getByText('More formats'))
})

afterEach(() => {
  vi.restoreAllMocks()
  history.replaceState(null, '', '/')
})

const entry = (name: string) => screen.getByLabelText(name)
const choose = (name: string) => userEvent.click(entry(name))

test('without More formats, a local page has the HTML file, and then the link, the card and the image', () => {
  fireEvent.click(screen.getByText('More formats'))
  expect([...document.querySelectorAll('button[aria-label]')].map((each) => each.getAttribute('aria-label'))).toEqual([
    'Download HTML file',
    'Copy link',
    'Copy as Markdown',
    'Copy image',
  ])
})

test('the link has a result check and not the query of the address', async () => {
  history.replaceState(null, '', '/?from=chat')
  expect(screen.getByText(/contains broker names and settings/)).toBeVisible()
  await choose('Copy link')
  expect(await navigator.clipboard.readText()).toMatch(CHECKED_URL)
  expect(status()).toMatch(/^Link copied.*works only on this computer/)
})

test('the key C copies the link', async () => {
  const stop = listenForShortcuts(() => undefined)
  fireEvent.keyDown(document.body, { key: 'c' })
  stop()
  await vi.waitFor(() => expect(status()).toMatch(/^Link copied/))
  expect(await navigator.clipboard.readText()).toMatch(CHECKED_URL)
})

test('an edit that has not run is in the link, but not in the exported results', async () => {
  const scenario = { ...currentScenario(), seed: 77 }
  act(() => setAppState({ draft: { scenario, invalidInputs: {} } }))
  expect(screen.getByText(/Your last edit has not been simulated/)).toBeVisible()
  await choose('Copy link')
  expect(await navigator.clipboard.readText()).toBe(`${location.origin}/#${encode(scenario)}`)
  expect(currentSnapshot().url).toMatch(CHECKED_URL)
})

test('without a run, only the scenario can be shared', () => {
  act(() => setAppState({ run: undefined }))
  const enabled = [...document.querySelectorAll('button[aria-label]:enabled')].map((each) =>
    each.getAttribute('aria-label'),
  )
  expect(enabled).toEqual(['Copy link', 'Copy embed code', 'Download scenario'])
})

test('text that the browser refuses to copy is shown and selected', async () => {
  vi.spyOn(navigator.clipboard, 'writeText').mockRejectedValue(new Error('denied'))
  await choose('Copy link')
  const box = screen.getByRole<HTMLTextAreaElement>('textbox')
  expect(box).toHaveFocus()
  expect(box.value.slice(box.selectionStart, box.selectionEnd)).toMatch(CHECKED_URL)
})

test('an image that the browser cannot copy is offered as a file', async () => {
  await choose('Copy image')
  expect(screen.getByRole('alert')).toHaveTextContent('did not allow copying the image')
  expect(entry('Download PNG')).toHaveFocus()
})

test('a download that fails says why', async () => {
  vi.spyOn(png, 'toPng').mockRejectedValue(new Error('Out of memory'))
  await choose('Download PNG')
  expect(status()).toBe('Download PNG failed: Out of memory')
})

test('a long link comes with a warning', async () => {
  vi.spyOn(links, 'sharedLink').mockReturnValue('x'.repeat(1501))
  await choose('Copy link')
  expect(status()).toContain('1501 characters, too many for some chat programs')
})

test.each(['Copy link', 'Copy embed code'])('%s offers a file if the scenario does not fit in a link', async (name) => {
  vi.spyOn(links, 'sharedLink').mockReturnValue('x'.repeat(8001))
  const write = vi.spyOn(navigator.clipboard, 'writeText')
  await choose(name)
  expect(entry('Download scenario')).toHaveFocus()
  expect(write).not.toHaveBeenCalled()
  expect(currentSnapshot().url).toBeUndefined()
})

test.each([
  ['Größe: a/b?', 'größe-a-b.svg'],
  ['…', 'timeout-lab.svg'],
  ['x'.repeat(61), `${'x'.repeat(60)}.svg`],
])('the title %s gives the file name %s', (title, name) => expect(fileName(title, '.svg')).toBe(name))

test('a long file has all of its parts', async () => {
  expect((await collectText(Array(25_000).fill('ab'))).size).toBe(50_000)
})
