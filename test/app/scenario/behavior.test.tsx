import { act, render, screen, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { beforeEach, describe, expect, test, vi } from 'vitest'
import { allSwitchTexts } from '../../../src/app/modeled/labTexts.ts'
import Behavior from '../../../src/app/scenario/form/Behavior.tsx'
import { edit } from '../../../src/app/state/edits.ts'
import { variantResultsOf } from '../../../src/app/state/results.ts'
import { undo } from '../../../src/app/state/undo.ts'
import { addVariant } from '../../../src/base/scenario/edit/edit.ts'
import { labOf } from '../../../src/base/scenario/labs.ts'
import type { SwitchName } from '../../../src/base/scenario/scenario.ts'
import { setSwitch, switchNamed } from '../../../src/base/scenario/switches.ts'
import { variant } from '../../../src/labs/client/presets/world.ts'
import { muteAt50, producerScenario, send } from '../../support/client/producer.ts'
import { currentScenario, openLab, shown } from '../../support/page.ts'

beforeEach(() => {
  openLab()
  render(<Behavior first={1} onClose={vi.fn()} />)
})

const knobs = (variant: number) => currentScenario().variants[variant]?.knobs
// The dialog opens only in a real browser.
const choice = (name: string) => screen.getByRole('combobox', { name, hidden: true })
const button = (name: string) => screen.getByRole('button', { name, hidden: true })
const rows = () => screen.getAllByRole('rowheader', { hidden: true })

/** The texts of the listed switches. */
const texts = () => rows().map(({ textContent }) => textContent)
const wordsOf = (name: SwitchName) => {
  const { label } = switchNamed(name)
  const { help, source } = allSwitchTexts()[name]
  return label + help + source
}

test('lists each connection switch with its help and source', () => {
  expect(texts()).toEqual(
    Object.keys(labOf({ lab: 'client' }).behaviorOf('2.7'))
      .filter((name) => !labOf({ lab: 'client' }).switches[name].isUnused)
      .map(wordsOf),
  )
})

test('changes one switch, marks it and runs', async () => {
  const select = choice('Node choice, variant 2')
  expect(select).toHaveDisplayValue('oldest attempt (2.7)')
  await userEvent.setup().selectOptions(select, 'last visited')
  expect(knobs(1)).toEqual({ nodeChoice: 'last visited' })
  expect(select).toHaveClass('changed')
  expect(screen.getByText(/^Kafka 2.7: oldest attempt/)).toBeInTheDocument()
  expect(shown().scenario).toBe(currentScenario())
  expect(knobs(0)).toBeUndefined()
})

test('resets a boolean switch and keeps the focus', async () => {
  const user = userEvent.setup()
  await user.selectOptions(choice('Jitter after a reset, variant 2'), 'no')
  expect(knobs(1)).toEqual({ resetDraws: false })
  await user.click(button('Reset Jitter after a reset of variant 2'))
  expect(knobs(1)).toBeUndefined()
  expect(choice('Jitter after a reset, variant 2')).toHaveFocus()
})

test('choosing the default of the release removes the override', async () => {
  const user = userEvent.setup()
  await user.selectOptions(choice('Node choice, variant 2'), 'last visited')
  await user.selectOptions(choice('Node choice, variant 2'), 'oldest attempt (2.7)')
  expect(knobs(1)).toBeUndefined()
})

test('resets all switches of a variant in one undo step', async () => {
  const user = userEvent.setup()
  await user.selectOptions(choice('Node choice, variant 2'), 'last visited')
  await user.selectOptions(choice('Setup timeout check, variant 2'), 'none')
  await user.click(button('Reset all switches of variant 2'))
  expect(knobs(1)).toBeUndefined()
  act(undo)
  expect(knobs(1)).toEqual({ nodeChoice: 'last visited', setupTimeout: 'none' })
})

test('filters the switches that differ', async () => {
  await userEvent.setup().click(screen.getByRole('checkbox', { hidden: true }))
  expect(rows().map((row) => row.firstChild?.textContent)).toEqual([
    'Node choice',
    'Setup timeout check',
    'Backoff formula',
    'CHECKING_API_VERSIONS resets the backoff',
    'Jitter after a reset',
    'close() leaves a node connecting (bug)',
  ])
})

test('an early release has different switches', () => {
  act(() => edit((scenario) => addVariant(scenario, '0.9')))
  const row = rows()
    .find((each) => each.firstChild?.textContent === 'Node choice')
    ?.closest('tr')
  expect(within(row as HTMLElement).getByText('not in Kafka 0.9')).toBeInTheDocument()
  expect(choice('Start of the node scan, variant 3')).toHaveDisplayValue('each scan (0.9)')
})

test('a producer switch can be reset in Connections', async () => {
  act(() => edit((scenario) => setSwitch(scenario, 1, 'producer.mutes', false)))
  await userEvent.setup().click(button('Reset One in-flight request preserves order of variant 2'))
  expect(knobs(1)).toBeUndefined()
})

describe('in Requests', () => {
  beforeEach(() => {
    const variants = [variant('Kafka 2.0', '2.0'), variant('Kafka 3.9', '3.9')]
    act(() => void openLab(producerScenario({ calls: [send(100)], variants, faults: [muteAt50] })))
  })

  test('producer switches come first, under their own heading', () => {
    const groups = ['Producer', 'Connections and metadata']
    expect(texts().filter((text) => groups.includes(text ?? ''))).toEqual(groups)
    expect(texts()[0]).toBe(groups[0])
    const listed = Object.keys(labOf({ lab: 'requests' }).behaviorOf('3.9')).map(wordsOf)
    expect([...texts()].sort()).toEqual([...groups, ...listed].sort())
  })

  test('changes, resets and restores a producer switch', async () => {
    const user = userEvent.setup()
    const ended = () => variantResultsOf(shown())[1]?.headline
    expect(ended()).toBe(120_101)
    const select = choice('Batch expiry, variant 2')
    expect(select).toHaveDisplayValue('delivery timeout (3.9)')
    await user.selectOptions(select, 'none')
    expect(knobs(1)).toEqual({ 'producer.batchExpiry': 'none' })
    expect(select).toHaveClass('changed')
    expect(screen.getByText(/^Kafka 3.9: delivery timeout/)).toBeInTheDocument()
    expect(shown().scenario).toBe(currentScenario())
    // The record that delivery.timeout.ms expired now never completes.
    expect(ended()).toBeUndefined()
    await user.click(button('Reset Batch expiry of variant 2'))
    expect(knobs(1)).toBeUndefined()
    act(undo)
    expect(knobs(1)).toEqual({ 'producer.batchExpiry': 'none' })
  })

  test('marks a switch that a release lacks', () => {
    act(() => edit((scenario) => addVariant(scenario, '0.9')))
    const row = rows().find((each) => each.firstChild?.textContent === 'Metadata for a new topic')
    expect(within(row?.closest('tr') as HTMLElement).getByText('not in Kafka 0.9')).toBeInTheDocument()
    expect(choice('Batch expiry, variant 3')).toHaveDisplayValue('from last attempt (0.9)')
  })
})
