import { render, screen, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, test } from 'vitest'
import { ResultsPanel } from '../../../../src/app/results/table/ResultsPanel.tsx'
import { usePanels } from '../../../../src/app/state/panels.ts'
import { appState } from '../../../../src/app/state/state.ts'
import { fieldOf, kindOf, timeOf } from '../../../../src/base/core/trace/trace.ts'
import MarginsPanel from '../../../../src/labs/quorum/panels/Margins.tsx'
import { FETCH_TIMER, ROLE } from '../../../../src/simulation/quorum/trace/events.ts'
import { openLab, shown } from '../../../support/page.ts'
import { presetScenario } from '../../../support/run.ts'

// Load what the page has loaded after its first render.
await import('../../../support/results.ts')

/** 4 variants with 200 ms latency and F = 1000: 3.9.1 and 4.4, each with no loss and with 1 lost response. */
const enough = presetScenario('thousand-at-200')
const [QUIET, LOST] = enough.variants.map(({ name }) => name)

const of = (name: string) => within(screen.getByRole('region', { name: `Margins and elections, ${name}` }))

const selectedEvent = () => {
  const { selected } = appState().view.chosen
  const trace = shown().traces[selected?.variant ?? 0]
  if (selected === undefined || trace === undefined) throw new Error('nothing is selected')
  return {
    variant: selected.variant,
    kind: kindOf(trace, selected.event),
    at: timeOf(trace, selected.event),
    trace,
    event: selected.event,
  }
}

function open() {
  openLab(enough)
  render(<MarginsPanel />)
}

test('each chart links to the Fetch with the smallest margin', async () => {
  open()
  const chart = of(QUIET).getByRole('img', {
    name: /^n2 has \d+ successful Fetch requests and no fetch timeouts\. The smallest margin is 100 ms\.$/,
  })
  expect(chart).toBeInTheDocument()
  await userEvent.click(of(QUIET).getByRole('button', { name: '100 ms margin at 900 ms, n2' }))
  const { variant, kind, at, trace, event } = selectedEvent()
  expect([variant, kind, at, fieldOf(trace, event, 'left')]).toEqual([0, FETCH_TIMER, 900, 100])
})

test('a fetch timer that expired is marked, and leads to the moment', async () => {
  open()
  expect(
    of(LOST).getByRole('img', { name: 'n2 has no successful Fetch requests and 1 fetch timeout.' }),
  ).toBeInTheDocument()
  await userEvent.click(of(LOST).getByRole('button', { name: 'The fetch timer of n2 expires at 1000 ms' }))
  expect(selectedEvent()).toMatchObject({ variant: 1, kind: ROLE, at: 1000 })
})

test('the table lists the margin of each successful Fetch', async () => {
  open()
  await userEvent.click(screen.getByRole('button', { name: 'Show as a table' }))
  const rows = of(QUIET)
    .getAllByRole('row')
    .map((row) => row.textContent)
  expect(rows).toContain('n2900100 (smallest)')
  expect(rows).toContain('n21800100')
})

test('the conditions use the values of the run and link to their settings', async () => {
  open()
  const rules = of(QUIET).getByRole('list', { name: 'Conditions for n2 and n3' })
  const [first, ...others] = within(rules).getAllByRole('listitem')
  expect(first?.textContent).toBe(
    'A healthy follower never times out: yes (margin 100 ms). Smallest margin of a successful Fetch: 100 msThis requires fetch timeout 1000 > long poll 500 + request latency 200 + response latency 200 = 900.',
  )
  // 3.9.1 does not limit its ticks to stale voters. A lost response is not tolerated, whether the loss is reported or
  // silent.
  expect(others.map(({ textContent }) => textContent?.split('.')[0])).toEqual([
    'A follower tolerates one connection reset just before a response would arrive: no (margin −820 ms)',
    'A follower tolerates one message that is lost without an error: no (margin −5170 ms)',
  ])
  expect(
    within(rules).getAllByRole('button', {
      name: 'fetch timeout 1000 ms: edit controller.quorum.fetch.timeout.ms',
    })[0],
  ).toBeInTheDocument()
})

test('an election has a trigger, a winner and a reason', () => {
  open()
  const [election] = of(LOST)
    .getAllByRole('listitem')
    .filter(({ textContent }) => textContent?.startsWith('Epoch'))
  expect(election?.textContent).toBe(
    'Epoch 2: n2’s fetch timer expires at 1000 ms. n2 becomes the leader at 1400 ms. The election is unnecessary. At 1000 ms, the leader n1 was running and connected to a majority.',
  )
  expect(screen.getByText(/exchange messages with a majority of the voters/)).toBeInTheDocument()
})

test('the other measures have the fetch timeouts and the margin', async () => {
  openLab(enough)
  render(<ResultsPanel />)
  await userEvent.click(screen.getByRole('button', { name: 'Other measures' }))

  const cellsOf = (name) =>
    [...screen.getByRole('rowheader', { name }).parentElement.querySelectorAll('b')].map(
      ({ textContent }) => textContent,
    )
  expect(cellsOf('Elections')).toEqual(['1', 'none'])
  expect(cellsOf('Fetch timeouts')).toEqual(['1', '1'])
  expect(cellsOf('Margin')).toEqual(['0', '0'])
})

test('a term of the formula leads to its field', async () => {
  open()
  await userEvent.click(screen.getAllByRole('button', { name: /edit the latency/, hidden: true })[0])
  expect(usePanels.getState().hasSettings).toBe(true)
})
