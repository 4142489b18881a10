// The promise table: running, stopping and resuming the search, and opening the counterexample of a broken promise.

import { act, cleanup, render, screen } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { beforeEach, expect, test, vi } from 'vitest'
import Promises from '../../../../src/labs/replication/panels/promises/Promises.tsx'
import {
  memoryEstimate,
  pauseSearches,
  promiseQueries,
  resultKey,
  setSearchOptions,
  startSearches,
  stateLimits,
  usePromises,
} from '../../../../src/labs/replication/panels/promises/searchQueue.ts'
import { defaultOverrides } from '../../../../src/labs/replication/promises/table.ts'
import { currentScenario, openLab } from '../../../support/page.ts'
import { stubWorker, waitForWorker } from '../../../support/workerStub.ts'

beforeEach(() => {
  stubWorker()
  setSearchOptions({ extras: defaultOverrides, statesMax: stateLimits[0] })
  usePromises.setState({ known: new Map() })
})

/** Finds a cell by its name, without computing the accessible names of all other cells. */
function chip(row: string, release: string, history: string): HTMLElement {
  const of = history.startsWith('H1') ? 'R1' : 'R2'
  const found = document.querySelector<HTMLElement>(
    `button[aria-label^="${row}, Kafka ${release}: ${of} in ${history} "]`,
  )
  if (!found) throw new Error(`No such cell: ${row}, ${release}, ${history}`)
  return found
}

async function open() {
  openLab()
  show()
}

function show() {
  render(<Promises />)
}

