import { act, cleanup, render, screen, within } from '@testing-library/react'
import userEvent, { type UserEvent } from '@testing-library/user-event'
import { beforeAll, beforeEach, expect, test } from 'vitest'
import { FaultMenu } from '../../../src/app/faults/FaultMenu.tsx'
import { Faults } from '../../../src/app/scenario/Faults.tsx'
import { openFault } from '../../../src/app/scenario/showFault.ts'
import { edit } from '../../../src/app/state/edits.ts'
import { undo } from '../../../src/app/state/undo.ts'
import { seek } from '../../../src/app/state/view/view.ts'
import type { Fault } from '../../../src/base/scenario/faults.ts'
import { convertToLab } from '../../../src/labs/client/scenario/convert.ts'
import { firstRevision } from '../../support/firstPreset.ts'
import { loadForms } from '../../support/form.tsx'
import { currentScenario, openLab, shown } from '../../support/page.ts'

beforeAll(loadForms)

beforeEach(() => {
  openLab()
  render(<Faults isComplete />)
})

const faults = () => currentScenario().world.faults

test('a fault is described in words', () => {
  expect(screen.getByRole('button', { name: 'Broker 1 is offline' })).toBeVisible()
})

test('a fault is switched off and on', async () => {
  const user = userEvent.setup()
  const on = screen.getByRole('checkbox', { name: 'Enabled: Broker 1 is offline' })
  await user.click(on)
  expect(faults()[0]?.on).toBe(false)
  expect(shown().scenario).toBe(currentScenario())
  await user.click(on)
  expect(faults()[0]?.on).toBe(true)
})

async function addAndOpen(user) {
  render(<FaultMenu />)
  act(() => seek(0))
  await user.click(screen.getByRole('button', { name: 'Add a fault' }))
  await user.click(screen.getByRole('button', { name: /^Take it offline/ }))
  act(() => openFault(2))
}

test('a new fault is on the first healthy broker, and its form edits it', async () => {
  const user = userEvent.setup()
  await addAndOpen(user)
  expect(faults()[2]).toEqual({ at: 0, kind: 'black hole', node: 2, on: true })
  await user.selectOptions(screen.getByRole('combobox', { name: 'Fault' }), 'cut link')
  await user.selectOptions(screen.getByRole('combobox', { name: 'Direction' }), 'to broker')
  await user.clear(screen.getByRole('textbox', { name: 'From' }))
  await user.type(screen.getByRole('textbox', { name: 'From' }), '3{Enter}')
  await user.type(screen.getByRole('textbox', { name: 'Until' }), '9{Enter}')
  expect(faults()[2]).toEqual({ at: 3000, until: 9000, kind: 'cut link', way: 'to broker', node: 2, on: true })
  expect(screen.getByRole('button', { name: 'Broker 3 has a cut link (inbound) from 3 s to 9 s' })).toBeVisible()
})

test('a fault must end after it starts, or have no end', async () => {
  const user = userEvent.setup()
  await user.click(screen.getByRole('button', { name: 'Broker 1 is offline' }))
  const until = screen.getByRole('textbox', { name: 'Until' })
  await user.type(until, '0{Enter}')
  expect(screen.getByRole('alert')).toHaveTextContent(/at least 1|after it starts/)
  await user.clear(until)
  await user.tab()
  expect(screen.queryByRole('alert')).toBeNull()
  expect(faults()[0]).not.toHaveProperty('until')
})

test('explains the selected kind', async () => {
  const user = userEvent.setup()
  await user.click(screen.getByRole('button', { name: 'Broker 1 is offline' }))
  expect(screen.getByText(/Packets to the broker are lost, and nobody gets an error/)).toBeVisible()
  await user.selectOptions(screen.getByRole('combobox', { name: 'Fault' }), 'mute')
  expect(screen.getByText(/except for the kinds of request/)).toBeVisible()
})

