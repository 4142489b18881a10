// After any sequence of moves, the page has one header that marks the right page, and a run has the way back that it
// was opened with. Each run gets a title of its own, by which the test knows it again after Back or a reload.

import { act, fireEvent, waitFor } from '@testing-library/react'
import fc from 'fast-check'
import { expect, test, vi } from 'vitest'
import { navigateToCourse, navigateToScenario } from '../../src/app/state/addressBar.ts'
import { edit } from '../../src/app/state/edits.ts'
import { appState, isReview } from '../../src/app/state/state.ts'
import { setSeed, setTitle } from '../../src/base/scenario/edit/edit.ts'
import { encode } from '../../src/base/scenario/link/link.ts'
import { openRun } from '../../src/tools/review/screen/openRun.ts'
import { currentScenario } from '../support/page.ts'
import { latestScenario } from '../support/run.ts'
import { sampledRuns } from '../support/sample.ts'
import { openPage, reload } from '../support/wholePage.tsx'

// The browser tests have the contents of the screens, and their buttons that open a run.
vi.mock('../../src/app/learn/Learn.tsx', () => ({ default: () => <main className="lesson" /> }))
vi.mock('../../src/app/presets/Examples.tsx', () => ({ default: () => null }))
vi.mock('../../src/tools/doctor/screen/Doctor.tsx', () => ({ default: () => null }))
vi.mock('../../src/tools/review/screen/ReviewScreen.tsx', () => ({ ReviewScreen: () => null }))
vi.mock('../../src/app/timeline/Timelines.tsx', () => ({ Timelines: () => null }))
vi.mock('../../src/app/frame/SideColumn.tsx', () => ({ SideColumn: () => null }))

const names = { examples: 'Examples', learn: 'Learn', review: 'Review a system', check: 'Check a config or error' }
const LESSON = 'learn/record/10'
const START = 'Start'
const runCalled = (title: string) => setTitle(latestScenario('offline-servers'), title)

const texts = (selector: string) => [...document.querySelectorAll(selector)].map(({ textContent }) => textContent)

function shownPage(): string {
  const main = document.querySelector('main')
  return main?.matches('.lesson') ? 'learn' : (Object.keys(names).find((name) => main?.matches(`.${name}`)) ?? 'lab')
}

function pageOfAddress(): string {
  const [, page] = /^#(examples|check|learn)/.exec(location.hash) ?? []
  return page ?? (/tab=review/.test(location.hash) || isReview(appState()) ? 'review' : 'lab')
}

const otherMoves = ['open', 'open', 'open', 'lesson', 'edit', 'way back', 'escape', 'back', 'back', 'forward', 'reload']

/** As a browser does, it keeps the tab's storage and the state of the history entry. */
async function reloadTab(): Promise<void> {
  const { state } = history
  dispatchEvent(new Event('pagehide'))
  vi.spyOn(Storage.prototype, 'clear').mockImplementation(() => undefined)
  performance.getEntriesByType = () => [{ type: 'reload' }]
  await reload()
  performance.getEntriesByType = () => []
  history.replaceState(state, '')
}

async function follow(moves: readonly string[]): Promise<void> {
  history.pushState(null, '')
  await openPage(encode(runCalled(START)))
  const ways = new Map<string, { page: string; label: string }>()
  let behind = 'lab'
  for (const [index, move] of moves.entries()) {
    const from = shownPage()
    const way = from === 'lab' ? ways.get(currentScenario().title) : undefined
    const title = `Run ${index}`
    let expected = from
    if (move === 'reload') await reloadTab()
    await act(async () => {
      if (move in names) {
        expected = move
        fireEvent.click(document.querySelectorAll('.destinations > button')[Object.keys(names).indexOf(move)])
      } else if (move === 'lesson') {
        expected = 'learn'
        navigateToCourse(LESSON)
      } else if (move === 'open') {
        expected = 'lab'
        const label = from === 'review' ? `Review of ${currentScenario().title}` : `Label ${index}`
        const wayBack = {
          learn: { page: from, label, address: LESSON },
          check: { page: from, label, loadedAt: performance.timeOrigin },
        }[from]
        if (wayBack || from === 'review') ways.set(title, { page: from, label })
        if (from === 'review') openRun(runCalled(title))
        else await navigateToScenario(runCalled(title), { wayBack })
      } else if (move === 'edit' && from === 'lab') edit((scenario) => setSeed(scenario, 100 + index))
      else if (move === 'way back' && way) {
        expected = way.page
        fireEvent.click(document.querySelector('.way-back button'))
      } else if (move === 'escape' && (from === 'examples' || from === 'check')) {
        expected = behind
        fireEvent.keyDown(document.body, { key: 'Escape' })
      } else if (move === 'forward' || (move === 'back' && !(from === 'lab' && currentScenario().title === START))) {
        expected = undefined
        history[move]()
      }
      await new Promise((resolve) => setTimeout(resolve, 10))
    })
    await waitFor(() => expect(shownPage()).toBe(expected ?? pageOfAddress()))
    const page = shownPage()
    const origin = page === 'lab' ? ways.get(currentScenario().title) : undefined
    expect(pageOfAddress()).toBe(page)
    expect([texts('header.header').length, texts('main').length, texts('dialog').length]).toEqual([1, 1, 0])
    expect(texts('.destinations > button')).toEqual(Object.values(names))
    expect(texts('.destinations > [aria-current]')).toEqual([names[origin?.page ?? page]].filter(Boolean))
    expect(texts('.way-back')).toEqual(origin ? [`‹ ${origin.label}`] : [])
    if (move === 'way back' && way?.page === 'learn') expect(location.hash).toBe(`#${LESSON}`)
    if (page !== 'examples' && page !== 'check') behind = page
  }
}

test('each sequence of moves keeps the header, the marked page and the way back', async () => {
  const moves = fc.array(fc.constantFrom(...Object.keys(names), ...otherMoves), { minLength: 12, maxLength: 20 })
  await fc.assert(fc.asyncProperty(moves, follow), { numRuns: sampledRuns(25), endOnFailure: true })
})
