// The partition panel: the diagram has a table equivalent, possible next steps can be played, and broken promises open
// as schedules.

import { act, render, screen, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { beforeEach, expect, test } from 'vitest'
import { reportDrawn } from '../../../../src/app/state/run.ts'
import { appState } from '../../../../src/app/state/state.ts'
import { redo, undo } from '../../../../src/app/state/undo.ts'
import { changeView } from '../../../../src/app/state/view/changeView.ts'
import { selectedEvent } from '../../../../src/app/state/view/view.ts'
import { limits } from '../../../../src/base/scenario/limits.ts'
import { parse } from '../../../../src/base/scenario/parse/parse.ts'
import type { Scenario } from '../../../../src/base/scenario/scenario.ts'
import { goToStep } from '../../../../src/labs/replication/panels/cursor.ts'
import Partition from '../../../../src/labs/replication/panels/Partition.tsx'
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
  render(<Partition />)
  await waitForWorker(() =>
    expect(screen.getAllByRole('region', { name: /^Partition, / })).toHaveLength(Math.min(variants.length, 2)),
  )
  await act(async () => {
    reportDrawn(shown())
    goToStep(0)
  })
}

const steps = () => {
  const { workload } = currentScenario().world
  return workload.kind === 'replication' ? workload.schedule : ''
}
const where = () => document.querySelector('.where')?.textContent
const on = async (times: number) => {
  for (let i = 0; i < times; i++) await userEvent.click(screen.getByRole('button', { name: 'Next step' }))
}
const rows = (table: HTMLElement) =>
  within(table)
    .getAllByRole('row')
    .slice(1)
    .map((row) => [...row.children].map(({ textContent }) => textContent))

/** 2 crashes truncate the log of the last replica that has the record. */
const twoCrashes = 'p; f B; f B; f C; f C; c A; c B; d A; d B'

const knows = (name: string) =>
  within(screen.getByRole('region', { name: `Partition, ${name}` }))
    .getAllByRole('listitem')
    .map(({ textContent }) => textContent)

test('the diagram has an equivalent table', async () => {
  await open(twoCrashes, ['0.9', fix])
  await on(5)
  expect(where()).toBe('After step 5 of 9: let C fetch')
  const table = screen.getByRole('table', { name: 'Kafka 0.9: the partition at step 5. ISR: A, B, C.' })
  expect(rows(table)).toEqual([
    ['A', 'leader, epoch 0', 'in ISR', 'm0 of epoch 0', '1', '1', 'is the leader'],
    ['B', 'follower', 'in ISR', 'm0 of epoch 0', '1', '0', 'up to offset 1'],
    ['C', 'follower', 'in ISR', 'm0 of epoch 0', '1', '0', 'up to offset 1'],
  ])
})

test('the record list shows when a record was acknowledged, visible and lost', async () => {
  await open(twoCrashes, ['0.9', fix], ['3.9', { 'min.insync.replicas': 2 }])
  const tracing = (name: string) => rows(screen.getByRole('table', { name: `${name}: records` }))
  expect(tracing('Kafka 0.9')).toEqual([['No record has been sent yet.']])
  await on(8)
  expect(tracing('Kafka 0.9')).toEqual([['m0', 'step 5', 'step 5', '–']])
  await on(1)
  expect(tracing('Kafka 0.9')).toEqual([
    ['m0', 'step 5', 'step 5', 'step 9'],
    ['✕ C is elected without it in a clean election. C truncated m0 at step 8.'],
  ])
  expect(knows('Kafka 0.9')).toEqual(['m0 ✓ acknowledged, ✕ lost', '✕ writes blocked from step 7'])
  expect(tracing('Kafka 3.9')).toEqual([['m0', 'step 5', 'step 5', '–']])
})

