import { act, render, screen } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { beforeAll, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest'
import { variantNamesOf } from '../../../src/analysis/results/headline/variantNames.ts'
import { Computing } from '../../../src/app/frame/Computing.tsx'
import { Dialogs } from '../../../src/app/frame/Dialogs.tsx'
import { listenForShortcuts } from '../../../src/app/frame/shortcuts.ts'
import { edit } from '../../../src/app/state/edits.ts'
import { startWorker } from '../../../src/app/state/run.ts'
import { appState } from '../../../src/app/state/state.ts'
import { undo } from '../../../src/app/state/undo.ts'
import { selectEvent } from '../../../src/app/state/view/view.ts'
import {
  removeFault,
  setKafkaRelease,
  setSetting,
  setVariantName,
  setWorld,
  updateFault,
} from '../../../src/base/scenario/edit/edit.ts'
import { allPresets, basePresetOf, presetOfLink } from '../../../src/base/scenario/findPreset.ts'
import { shownTitle } from '../../../src/base/scenario/shownTitle.ts'
import { firstRevision } from '../../support/firstPreset.ts'
import { CompleteForm, loadForms, settingField } from '../../support/form.tsx'
import { labs } from '../../support/labs.ts'
import { MainInputs } from '../../support/MainInputs.tsx'
import { currentScenario, openLab } from '../../support/page.ts'
import { presetScenario } from '../../support/run.ts'
import { replyTo } from '../../support/worker.ts'

beforeAll(loadForms)

const presets = allPresets()

const title = () => screen.getByRole('textbox', { name: 'Title' })

test('a renamed preset keeps its question', async () => {
  openLab()
  render(<CompleteForm />)
  await userEvent.clear(title())
  await userEvent.type(title(), 'For the review on Monday')
  expect(currentScenario().title).toBe('For the review on Monday')
  expect(screen.getByText(firstRevision.question)).toBeVisible()
})

test('the releases identify a renamed preset', () => {
  for (const preset of presets) expect(basePresetOf({ ...preset.scenario, title: 'Mine' })).toBe(preset)
  for (const {
    presets: [preset],
  } of labs) {
    openLab({ ...preset.scenario, title: 'Mine' })
    const { unmount } = render(<MainInputs />)
    expect(screen.getByText(preset.question), preset.id).toBeVisible()
    unmount()
  }
})

test('a scenario with its own title and network has no question', () => {
  openLab(setWorld({ ...firstRevision.scenario, title: 'Mine' }, { latency: 7 }))
  render(<MainInputs />)
  expect(screen.queryByText(firstRevision.question)).toBeNull()
})

test.each([
  ['its settings', setSetting(firstRevision.scenario, 0, 'max.block.ms', 7_000)],
  ['the network', setWorld(firstRevision.scenario, { latency: 7 })],
  [
    'the network and its settings',
    setSetting(setWorld(firstRevision.scenario, { latency: 7 }), 0, 'max.block.ms', 7_000),
  ],
  ['its variants', setKafkaRelease(firstRevision.scenario, 0, '3.9')],
])('notes that %s changed', (_, scenario) => {
  openLab(scenario)
  render(<MainInputs />)
  expect(screen.getByText('Example was edited')).toBeVisible()
})

test('renaming a variant does not count as an edit', () => {
  openLab(setVariantName(firstRevision.scenario, 0, 'Ours'))
  render(<MainInputs />)
  expect(screen.queryByText('Example was edited')).toBeNull()
})

test('an earlier revision is not marked as edited', () => {
  const former = presetOfLink('k1555-32', 1)!.scenario
  openLab(former)
  render(<MainInputs />)
  expect(screen.getByText(/^This link is for an earlier revision/)).toBeVisible()
  expect(shownTitle({ ...former })).toBe(former.title)
  expect(shownTitle(setKafkaRelease(former, 0, '0.8.2'))).toBe(`${former.title} (edited)`)
  expect(screen.queryByText('Example was edited')).toBeNull()
})

test('the selection stays in its variant after an edit of another', async () => {
  openLab()
  render(
    <>
      <Dialogs />
      <CompleteForm />
    </>,
  )
  act(() => selectEvent(1, 3))
  const field = settingField('max.block.ms', 0)
  await userEvent.clear(field)
  await userEvent.type(field, '7000{Enter}')
  expect(appState().view.chosen.selected).toEqual({ variant: 1, event: 3 })
  act(() => selectEvent(1, 3))
  act(() => edit((scenario) => setWorld(scenario, { latency: 3 })))
  expect(appState().view.chosen.selected?.variant).toBe(1)
  act(() => edit((scenario) => setVariantName(scenario, 0, 'Ours')))
  expect(appState().view.chosen.selected?.variant).toBe(1)
})

describe('a variant name from a preset', () => {
  const names = () => variantNamesOf(currentScenario())
  const given = [
    'Kafka 3.9.1, nothing lost',
    'Kafka 3.9.1, 1 response lost',
    'Kafka 4.4, nothing lost',
    'Kafka 4.4, 1 response lost',
  ]
  beforeEach(() => {
    openLab(presetScenario('thousand-at-200'))
    render(<MainInputs />)
    expect(names()).toEqual(given)
  })

  test('follows the release, and undo restores it', () => {
    act(() => edit((scenario) => setKafkaRelease(scenario, 1, '4.1')))
    expect(names()).toEqual([
      'Kafka 3.9.1, no fault',
      'Kafka 4.1, a message loss',
      'Kafka 4.4, no fault',
      'Kafka 4.4, a message loss',
    ])
    act(() => undo())
    expect(names()).toEqual(given)
  })

  test('drops the part about a removed fault', () => {
    act(() => edit((scenario) => updateFault(scenario, 0, { at: 5 })))
    expect(names()).toEqual(given)
    act(() => edit((scenario) => removeFault(scenario, 0)))
    expect(names()).toEqual(['Kafka 3.9.1 (1)', 'Kafka 3.9.1 (2)', 'Kafka 4.4 (3)', 'Kafka 4.4 (4)'])
  })

  test('stays if it does not describe a fault', () => {
    act(() => openLab())
    act(() => edit((scenario) => removeFault(scenario, 0)))
    expect(names()).toEqual(firstRevision.scenario.variants.map(({ name }) => name))
  })

  test('stays as the user typed it', () => {
    act(() => edit((scenario) => setVariantName(scenario, 1, '3.9.1 of ours')))
    act(() => edit((scenario) => setKafkaRelease(scenario, 1, '4.1')))
    expect(names()[1]).toBe('3.9.1 of ours')
  })
})

test('undo restores a removed variant and a typed name', async () => {
  openLab()
  const end = listenForShortcuts(() => undefined)
  render(<CompleteForm />)
  await userEvent.click(screen.getByRole('button', { name: 'Remove variant 2' }))
  expect(screen.getByRole('textbox', { name: 'Name of variant 1' })).toHaveFocus()
  await userEvent.keyboard('{Control>}z{/Control}')
  expect(currentScenario().variants).toHaveLength(2)
  await userEvent.type(screen.getByRole('textbox', { name: 'Name of variant 1' }), ' here')
  expect(currentScenario().variants[0]?.name).toBe('Kafka 2.6 here')
  await userEvent.keyboard('{Control>}z{/Control}')
  expect(currentScenario().variants).toEqual(firstRevision.scenario.variants)
  end()
})

test('shows a status during a long run', () => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  openLab()
  render(<Computing />)
  const quiet = () => expect(screen.getByRole('status')).toBeEmptyDOMElement()
  act(() => edit((scenario) => setWorld(scenario, { latency: 7 })))
  act(() => void vi.advanceTimersByTime(1000))
  quiet()
  // The worker has not replied to the latest edit yet.
  let reply = (): void => undefined
  startWorker((onReply) => ({
    send(request) {
      reply = () => onReply(replyTo(request))
    },
    close: () => undefined,
  }))
  act(() => edit((scenario) => setWorld(scenario, { latency: 8 })))
  act(() => void vi.advanceTimersByTime(300))
  quiet()
  act(() => void vi.advanceTimersByTime(300))
  expect(screen.getByRole('status')).toHaveTextContent('Computing')
  act(reply)
  quiet()
})
