import { act, fireEvent, render, screen, waitFor, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, test } from 'vitest'
import { edit } from '../../../../src/app/state/edits.ts'
import { appState } from '../../../../src/app/state/state.ts'
import { kindOf, timeOfRow } from '../../../../src/base/core/trace/trace.ts'
import { setSetting, setWorld } from '../../../../src/base/scenario/edit/edit.ts'
import type { Fault } from '../../../../src/base/scenario/faults.ts'
import type { Scenario } from '../../../../src/base/scenario/scenario.ts'
import { variant } from '../../../../src/labs/client/presets/world.ts'
import TimeSpent from '../../../../src/labs/client/requests/panels/TimeSpent.tsx'
import { CLOSE, UNBLOCKED } from '../../../../src/models/client/trace/events.ts'
import { CALLBACK } from '../../../../src/models/client/trace/producerEvents.ts'
import { muteAt50, producerScenario, send } from '../../../support/client/producer.ts'
import { firstRevision } from '../../../support/firstPreset.ts'
import { openLab, shown } from '../../../support/page.ts'
import { presetScenario } from '../../../support/run.ts'

/** One record before the broker stops responding and one after, in 2.0 and 3.9. */
const both = producerScenario({
  calls: [send(0), send(100)],
  faults: [muteAt50],
  variants: [variant('Kafka 2.0', '2.0'), variant('Kafka 3.9', '3.9')],
})

function open(scenario: Scenario) {
  openLab(scenario)
  render(<TimeSpent />)
}

const of = (name: string) => within(screen.getByRole('region', { name: `Where the time went, ${name}` }))
const bar = (name: string, record = 'Record 1') =>
  within(of(name).getByRole('group', { name: `${record}: time spent` })).getAllByRole('button')
const selectedRow = () => {
  const { selected } = appState().view.chosen
  const trace = shown().traces[selected?.variant ?? 0]
  if (selected === undefined || trace === undefined) throw new Error('nothing is selected')
  return { variant: selected.variant, kind: kindOf(trace, selected.row), at: timeOfRow(trace, selected.row) }
}
const number = (text: string | null) => Number(text?.replace(/\D/g, ''))

test('each variant has a bar for its record, with its end and how long that took', () => {
  open(both)
  expect(of('Kafka 3.9').getByRole('button', { name: /^120.001 ms$/ })).toBeVisible()
  expect(of('Kafka 3.9').getByText('TimeoutException')).toBeVisible()
  expect(bar('Kafka 3.9').length).toBeGreaterThan(2)
  expect(bar('Kafka 2.0').length).toBeGreaterThan(0)
})

test('the shares of the opened record add up to its lifetime', () => {
  open(both)
  for (const name of ['Kafka 2.0', 'Kafka 3.9']) {
    const sum = of(name).getByRole('list', { name: 'Breakdown' })
    const shares = within(sum)
      .getAllByRole('button')
      .map((share) => number(share.querySelector('.mono')?.textContent ?? ''))
    const total = number(sum.querySelector('strong')?.textContent ?? '')
    expect(shares.length).toBeGreaterThan(0)
    expect(shares.reduce((a, b) => a + b)).toBe(total)
  }
})

test('an interval names its length, setting and state, and selects its event', async () => {
  const user = userEvent.setup()
  open(both)
  const inFlight = bar('Kafka 3.9').find((each) => each.getAttribute('aria-label')?.includes('in flight'))
  expect(inFlight).toHaveAccessibleName(/ms of request\.timeout\.ms: in flight/)
  await user.hover(inFlight as HTMLElement)
  expect(screen.getByText('(the default of Kafka 3.9)')).toBeVisible()
  await user.click(inFlight as HTMLElement)
  expect(selectedRow().variant).toBe(1)
  expect(inFlight).toHaveAttribute('aria-current', 'true')
})