test('a click starts a search and shows the result with its bounds', async () => {
  await open()
  await userEvent.click(chip('Min ISR 2, clean election', '4.0 with ELR', 'H1'))
  await waitForWorker(() =>
    expect(chip('Min ISR 2, clean election', '4.0 with ELR', 'H1')).toHaveAccessibleName(/holds \(.* states checked/),
  )
  act(pauseSearches)
  expect(chip('Min ISR 2, clean election', '4.0 with ELR', 'H1')).toHaveAccessibleName(
    /Bounds: 1 crash, 1 broker down at a time, no restarts, 2 records\.$/,
  )
})

test('a violation opens its counterexample', async () => {
  await open()
  await userEvent.click(chip('Case 1, acks=1', '0.8.1', 'H1'))
  await waitForWorker(() => expect(chip('Case 1, acks=1', '0.8.1', 'H1')).toHaveAccessibleName(/is violated/))
  act(pauseSearches)
  expect(chip('Case 1, acks=1', '0.8.1', 'H1')).toHaveAccessibleName(/Reproduced on real Kafka 0\.8\.1\.1 \(G2\)\./)
  await userEvent.click(chip('Case 1, acks=1', '0.8.1', 'H1'))
  await waitForWorker(() => expect(currentScenario().lab).toBe('replication'))
  const { variants, world } = currentScenario()
  expect(variants).toMatchObject([{ kafka: '0.8.1', config: { topic: { 'request.required.acks': 1 } } }])
  expect(world.workload).toMatchObject({ kind: 'replication', schedule: 'p; c A; d A' })
})

test('the search pauses and resumes', async () => {
  await open()
  await userEvent.click(screen.getByText('Search all'))
  await waitForWorker(() => expect(usePromises.getState().known.size).toBeGreaterThan(3))
  await userEvent.click(screen.getByText('Pause'))
  const known = usePromises.getState().known.size
  await new Promise((resolve) => setTimeout(resolve, 60))
  // Each search that was running may still deliver 1 result. No new search starts.
  expect(usePromises.getState().known.size).toBeLessThanOrEqual(known + memoryEstimate(stateLimits[0]).searches)
  await userEvent.click(screen.getByText('Resume'))
  await waitForWorker(() => expect(usePromises.getState().known.size).toBeGreaterThan(known + 4))
  act(pauseSearches)
})

test('results are kept when the section closes', async () => {
  await open()
  await userEvent.click(chip('Case 2, acks=2', '0.8.2', 'H2'))
  await waitForWorker(() => expect(chip('Case 2, acks=2', '0.8.2', 'H2')).toHaveAccessibleName(/is violated/))
  act(pauseSearches)
  cleanup()
  show()
  expect(chip('Case 2, acks=2', '0.8.2', 'H2')).toHaveAccessibleName(/is violated/)
  await userEvent.selectOptions(screen.getByLabelText('slow followers'), '1')
  expect(chip('Case 2, acks=2', '0.8.2', 'H2')).toHaveAccessibleName(/not checked yet/)
  await userEvent.selectOptions(screen.getByLabelText('slow followers'), '0')
  expect(chip('Case 2, acks=2', '0.8.2', 'H2')).toHaveAccessibleName(/is violated/)
})

test('the memory estimate is shown before the search', async () => {
  await open()
  expect(
    screen.getByText(/up to \d+ MB of memory\. A search that needs more states than the limit ends without an answer/),
  ).toBeInTheDocument()
  const room = screen.getByLabelText(/^At most/)
  await userEvent.selectOptions(room, String(stateLimits[2]))
  expect(screen.getByText(/up to .* MB of memory/)).toBeInTheDocument()
  expect(usePromises.getState().phase).toBe('idle')
})

test('a new state limit discards undecided results', async () => {
  usePromises.setState({ statesMax: 50 as never })
  const first = promiseQueries.find(
    ({ cell, history }) => history.name === 'H1a' && cell.column.variant === 'kafka-2.1',
  )!
  startSearches(first)
  await waitForWorker(() => expect([...usePromises.getState().known.values()][0]?.verdict).toBeDefined())
  act(pauseSearches)
  const [{ verdict } = {}] = [...usePromises.getState().known.values()]
  expect(['undecided', 'broken']).toContain(verdict)
  setSearchOptions({ statesMax: stateLimits[0] })
  expect([...usePromises.getState().known.values()].every((known) => known.verdict !== 'undecided')).toBe(true)
})

test('the note says where the code disagrees with the argument', async () => {
  await open()
  expect(screen.getByText(/The loss in case 3\.1 of KAFKA-1555 does not happen/)).toBeInTheDocument()
})

test('the details update when the result arrives', async () => {
  await open()
  await userEvent.click(chip('Case 1, acks=0', '0.8.1', 'H1'))
  await waitForWorker(() =>
    expect(document.querySelector('.cell-details')).toHaveTextContent(
      /is violated in 3 steps .* A record that was sent is lost/,
    ),
  )
  act(pauseSearches)
})

test('on a phone, a separate button opens the counterexample', async () => {
  vi.stubGlobal('matchMedia', () => ({ matches: false, addEventListener() {}, removeEventListener() {} }))
  await open()
  await userEvent.click(chip('Case 1, acks=1', '0.8.1', 'H1'))
  await waitForWorker(() => expect(chip('Case 1, acks=1', '0.8.1', 'H1')).toHaveAccessibleName(/is violated/))
  act(pauseSearches)
  await userEvent.click(chip('Case 1, acks=1', '0.8.1', 'H1'))
  expect(currentScenario().lab).toBe('client')
  await userEvent.click(screen.getByText('Open the counterexample'))
  await waitForWorker(() => expect(currentScenario().lab).toBe('replication'))
  vi.unstubAllGlobals()
})

type Known =
  ReturnType<typeof usePromises.getState>['known'] extends ReadonlyMap<string, infer Verdict> ? Verdict : never

/** Sets the result of a cell without running a search. */
function found(row: string, variant: string, history: string, story: NonNullable<Known['story']>): void {
  const cell = promiseQueries.find(
    (each) => each.cell.row.name === row && each.cell.column.variant === variant && each.history.name === history,
  )!
  const { known } = usePromises.getState()
  usePromises.setState({
    known: new Map(known).set(resultKey(cell, defaultOverrides), { verdict: 'broken', states: 9, story }),
  })
}

test('loss and blocked writes have different signs', async () => {
  found('Min ISR 2, clean election', 'kafka-2.1', 'H1a', { breaks: 'blocked', order: 'ABC', steps: ['c A', 'd A'] })
  found('Case 1, acks=1', 'kafka-0.8.1', 'H1', { breaks: 'ackedLoss', order: 'ABC', steps: ['p', 'c A', 'd A'] })
  await open()
  expect(chip('Min ISR 2, clean election', '2.1 – 3.6', 'H1a')).toHaveTextContent('‖2')
  expect(chip('Min ISR 2, clean election', '2.1 – 3.6', 'H1a')).toHaveAccessibleName(
    /Writes are blocked\. The search does not check/,
  )
  expect(chip('Case 1, acks=1', '0.8.1', 'H1')).toHaveTextContent('✕3')
})

test('a result lists the real runs that confirm or contradict it', async () => {
  const w1 = 'p; f B; f B; f C; f C; c A; c B; d A; d B'.split('; ')
  const other = 'p; f C; f B; f B; f C; c A; c B; d A; d B'.split('; ')
  found('Min ISR 2, clean election', 'kafka-0.9', 'H2', { breaks: 'ackedLoss', order: 'ABC', steps: w1 })
  found('Min ISR 2, clean election', 'kafka-0.8.2', 'H2', { breaks: 'ackedLoss', order: 'ABC', steps: other })
  const g6 = 'p; m B; m C; c A; d A'.split('; ')
  found('Case 3.2, max lag 0', 'kafka-0.8.1', 'H1', { breaks: 'ackedLoss', order: 'ABC', steps: g6 })
  await open()
  const own = chip('Min ISR 2, clean election', '0.9 – 0.10', 'H2')
  expect(own).toHaveAccessibleName(/Reproduced on real Kafka 0\.9\.0\.1 \(W1\)\./)
  expect(own).not.toHaveClass('by-another')
  const another = chip('Min ISR 2, clean election', '0.8.2', 'H2')
  expect(another).toHaveAccessibleName(
    /Reproduced on real Kafka 0\.8\.2\.2 with a different schedule \(W1: produce a record; let B fetch; .*\)\./,
  )
  expect(another).toHaveClass('by-another')
  expect(chip('Case 3.2, max lag 0', '0.8.1', 'H1')).toHaveAccessibleName(
    /with a different schedule \(G6-next-record: .*This schedule does not reproduce it on real Kafka 0\.8\.1\.1 \(G6\)\. The simulator answers/,
  )
})

test('a click on one cell searches for that one alone', async () => {
  await open()
  await userEvent.click(chip('Case 1, acks=1', '0.8.1', 'H1'))
  await waitForWorker(() => expect(usePromises.getState().phase).toBe('idle'))
  expect(usePromises.getState().known.size).toBe(1)
  expect(screen.queryByText(/0 states/)).toBeNull()
})