test('after a removal, the focus moves to a neighbor or the add button', async () => {
  const user = userEvent.setup()
  await user.click(screen.getByRole('button', { name: 'Remove: Broker 2 is offline' }))
  expect(screen.getByRole('button', { name: 'Broker 1 is offline' })).toHaveFocus()
  await user.click(screen.getByRole('button', { name: 'Remove: Broker 1 is offline' }))
  expect(screen.getByRole('button', { name: 'Add a fault' })).toHaveFocus()
})

test('removing a fault discards its invalid text', async () => {
  const user = userEvent.setup()
  await user.click(screen.getByRole('button', { name: 'Broker 1 is offline' }))
  await user.type(screen.getByRole('textbox', { name: 'From' }), 'x{Enter}')
  await user.click(screen.getByRole('button', { name: 'Remove: Broker 1 is offline' }))
  expect(faults()).toHaveLength(1)
  await user.click(screen.getByRole('button', { name: 'Broker 2 is offline' }))
  expect(screen.getByRole('textbox', { name: 'From' })).toBeValid()
})

test('a new start keeps the length', async () => {
  const user = userEvent.setup()
  await user.click(screen.getByRole('button', { name: 'Broker 1 is offline' }))
  await user.type(screen.getByRole('textbox', { name: 'Until' }), '5{Enter}')
  const from = screen.getByRole('textbox', { name: 'From' })
  await user.clear(from)
  await user.type(from, '7{Enter}')
  expect(faults()[0]).toMatchObject({ at: 7000, until: 12_000 })
})

/** Opens a scenario with these faults, 2 variants, and a broker that has 2 addresses. */
function openWith(...faults: readonly Fault[]): void {
  cleanup()
  const { scenario } = firstRevision
  const [first, ...nodes] = scenario.world.nodes
  if (first === undefined) throw new Error('the default preset has no broker')
  openLab({ ...scenario, world: { ...scenario.world, nodes: [{ ...first, addresses: 2 }, ...nodes], faults } })
  render(<Faults />)
}

const fault = (part: Partial<Fault> = {}): Fault => ({ at: 0, kind: 'black hole', node: 0, on: true, ...part })
const names = () => screen.getAllByRole('button', { expanded: false }).map(({ textContent }) => textContent)

test.each<readonly [fault: Partial<Fault>, says: string]>([
  [{ kind: 'unreachable', by: 'ARP' }, 'Broker 1 is unreachable (no ARP response)'],
  [{ kind: 'backlog full', until: 2000 }, 'Broker 1 has a full listen backlog from 0 s to 2 s'],
  [{ kind: 'cut link', way: 'from broker' }, 'Broker 1 has a cut link (outbound)'],
  [{ kind: 'slow link', slower: 250, way: 'to broker' }, 'Broker 1 has a slow link (+250 ms inbound)'],
  [{ kind: 'slow link' }, 'Broker 1 has a slow link (+100 ms)'],
  [{ kind: 'lose message', message: 'SYN-ACK', nth: 3, at: 50 }, 'The 3rd SYN-ACK from broker 1 is lost after 50 ms'],
  [{ kind: 'forget connections', resets: true, at: 4000 }, 'Broker 1 loses its connections (with RST) at 4 s'],
  [{ kind: 'refuse', address: 2 }, 'Broker 1 refuses connections (address 2)'],
  [{ at: 7001, until: 9000 }, 'Broker 1 is offline from 7001 ms to 9 s'],
  [{ node: 7 }, 'Missing broker 8 is offline'],
])('describes %j', (part, says) => {
  openWith(fault(part))
  expect(
    names()[0]
      ?.replaceAll(/[\u00a0\u202f]/g, ' ')
      .trim(),
  ).toBe(says)
})

type Turn = (user: UserEvent) => Promise<void>
const choose =
  (name: string, option: string): Turn =>
  (user) =>
    user.selectOptions(screen.getByRole('combobox', { name }), option)