test('the effects of a step are shown next to the logs', async () => {
  await open('p; s B; s C; c A', ['2.1', fix])
  const happened = () => document.querySelector('.happened')?.textContent?.trim()
  await on(3)
  expect(happened()).toMatch(/^C has not caught up .* ✕ m0 is in the log, .* NOT_ENOUGH_REPLICAS_AFTER_APPEND \(20\)/)
  await on(1)
  expect(happened()).toBe('A crashes. Its high watermark on disk is\u00a01.')
  expect(knows('Kafka 2.1')).toEqual(['m0 ✕ failed', '✕ writes blocked from step 4'])
})

test('what the producer knows: sent, acknowledged, failed, unknown, and refused before it was written', async () => {
  await open('p; s B; s C; p; c A', ['2.1', fix])
  await on(1)
  expect(knows('Kafka 2.1')).toEqual(['m0 … sent'])
  await on(2)
  expect(knows('Kafka 2.1')).toEqual(['m0 ✕ failed'])
  await on(1)
  expect(knows('Kafka 2.1')).toEqual(['m0 ✕ failed', '✕ rejected at step 4'])
  expect(document.querySelector('.happened')?.textContent).toMatch(
    /^✕ The leader rejects the write.*NOT_ENOUGH_REPLICAS \(19\)/,
  )
})

test('a write that will be rejected can be added', async () => {
  await open('p; s B; s C', ['2.1', fix])
  await on(3)
  await userEvent.click(screen.getByRole('button', { name: 'Produce a record' }))
  await waitForWorker(() => expect(where()).toBe('After step 4 of 4: produce a record'))
  expect(knows('Kafka 2.1')).toEqual(['m0 ✕ failed', '✕ rejected at step 4'])
})

test('a producer without a leader waits', async () => {
  await open('c A; p', ['2.1', fix])
  await on(2)
  expect(knows('Kafka 2.1')).toEqual(['… no leader at step 2'])
  expect(screen.getByText(/^The producer waits\./)).toBeInTheDocument()
})

test('with acks=0 a record is sent but not acknowledged', async () => {
  await open('p; c A; d A', ['0.8.1', { 'request.required.acks': 0 }])
  await on(3)
  expect(knows('Kafka 0.8.1')).toEqual(['m0 … sent, ✕ lost'])
  const tracing = rows(screen.getByRole('table', { name: 'Kafka 0.8.1: records' }))
  expect(tracing[0]?.[1]).toBe('not requested')
  expect(document.querySelector('.log .block i')).toBeNull()
})

