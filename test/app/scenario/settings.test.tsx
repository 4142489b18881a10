import { act, fireEvent, render, screen } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { beforeAll, beforeEach, expect, test } from 'vitest'
import {
  SLIDER_STEPS,
  sliderPosition,
  steppedValue,
  valueAfterKey,
  valueAtPosition,
} from '../../../src/app/controls/values.ts'
import { appState } from '../../../src/app/state/state.ts'
import { undo } from '../../../src/app/state/undo.ts'
import { declaredSetting, settingKeys } from '../../../src/base/kafka/settings/form.ts'
import { settingOf } from '../../../src/base/kafka/settings/settings.ts'
import { CompleteForm, enter, loadFormsOf, openDetails, settingField, settingRow } from '../../support/form.tsx'
import { currentScenario, openLab, shown } from '../../support/page.ts'

beforeAll(() => loadFormsOf('client'))

const SETUP = 'socket.connection.setup.timeout.ms'

beforeEach(() => {
  openLab()
  render(<CompleteForm />)
})

const setup = () => settingField(SETUP)
const slider = () => openDetails(SETUP).getByRole('slider')
const producer = (variant: number) => currentScenario().variants[variant]?.config.producer

async function retype(field: HTMLElement, text: string): Promise<void> {
  const user = userEvent.setup()
  await user.clear(field)
  await user.type(field, `${text}{Enter}`)
}

test('the details name the releases that lack a setting', () => {
  expect(openDetails(SETUP).getByText('Not in Kafka 2.6 (added in Kafka 2.7).')).toBeVisible()
})

test('one field with the name and unit of the slider edits all variants', async () => {
  const field = screen.getByRole('textbox', { name: 'Max block time' })
  expect(field).toHaveValue('60000')
  expect(settingRow('max.block.ms')).toHaveTextContent('Max block time max.block.ms')
  await retype(field, '7 s')
  expect([producer(0), producer(1)]).toEqual([{ 'max.block.ms': 7000 }, { 'max.block.ms': 7000 }])
})

test('a changed setting is marked, counted, and runs', async () => {
  await retype(setup(), '3000')
  expect(producer(1)).toEqual({ [SETUP]: 3000 })
  expect(setup()).toHaveClass('changed')
  await retype(settingField('metadata.max.age.ms'), '9000')
  expect(screen.getByText('Producer', { selector: 'summary' })).toHaveTextContent('1 changed')
  expect(shown().scenario).toBe(currentScenario())
})

test('the details of a setting have its default, range and help', () => {
  openDetails('max.block.ms')
  expect(screen.getByText(/How long send\(\) can block/)).toBeVisible()
  expect(screen.getByText(/Default of Kafka 2.6 and Kafka 2.7: 60 s/)).toHaveTextContent(/at least 0/)
})

test('sets a value in all variants in one undo step', async () => {
  const user = userEvent.setup()
  const field = settingField('max.block.ms', 0)
  await retype(field, '7000')
  await user.click(openDetails('max.block.ms').getByRole('button', { name: /^Set 7 s in all/ }))
  expect([producer(0), producer(1)]).toEqual([{ 'max.block.ms': 7000 }, { 'max.block.ms': 7000 }])
  expect(screen.queryByRole('button', { name: /^Set .* in all/ })).toBeNull()
  expect(field).toHaveFocus()
  act(() => undo())
  expect([producer(0), producer(1)]).toEqual([{ 'max.block.ms': 7000 }, undefined])
  // No value is stored for a release that lacks the setting.
  await retype(setup(), '3000')
  expect(openDetails(SETUP).queryByRole('button', { name: /^Set .* in all/ })).toBeNull()
})

test('resets one setting or all', async () => {
  const user = userEvent.setup()
  await retype(setup(), '3000')
  await user.click(openDetails(SETUP).getByRole('button', { name: 'Reset to the default' }))
  expect(producer(1)).toBeUndefined()
  await retype(setup(), '4000')
  await retype(settingField('max.block.ms', 0), '5000')
  await user.click(screen.getByRole('button', { name: /^Reset all settings/ }))
  expect([producer(0), producer(1)]).toEqual([undefined, undefined])
})

test('the focus stays nearby after a reset or removal', async () => {
  const user = userEvent.setup()
  await retype(setup(), '3000')
  await user.click(openDetails(SETUP).getByRole('button', { name: 'Reset to the default' }))
  expect(setup()).toHaveFocus()
  await user.click(screen.getByRole('button', { name: 'Remove variant 2' }))
  expect(screen.getByRole('textbox', { name: 'Name of variant 1' })).toHaveFocus()
})

test('a rejected value stays, with the reason and the last valid run', async () => {
  const field = settingField('reconnect.backoff.ms', 1)
  const before = shown()
  const user = userEvent.setup()
  await user.clear(field)
  await user.paste('-5')
  await user.keyboard('{Enter}')
  expect(field).toHaveValue('-5')
  expect(field).toBeInvalid()
  expect(screen.getByRole('alert')).toHaveTextContent(/Kafka rejects/)
  expect(shown()).toBe(before)
})

test('a drag of the slider runs at each step and is one step of undo', () => {
  openDetails(SETUP)
  for (const travel of [600, 500, 400]) enter(slider(), String(travel))
  fireEvent.pointerUp(slider())
  expect(appState().edits).toBe(3)
  expect(slider()).toHaveAttribute('aria-valuetext', expect.stringMatching(/^[\d,]+ ms$/))
  expect(appState().past).toHaveLength(1)
  act(undo)
  expect(producer(1)).toBeUndefined()
})