const write =
  (name: string, text: string): Turn =>
  (user) =>
    user.type(screen.getByRole('textbox', { name }), `{Control>}a{/Control}${text}{Enter}`)

test.each<readonly [kind: Fault['kind'], turn: Turn, part: Partial<Fault>]>([
  ['unreachable', choose('Reported by', 'ARP timeout'), { by: 'ARP' }],
  ['cut link', choose('Direction', 'from broker'), { way: 'from broker' }],
  ['slow link', choose('Direction', 'to broker'), { way: 'to broker' }],
  ['slow link', write('Extra latency, one way', '250'), { slower: 250 }],
  ['lose message', choose('Message', 'SYN'), { message: 'SYN' }],
  ['lose message', write('Message number', '3'), { nth: 3 }],
  ['forget connections', choose('Next segment', 'gets RST (crash)'), { resets: true }],
  ['black hole', write(/^Address/, '2'), { address: 2 }],
  ['refuse', choose('Broker', 'broker 3'), { node: 2 }],
])('edits the fields of %s', async (kind, turn, part) => {
  openWith(fault({ kind }))
  const user = userEvent.setup()
  await user.click(screen.getByRole('button', { expanded: false }))
  await turn(user)
  expect(faults()[0]).toEqual(fault({ kind, ...part }))
})

test('changing the kind keeps the common fields', async () => {
  openWith(fault({ kind: 'cut link', way: 'to broker', until: 9000 }))
  const user = userEvent.setup()
  await user.click(screen.getByRole('button', { expanded: false }))
  await choose('Fault', 'slow link')(user)
  expect(faults()[0]).toEqual(fault({ kind: 'slow link', way: 'to broker', until: 9000 }))
  await choose('Fault', 'forget connections')(user)
  expect(faults()[0]).toEqual(fault({ kind: 'forget connections' }))
  expect(screen.queryByRole('textbox', { name: 'Until' })).toBeNull()
})

test('disables a fault in one variant', async () => {
  openWith(fault())
  const user = userEvent.setup()
  await user.click(screen.getByRole('button', { expanded: false }))
  await user.click(screen.getByRole('checkbox', { name: 'Enabled in variant 2' }))
  expect(currentScenario().variants.map(({ world }) => world?.faults)).toEqual([undefined, [[0, false]]])
  expect(screen.getByText('only in 1 of 2 variants')).toBeVisible()
  await user.click(screen.getByRole('checkbox', { name: 'Enabled in variant 2' }))
  expect(currentScenario().variants.map(({ world }) => world)).toEqual([undefined, undefined])
})

test.each<readonly [name: string, of: Partial<Fault>, copy: Partial<Fault>]>([
  ['right behind it', { at: 1000, until: 3000 }, { at: 3000, until: 5000 }],
  ['to the next broker where it never ends', { at: 1000 }, { at: 1000, node: 1 }],
  ['from the last broker to the first', { at: 1000, node: 2 }, { at: 1000, node: 0 }],
])('a copy goes %s', async (_, of, copy) => {
  openWith(fault(of))
  await userEvent.click(screen.getByRole('button', { expanded: false }))
  await userEvent.click(screen.getByRole('button', { name: 'Duplicate this fault' }))
  expect(faults()).toEqual([fault(of), fault({ ...of, ...copy })])
  expect(screen.getByRole('button', { expanded: true })).toHaveFocus()
})

test('a fault of a missing broker is kept and can be moved', async () => {
  openWith(fault({ node: 9 }))
  const user = userEvent.setup()
  expect(screen.getByText(/broker 10 does not exist/)).toBeVisible()
  await user.click(screen.getByRole('button', { expanded: false }))
  await choose('Broker', 'broker 2')(user)
  expect(faults()[0]?.node).toBe(1)
  expect(screen.queryByText(/does not exist/)).toBeNull()
  expect(screen.queryByRole('option', { name: /missing broker/ })).toBeNull()
})