test('a truncated record is shown until its offset is reused', async () => {
  await open('p; f B; f B; f C; f C; c A; c B; d A; d B; p', ['0.9', { ...fix, 'min.insync.replicas': 1 }])
  const logs = () => rows(screen.getByRole('table', { name: /: the partition at/ })).map((cells) => cells[3])
  await on(7)
  expect(logs()).toEqual(['m0 of epoch 0', 'm0 of epoch 0', 'm0 of epoch 0'])
  await on(1)
  expect(logs()[2]).toBe('empty (removed: m0)')
  expect([...document.querySelectorAll('.log s')].map(({ textContent }) => textContent)).toEqual(['m0'])
  await on(2)
  expect(logs()[2]).toBe('m1 of epoch 2')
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

test('a step in the middle takes the place of what came after, which can be undone', async () => {
  await open(twoCrashes, ['0.9', fix])
  await on(2)
  expect(screen.getByText(/A new step replaces steps 3 to 9/)).toBeInTheDocument()
  await userEvent.click(screen.getByRole('button', { name: 'C: fetch' }))
  await waitForWorker(() => expect(where()).toBe('After step 3 of 3: let C fetch'))
  expect(steps()).toBe('p; f B; f C')
  act(undo)
  expect(steps()).toBe(twoCrashes)
  act(redo)
  await userEvent.click(screen.getByRole('button', { name: 'Remove step 3' }))
  await waitForWorker(() => expect(where()).toBe('After step 2 of 2: let B fetch'))
  expect(steps()).toBe('p; f B')
})

test('only the compared variants are drawn', async () => {
  await open('p; f B', ['0.9', fix], ['2.1', fix], ['3.9', fix])
  act(() => changeView({ compared: [0, 2] }))
  expect(screen.getByRole('region', { name: 'Partition, Kafka 3.9' })).toBeVisible()
  expect(screen.queryByRole('region', { name: 'Partition, Kafka 2.1' })).toBeNull()
})

test('choosing the scheduled next step only moves the cursor', async () => {
  await open(twoCrashes, ['0.9', fix])
  await userEvent.click(screen.getByRole('button', { name: 'Produce a record' }))
  expect(where()).toBe('After step 1 of 9: produce a record')
  expect(steps()).toBe(twoCrashes)
})

test('a step that is not possible stays, says why, and does nothing', async () => {
  await open('p', ['0.9', fix], ['3.9', fix])
  const fetch = screen.getByRole('button', { name: 'A: fetch' })
  expect(fetch).toHaveAttribute('aria-disabled', 'true')
  expect(fetch).toHaveAccessibleDescription('A is the leader.')
  await userEvent.click(fetch)
  expect(steps()).toBe('p')
  expect(screen.getByText(/You cannot let A fetch now\. A is the leader/)).toBeInTheDocument()
})

test('a step that is possible in one variant only says where', async () => {
  await open('p; f B; f B; f C; f C', ['0.9', fix], ['3.9', fix])
  await on(5)
  expect(screen.getByRole('button', { name: 'B: slow (1 of 2 variants)' })).toBeInTheDocument()
})

test('arrows go from step to step', async () => {
  await open('p', ['3.9', fix])
  screen.getByRole('button', { name: 'A: fetch' }).focus()
  await userEvent.keyboard('{ArrowDown}{ArrowRight}')
  expect(document.activeElement).toHaveAccessibleName('B: lost response')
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

test('after an undo, the selected event is at the cursor', async () => {
  await open(twoCrashes, ['0.9', fix])
  await on(2)
  await userEvent.click(screen.getByRole('button', { name: 'C: fetch' }))
  await waitForWorker(() => expect(where()).toBe('After step 3 of 3: let C fetch'))
  act(undo)
  await waitForWorker(() => expect(where()).toBe('After step 3 of 9: let B fetch'))
  const place = selectedEvent(appState())
  const trace = place && shown().traces[place.variant]
  expect(place && trace && stepOf(trace, place.row)).toBe(3)
})

test('adding a step replaces invalid text', async () => {
  await open('p; f B', ['2.1', fix])
  render(<ScheduleField />)
  const schedule = screen.getByRole('textbox', { name: 'Schedule' })
  await userEvent.type(schedule, '; oops')
  await userEvent.tab()
  expect(schedule).toHaveValue('produce a record; let B fetch; oops')
  expect(schedule).toBeInvalid()
  await on(2)
  await userEvent.click(screen.getByRole('button', { name: 'Produce a record' }))
  expect(steps()).toBe('p; f B; p')
  expect(schedule).toHaveValue('produce a record; let B fetch; produce a record')
  expect(schedule).toBeValid()
  await waitForWorker(() => expect(where()).toBe('After step 3 of 3: produce a record'))
  await userEvent.click(screen.getByRole('button', { name: 'Produce a record' }))
  expect(steps()).toBe('p; f B; p; p')
  await act(async () => undo())
  expect(steps()).toBe('p; f B; p')
  await act(async () => undo())
  expect(steps()).toBe('p; f B')
  expect(schedule).toHaveValue('produce a record; let B fetch; oops')
})

test('a crash with loss cannot exceed the limit of steps', async () => {
  await open(`p${'; f B'.repeat(limits.steps - 1)}`, ['0.9', fix])
  await act(async () => goToStep(limits.steps - 1))
  expect(screen.getByLabelText('A: crash with loss')).toBeEnabled()
  await act(async () => goToStep(limits.steps))
  expect(screen.getByLabelText('A: crash with loss')).toBeDisabled()
})
