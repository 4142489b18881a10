import { act, fireEvent, render, screen, waitFor, within } from '@testing-library/react'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { currentImage } from '../../src/app/share/downloads.ts'
import { navigateToScenario } from '../../src/app/state/addressBar.ts'
import { appState, setAppState } from '../../src/app/state/state.ts'
import { undo } from '../../src/app/state/undo.ts'
import { linkOf } from '../../src/app/state/view/storedView.ts'
import { seek } from '../../src/app/state/view/view.ts'
import { Timelines } from '../../src/app/timeline/Timelines.tsx'
import { fromLink } from '../../src/entry/library/index.ts'
import { stubCanvas } from '../support/canvas.ts'
import { currentScenario, openLab } from '../support/page.ts'

beforeEach(async () => {
  stubCanvas()
  vi.stubGlobal('matchMedia', (query) => ({
    matches: query.includes('min-width'),
    addEventListener() {},
    removeEventListener() {},
  }))
  vi.stubGlobal(
    'ResizeObserver',
    class {
      observe() {}
      disconnect() {}
    },
  )
  openLab()
  render(<Timelines />)
  act(() => seek(5000))
  fireEvent.click(screen.getByRole('tab', { name: 'Cluster' }))
  await screen.findAllByRole('group', { name: 'State at the cursor' }, { timeout: 20_000 })
})
afterEach(() => {
  vi.restoreAllMocks()
  vi.unstubAllGlobals()
})

const variant = (name) => within(screen.getByRole('region', { name }))

test('every part has its state as its name, and follows the cursor', async () => {
  const labels = () =>
    variant('Kafka 2.7')
      .getAllByRole('button')
      .map((each) => each.getAttribute('aria-label'))
      .join('\n')
  expect(labels()).toMatch(
    /Link between client and broker 1: CONNECTING.*Broker 3: not tried.*broker 1, lost.*setup timeout, broker 1: 5 s left/s,
  )
  act(() => seek(25_000))
  await waitFor(() => expect(labels()).toMatch(/Client: has metadata.*broker 3: READY, after CHECKING_API_VERSIONS/s))
})

test('the keyboard adds a fault from the cursor on, and undo removes it', () => {
  const before = currentScenario()
  fireEvent.keyDown(variant('Kafka 2.7').getByRole('button', { name: /^Broker 3/ }), { key: 'Enter' })
  expect(screen.getByRole('group', { name: 'Selection' })).toHaveFocus()
  fireEvent.click(screen.getByRole('button', { name: 'Stop' }))
  expect(currentScenario().world.faults.at(-1)).toEqual({ kind: 'stop', node: 2, at: 5001, on: true })
  act(undo)
  expect(currentScenario()).toBe(before)
})

test('the link and the image have the view', async () => {
  act(() => setAppState({ node: 'broker 2', hideRoutine: true }))
  expect(currentImage().text).toMatch(/The state at 5.*Connection to broker 2: none/s)
  const linked = fromLink(linkOf(appState()))
  act(() => setAppState({ tab: undefined, node: undefined, hideRoutine: false, playhead: 0 }))
  await act(() => navigateToScenario(linked))
  expect(appState()).toMatchObject({ tab: 'cluster', node: 'broker 2', hideRoutine: true, playhead: 5000 })
})