test('a long list expands on demand', async () => {
  openWith(...Array.from({ length: 200 }, (_, i) => fault({ at: i * 500, until: i * 500 + 100, node: i % 3 })))
  expect(screen.getAllByRole('listitem')).toHaveLength(24)
  act(() => openFault(150))
  expect(screen.getAllByRole('listitem')).toHaveLength(200)
  expect(screen.getByRole('button', { expanded: true, name: /Broker 1 is offline from 75 s to 75.1 s/ })).toHaveFocus()
  await userEvent.setup().click(screen.getByRole('button', { name: 'Show the first 24 only' }))
  expect(screen.getAllByRole('listitem')).toHaveLength(24)
})

test('opens a fault that was requested before the list was mounted', () => {
  cleanup()
  openFault(1)
  render(<Faults />)
  expect(screen.getByRole('button', { expanded: true, name: 'Broker 2 is offline' })).toHaveFocus()
})

test('Connections offers no faults that only affect records', async () => {
  const user = userEvent.setup()
  await user.click(screen.getByRole('button', { name: 'Broker 1 is offline' }))
  const kinds = screen.getByRole('combobox', { name: 'Fault' })
  expect(within(kinds).queryByRole('option', { name: 'becomes the leader' })).toBeNull()
  act(() => edit((scenario) => convertToLab(scenario, 'requests')))
  expect(within(kinds).getByRole('option', { name: 'becomes the leader' })).toBeInTheDocument()
})

test('edits a leader change and an error response', async () => {
  const user = userEvent.setup()
  act(() => edit((scenario) => convertToLab(scenario, 'requests')))
  await user.click(screen.getByRole('button', { name: 'Broker 1 is offline' }))
  await user.selectOptions(screen.getByRole('combobox', { name: 'Fault' }), 'take over')
  expect(screen.getByRole('button', { name: 'Broker 1 becomes the leader' })).toBeVisible()
  await user.type(screen.getByRole('textbox', { name: 'Leads partition' }), '1{Enter}')
  expect(faults()[0]).toEqual({ at: 0, kind: 'take over', node: 0, partition: 1, on: true })
  expect(screen.getByRole('button', { name: 'Broker 1 becomes the leader (partition 1)' })).toBeVisible()
  await user.type(screen.getByRole('textbox', { name: 'Leads partition' }), '999{Enter}')
  expect(screen.getByRole('alert')).toHaveTextContent(/at most 999/)
  await user.selectOptions(screen.getByRole('combobox', { name: 'Fault' }), 'answer error')
  await user.selectOptions(screen.getByRole('combobox', { name: 'Error' }), 'INVALID_TOPIC_EXCEPTION (not retriable)')
  expect(faults()[0]).toEqual({ at: 0, kind: 'answer error', node: 0, error: 'INVALID_TOPIC_EXCEPTION', on: true })
})

test('a broker can stop responding to PRODUCE only', async () => {
  const user = userEvent.setup()
  await user.click(screen.getByRole('button', { name: 'Broker 1 is offline' }))
  await user.selectOptions(screen.getByRole('combobox', { name: 'Fault' }), 'mute')
  await user.selectOptions(screen.getByRole('combobox', { name: 'Still responds to' }), 'all but PRODUCE')
  expect(faults()[0]).toEqual({ at: 0, kind: 'mute', node: 0, answers: 'all but PRODUCE', on: true })
  expect(screen.getByRole('button', { name: 'Broker 1 stops responding (to PRODUCE)' })).toBeVisible()
})

test('undoing a new fault focuses the previous one', async () => {
  const user = userEvent.setup()
  await addAndOpen(user)
  expect(screen.getByRole('button', { name: 'Broker 3 is offline' })).toHaveFocus()
  act(undo)
  expect(screen.getByRole('button', { name: 'Broker 2 is offline' })).toHaveFocus()
})
