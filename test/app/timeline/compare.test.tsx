// Comparing two variants: the event list's filter and marks, jumping to the first difference, and the overlay.

import { act, render, renderHook, screen, waitFor, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { beforeEach, expect, test } from 'vitest'
import { Events } from '../../../src/app/events/Events.tsx'
import { listenForShortcuts } from '../../../src/app/frame/shortcuts.ts'
import { useDifferingEvents } from '../../../src/app/results/differences.ts'
import { Why } from '../../../src/app/results/Why.tsx'
import { comparisonOf } from '../../../src/app/state/comparisons.ts'
import { appState, setAppState } from '../../../src/app/state/state.ts'
import { changeView } from '../../../src/app/state/view/changeView.ts'
import { activeOverlay, selectEvent } from '../../../src/app/state/view/view.ts'
import { Toolbar } from '../../../src/app/timeline/Toolbar.tsx'
import { ViewOptions } from '../../../src/app/timeline/ViewOptions.tsx'
import { NO_RULE } from '../../../src/base/core/trace/rules.ts'
import type { Trace } from '../../../src/base/core/trace/trace.ts'
import { type Word, word } from '../../../src/base/core/trace/words.ts'
import { TraceWriter } from '../../../src/base/core/trace/writer.ts'
import { METADATA } from '../../../src/simulation/client/trace/events.ts'
import { clientScenario, fault } from '../../support/client/scenario.ts'
import { compareVariants } from '../../support/compareVariants.ts'
import { openLab, shown } from '../../support/page.ts'

const dark = { faults: [fault(1, 'black hole')] }

beforeEach(() => {
  openLab(clientScenario(1, 20_000, [['2.6'], ['2.7']], dark))
})

const options = () => screen.getAllByRole('option').filter((option) => option.id.startsWith('line-'))
const list = () => screen.getByRole('listbox', { name: 'Events' })
const toggle = () => screen.getByRole('button', { name: 'Only differences' })

test('the list can show only differences', async () => {
  const user = userEvent.setup()
  render(<Events />)
  act(() => selectEvent(0, 0))
  expect(list()).toHaveTextContent(/The run starts/)
  await user.click(screen.getByText('More filters'))
  await user.click(toggle())
  expect(toggle()).toHaveAttribute('aria-pressed', 'true')
  expect(appState().view.chosen.only).toBe('differences')
  expect(list()).not.toHaveTextContent(/The run starts/)
  expect(options()[0]).toHaveTextContent(/2\.7, differs:.*disconnects from broker 1/)
  await user.click(screen.getByRole('button', { name: 'Remove this filter' }))
  expect(appState().view.chosen.only).toBeUndefined()
  expect(list()).toHaveTextContent(/The run starts/)
})

test('the filter from a link combines with other filters', async () => {
  const user = userEvent.setup()
  changeView({ only: 'differences' })
  render(<Events />)
  const all = options().length
  await user.selectOptions(screen.getByRole('combobox', { name: /variant/i }), '2.6')
  expect(options().length).toBeGreaterThan(0)
  expect(options().length).toBeLessThan(all)
  for (const option of options()) expect(option).toHaveTextContent(/2\.6, differs:/)
})

test('without the filter, differing events are marked', () => {
  render(<Events />)
  act(() => selectEvent(1, 0))
  expect(options()[0]).not.toHaveTextContent(/differs/)
  act(() => selectEvent(1, comparisonOf(shown(), [0, 1])?.firstDifference?.events[1] ?? -1))
  expect(within(list()).getByRole('option', { selected: true })).toHaveTextContent(/2\.7, differs:/)
})

test('a search can remove the filter that hides its matches', async () => {
  const user = userEvent.setup()
  changeView({ only: 'differences' })
  render(<Events />)
  await user.type(screen.getByRole('searchbox'), 'the run starts')
  await user.click(screen.getByRole('button', { name: 'Show everything' }))
  expect(appState().view.chosen.only).toBeUndefined()
})

test('a single variant has no differences filter', () => {
  openLab(clientScenario(1, 20_000, [['2.7']], dark))
  changeView({ only: 'differences' })
  render(<Events />)
  act(() => selectEvent(0, 0))
  act(() => screen.getByText('More filters').click())
  expect(screen.queryByRole('button', { name: 'Only differences' })).toBeNull()
  expect(list()).toHaveTextContent(/The run starts/)
})

test('equal runs have no differences', () => {
  openLab(clientScenario(1, 20_000, [['2.7'], ['2.7']], dark))
  changeView({ only: 'differences' })
  render(<Events />)
  expect(screen.getByText('No events match the filter.')).toBeVisible()
  expect(screen.getByRole('region', { name: 'Only differences' })).toHaveTextContent(/There are none/)
})

function tools() {
  const view = render(<ViewOptions run={shown()} close={() => undefined} />)
  act(() => view.getByRole('button', { name: 'More', expanded: false }).click())
  return view
}

test('X selects and describes the first difference', async () => {
  const end = listenForShortcuts(() => undefined)
  render(<Toolbar run={shown()} />)
  render(<Why />)
  act(() => {
    document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'x', bubbles: true }))
  })
  end()
  expect(await screen.findByText('2.6 and 2.7:')).toBeVisible()
  expect(appState().view.chosen.selected).toEqual({
    variant: 1,
    event: comparisonOf(shown(), [0, 1])?.firstDifference?.events[1],
  })
  expect(screen.getByRole('status').textContent).toMatch(/^The first difference is at 10,047 ms\. 2\.7: /)
})

