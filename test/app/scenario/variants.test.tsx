import { act, render, screen, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { beforeEach, expect, test } from 'vitest'
import { VariantForms } from '../../../src/app/scenario/form/VariantForms.tsx'
import { edit } from '../../../src/app/state/edits.ts'
import { appState } from '../../../src/app/state/state.ts'
import { undo } from '../../../src/app/state/undo.ts'
import { removeFault } from '../../../src/base/scenario/edit/edit.ts'
import { setSwitch } from '../../../src/base/scenario/switches.ts'
import { currentScenario, openLab, shown } from '../../support/page.ts'

beforeEach(async () => {
  openLab()
  render(<VariantForms />)
  await userEvent.setup().click(screen.getByRole('button', { name: 'Different cluster or network for variant 2' }))
})

const own = () => currentScenario().variants[1]?.world
const field = (name: string) => screen.getByRole('textbox', { name: `${name}, variant 2` })
const chips = () => within(screen.getByRole('list', { name: 'Overrides of variant 2' })).getAllByRole('listitem')
const latency = () => field('Latency, one way')

async function retype(name: string, text: string): Promise<void> {
  const user = userEvent.setup()
  await user.clear(field(name))
  await user.type(field(name), `${text}{Enter}`)
}

test('a variant starts with the shared values', () => {
  expect(latency()).toHaveValue('1')
  expect(latency()).not.toHaveClass('changed')
  expect(own()).toBeUndefined()
})

test.each<[string, string, string, object]>([
  ['latency', 'Latency, one way', '40', { latency: 40 }],
  ['a seed', 'Random seed', '7', { seed: 7 }],
  ['a kernel', 'tcp_syn_retries', '2', { kernel: { release: '6.5', synRetries: 2, linearTimeouts: 4 } }],
])('overrides %s and resets it', async (_, name, text, world) => {
  const before = field(name)
  const common = before.getAttribute('value') ?? ''
  await retype(name, text)
  expect(own()).toEqual(world)
  expect(field(name)).toHaveClass('changed')
  expect(shown().scenario).toBe(currentScenario())
  expect(currentScenario().variants[0]?.world).toBeUndefined()
  await userEvent.setup().click(screen.getByRole('button', { name: new RegExp(`^Reset ${name}, variant 2 to`) }))
  expect(own()).toBeUndefined()
  expect(field(name)).toHaveFocus()
  await retype(name, text)
  await retype(name, common)
  expect(own()).toBeUndefined()
})

test('overrides jitter and faults in one variant', async () => {
  const user = userEvent.setup()
  await user.click(screen.getByRole('checkbox', { name: /^Jitter/ }))
  await user.click(screen.getByRole('checkbox', { name: /Broker 2 is offline/ }))
  expect(own()).toEqual({ jitter: true, faults: [[1, false]] })
  expect(chips().map((chip) => chip.textContent)).toEqual(['with jitter', 'Fault off: broker 2 is offline'])
  await user.click(screen.getByRole('checkbox', { name: /Broker 2 is offline/ }))
  await user.click(screen.getByRole('checkbox', { name: /^Jitter/ }))
  expect(own()).toBeUndefined()
})

test('removing a chip resets its override and focuses the next', async () => {
  const user = userEvent.setup()
  await retype('Latency, one way', '40')
  await retype('Random seed', '7')
  await user.click(screen.getByRole('button', { name: 'Reset: seed 7' }))
  expect(own()).toEqual({ latency: 40 })
  expect(screen.getByRole('button', { name: 'Reset: latency 40 ms' })).toHaveFocus()
  await user.click(screen.getByRole('button', { name: 'Reset: latency 40 ms' }))
  expect(own()).toBeUndefined()
  expect(screen.getByRole('button', { name: 'Behavior of variant 2' })).toHaveFocus()
})

test('resets all overrides in one undo step', async () => {
  const user = userEvent.setup()
  await retype('Latency, one way', '40')
  await retype('Random seed', '7')
  await user.click(screen.getByRole('button', { name: /^Reset all/ }))
  expect(own()).toBeUndefined()
  act(undo)
  expect(own()).toEqual({ latency: 40, seed: 7 })
})

test('a reset discards invalid text', async () => {
  await retype('Latency, one way', '40')
  await retype('Latency, one way', 'soon')
  expect(latency()).toBeInvalid()
  expect(screen.getByRole('alert')).toHaveTextContent(/must be a number/)
  await userEvent.setup().click(screen.getByRole('button', { name: 'Reset: latency 40 ms' }))
  expect(appState().draft.invalidInputs).toEqual({})
  expect(latency()).toHaveValue('1')
})

test('removing a fault removes its overrides', async () => {
  await userEvent.setup().click(screen.getByRole('checkbox', { name: /Broker 2 is offline/ }))
  act(() => edit((scenario) => removeFault(scenario, 1)))
  expect(own()).toBeUndefined()
})

test('overrides the kernel release and resets it', async () => {
  const user = userEvent.setup()
  await user.selectOptions(screen.getByRole('combobox', { name: 'Kernel, variant 2' }), 'Linux 3.7 to 6.4')
  expect(chips().map((chip) => chip.textContent)).toEqual(['Linux 3.7 to 6.4'])
  await user.click(screen.getByRole('button', { name: 'Use the shared kernel' }))
  expect(own()).toBeUndefined()
})

test('the chip of a switch names the default', () => {
  act(() => edit((scenario) => setSwitch(scenario, 1, 'nodeChoice', 'last visited')))
  expect(chips()[0]).toHaveTextContent('Node choice: last visited (2.7: oldest attempt)')
})

test('suggests a name that describes the override', async () => {
  act(() => edit((scenario) => setSwitch(scenario, 1, 'nodeChoice', 'last visited')))
  await userEvent.setup().click(screen.getByRole('button', { name: 'Rename to “Kafka 2.7, last visited”' }))
  expect(currentScenario().variants[1]?.name).toBe('Kafka 2.7, last visited')
  expect(screen.queryByRole('button', { name: /^Rename to/ })).toBeNull()
  expect(screen.getByRole('textbox', { name: 'Name of variant 2' })).toHaveFocus()
})

test('suggests nothing for a custom name', async () => {
  const name = screen.getByRole('textbox', { name: 'Name of variant 2' })
  await userEvent.setup().clear(name)
  await userEvent.setup().type(name, 'ours')
  act(() => edit((scenario) => setSwitch(scenario, 1, 'nodeChoice', 'last visited')))
  expect(screen.queryByRole('button', { name: /^Rename to/ })).toBeNull()
})

test('reports switches that the new release lacks, with undo', async () => {
  const user = userEvent.setup()
  act(() => edit((scenario) => setSwitch(scenario, 1, 'nodeChoice', 'last visited')))
  await user.selectOptions(screen.getByRole('combobox', { name: 'Kafka release of variant 2' }), '0.9')
  expect(currentScenario().variants[1]?.knobs).toBeUndefined()
  expect(screen.getByRole('status')).toHaveTextContent(
    'Removed because Kafka 0.9 does not have this behavior: Node choice.',
  )
  await user.click(screen.getByRole('button', { name: 'Undo' }))
  expect(currentScenario().variants[1]?.knobs).toEqual({ nodeChoice: 'last visited' })
  expect(screen.queryByRole('status')).toBeNull()
})
