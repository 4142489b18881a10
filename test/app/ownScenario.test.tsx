// Scenarios built from "New scenario", as a new user would. A step is a click, a choice or a typed value.

import { act, fireEvent, screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, test } from 'vitest'
import { variantNamesOf } from '../../src/analysis/results/headline/variantNames.ts'
import { openNewScenario } from '../../src/app/state/switchLab.ts'
import { currentScenario, shown } from '../support/page.ts'
import { testedReason } from '../support/results.ts'
import { click, field, goToLab, headline, openPage, openSettings, type } from '../support/wholePage.tsx'

const note = () => document.querySelector('.run-note')

async function startIn(lab: string): Promise<void> {
  await openPage()
  await goToLab(lab)
  await act(() => openNewScenario(currentScenario().lab))
  await waitFor(() => expect(currentScenario().until).toBe('auto'))
}

test('a producer delivers its records after a broker outage of 25 s, in 6 steps', async () => {
  await startIn('Requests')
  await click('Add a fault')
  await type('Starts at', '0')
  await type('Lasts', '25 s')
  await click(/^Take it offline/)
  expect(shown().readings[0].failed.value).toBe(0)
  expect(headline()).toHaveTextContent('25 s')
  expect(screen.queryByText('Show the longer run')).toBeNull()
})

test('12 consumers cannot keep up with 48 partitions at 800 ms per record, in 6 steps', async () => {
  await startIn('Consumer groups')
  await openSettings()
  await type('Consumers', '12')
  await type('Partitions', '48')
  expect(currentScenario().world.workload.rate).toBe(60)
  await type('Records per second', '480')
  await type('Time per record', '800')
  expect(headline()).toHaveTextContent(/28,5\d\d records/)
  expect(shown().readings[0].removals.value).toBeGreaterThan(0)
  expect(testedReason(shown())).toMatch(/\b480\b.*\b15\b/)
  await userEvent.keyboard('{Escape}')
  await userEvent.click(await screen.findByRole('button', { name: 'Show ranges and other measures' }))
  expect(screen.getByRole('table', { name: 'Outcomes' })).toHaveTextContent(/keeps growing \d+ in \d+ (s|min)/)
})

test('a link that ends too early says what a longer run shows, and opens it', async () => {
  await openPage(
    'c1.e.dead.1&title=My+records&until=10000&partitions=3&topicKnown=no&c1.count=3&f1=black-hole,1,0-25000&variants=1&v1.kafka=4.4.2414f762',
  )
  expect(note()).toHaveTextContent(/10 s.*29 s/)
  await click('Show the longer run')
  expect(headline()).toHaveTextContent('29 s')
})

test('an edit of a preset that leaves the outcome open extends the run', async () => {
  await openPage()
  const { until } = currentScenario()
  await type('SYN retries', '7')
  expect(currentScenario().until).toBeGreaterThan(until)
  expect(headline()).toHaveTextContent(/5\d\d s/)
})

test('neither a half-typed nor a rejected value is simulated', async () => {
  await startIn('Consumer groups')
  await openSettings()
  const before = currentScenario()
  await userEvent.clear(field('Consumers'))
  await userEvent.keyboard('5')
  // After a pause the 5 counts, until the rest of the number is typed.
  await waitFor(() => expect(currentScenario().world.nodes).toHaveLength(5))
  await userEvent.keyboard('00')
  expect((await screen.findAllByRole('alert'))[0]).toHaveTextContent('at most')
  expect(shown().scenario).toEqual(before)
})

test('a bare number has the unit that stands beside its field', async () => {
  await openPage()
  await userEvent.click(field('Setup timeout'))
  fireEvent.change(field('Setup timeout'), { target: { value: '500' } })
  expect(field('Setup timeout').nextElementSibling).toHaveTextContent(/^ms$/)
  await userEvent.keyboard('{Enter}')
  await waitFor(() => expect(location.hash).toMatch(/setup\.timeout\.ms=500\b/))
})

test('a setting that is chosen in Compare gets a row, in which its second value is entered', async () => {
  await startIn('Requests')
  await click('Compare')
  fireEvent.change(await screen.findByRole('textbox', { name: /^What is different/ }), { target: { value: 'deliv' } })
  await click(/^Delivery timeout/)
  expect(screen.getByRole('textbox', { name: 'Delivery timeout in Proposal' })).toHaveFocus()
  await type('Delivery timeout in Proposal', '60 s')
  expect(variantNamesOf(shown().scenario)).toEqual(['Today', 'Proposal'])
  expect(shown().scenario.variants.map(({ config }) => config)).toEqual([
    {},
    { producer: { 'delivery.timeout.ms': 60_000 } },
  ])
})
