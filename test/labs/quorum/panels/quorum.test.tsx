import { act, render, screen, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { beforeAll, beforeEach, expect, test } from 'vitest'
import FaultFields from '../../../../src/app/scenario/form/FaultFields.tsx'
import { edit } from '../../../../src/app/state/edits.ts'
import { usePanels } from '../../../../src/app/state/panels.ts'
import { useAppState } from '../../../../src/app/state/state.ts'
import { undo } from '../../../../src/app/state/undo.ts'
import AdvicePanel from '../../../../src/labs/quorum/panels/Checks.tsx'
import { CompleteForm, loadForms, openDetails } from '../../../support/form.tsx'
import { currentScenario, openLab, shown } from '../../../support/page.ts'
import { presetScenario } from '../../../support/run.ts'

beforeAll(loadForms)

beforeEach(() => {
  openLab(presetScenario('one-lost-answer'))
})

const names = () =>
  currentScenario()
    .world.nodes.map(({ name, observer }) => (observer ? `(${name})` : name))
    .join(' ')
const field = (name: string) => screen.getByRole('textbox', { name })

async function type(name: string, text: string): Promise<void> {
  const user = userEvent.setup()
  await user.clear(field(name))
  if (text !== '') await user.type(field(name), `${text}{Enter}`)
}

test('the number of voters and their latency run at once, and can be undone', async () => {
  render(<CompleteForm />)
  await type('Controllers', '5')
  expect(names()).toBe('n1 n2 n3 n4 n5')
  expect(shown().scenario).toBe(currentScenario())
  await type('Controllers', '10')
  expect(screen.getByRole('alert')).toHaveTextContent(/at most 9/)
  await type('Latency', '249')
  expect(currentScenario().world.latency).toBe(249)
  act(() => undo())
  expect(currentScenario().world.latency).toBe(10)
})

test('adds and removes voters and observers', async () => {
  const user = userEvent.setup()
  render(<CompleteForm />)
  await user.click(screen.getByText('Per node'))
  await user.click(screen.getByRole('button', { name: 'Add an observer' }))
  expect(names()).toBe('n1 n2 n3 (n4)')
  await user.selectOptions(screen.getByRole('combobox', { name: 'Role of controller 1' }), 'observer')
  expect(names()).toBe('(n1) n2 n3 (n4)')
  expect(screen.getByText('(initial leader)').parentElement).toHaveTextContent('controller 2')
  await user.click(screen.getByRole('button', { name: 'Remove controller 3' }))
  expect(names()).toBe('(n1) n2 (n3)')
  expect(screen.getByRole('combobox', { name: 'Role of controller 2' })).toBeDisabled()
  expect(screen.getByRole('button', { name: 'Remove controller 2' })).toBeDisabled()
})

test('sets and resets the latency of one direction', async () => {
  const user = userEvent.setup()
  render(<CompleteForm />)
  await user.click(screen.getByText('Latency per link'))
  await user.click(screen.getByLabelText('Same in both directions'))
  await type('Latency from controller 2 to controller 1', '300')
  expect(currentScenario().world.workload).toMatchObject({ links: [{ from: 1, to: 0, latency: 300 }] })
  await type('Latency from controller 1 to controller 2', 'soon')
  expect(screen.getByRole('alert')).toHaveTextContent(/must be a number/)
  await user.click(screen.getByRole('button', { name: 'Reset all links' }))
  expect(currentScenario().world.workload).toEqual({ kind: 'quorum', start: 'steady' })
})

test('sets the initial state and the proposed minimum', async () => {
  const user = userEvent.setup()
  render(<CompleteForm />)
  await user.selectOptions(screen.getByRole('combobox', { name: 'Initial state' }), 'newly elected leader')
  expect(openDetails('start').getByText(/has just won the election for epoch 1/)).toBeVisible()
  await user.click(screen.getByRole('checkbox', { name: /proposed minimum of 1000 ms/ }))
  expect(currentScenario().world.workload).toEqual({ kind: 'quorum', start: 'elected', proposedBound: true })
})

test('the form has no client fields', async () => {
  render(<CompleteForm />)
  expect(await screen.findByRole('textbox', { name: 'Controllers' }, { timeout: 10_000 })).toBeVisible()
  for (const name of [/Brokers/, /kernel/i, /retries/i, /Response time/])
    expect(screen.queryByRole('textbox', { name })).toBeNull()
  expect(screen.queryByText(/jitter/i)).toBeNull()
  expect(screen.queryByText(/Show this in/)).toBeNull()
  const [release] = screen.getAllByRole('combobox', { name: /Kafka release of variant/ })
  const labels = within(release as HTMLElement)
    .getAllByRole('option')
    .map((option) => option.textContent)
  expect(labels.slice(0, 9)).toEqual(['3.7', '3.8', '3.9.0', '3.9.1', '4.0', '4.1', '4.2', '4.3', '4.4'])
  expect(labels.slice(9).join()).toMatch(/3.3 to 3.6: We have not recorded these releases/)
})

test('a fault has two ends, a message and a number', async () => {
  const user = userEvent.setup()
  render(<Rows />)
  await user.selectOptions(screen.getByRole('combobox', { name: 'Message' }), 'BeginQuorumEpoch')
  await user.selectOptions(screen.getByRole('combobox', { name: 'To' }), 'controller 3')
  await type('Message number', '2')
  await type('The sender gets an error after', '20')
  expect(currentScenario().world.faults[0]).toEqual({
    at: 0,
    kind: 'lose message',
    node: 0,
    peer: 2,
    message: 'BeginQuorumEpoch',
    nth: 2,
    toldAfter: 20,
    on: true,
  })
})

function Rows() {
  const { faults, nodes } = useAppState((state) => state.draft.scenario.world)
  const [fault] = faults
  if (fault === undefined) return null
  return (
    <FaultFields fault={fault} index={0} nodes={nodes} variants={currentScenario().variants} onCopy={() => undefined} />
  )
}

test('groups the timeout checks of equal variants', () => {
  render(<AdvicePanel />)
  const advice = screen.getByText('Timeout checks').closest('details')
  expect(advice).toHaveTextContent(
    /a Fetch takes up to 500 ms.*After an election, it takes up to 520 ms.*2000 ms leaves a margin of 1480 ms/,
  )
  expect(advice).toHaveTextContent(
    /A follower tolerates one lost Fetch or response: failed\. Controller 2 can wait two request timeouts of 2000 ms.*too long for the fetch timeout of 2000 ms/,
  )
  expect(within(advice).getAllByRole('group')).toHaveLength(6)
})

test('marks settings against the proposed minimum', () => {
  act(() => openLab(presetScenario('below-the-bound')))
  render(<CompleteForm />)
  expect(screen.getByText('KIP-1236 rejects')).toBeVisible()
  expect(screen.getAllByText('KIP-1236 accepts').length).toBeGreaterThan(0)
  act(() =>
    edit((scenario) => ({ ...scenario, world: { ...scenario.world, workload: { kind: 'quorum', start: 'steady' } } })),
  )
  expect(screen.queryByText(/^KIP-1236/)).toBeNull()
})

test('a failed check leads to its setting', async () => {
  render(<AdvicePanel />)
  await userEvent.click(screen.getAllByText('Go to the setting')[0])
  expect(usePanels.getState().hasSettings).toBe(true)
})
