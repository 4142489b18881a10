import { act, cleanup, fireEvent, render, screen } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { afterEach, expect, test, vi } from 'vitest'
import { focusField } from '../../../src/app/controls/focus.ts'
import { Dialogs } from '../../../src/app/frame/Dialogs.tsx'
import { Faults } from '../../../src/app/scenario/Faults.tsx'
import { usePanels } from '../../../src/app/state/panels.ts'
import { presetOfLink } from '../../../src/base/scenario/findPreset.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import { enter } from '../../support/form.tsx'
import { MainInputs } from '../../support/MainInputs.tsx'
import { currentScenario, openLab } from '../../support/page.ts'
import { click, openPage } from '../../support/wholePage.tsx'

const field = (name: string) => screen.getByRole('textbox', { name })
const preset = (link: string): Scenario => presetOfLink(link, 1)!.scenario

async function retype(name: string, text: string): Promise<void> {
  await userEvent.clear(field(name))
  await userEvent.keyboard(`${text}{Enter}`)
}

function load(link: string): void {
  cleanup()
  openLab(preset(link))
  render(
    <>
      <MainInputs />
      <Dialogs />
    </>,
  )
}

afterEach(() => {
  vi.restoreAllMocks()
  cleanup()
  sessionStorage.clear()
  usePanels.setState({ hasSettings: false })
})

test('focusField opens the drawer at a field, and the headline follows edits and undo', async () => {
  await openPage('c1.two-dead.1')
  act(() => focusField('world.service'))
  const input = await screen.findByLabelText('Response time', { selector: '[type=text]' })
  await vi.waitFor(() => expect(input).toHaveFocus())
  const headline = () => document.querySelector('h1')?.textContent
  const before = headline()
  enter(input, '5 s')
  expect(headline()).not.toBe(before)
  fireEvent.click(screen.getByLabelText('Undo'))
  expect(headline()).toBe(before)
})

test('focusField ends a search, and finds a variant in a field that it shares', async () => {
  await openPage('c1.two-dead.1')
  await click('Settings')
  await userEvent.type(await screen.findByRole('searchbox'), 'seed')
  act(() => focusField('variants.1.config.producer.reconnect.backoff.ms'))
  await vi.waitFor(() => expect(field('Reconnect backoff')).toHaveFocus())
  expect(field('Reconnect backoff')).toBeVisible()
})

test('a half-typed value survives a reload of the same scenario only', async () => {
  load('two-dead')
  await retype('Latency', '.')
  load('enough')
  expect(field('Latency')).toBeValid()
  load('two-dead')
  expect(field('Latency')).toHaveValue('.')
  await userEvent.click(field('Latency'))
  await userEvent.keyboard('{Escape}')
  load('two-dead')
  expect(field('Latency')).toHaveValue('1')
})

test('damaged or blocked storage is harmless', async () => {
  sessionStorage.setItem('timeout-lab.invalid-inputs', '{')
  vi.spyOn(Storage.prototype, 'setItem').mockImplementation(() => {
    throw new Error('blocked')
  })
  load('two-dead')
  await retype('Latency', '7')
  expect(currentScenario().world.latency).toBe(7)
})

test('the checkbox of a fault applies to all variants', async () => {
  openLab(preset('enough'))
  render(<Faults isComplete />)
  expect(screen.getByRole('checkbox')).toBePartiallyChecked()
  await userEvent.dblClick(screen.getByRole('checkbox'))
  expect(screen.getByText('off')).toBeVisible()
})