test('a bar is one tab stop, and the arrow keys move between its intervals', () => {
  open(both)
  const intervals = bar('Kafka 3.9')
  const [first, second] = intervals
  expect(intervals.filter(({ tabIndex }) => tabIndex === 0)).toEqual([first])
  act(() => first?.focus())
  fireEvent.keyDown(first as HTMLElement, { key: 'ArrowRight' })
  expect(second).toHaveFocus()
  expect(second?.tabIndex).toBe(0)
  fireEvent.keyDown(second as HTMLElement, { key: 'End' })
  expect(intervals.at(-1)).toHaveFocus()
  fireEvent.keyDown(intervals.at(-1) as HTMLElement, { key: 'ArrowRight' })
  expect(intervals.at(-1)).toHaveFocus()
})

test('the duration links to the callback', async () => {
  const user = userEvent.setup()
  open(both)
  await user.click(of('Kafka 3.9').getByRole('button', { name: /^120.001 ms$/ }))
  expect(selectedRow()).toEqual({ variant: 1, kind: CALLBACK, at: 120_101 })
})

test('each setting of the worst case links to the wait that it ends', async () => {
  const user = userEvent.setup()
  open(both)
  expect(of('Kafka 2.0').getByText(/^Worst case/)).toHaveTextContent(
    'Worst case: 2 × request.timeout.ms=30000. A record that is queued behind others can take longer.',
  )
  await user.click(of('Kafka 2.0').getByRole('button', { name: /^request\.timeout\.ms=30000/ }))
  expect(selectedRow()).toMatchObject({ at: 30_101, kind: CLOSE })
})

test('a changed setting updates the worst case and the bars', () => {
  open(both)
  act(() => edit((scenario) => setSetting(scenario, 1, 'delivery.timeout.ms', 40_000)))
  expect(of('Kafka 3.9').getByText(/^Worst case/)).toHaveTextContent('Worst case: delivery.timeout.ms=40000.')
  expect(of('Kafka 3.9').getByRole('button', { name: /^40.001 ms$/ })).toBeVisible()
})

test('the table has the same numbers', async () => {
  const user = userEvent.setup()
  open(both)
  await user.click(screen.getByRole('button', { name: 'Show as a table' }))
  const table = of('Kafka 3.9').getByRole('table', { name: /Where the time of each record went, Kafka 3\.9/ })
  const cells = within(table)
    .getAllByRole('button')
    .map((cell) => number(cell.textContent))
  expect(cells.reduce((a, b) => a + b)).toBe(120_001 + 6)
  expect(within(table).getByRole('cell', { name: 'TimeoutException' })).toBeVisible()
  await user.click(within(table).getAllByRole('button')[0] as HTMLElement)
  expect(selectedRow().variant).toBe(1)
})

test('a record without a timeout is shown as pending', () => {
  open(producerScenario({ calls: [send(100)], faults: [muteAt50], variants: [variant('Kafka 0.8.2', '0.8.2')] }))
  expect(of('Kafka 0.8.2').getByText('pending')).toBeVisible()
  expect(of('Kafka 0.8.2').getByText('No setting limits how long a record can take.')).toBeVisible()
})

test('similar records are grouped', async () => {
  const user = userEvent.setup()
  const calls = [{ at: 0, what: 'send', count: 300, every: 1 }] as const
  // Records that arrive while the broker rejects PRODUCE are retried.
  const faults: Fault[] = [{ at: 100, until: 200, kind: 'answer error', node: 0, on: true }]
  open(producerScenario({ calls, faults, until: 3000 }))
  const named = () => of('Kafka 3.9').getAllByRole('button', { name: /^(\d+ records,|Records? \d)/ })
  await waitFor(() => expect(screen.queryByText('Calculating…')).toBeNull())
  expect(named().length).toBeGreaterThan(1)
  expect(named().length).toBeLessThan(20)
  await user.click(named()[1] as HTMLElement)
  expect(of('Kafka 3.9').getByText(/^Record \d+ is the slowest:$/)).toBeVisible()
})

