import { act, render, screen } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { beforeEach, describe, expect, test, vi } from 'vitest'
import { Computing } from '../../../src/app/frame/Computing.tsx'
import { isEdited } from '../../../src/app/frame/PresetPicker.tsx'
import { listenForShortcuts } from '../../../src/app/frame/shortcuts.ts'
import ScenarioPanel from '../../../src/app/scenario/ScenarioPanel.tsx'
import { edit } from '../../../src/app/state/edits.ts'
import { variantResultsOf } from '../../../src/app/state/results.ts'
import { retryRun } from '../../../src/app/state/run.ts'
import { appState, setAppState } from '../../../src/app/state/state.ts'
import { undo } from '../../../src/app/state/undo.ts'
import { selectEvent } from '../../../src/app/state/view/view.ts'
import { defaultPreset } from '../../../src/labs/client/presets/connections.ts'
import { loadedLabs } from '../../../src/labs/lab.ts'
import {
  removeFault,
  setKafkaRelease,
  setSetting,
  setVariantName,
  setWorld,
  updateFault,
} from '../../../src/scenario/edit/edit.ts'
import { allPresets, basePresetOf, presetOfLink } from '../../../src/scenario/findPreset.ts'
import { asked, openLab, shown } from '../../support/page.ts'
import { presetScenario } from '../../support/run.ts'

const presets = allPresets()

const title = () => screen.getByRole('textbox', { name: 'Title of the question' })

test('a preset under another title still says what is asked', async () => {
  openLab()
  render(<ScenarioPanel />)
  await userEvent.clear(title())
  await userEvent.type(title(), 'For the review on Monday')
  expect(asked().title).toBe('For the review on Monday')
  expect(screen.getByText(defaultPreset.question)).toBeVisible()
})

test('of two presets with one world the releases tell which it was', () => {
  for (const preset of presets) expect(basePresetOf({ ...preset.scenario, title: 'Mine' })).toBe(preset)
  for (const {
    presets: [preset],
  } of loadedLabs()) {
    openLab({ ...preset.scenario, title: 'Mine' })
    const { unmount } = render(<ScenarioPanel />)
    expect(screen.getByText(preset.question), preset.id).toBeVisible()
    unmount()
  }
})

test('another world under another title is nobody’s question but the visitor’s', () => {
  openLab(setWorld({ ...defaultPreset.scenario, title: 'Mine' }, { latency: 7 }))
  render(<ScenarioPanel />)
  expect(screen.queryByText(defaultPreset.question)).toBeNull()
})

test.each([
  ['its settings', setSetting(defaultPreset.scenario, 0, 'max.block.ms', 7_000)],
  ['its world', setWorld(defaultPreset.scenario, { latency: 7 })],
  [
    'its world and its settings',
    setSetting(setWorld(defaultPreset.scenario, { latency: 7 }), 0, 'max.block.ms', 7_000),
  ],
  ['its variants', setKafkaRelease(defaultPreset.scenario, 0, '3.9')],
])('it is said beside the preset’s question that %s changed', (what, scenario) => {
  openLab(scenario)
  render(<ScenarioPanel />)
  expect(screen.getByText(`That is the preset’s question; you have changed ${what} since.`)).toBeVisible()
})

test('a variant under another name changes nothing that was asked', () => {
  openLab(setVariantName(defaultPreset.scenario, 0, 'Ours'))
  render(<ScenarioPanel />)
  expect(screen.queryByText(/you have changed/)).toBeNull()
})

test('a link to a former revision is asked as before, and nobody edited it', () => {
  const former = presetOfLink('k1555-32', 1)!.scenario
  openLab(former)
  render(<ScenarioPanel />)
  expect(screen.getByText(/^As it was asked before/)).toBeVisible()
  expect(screen.queryByText(/you have changed its world/)).toBeNull()
  expect(isEdited({ ...former })).toBe(false)
  expect(isEdited(setKafkaRelease(former, 0, '0.8.2'))).toBe(true)
})

test('the answer stands below the question, and what it comes from is there for who opens it', async () => {
  openLab()
  render(<ScenarioPanel />)
  expect(document.querySelector('.short-answer')).toHaveTextContent(/Kafka 2.6, kernel-bound: 131.*Kafka 2.7.*20/)
  const words = /the kernel ends the wait/
  const shut = screen.getByText('How it comes about, and what to try').closest('details')
  expect(shut?.textContent).not.toMatch(words)
  await userEvent.click(screen.getByText('How it comes about, and what to try'))
  await vi.waitFor(() => expect(shut?.textContent).toMatch(words))
})

