// The table of steps in the lab: its cells, the menus that edit the schedule, and the notes on real brokers.

import { act, render, screen, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { beforeEach, expect, test } from 'vitest'
import { appState } from '../../../../src/app/state/state.ts'
import { undo } from '../../../../src/app/state/undo.ts'
import { changeView } from '../../../../src/app/state/view/changeView.ts'
import { seek, selectedEvent } from '../../../../src/app/state/view/view.ts'
import { AddStepButton } from '../../../../src/app/steps/AddStepButton.tsx'
import { Timelines } from '../../../../src/app/timeline/Timelines.tsx'
import { limits } from '../../../../src/base/scenario/limits.ts'
import { parse } from '../../../../src/base/scenario/parse/parse.ts'
import type { Scenario } from '../../../../src/base/scenario/scenario.ts'
import RealBrokers from '../../../../src/labs/replication/panels/RealBrokers.tsx'
import { ScheduleField } from '../../../../src/labs/replication/panels/ScheduleField.tsx'
import { stepAt as stepOf } from '../../../../src/labs/replication/results/recordOutcomes.ts'
import { currentScenario, openLab, shown } from '../../../support/page.ts'
import { stubWorker, waitForWorker } from '../../../support/workerStub.ts'

beforeEach(stubWorker)

const fix = { acks: 'all', 'min.insync.replicas': 2, 'unclean.leader.election.enable': 'false' }

function scenario(schedule: string, ...variants: readonly (readonly [kafka: string, topic: object])[]): Scenario {
  const read = parse({
    v: 1,
    lab: 'replication',
    title: 'a look',
    seed: 1,
    world: { workload: { kind: 'replication', order: 'ABC', schedule } },
    variants: variants.map(([kafka, topic]) => ({ name: `Kafka ${kafka}`, kafka, config: { topic } })),
  })
  if ('problems' in read) throw new Error(JSON.stringify(read.problems))
  return read.scenario
}

async function open(schedule: string, ...variants: readonly (readonly [kafka: string, topic: object])[]) {
  openLab(scenario(schedule, ...variants))
  render(
    <>
      <AddStepButton />
      <Timelines />
      <RealBrokers />
    </>,
  )
  await waitForWorker(() => expect(screen.getAllByRole('grid')).toHaveLength(Math.min(variants.length, 2)))
}

const steps = () => currentScenario().world.workload.schedule
const heading = (step: number) => screen.findByRole('button', { name: new RegExp(`^${step}\\. `) })
const click = async (name: string | RegExp) => userEvent.click(await screen.findByRole('button', { name }))
const cells = (name: string) => within(screen.getByRole('rowheader', { name }).parentElement).getAllByRole('gridcell')
const said = (name: string) => cells(name).map(({ title }) => title)

/** 2 crashes truncate the log of the last replica that has the record. */
const twoCrashes = 'p; f B; f B; f C; f C; c A; c B; d A; d B'

test('each cell has its state in words', async () => {
  await open(`${twoCrashes}; p`, ['0.9', { ...fix, 'min.insync.replicas': 1 }])
  expect(said('Record m0')).toEqual([
    'Steps 1 to 3: waits for all in-sync replicas',
    'Step 4: waits for C to confirm',
    'Steps 5 to 8: acknowledged',
    'Steps 9 to 10: lost',
  ])
  expect(said('Log of A')[4]).toBe('Step 5: leader, has m0 of epoch 0, high watermark 1')
  expect(said('Log of C').slice(6)).toEqual([
    'Step 7: in sync, has m0 of epoch 0, high watermark 0',
    'Step 8: in sync, truncates m0, empty, high watermark 0',
    'Step 9: leader, empty, high watermark 0',
    'Step 10: leader, has m1 of epoch 2, high watermark 1',
  ])
})

test('a click or Enter selects the event of a cell, and arrows move between cells', async () => {
  await open(twoCrashes, ['0.9', fix])
  const selected = () => shown().model.events.sentence(shown().traces[0], selectedEvent(appState()).event)
  await userEvent.click(cells('Log of C')[7])
  expect(selected()).toMatch(/^C truncates/)
  expect(cells('Log of C')[7]).toHaveAttribute('aria-selected', 'true')
  await userEvent.keyboard('{ArrowUp}{ArrowLeft}{Enter}')
  expect(cells('Log of B')[6]).toHaveFocus()
  expect(selected()).toMatch(/^B crashes/)
})

test.each([
  ['Change…', 'C fetches', 'p; f C; c A'],
  ['Insert a step before…', 'C fetches', 'p; f C; f B; c A'],
  ['Insert a step after…', 'B crashes', 'p; f B; c B; c A'],
  ['Remove', undefined, 'p; c A'],
])('"%s" in the menu of a step keeps the other steps, and can be undone', async (action, step, schedule) => {
  await open('p; f B; c A', ['3.9', fix])
  await userEvent.click(await heading(2))
  await click(action)
  if (step) await click(step)
  expect(steps()).toBe(schedule)
  expect(await heading(2)).toHaveFocus()
  act(undo)
  expect(steps()).toBe('p; f B; c A')
})

test('the last step can be removed by keyboard, and an empty schedule shows the start', async () => {
  await open('p; c A', ['3.9', fix])
  ;(await heading(2)).focus()
  await userEvent.keyboard('{Enter}{ArrowUp}{Enter}')
  expect(await heading(1)).toHaveFocus()
  await userEvent.keyboard('{Enter}{ArrowUp}{Enter}')
  await waitForWorker(() => expect(said('Log of A')).toEqual(['Start: leader, empty, high watermark 0']))
})

test('a write that will be rejected can be added', async () => {
  await open('p; s B; s C', ['2.1', fix])
  await click('Add a step')
  await click('Producer sends a record')
  await waitForWorker(() => expect(said('Writes')).toEqual(['Step 4: rejected']))
})

test('a step that is not possible says why, and one that some variants skip says so', async () => {
  await open('p; f B; f B; f C; f C', ['0.9', fix], ['3.9', fix])
  await click('Add a step')
  expect((await screen.findByText('A fetches:')).parentElement).toHaveTextContent('A is the leader.')
  expect(screen.queryByRole('button', { name: 'A fetches' })).toBeNull()
  await click('B is slow in 1 of 2 variants')
  await waitForWorker(() => expect(said('Impossible steps')).toEqual(['Step 6: skipped']))
})

test('a full schedule takes no further step', async () => {
  await open(`p${'; f B'.repeat(limits.steps - 1)}`, ['0.9', fix])
  await userEvent.click(screen.getByText('Add a step'))
  expect(await screen.findByText(/A schedule has at most 100 steps/)).toBeVisible()
})

test('only the compared variants are drawn', async () => {
  await open('p; f B', ['0.9', fix], ['2.1', fix], ['3.9', fix])
  act(() => changeView({ compared: [0, 2] }))
  expect(screen.getByRole('grid', { name: /^Kafka 3.9/ })).toBeVisible()
  expect(screen.queryByRole('grid', { name: /^Kafka 2.1/ })).toBeNull()
})

test('after an edit, the selected event is at the cursor', async () => {
  await open(twoCrashes, ['0.9', fix])
  act(() => seek(3000))
  await userEvent.click(await heading(1))
  await click('Remove')
  await waitForWorker(() => expect(stepOf(shown().traces[0], selectedEvent(appState()).event)).toBe(3))
})

test('adding a step replaces invalid text', async () => {
  await open('p; f B', ['2.1', fix])
  render(<ScheduleField />)
  const schedule = screen.getByRole('textbox', { name: 'Schedule' })
  await userEvent.type(schedule, '; oops')
  await userEvent.tab()
  expect(schedule).toBeInvalid()
  await click('Add a step')
  await click('Producer sends a record')
  expect(schedule).toHaveValue('produce a record; let B fetch; produce a record')
  expect(schedule).toBeValid()
  await act(async () => undo())
  expect(steps()).toBe('p; f B')
  expect(schedule).toHaveValue('produce a record; let B fetch; oops')
})

test('an invalid schedule stays as typed, with the position of the error', async () => {
  openLab(scenario('p', ['3.9', fix]))
  render(<ScheduleField />)
  const field = screen.getByRole('textbox', { name: 'Schedule' })
  await userEvent.clear(field)
  await userEvent.type(field, 'p; f B; x C')
  await userEvent.tab()
  expect(field).toHaveAccessibleDescription(/^Step 3, column 9: /)
  expect(steps()).toBe('p')
  await userEvent.type(field, '{Backspace}{Backspace}{Backspace}c A')
  await userEvent.tab()
  expect(steps()).toBe('p; f B; c A')
})

test('a schedule recorded on real brokers names the release', async () => {
  await open(twoCrashes, ['0.9', fix])
  expect(screen.getByText(/Real Kafka 0\.9\.0\.1 behaves the same/)).toBeInTheDocument()
})

test('a real run with different intermediate states is noted', async () => {
  await open('p; m B; m C; p; c A; d A', ['0.8.1', { 'request.required.acks': -1, 'replica.lag.max.messages': 0 }])
  expect(
    screen.getByText(/Real Kafka 0\.8\.1\.1 reaches the same result through different states$/),
  ).toBeInTheDocument()
})

test('a real run with a different leader is noted', async () => {
  await open('p; s B; s C; c A; d A; f B', ['4.1', { 'min.insync.replicas': 2 }])
  expect(
    screen.getByText(/Real Kafka 4\.3\.1 has the ELR \[B, C\] and elects B \(recorded up to step 5\)$/),
  ).toBeInTheDocument()
  expect(screen.queryByText(/reaches the same result/)).toBeNull()
})

test('a different result on real brokers is explained', async () => {
  await open('p; m B; m C; c A; d A', ['0.8.1', { 'request.required.acks': -1, 'replica.lag.max.messages': 0 }])
  const mark = screen.getByText(/Real Kafka 0\.8\.1\.1 has a different result/).closest('details')
  expect(mark).toHaveTextContent(/only at the partition’s next fetch/)
})