test('the section is empty in the Connections lab', () => {
  open(firstRevision.scenario)
  expect(screen.queryByRole('region')).toBeNull()
})

const calls = presetScenario('mute-call')

test('the attempts and backoffs of a call add up to its duration', async () => {
  const user = userEvent.setup()
  open(calls)
  expect(bar('Kafka 3.9', 'partitionsFor()').map((each) => each.getAttribute('aria-label')?.split(', ')[0])).toEqual([
    '4 ms of latency: waiting for a connection',
    expect.stringMatching(/^30.000 ms of request\.timeout\.ms: in flight$/),
    '10 ms of heartbeat.interval.ms: timeout not detected yet',
    '100 ms of retry.backoff.ms: retry backoff',
    '4 ms of latency: waiting for a connection',
    expect.stringMatching(/^29.883 ms of default\.api\.timeout\.ms: in flight$/),
  ])
  const sum = of('Kafka 3.9').getByRole('list', { name: 'Breakdown' })
  const shares = within(sum).getAllByRole('button')
  const lengths = shares.map((share) => number(share.querySelector('.mono')?.textContent ?? ''))
  expect(lengths.reduce((a, b) => a + b)).toBe(60_001)
  await user.click(of('Kafka 3.9').getByRole('button', { name: /^60.001 ms$/ }))
  expect(selectedRow()).toEqual({ variant: 3, kind: UNBLOCKED, at: 60_001 })
})

test('the worst case of a call names its timeout and that of each attempt', async () => {
  const user = userEvent.setup()
  open(calls)
  expect(of('Kafka 3.9').getByText(/^Worst case/)).toHaveTextContent(
    'Worst case: default.api.timeout.ms=60000. The limit for each attempt is request.timeout.ms=30000.',
  )
  expect(of('Kafka 1.1').getByText(/^Worst case/)).toHaveTextContent(/^Worst case: request\.timeout\.ms=305000\.$/)
  await user.click(of('Kafka 3.9').getByRole('button', { name: /^default\.api\.timeout\.ms=60000/ }))
  expect(selectedRow()).toMatchObject({ variant: 3, kind: UNBLOCKED })
})

test('the worst case of a call without a timeout is about the call, not a record', () => {
  open(setWorld(calls, { workload: { kind: 'consumer', known: false, calls: [{ at: 0, what: 'position' }] } }))
  expect(of('Kafka 1.1').getByText(/^No setting limits/)).toHaveTextContent(
    'No setting limits how long a call can take.',
  )
})

test('a call that gets a response is shown as returned', async () => {
  const user = userEvent.setup()
  open(setWorld(calls, { faults: [] }))
  expect(of('Kafka 3.9').getByText('returned')).toBeVisible()
  await user.click(screen.getByRole('button', { name: 'Show as a table' }))
  const table = of('Kafka 3.9').getByRole('table', { name: 'Where the time of the call went, Kafka 3.9, in ms' })
  expect(within(table).getByRole('cell', { name: 'returned' })).toBeVisible()
})

const bracketOf = (name: string) => of(name).queryByText('delivery.timeout.ms', { selector: '.life-bracket > code' })

test('the delivery timeout is a bracket around all attempts, and the last attempt is cut short', () => {
  open(presetScenario('delivery-budget'))
  for (const what of ['response', 'leader', 'connection']) {
    const name = `Kafka 3.9 with no ${what}`
    expect(bracketOf(name)?.parentElement?.style.getPropertyValue('--from')).toBe('0%')
    for (const group of of(name).getAllByRole('group')) expect(group).not.toHaveTextContent('delivery.timeout.ms')
  }
  expect(of('Kafka 3.9 with no response').getByText(/^attempt \d, cut short$/)).toBeVisible()
})

test('a record that another timeout ends has no bracket', () => {
  open(both)
  expect(bracketOf('Kafka 2.0')).toBeNull()
})
