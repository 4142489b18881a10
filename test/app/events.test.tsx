import { act, fireEvent, render, screen, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { beforeEach, expect, test } from 'vitest'
import { Events } from '../../src/app/events/Events.tsx'
import { lineAt, lineOf, listEvents, mainEvents, matchingLines, noFilter } from '../../src/app/events/eventList.ts'
import { edit } from '../../src/app/state/edits.ts'
import { explainCell } from '../../src/app/state/explained.ts'
import { appState, type StoredRun } from '../../src/app/state/state.ts'
import { editIntoLab } from '../../src/app/state/switchLab.ts'
import { undo } from '../../src/app/state/undo.ts'
import { cursorTime, seek, selectEvent } from '../../src/app/state/view/view.ts'
import { isQuiet, RUN } from '../../src/base/core/trace/eventKinds.ts'
import { NO_RULE } from '../../src/base/core/trace/rules.ts'
import { kindOf } from '../../src/base/core/trace/trace.ts'
import { word } from '../../src/base/core/trace/words.ts'
import { TraceWriter } from '../../src/base/core/trace/writer.ts'
import { presetOf } from '../../src/base/scenario/findPreset.ts'
import { decode } from '../../src/base/scenario/link/link.ts'
import { convertToLab } from '../../src/labs/client/scenario/convert.ts'
import { METADATA } from '../../src/simulation/client/trace/events.ts'
import { producerScenario, send } from '../support/client/producer.ts'
import { enter } from '../support/form.tsx'
import { labs } from '../support/labs.ts'
import { openLab, shown } from '../support/page.ts'

beforeEach(() => {
  openLab()
})

const options = () => screen.getAllByRole('option').filter((option) => option.id.startsWith('line-'))
const list = () => screen.getByRole('listbox', { name: 'Events' })
const chosen = () => within(list()).getByRole('option', { selected: true })

test('the list shows events as sentences, without polls', () => {
  render(<Events />)
  act(() => selectEvent(0, 0))
  expect(list()).not.toHaveTextContent(/The network poll waits/)
  expect(options()[0]).toHaveTextContent(/The run starts/)
})

test('the main events leave out what happens to each record, and tell the failure', () => {
  openLab(decode('c1.frozen.1').scenario)
  const textOf = (filter) => {
    const events = listEvents(shown(), filter)
    return Array.from({ length: events.length }, (_, line) => lineOf(shown(), events, line).description).join('\n')
  }
  expect(textOf(noFilter)).toContain('is added to batch')
  expect(textOf(mainEvents)).not.toMatch(/is added to batch|calls send|waits for more records/)
  expect(textOf(mainEvents)).toMatch(/freezes.*fences broker 1.*exceeded its timeout/s)
})

test.each(labs)('in $name, the main events have each expiry, each failure and each result', ({ presets }) => {
  for (const { scenario } of presets.slice(0, 3)) {
    openLab(scenario)
    const { traces, readings, model } = shown()
    traces.forEach((trace, variant) => {
      const listed = new Set(listEvents(shown(), { ...mainEvents, variant }).event)
      const results = Object.values(readings[variant]).map((reading) => reading?.event)
      const missing = Array.from({ length: trace.eventCount }, (_, event) => event).filter((event) => {
        if (listed.has(event) || isQuiet(kindOf(trace, event))) return false
        const milestone = model.events.milestoneOf(trace, event)
        return milestone?.role === 'expiry' || milestone?.isFailure || results.includes(event)
      })
      expect(missing).toEqual([])
    })
  }
})

test('a filter shows the polls', async () => {
  const user = userEvent.setup()
  render(<Events />)
  await user.selectOptions(screen.getByRole('combobox', { name: 'Kind of event' }), 'poll loop')
  expect(list()).toHaveTextContent(/The network poll waits/)
  await user.click(screen.getByRole('button', { name: 'Clear filters' }))
  expect(list()).not.toHaveTextContent(/The network poll waits/)
})

test('the component and variant filters combine', async () => {
  const user = userEvent.setup()
  render(<Events />)
  await user.click(screen.getByText('More filters'))
  await user.selectOptions(screen.getByRole('combobox', { name: 'Component' }), 'broker 3')
  await user.selectOptions(screen.getByRole('combobox', { name: 'Variant' }), 'Kafka 2.7')
  for (const option of options()) expect(option).toHaveTextContent(/Kafka 2\.7.*[Bb]roker 3/)
})

test('the batches filter exists only in Requests and is ignored elsewhere', async () => {
  const user = userEvent.setup()
  const topic = () => screen.getByRole('combobox', { name: 'Kind of event' })
  render(<Events />)
  expect(within(topic()).queryByRole('option', { name: 'Batches' })).toBeNull()
  const before = options().length
  await act(() => editIntoLab('requests', (scenario) => convertToLab(scenario, 'requests')))
  act(() => edit(() => producerScenario({ calls: [send(0), { at: 500, what: 'close' }] })))
  await within(topic()).findByRole('option', { name: 'Batches' })
  await user.selectOptions(topic(), 'batches')
  expect(options().length).toBeGreaterThan(2)
  for (const option of options()) expect(option).toHaveTextContent(/[Bb]atch/)
  await user.selectOptions(topic(), 'caller')
  expect(list()).toHaveTextContent(/close\(\)/)
  await user.selectOptions(topic(), 'batches')
  act(() => undo())
  act(() => undo())
  expect(topic()).toHaveValue('main')
  expect(options()).toHaveLength(before)
})

test('the search highlights matches, and Enter goes to the next one', async () => {
  const user = userEvent.setup()
  render(<Events />)
  const field = screen.getByRole('searchbox')
  await user.type(field, 'ready')
  act(() => selectEvent(0, 0))
  await user.type(field, '{Enter}')
  const first = cursorTime(appState())
  expect(chosen()).toHaveTextContent(/READY/i)
  expect(within(chosen()).getByText(/ready/i, { selector: 'mark' })).toBeVisible()
  await user.type(field, '{Enter}')
  expect(cursorTime(appState())).toBeGreaterThanOrEqual(first)
  expect(screen.getByText(/^2 of \d+$/)).toBeVisible()
})

test('the list can show only the matches', async () => {
  const user = userEvent.setup()
  render(<Events />)
  const all = options().length
  expect(screen.queryByRole('checkbox', { name: 'Show only matches' })).toBeNull()
  await user.type(screen.getByRole('searchbox'), 'ready')
  await user.click(screen.getByRole('checkbox', { name: 'Show only matches' }))
  for (const option of options()) expect(option).toHaveTextContent(/ready/i)
  act(() => selectEvent(0, 0))
  await user.type(screen.getByRole('searchbox'), '{Enter}')
  expect(chosen()).toHaveTextContent(/ready/i)
  await user.clear(screen.getByRole('searchbox'))
  expect(options()).toHaveLength(all)
})

test('the arrow keys select events and move the cursor', async () => {
  const user = userEvent.setup()
  render(<Events />)
  act(() => list().focus())
  await user.keyboard('{Home}')
  expect(cursorTime(appState())).toBe(0)
  await user.keyboard('{End}')
  expect(cursorTime(appState())).toBeGreaterThan(100_000)
  const last = chosen()
  await user.keyboard('{ArrowUp}')
  expect(chosen()).not.toBe(last)
  expect(list()).toHaveAttribute('aria-activedescendant', chosen().id)
})

test('the list follows the cursor', () => {
  explainCell(appState().run, 1, 'metadata')
  render(<Events />)
  act(() => seek(10_047))
  expect(chosen()).toHaveTextContent(/10.047/)
})

test('matches that the filter hides are counted and can be shown', async () => {
  const user = userEvent.setup()
  render(<Events />)
  await user.type(screen.getByRole('searchbox'), 'the network poll waits')
  expect(screen.getByText(/hidden by the filter/)).toHaveTextContent(/^[\d, ]+hidden by the filter/)
  await user.click(screen.getByRole('button', { name: 'Show everything' }))
  expect(screen.queryByText(/hidden by the filter/)).toBeNull()
  expect(screen.getByText(/^\d+$/, { selector: 'output' })).toBeVisible()
})

test('Escape clears the search and restores the focus', async () => {
  const user = userEvent.setup()
  render(<Events />)
  act(() => list().focus())
  act(() => screen.getByRole('searchbox').focus())
  await user.keyboard('ready{Escape}')
  expect(list()).toHaveFocus()
  expect(screen.getByRole('searchbox')).toHaveValue('')
})

/** A run with one variant and `eventCount` events. */
function longRun(eventCount: number): StoredRun {
  const writer = new TraceWriter('client', [
    { kind: 'run', name: 'run' },
    { kind: 'client', name: 'client' },
  ])
  writer.startEvent(0, 0, RUN, NO_RULE, -1, -1)
  for (let event = 1; event < eventCount; event++) {
    writer.startEvent(event, 1, METADATA, NO_RULE, 0, -1)
    writer.field(word('requested'))
    writer.field(event)
  }
  const trace = writer.finish(eventCount, 'until')
  const scenario = { ...(presetOf('two-dead-of-three')?.scenario ?? shown().scenario), until: eventCount }
  return {
    ...shown(),
    scenario: { ...scenario, variants: scenario.variants.slice(0, 1) },
    until: eventCount,
    traces: [trace],
    readings: shown().readings.slice(0, 1),
    progress: shown().progress.slice(0, 1),
    variants: [{ group: { lanes: [] } }],
  }
}

test('a list of 100,000 events renders only the visible ones and reports the total', () => {
  const run = longRun(100_000)
  act(() => openLongRun(run))
  render(<Events />)
  expect(options().length).toBeLessThan(60)
  expect(options()[0]).toHaveAttribute('aria-setsize', '100000')
})

test('the search says so if it covers only the first 100,000 events', () => {
  const run = longRun(100_001)
  act(() => openLongRun(run))
  render(<Events />)
  const note = () => screen.queryByText(/Only the first 100,000 events were searched/)
  expect(note()).toBeNull()
  enter(screen.getByRole('searchbox'), 'run')
  expect(note()).toBeVisible()
  fireEvent.click(screen.getByLabelText('Show only matches'))
  expect(note()).toBeVisible()
  fireEvent.click(screen.getByText('More filters'))
  enter(screen.getByLabelText('Component'), 'run')
  expect(note()).toBeNull()
})

function openLongRun(run: StoredRun): void {
  openLab()
  Object.assign(appState(), { run })
}

test('the events of all variants are merged, and each event maps to its line', () => {
  const run = shown()
  const events = listEvents(run, noFilter)
  const all = Array.from({ length: events.length }, (_, line) => line)
  const at = all.map((line) => {
    const { variant, event } = { variant: events.variant[line] ?? 0, event: events.event[line] ?? 0 }
    expect(lineAt(run, events, variant, event)).toBe(line)
    return event
  })
  expect(at.length).toBeGreaterThan(50)
  expect(matchingLines(run, events, 'TimeoutException').length).toBeGreaterThan(0)
})
