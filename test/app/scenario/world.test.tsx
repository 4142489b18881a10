import { act, fireEvent, render, screen } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { beforeAll, beforeEach, expect, test } from 'vitest'
import { appState } from '../../../src/app/state/state.ts'
import { redo, undo } from '../../../src/app/state/undo.ts'
import type { Workload } from '../../../src/base/scenario/scenario.ts'
import { CompleteForm, enter, loadFormsOf, openDetails } from '../../support/form.tsx'
import { currentScenario, openLab, shown } from '../../support/page.ts'

beforeAll(() => loadFormsOf('client'))

beforeEach(() => {
  openLab()
  render(<CompleteForm />)
})

const latency = () => screen.getByRole('textbox', { name: 'Latency' })

async function typeLatency(text: string): Promise<void> {
  const user = userEvent.setup()
  await user.clear(latency())
  await user.type(latency(), `${text}{Enter}`)
}

test('a number typed into a field runs at once', async () => {
  await typeLatency('250')
  expect(currentScenario().world.latency).toBe(250)
  expect(shown().scenario.world.latency).toBe(250)
  expect(document.documentElement.dataset.asked).toBe(String(appState().edits))
})

test.each([
  ['nothing', '', /empty/],
  ['a word', 'soon', /must be a number/],
  ['a fraction', '1.5', /whole/],
  ['a negative number', '-1', /negative/],
  ['a huge number', '99999999', /at most/],
])('%s shows an error and keeps the last valid run', async (_, text, says) => {
  await typeLatency(text)
  expect(latency()).toHaveValue(text)
  expect(latency()).toBeInvalid()
  expect(screen.getByRole('alert')).toHaveTextContent(says)
  expect(latency()).toHaveAccessibleDescription(says)
  expect(shown().scenario).toBe(currentScenario())
  expect(currentScenario().world.latency).toBeGreaterThan(0)
})

test('invalid text stays after blur until it is discarded', async () => {
  const user = userEvent.setup()
  await typeLatency('soon')
  await user.tab()
  expect(latency()).toHaveValue('soon')
  await user.click(screen.getByRole('button', { name: 'Restore the last valid value' }))
  expect(latency()).toHaveValue('1')
  expect(screen.queryByRole('alert')).toBeNull()
})

test('typing a value is one undo step', async () => {
  const user = userEvent.setup()
  await typeLatency('250')
  await user.tab()
  act(undo)
  expect(currentScenario().world.latency).toBe(1)
  expect(latency()).toHaveValue('1')
  act(redo)
  expect(currentScenario().world.latency).toBe(250)
})

test('arrow keys step a number', async () => {
  const user = userEvent.setup()
  await typeLatency('200')
  await user.keyboard('{ArrowUp}')
  expect(currentScenario().world.latency).toBe(210)
  await user.keyboard('{ArrowDown}{ArrowDown}')
  expect(currentScenario().world.latency).toBe(190)
})

test('keeps the faults of removed brokers, with undo', async () => {
  const user = userEvent.setup()
  const field = screen.getByRole('textbox', { name: 'Brokers' })
  await user.clear(field)
  await user.type(field, '1{Enter}')
  expect(currentScenario().world.nodes).toHaveLength(1)
  expect(currentScenario().world.faults).toHaveLength(2)
  expect(screen.getByRole('status')).toHaveTextContent('1 fault has no effect because its broker is missing.')
  await user.click(screen.getByRole('button', { name: 'Undo' }))
  expect(currentScenario().world.nodes).toHaveLength(3)
  expect(screen.queryByRole('status')).toBeNull()
})

test.each(['1 250', '1\u00a0250', '1\u202f250'])('accepts thousands separators: %s', async (text) => {
  await typeLatency(text)
  expect(currentScenario().world.latency).toBe(1250)
  expect(latency()).toBeValid()
})

test('a button picks another seed', async () => {
  const before = currentScenario().seed
  await userEvent.click(screen.getByRole('button', { name: 'Try another seed' }))
  expect(currentScenario().seed).not.toBe(before)
})

test('the name of a number opens and closes its slider, help and range', async () => {
  const user = userEvent.setup()
  expect(screen.queryByRole('slider')).toBeNull()
  const name = screen.getByRole('button', { name: 'Latency one way' })
  await user.click(name)
  expect(screen.getByText(/that a message takes/)).toBeVisible()
  expect(screen.getByText(/from 0 to 60000 ms/)).toBeVisible()
  expect(screen.getByRole('slider', { name: 'Latency' })).toBeVisible()
  await user.click(name)
  expect(screen.queryByRole('slider')).toBeNull()
})

test('a drag of the latency slider is one step of undo', () => {
  openDetails('latency')
  const slider = screen.getByRole('slider', { name: 'Latency' })
  for (const travel of [300, 500, 1000]) enter(slider, String(travel))
  fireEvent.pointerUp(slider)
  expect(currentScenario().world.latency).toBe(1000)
  act(undo)
  expect(currentScenario().world.latency).toBe(1)
})

test.each<[string, string, Workload, RegExp]>([
  ['send()', 'calls send() without metadata', { kind: 'send' }, /up to max.block.ms/],
  ['a client that is not new', 'calls send() with known brokers', { kind: 'refresh' }, /brokers that it already knows/],
  ['a leader', 'connects to broker 2, its leader', { kind: 'leader', node: 1 }, /the leader of its partition/],
  [
    'something else before it',
    'calls send() while connecting to broker 1',
    { kind: 'busy', node: 0 },
    /already connecting to a bootstrap server/,
  ],
])('selects and explains the application: %s', async (_, choice, workload, help) => {
  const user = userEvent.setup()
  await user.selectOptions(screen.getByRole('combobox', { name: 'Application' }), 'connects to broker 3, its leader')
  await user.selectOptions(screen.getByRole('combobox', { name: 'Application' }), choice)
  expect(currentScenario().world.workload).toEqual(workload)
  expect(screen.getByText(help)).toBeInTheDocument()
})

test('the producer of send() can be new', async () => {
  const producer = screen.getByRole('combobox', { name: 'Producer' })
  await userEvent.selectOptions(producer, 'is new')
  expect(currentScenario().world.workload).toStrictEqual({ kind: 'send', newProducer: true })
  await userEvent.selectOptions(producer, 'has been running')
  expect(currentScenario().world.workload).toStrictEqual({ kind: 'send' })
})
