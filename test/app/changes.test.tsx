// The page reports the effect of an edit.

import { act, render, screen, within } from '@testing-library/react'
import { beforeEach, describe, expect, test, vi } from 'vitest'
import Announcements from '../../src/app/frame/Announcements.tsx'
import { describeEdit } from '../../src/app/frame/describeEdit.ts'
import { changesOf } from '../../src/app/results/changes.ts'
import { Faults } from '../../src/app/scenario/Faults.tsx'
import { edit, endGesture, type ScenarioEdit } from '../../src/app/state/edits.ts'
import { variantResultsOf } from '../../src/app/state/results.ts'
import { reportDrawn } from '../../src/app/state/run.ts'
import { appState } from '../../src/app/state/state.ts'
import { redo, undo } from '../../src/app/state/undo.ts'
import { addFault, addVariant, setSetting, setUntil, setWorld, updateFault } from '../../src/base/scenario/edit/edit.ts'
import { removeVariant } from '../../src/base/scenario/edit/removeVariant.ts'
import { fault } from '../support/client/scenario.ts'
import { Heads } from '../support/Heads.tsx'
import { openLab, shown } from '../support/page.ts'
import { idlePreset } from '../support/quorum/idleLog.ts'

beforeEach(() => {
  openLab()
})

const changes = () => {
  const { baselineRun } = appState()
  return baselineRun && changesOf(baselineRun, shown())
}

test('there are no changes before the first edit', () => expect(changes()).toBeUndefined())

test('each variant shows its previous result', () => {
  edit((scenario) => updateFault(scenario, 1, { until: 12_000 }))
  expect(changes()?.results).toEqual(['before: 131 s', 'before: 20 s'])
})

describe('in the quorum lab', () => {
  const FETCH = 'controller.quorum.fetch.timeout.ms'

  beforeEach(async () => {
    openLab(idlePreset('thousand-at-200'))
    reportDrawn(shown())
    await vi.waitFor(() => expect(variantResultsOf(shown())).toHaveLength(4))
  })

  test('a previous result says what it measured', () => {
    edit((scenario) => setSetting(scenario, 0, FETCH, 800))
    expect(changes()?.results).toEqual(['before: no elections', 'no change', 'no change', 'no change'])
    edit((scenario) => setSetting(scenario, 0, FETCH, 700))
    expect(changes()?.results[0]).toBe('before: no elections')
  })

  test('different events with an equal result are reported as the same result', () => {
    edit((scenario) => setSetting(scenario, 3, FETCH, 1100))
    expect(changes()?.results[3]).toBe('same result')
  })
})

test('each edit is compared with the result before the first', () => {
  for (const latency of [200, 400, 600]) edit((scenario) => setWorld(scenario, { latency }), { kind: 'drag', id: '1' })
  const first = changes()?.results
  endGesture()
  edit((scenario) => setWorld(scenario, { latency: 900 }))
  expect(first?.[1]).toBe('before: 20 s')
  expect(changes()?.results[1]).toBe(first?.[1])
})

test('undo is reported like an edit', () => {
  const was = shown()
  edit((scenario) => setWorld(scenario, { latency: 5 }))
  edit((scenario) => updateFault(scenario, 1, { on: false }))
  undo()
  expect(appState().baselineRun).toBe(was)
})

test('undoing all edits clears the changes, and redo restores them', () => {
  edit((scenario) => updateFault(scenario, 1, { on: false }))
  undo()
  expect(changes()).toBeUndefined()
  redo()
  expect(changes()?.results[1]).toMatch(/^before: /)
})

test('a new fault without effect is named', () => {
  edit((scenario) => addFault(scenario, fault(3, 'black hole', 140_000, 141_000)))
  expect(changes()).toEqual({
    results: ['no change', 'no change'],
    ineffective: [2],
    spoken: 'No change. This fault had no effect: broker 3 is offline from 140 s to 141 s.',
  })
})

test('a fault that is moved to where it has no effect is reported, although the run changed', () => {
  edit((scenario) => updateFault(scenario, 0, { at: 145_000 }))
  expect(changes()?.ineffective).toEqual([0])
  expect(changes()?.results[1]).toMatch(/^before: /)
})

test('the other variants keep their earlier results when one is added or removed', () => {
  edit((scenario) => updateFault(scenario, 1, { until: 12_000 }))
  edit((scenario) => addVariant(scenario, '3.9'))
  expect(changes()?.results.slice(0, 2)).toEqual(['before: 131 s', 'before: 20 s'])
  edit((scenario) => removeVariant(scenario, 0))
  expect(changes()?.results[0]).toBe('before: 20 s')
})

test('a lack of effect is shown at the fault, and is announced', async () => {
  vi.useFakeTimers({ shouldAdvanceTime: true })
  render(
    <>
      <Heads />
      <Faults />
      <Announcements />
    </>,
  )
  reportDrawn(shown())
  act(() => edit((scenario) => addFault(scenario, fault(3, 'black hole', 140_000, 141_000))))
  await act(() => vi.dynamicImportSettled())
  expect(document.querySelector('.band .earlier')).toBeNull()
  const line = screen.getByRole('button', { name: /^Broker 3 is offline/ }).closest('li')
  expect(within(line as HTMLElement).getByText(/does not affect any packet/)).toBeVisible()
  act(() => vi.advanceTimersByTime(1_000))
  expect(screen.getByText(/^No change\. This fault had no effect: broker 3 is offline/)).toHaveAttribute(
    'role',
    'status',
  )
  vi.useRealTimers()
})

test('undo and redo are announced until the next edit', async () => {
  render(<Announcements />)
  const textOf = () => screen.getAllByRole('status')[0]?.textContent
  act(() => edit((scenario) => setUntil(scenario, 20_000)))
  act(() => edit((scenario) => addFault(scenario, fault(3, 'black hole'))))
  expect(textOf()).toBe('')
  act(undo)
  await act(() => vi.dynamicImportSettled())
  expect(textOf()).toBe('Undo: removed the fault “broker 3 is offline from 0 s”')
  act(redo)
  await act(() => vi.dynamicImportSettled())
  expect(textOf()).toBe('Redo: added the fault “broker 3 is offline from 0 s”')
  act(() => edit((scenario) => updateFault(scenario, 2, { until: 9_000 })))
  expect(textOf()).toBe('')
})

test.each<readonly [name: string, change: ScenarioEdit, words: string]>([
  ['a fault that was moved', (scenario) => updateFault(scenario, 0, { at: 3_000 }), 'broker 1 is offline from 3 s'],
  [
    'a setting, by its key and variant',
    (scenario) => setSetting(scenario, 1, 'retry.backoff.ms', 500),
    'Kafka 2.7: retry.backoff.ms',
  ],
  ['a network value', (scenario) => setWorld(scenario, { latency: 20 }), 'latency'],
  ['a new variant', (scenario) => addVariant(scenario, '3.9'), 'added Kafka 3.9'],
  ['the run length', (scenario) => setUntil(scenario, 90_000), 'run length'],
])('describeEdit names %s', (_, change, words) => {
  const { scenario } = appState().draft
  expect(describeEdit(scenario, change(scenario))).toBe(words)
})