test('the selection follows an edit into the variant that it changes, and no edit of all', async () => {
  openLab()
  render(<ScenarioPanel />)
  act(() => selectEvent(1, 3))
  const field = screen.getByRole('textbox', { name: 'max.block.ms, Kafka 2.6, kernel-bound' })
  await userEvent.clear(field)
  await userEvent.type(field, '7000')
  expect(appState().selected).toEqual({ variant: 0, row: variantResultsOf(shown())[0]?.row })
  act(() => selectEvent(1, 3))
  act(() => edit((scenario) => setWorld(scenario, { latency: 3 })))
  expect(appState().selected?.variant).toBe(1)
  act(() => edit((scenario) => setVariantName(scenario, 0, 'Ours')))
  expect(appState().selected?.variant).toBe(1)
})

describe('a name that a preset gave', () => {
  const names = () => asked().variants.map(({ name }) => name)
  const given = ['3.9.1, nothing is lost', '3.9.1, one answer lost', '4.4, nothing is lost', '4.4, one answer lost']
  beforeEach(() => {
    openLab(presetScenario('thousand-at-200'))
    render(<ScenarioPanel />)
    expect(names()).toEqual(given)
  })

  test('goes with another release, and comes back with it', () => {
    act(() => edit((scenario) => setKafkaRelease(scenario, 1, '4.1')))
    expect(names()).toEqual(given.with(1, 'Kafka 4.1'))
    act(() => undo())
    expect(names()).toEqual(given)
  })

  test('goes with a fault that it speaks of, and not where nothing has changed', () => {
    act(() => edit((scenario) => updateFault(scenario, 0, { at: 5 })))
    expect(names()).toEqual(given)
    act(() => edit((scenario) => removeFault(scenario, 0)))
    expect(names()).toEqual(given.with(1, 'Kafka 3.9.1').with(3, 'Kafka 4.4'))
  })

  test('stays where no variant is told apart by its faults', () => {
    act(() => openLab())
    act(() => edit((scenario) => removeFault(scenario, 0)))
    expect(names()).toEqual(defaultPreset.scenario.variants.map(({ name }) => name))
  })

  test('stays where somebody has typed another', () => {
    act(() => edit((scenario) => setVariantName(scenario, 1, '3.9.1 of ours')))
    act(() => edit((scenario) => setKafkaRelease(scenario, 1, '4.1')))
    expect(names()[1]).toBe('3.9.1 of ours')
  })
})

test('undo brings a removed variant back from the name that the focus goes to, and a typed name as one step', async () => {
  openLab()
  const end = listenForShortcuts(() => undefined)
  render(<ScenarioPanel />)
  await userEvent.click(screen.getByRole('button', { name: 'Remove variant B' }))
  expect(screen.getByRole('textbox', { name: 'Name of variant A' })).toHaveFocus()
  await userEvent.keyboard('{Control>}z{/Control}')
  expect(asked().variants).toHaveLength(2)
  await userEvent.type(screen.getByRole('textbox', { name: 'Name of variant A' }), ' here')
  expect(asked().variants[0]?.name).toBe('Kafka 2.6, kernel-bound here')
  await userEvent.keyboard('{Control>}z{/Control}')
  expect(asked().variants).toEqual(defaultPreset.scenario.variants)
  end()
})

test('a run that takes long is said to be under way, until it is there', () => {
  vi.useFakeTimers()
  openLab()
  render(<Computing />)
  const quiet = () => expect(screen.getByRole('status')).toBeEmptyDOMElement()
  act(() => edit((scenario) => setWorld(scenario, { latency: 7 })))
  act(() => void vi.advanceTimersByTime(1000))
  quiet()
  // The worker has not replied to the latest edit yet.
  act(() => setAppState((now) => ({ asked: now.asked + 1 })))
  act(() => void vi.advanceTimersByTime(300))
  quiet()
  act(() => void vi.advanceTimersByTime(300))
  expect(screen.getByRole('status')).toHaveTextContent('computing')
  act(() => retryRun())
  quiet()
  vi.useRealTimers()
})
