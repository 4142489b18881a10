import { act, cleanup, fireEvent, render, screen, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { beforeAll, beforeEach, expect, test } from 'vitest'
import { undo } from '../../../../src/app/state/undo.ts'
import { fromValue } from '../../../../src/base/scenario/file.ts'
import Application from '../../../../src/labs/client/requests/panels/Application.tsx'
import type { ProduceCall } from '../../../../src/labs/shared/client/scenario/types.ts'
import { producerScenario } from '../../../support/client/producer.ts'
import { CompleteForm, loadFormsOf } from '../../../support/form.tsx'
import { currentScenario, openLab, shown } from '../../../support/page.ts'

const three: readonly ProduceCall[] = [
  { at: 3000, what: 'close', timeout: 500 },
  { at: 0, what: 'send', count: 10, every: 100 },
  { at: 1000, what: 'flush' },
]

beforeAll(() => loadFormsOf('requests'))

beforeEach(() => {
  openLab(producerScenario({ calls: three }))
  render(<Application />)
})

const calls = () => {
  const { workload } = currentScenario().world
  return workload.kind === 'produce' ? workload.calls : []
}
const names = () =>
  within(screen.getByRole('list'))
    .getAllByRole('button', { expanded: false })
    .map((button) => button.textContent)
const line = (name: RegExp) => screen.getByRole('button', { name })

test('calls are listed by time, each as a sentence', () => {
  expect(names()).toEqual([
    'at 0 s send() 10 records, one every 100 ms',
    'at 1 s flush()',
    'at 3 s close() with a timeout of 500 ms',
  ])
  expect(screen.getByText(/^10 records/)).toBeVisible()
})

test('a new call sends a record after the last call, and opens', async () => {
  const user = userEvent.setup()
  await user.click(screen.getByRole('button', { name: 'Add a call' }))
  expect(calls().at(-1)).toEqual({ at: 4000, what: 'send' })
  expect(line(/^at 4 s: send\(\) 1 record$/)).toHaveFocus()
  expect(screen.getByText(/11 records/)).toBeVisible()
})

test('an open call keeps its position until it is closed', async () => {
  const user = userEvent.setup()
  await user.click(line(/^at 0 s: send/))
  const at = screen.getByRole('textbox', { name: 'Start' })
  await user.clear(at)
  await user.type(at, '2{Enter}')
  expect(calls()[1]?.at).toBe(2000)
  expect(screen.getAllByRole('button', { expanded: true })[0]).toBe(
    within(screen.getByRole('list')).getAllByRole('button')[0],
  )
  await user.click(line(/^at 2 s: send/))
  expect(names()[1]).toBe('at 2 s send() 10 records, one every 100 ms')
  expect(shown().scenario).toBe(currentScenario())
})

test('removing a call discards its invalid text', async () => {
  const user = userEvent.setup()
  await user.click(line(/^at 0 s: send/))
  await user.type(screen.getByRole('textbox', { name: 'Records' }), 'x{Enter}')
  expect(screen.getByRole('alert')).toHaveTextContent(/must be a number/)
  expect(calls()[1]).toEqual(three[1])
  await user.click(line(/^Remove: at 0/))
  await user.click(line(/^at 1 s: flush/))
  expect(screen.queryByRole('alert')).toBeNull()
})

test('all calls together send at most 100,000 records', async () => {
  const user = userEvent.setup()
  await user.click(screen.getByRole('button', { name: 'Add a call' }))
  await user.type(screen.getByRole('textbox', { name: 'Records' }), '{Backspace}99991{Enter}')
  expect(screen.getByRole('alert')).toHaveTextContent(/at most 100.?000 records.*Use at most 99.?990 in this call/)
})

test('changing the method changes the fields', async () => {
  const user = userEvent.setup()
  await user.click(line(/^at 1 s: flush/))
  await user.selectOptions(screen.getByRole('combobox', { name: 'Method' }), 'close')
  await user.type(screen.getByRole('textbox', { name: 'Timeout' }), '0{Enter}')
  expect(calls()[2]).toEqual({ at: 1000, what: 'close', timeout: 0 })
  expect(screen.queryByRole('textbox', { name: 'Records' })).toBeNull()
})

test('the keyboard reorders calls, with undo', async () => {
  line(/^at 1 s: flush/).focus()
  fireEvent.keyDown(line(/^at 1 s: flush/), { key: 'ArrowUp', altKey: true })
  expect(names()[0]).toBe('at 0 s flush()')
  expect(line(/^at 0 s: flush/)).toHaveFocus()
  fireEvent.keyDown(line(/^at 0 s: flush/), { key: 'ArrowUp', altKey: true })
  expect(names()[0]).toBe('at 0 s flush()')
  act(() => undo())
  expect(calls()).toEqual(three)
})

test('a duplicate follows its original and has the focus', async () => {
  const user = userEvent.setup()
  await user.click(line(/^Duplicate: at 1 s: flush/))
  expect(calls()).toEqual([...three, { at: 1000, what: 'flush' }])
  expect(document.activeElement).toHaveAttribute('data-call', '3')
})

test('removing a call focuses a neighbor', async () => {
  const user = userEvent.setup()
  await user.click(line(/^Remove: at 0/))
  expect(line(/^at 1 s: flush/)).toHaveFocus()
})

test('records go to one partition or round-robin', async () => {
  cleanup()
  render(<CompleteForm />)
  const user = userEvent.setup()
  await user.click(line(/^at 0 s: send/))
  expect(screen.queryByRole('textbox', { name: 'Partition' })).toBeNull()
  await user.clear(screen.getByRole('textbox', { name: 'Partitions' }))
  await user.type(screen.getByRole('textbox', { name: 'Partitions' }), '4{Enter}')
  expect(line(/^at 0 s: send\(\) 10 records round-robin, one every 100 ms$/)).toBeVisible()
  await user.type(screen.getByRole('textbox', { name: 'Partition' }), '2{Enter}')
  expect(calls()[1]).toEqual({ at: 0, what: 'send', partition: 2, count: 10, every: 100 })
  await user.clear(screen.getByRole('textbox', { name: 'Partition' }))
  await user.type(screen.getByRole('textbox', { name: 'Partition' }), '4{Enter}')
  expect(screen.getByText(/partition 4 does not exist/)).toBeVisible()
})

test('edits the batch limit, known topic and metadata delay', async () => {
  cleanup()
  render(<CompleteForm />)
  const user = userEvent.setup()
  await user.type(screen.getByRole('textbox', { name: 'Max records per batch' }), '5{Enter}')
  await user.click(screen.getByRole('checkbox', { name: 'The client knows the topic' }))
  const lag = screen.getByRole('textbox', { name: 'Metadata delay' })
  await user.clear(lag)
  await user.type(lag, '250{Enter}')
  expect(currentScenario().world.workload).toEqual({
    kind: 'produce',
    partitions: 1,
    recordsPerBatch: 5,
    topicKnown: false,
    metadataLag: 250,
    calls: three,
  })
})

test('a long list expands on demand', async () => {
  const user = userEvent.setup()
  openLab(producerScenario({ calls: Array.from({ length: 60 }, (_, i) => ({ at: i, what: 'flush' }) as const) }))
  const list = screen.getByRole('list')
  expect(within(list).getAllByRole('listitem')).toHaveLength(24)
  await user.click(screen.getByRole('button', { name: 'Show all 60 calls' }))
  expect(within(list).getAllByRole('listitem')).toHaveLength(60)
})

test('a call of a consumer can be added, changed and removed', () => {
  const workload = { kind: 'consumer', calls: [{ at: 0, what: 'poll', timeout: 500 }] }
  act(() => openLab(fromValue({ lab: 'requests', world: { workload } }).scenario))
  fireEvent.click(line(/^Add a call/))
  fireEvent.change(screen.getByRole('combobox', { name: 'Method' }), { target: { value: 'commitSync' } })
  fireEvent.click(line(/^Remove: poll\(\) with a timeout of 500/))
  expect(currentScenario().world.workload.calls).toEqual([{ at: 0, what: 'commitSync' }])
})
