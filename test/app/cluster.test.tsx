import { act, fireEvent, render, screen, waitFor, within } from '@testing-library/react'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { FaultMenu } from '../../src/app/faults/FaultMenu.tsx'
import { StateMachines } from '../../src/app/machine/StateMachines.tsx'
import { currentImage } from '../../src/app/share/downloads.ts'
import { navigateToScenario } from '../../src/app/state/addressBar.ts'
import { appState } from '../../src/app/state/state.ts'
import { undo } from '../../src/app/state/undo.ts'
import { changeView } from '../../src/app/state/view/changeView.ts'
import { linkOf } from '../../src/app/state/view/storedView.ts'
import { cursorTime, seek, selectLane, showPicture } from '../../src/app/state/view/view.ts'
import { visibleLaneGroups } from '../../src/app/state/view/visibleLanes.ts'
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
    /Link between client and broker 1: no response.*Broker 3: Bootstrap server.*from client to broker 1/s,
  )
  expect(labels()).toContain('Setup timeout: 5.0 s left')
  act(() => seek(25_000))
  await waitFor(() => expect(labels()).toMatch(/send\(\) returned.*connection to broker 3: READY/s))
})

test('the head of a variant counts up with the cursor', () => {
  const figure = () => variant('Kafka 2.6').getByRole('button', { name: /^Metadata wait/ })
  expect(figure()).toHaveTextContent('5 s so far')
  act(() => seek(100_000))
  expect(figure()).toHaveTextContent('100 s so far')
})

test('both state machines follow the cursor and the selected lane, and keep their height', () => {
  render(<StateMachines />)
  expect(screen.queryByRole('region', { name: 'State machines' })).toBeNull()
  act(() => changeView({ tab: undefined }))
  const [machine, second] = [...document.querySelectorAll('.state-machine')].map((each) => within(each))
  const { height } = second.getByRole('img').style
  expect(machine.getByRole('heading')).toHaveTextContent('Kafka 2.6 State machine of the connection to broker 2')
  expect(machine.getByRole('img')).toHaveAccessibleName(/^State of the connection to broker 2: CONNECTING/)
  act(() => seek(131_000))
  expect(machine.getByRole('img')).toHaveAccessibleName(
    /DISCONNECTED.*from CONNECTING: kernel timeout.*kernel timeout, 131 s/,
  )
  act(() => changeView({ eachNode: true }))
  const { lanes } = visibleLaneGroups(appState())[1]
  act(() =>
    selectLane(
      1,
      lanes.find(({ id }) => id === 'broker 3'),
    ),
  )
  expect(second.getByRole('heading')).toHaveTextContent('Kafka 2.7 State machine of the connection to broker 3')
  expect(second.getByRole('img')).toHaveAccessibleName(/^State of the connection to broker 3: READY/)
  expect(machine.getByRole('img')).toHaveAccessibleName(/^State of the connection to broker 3: DISCONNECTED/)
  expect(second.getByRole('img').style.height).toBe(height)
})

test('Cluster opens where the releases differ, and a link keeps its own moment', async () => {
  act(() => changeView({ tab: undefined, playhead: undefined, selected: undefined }))
  const ofStory = cursorTime(appState())
  act(() => showPicture('cluster'))
  expect([appState().view.chosen.tab, cursorTime(appState())]).toEqual(['cluster', 18_148])
  const linked = fromLink(linkOf(appState()))
  expect(linked.view.playhead).toBe(18_148)
  // Earlier releases wrote no playhead into such a link.
  await act(() => navigateToScenario({ ...linked, view: { tab: 'cluster' } }))
  await waitFor(() => expect(cursorTime(appState())).toBe(ofStory))
})

test('the keyboard adds a fault from the cursor on, and undo removes it', () => {
  const before = currentScenario()
  fireEvent.keyDown(variant('Kafka 2.7').getByRole('button', { name: /^Broker 3/ }), { key: 'Enter' })
  render(<FaultMenu />)
  expect(screen.getByRole('dialog', { name: 'Fault' })).toHaveFocus()
  fireEvent.click(screen.getByRole('button', { name: /^Kill it/ }))
  expect(currentScenario().world.faults.at(-1)).toEqual({ kind: 'stop', node: 2, at: 5001, on: true })
  act(undo)
  expect(currentScenario()).toBe(before)
})

test('the link and the image have the view', async () => {
  act(() => changeView({ node: 'broker 2', hideRoutine: true }))
  expect(currentImage().text).toMatch(/The state at 5.*its connection to broker 2.*CONNECTING.*Linux gives up/s)
  const linked = fromLink(linkOf(appState()))
  act(() => changeView({ tab: undefined, node: undefined, hideRoutine: false, playhead: 0 }))
  await act(() => navigateToScenario(linked))
  expect(appState().view.chosen).toMatchObject({ tab: 'cluster', node: 'broker 2', hideRoutine: true, playhead: 5000 })
})