test('the first difference belongs to the compared pair', async () => {
  const user = userEvent.setup()
  openLab(
    clientScenario(
      1,
      20_000,
      [['2.7'], ['2.7'], ['2.6'], ['2.7', { 'socket.connection.setup.timeout.ms': 3000 }]],
      dark,
    ),
  )
  tools()
  for (const [pair, variant] of [
    [[0, 2], 0],
    [[1, 3], 3],
  ] as const) {
    act(() => compareVariants(...pair))
    await user.click(screen.getByRole('button', { name: 'Go to the first difference' }))
    expect(appState().view.chosen.selected?.variant).toBe(variant)
  }
})

/** A run that requests metadata at `instants` instants. Two such runs differ only in `last`, at the last instant. */
function longRun(instants: number, last: Word): Trace {
  const writer = new TraceWriter('client', [{ kind: 'client', name: 'client' }])
  for (let at = 0; at < instants; at++) {
    writer.startEvent(at, 0, METADATA, NO_RULE, -1, -1)
    writer.field(word(at === instants - 1 ? last : 'requested'))
    writer.field(Number.POSITIVE_INFINITY)
  }
  return writer.finish(instants, 'until')
}

test('long runs are compared in slices', async () => {
  const traces = [longRun(40_000, 'failed'), longRun(40_000, 'updated')]
  const variants = traces.map(() => ({ group: { lanes: [] } }))
  setAppState({ run: { ...shown(), traces, variants } })
  changeView({ selected: { variant: 0, event: 0 } })
  changeView({ only: 'differences' })
  tools()
  render(<Events />)
  act(() => screen.getByRole('button', { name: 'Go to the first difference' }).click())
  expect(screen.getByRole('region', { name: 'Only differences' })).toHaveTextContent(/Still comparing/)
  await waitFor(() => expect(appState().view.chosen.selected).toEqual({ variant: 1, event: 39_999 }))
  await waitFor(() => expect(options()).toHaveLength(2))
  expect(screen.getByRole('region', { name: 'Only differences' })).not.toHaveTextContent(/Still comparing/)
})

test('the command is disabled for equal runs', () => {
  openLab(clientScenario(1, 20_000, [['2.7'], ['2.7']], dark))
  tools()
  expect(screen.getByRole('button', { name: 'The compared variants do not differ' })).toBeDisabled()
})

test('a checkbox turns the overlay on and off', async () => {
  const user = userEvent.setup()
  tools()
  await user.click(screen.getByRole('checkbox', { name: 'Overlay the compared variants', checked: false }))
  expect(appState().view.chosen.overlay).toEqual([0, 1])
  await user.click(screen.getByRole('checkbox', { name: 'Overlay the compared variants', checked: true }))
  expect(appState().view.chosen.overlay).toBeUndefined()
})

test('the overlay follows the compared pair', async () => {
  const user = userEvent.setup()
  openLab(clientScenario(1, 20_000, [['2.6'], ['2.7'], ['3.9']], dark))
  changeView({ compared: [0, 2] })
  tools()
  await user.click(screen.getByRole('checkbox', { name: 'Overlay the compared variants' }))
  expect(appState().view.chosen.overlay).toEqual([0, 2])
  act(() => compareVariants(1, 2))
  expect(appState().view.chosen.overlay).toEqual([1, 2])
})

test.each<readonly [name: string, overlay: readonly [number, number], held: boolean]>([
  ['of 2 existing variants', [0, 1], true],
  ['of a removed variant', [1, 2], false],
  ['of one with itself', [1, 1], false],
  ['in the other order', [1, 0], true],
])('an overlay %s', (_, overlay, held) => {
  changeView({ overlay })
  expect(activeOverlay(appState()) !== undefined).toBe(held)
})

test('only the compared variants have differing events', () => {
  openLab(clientScenario(1, 20_000, [['2.6'], ['2.7'], ['2.7', { 'socket.connection.setup.timeout.ms': 3000 }]], dark))
  changeView({ compared: [0, 2] })
  const masks = renderHook(() => useDifferingEvents(shown())).result.current
  expect(masks?.map((mask) => mask.length)).toEqual(shown().traces.map((trace) => trace.eventCount))
  expect(masks?.map((mask) => mask.includes(1))).toEqual([true, false, true])
})