test('slider keys form one undo step and stop at the end', async () => {
  const user = userEvent.setup()
  openDetails(SETUP)
  act(() => slider().focus())
  await user.keyboard('{ArrowRight}{ArrowUp}')
  expect(producer(1)).toEqual({ [SETUP]: 11_000 })
  await user.keyboard('{ArrowLeft}{ArrowDown}{ArrowDown}')
  expect(producer(1)).toEqual({ [SETUP]: 9800 })
  expect(appState().past).toHaveLength(1)
  await user.keyboard('{End}{ArrowRight}{PageUp}')
  expect(producer(1)).toEqual({ [SETUP]: 120_000 })
  expect(appState().past).toHaveLength(1)
  await user.tab()
  act(() => slider().focus())
  await user.keyboard('{ArrowRight}')
  expect(appState().past).toHaveLength(1)
})

const sliders = settingKeys
  .flatMap((key) => settingOf('3.9', key) ?? [])
  .map((row) => ({ ...row, slider: declaredSetting(row.key).slider }))
  .filter(({ slider }) => slider)

test.each(sliders)('the slider of $key moves by each key, both ways', ({ slider: [from, to], default: value }) => {
  const inside = Math.min(Math.max(Number(value), from + 1), to - 1)
  for (const key of ['ArrowRight', 'PageUp']) expect(valueAfterKey(key, inside, from, to)).toBeGreaterThan(inside)
  for (const key of ['ArrowLeft', 'PageDown']) expect(valueAfterKey(key, inside, from, to)).toBeLessThan(inside)
})

test('slider positions and values convert both ways', () => {
  expect(valueAtPosition(0, 0, 60_000)).toBe(0)
  expect(valueAtPosition(SLIDER_STEPS, 0, 60_000)).toBe(60_000)
  for (const value of [100, 1000, 10_000, 120_000]) {
    expect(Math.abs(valueAtPosition(sliderPosition(value, 100, 120_000), 100, 120_000) - value)).toBeLessThanOrEqual(
      value / 50,
    )
  }
})

test('a step is a tenth of the order of magnitude', () => {
  expect([steppedValue(10_000, 1), steppedValue(10_000, -1), steppedValue(50, 1), steppedValue(5, -1)]).toEqual([
    11_000, 9_900, 51, 4,
  ])
})

test('another release keeps what was typed for a setting that it lacks', async () => {
  const user = userEvent.setup()
  await retype(setup(), '3000')
  const release = screen.getByRole('combobox', { name: 'Kafka release of variant 2' })
  await user.selectOptions(release, '2.5')
  expect(producer(1)).toBeUndefined()
  expect(settingRow(SETUP)).toBeNull()
  await user.selectOptions(release, '3.9')
  expect(producer(1)).toEqual({ [SETUP]: 3000 })
})

test('a version can be typed, and an unknown one changes nothing', async () => {
  const release = screen.getByRole<HTMLSelectElement>('combobox', { name: 'Kafka release of variant 1' })
  const field = screen.getByRole('textbox', { name: 'Kafka version of variant 1' })
  await userEvent.type(field, 'v3.10{Enter}')
  expect(screen.getByRole('alert').textContent).toContain('Kafka 3.10 is not known.')
  expect(release.value).toBe('2.6')
  await userEvent.type(field, '{Backspace}{Backspace}5.1{Enter}')
  expect(release.value).toBe('3.5.1')
  expect(screen.queryByText('Kafka 3.5.1 is simulated with the recorded behavior of 3.5.2.')).not.toBeNull()
  await userEvent.clear(field)
  await userEvent.type(field, '4.5{Enter}')
  expect(release.value).toBe('4.5')
})

test('reports a value that the new release rejects', async () => {
  const user = userEvent.setup()

  await retype(settingField('max.in.flight.requests.per.connection', 1), '9')
  const before = shown()
  await user.selectOptions(screen.getByRole('combobox', { name: 'Kafka release of variant 2' }), '4.1')
  expect(screen.getByRole('alert')).toHaveTextContent(/rejects values above 5/)
  expect(shown()).toBe(before)
})

test('adds, duplicates, renames and removes variants', async () => {
  const user = userEvent.setup()
  await user.click(screen.getByRole('button', { name: 'Add a variant' }))
  await user.click(screen.getByRole('button', { name: 'Duplicate variant 3' }))
  expect(currentScenario().variants).toHaveLength(4)
  expect(screen.queryByRole('button', { name: 'Add a variant' })).toBeNull()
  const name = screen.getByRole('textbox', { name: 'Name of variant 4' })
  await retype(name, 'What if')
  expect(currentScenario().variants[3]?.name).toBe('What if')
  for (const number of [4, 3, 2]) {
    await user.click(screen.getByRole('button', { name: `Remove variant ${number}` }))
  }
  expect(currentScenario().variants).toHaveLength(1)
  expect(screen.getByRole('button', { name: 'Remove variant 1' })).toBeDisabled()
})

test('a name drops characters that a link cannot contain', () => {
  enter(screen.getByRole('textbox', { name: 'Name of variant 1' }), 'a\u202eb')
  expect(currentScenario().variants[0]?.name).toBe('ab')
})
