import { act, render, screen } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { beforeEach, expect, test } from 'vitest'
import { edit } from '../../../../src/app/state/edits.ts'
import { undo } from '../../../../src/app/state/undo.ts'
import { setWorld } from '../../../../src/base/scenario/edit/edit.ts'
import World from '../../../../src/labs/client/panels/World.tsx'
import { currentScenario, openLab } from '../../../support/page.ts'

beforeEach(async () => {
  openLab()
  render(<World />)
})

const nodes = () => currentScenario().world.nodes
const open = (name: string) => userEvent.setup().click(screen.getByRole('button', { name: `Details of ${name}` }))
const nameOf = (n: number) => screen.getByRole('textbox', { name: `Name of broker ${n}` })

test('broker names must be unique', async () => {
  const user = userEvent.setup()
  await user.clear(nameOf(2))
  expect(screen.getByRole('alert')).toHaveTextContent('A broker needs a name.')
  expect(nodes()[1]?.name).toBe('broker 2')
  await user.type(nameOf(2), 'broker 1{Enter}')
  expect(nameOf(2)).toBeInvalid()
  expect(nameOf(2)).toHaveAccessibleDescription(/Another broker is named broker 1/)
  await user.type(nameOf(2), '7{Enter}')
  expect(nodes()[1]?.name).toBe('broker 17')
  expect(screen.queryByRole('alert')).toBeNull()
  await user.tab()
  act(undo)
  expect(nodes()[1]?.name).toBe('broker 2')
})

test('at least one broker stays in bootstrap.servers', async () => {
  const user = userEvent.setup()
  for (const name of ['broker 1', 'broker 2']) {
    await open(name)
    await user.click(screen.getByRole('checkbox', { name: /In bootstrap.servers/ }))
  }
  expect(nodes().map(({ bootstrap }) => bootstrap)).toEqual([false, false, true])
  await open('broker 3')
  expect(screen.getByRole('checkbox', { name: 'In bootstrap.servers' })).toBeDisabled()
})

test('the busy workload moves to a remaining bootstrap server', async () => {
  act(() => edit((scenario) => setWorld(scenario, { workload: { kind: 'busy', node: 0 } })))
  await open('broker 1')
  await userEvent.setup().click(screen.getByRole('checkbox', { name: /In bootstrap.servers/ }))
  expect(currentScenario().world.workload).toEqual({ kind: 'busy', node: 1 })
})

test.each<[string, 'left' | 'joined' | undefined]>([
  ['left the cluster', 'left'],
  ['newly joined', 'joined'],
  ['in the cluster', undefined],
])('sets the membership: %s', async (choice, membership) => {
  const user = userEvent.setup()
  await open('broker 3')
  const select = screen.getByRole('combobox', { name: 'Membership' })
  await user.selectOptions(select, membership === 'left' ? 'joined' : 'left')
  await user.selectOptions(select, choice)
  expect(nodes()[2]?.membership).toBe(membership)
})

test('a name can resolve to several addresses, from 1 to 16', async () => {
  const user = userEvent.setup()
  await open('broker 1')
  const field = screen.getByRole('textbox', { name: 'Addresses' })
  await user.clear(field)
  await user.type(field, '3{Enter}')
  expect(nodes()[0]?.addresses).toBe(3)
  await user.type(field, '0{Enter}')
  expect(screen.getByRole('alert')).toHaveTextContent(/at most 16/)
  await user.keyboard('{Escape}')
  await user.click(screen.getByRole('button', { name: 'Reset Addresses to 1' }))
  expect(nodes()[0]?.addresses).toBe(1)
})

test('removing a broker keeps its faults and focuses a neighbor', async () => {
  await userEvent.setup().click(screen.getByRole('button', { name: 'Remove broker 1' }))
  expect(nodes().map(({ name }) => name)).toEqual(['broker 2', 'broker 3'])
  expect(currentScenario().world.faults).toHaveLength(2)
  expect(nameOf(1)).toHaveFocus()
})

test('a broker is added at the end', async () => {
  await userEvent.setup().click(screen.getByRole('button', { name: 'Add a broker' }))
  expect(nodes().map(({ name }) => name)).toEqual(['broker 1', 'broker 2', 'broker 3', 'broker 4'])
})
