// The ways to the safe range of a timeout: the search, the links beside a timeout, and the menus.

import { act, fireEvent, render, screen, waitFor } from '@testing-library/react'
import { expect, test } from 'vitest'
import {
  choiceWithKey,
  clientsOfChoice,
  keyOfChoice,
  nameOfChoice,
  timeoutChoices,
} from '../../../src/analysis/choose/choices.ts'
import { isListedSystem, scenarioOfChoice } from '../../../src/analysis/choose/listedSystem.ts'
import { withChosenTimeout } from '../../../src/analysis/choose/ownSystem.ts'
import { documents } from '../../../src/analysis/documents/documents.ts'
import { readSides, withBothSides } from '../../../src/analysis/sweep/sides/sides.ts'
import { ClientChoice } from '../../../src/app/choose/ClientChoice.tsx'
import { SeeAlso } from '../../../src/app/choose/SeeAlso.tsx'
import { TimeoutPicker } from '../../../src/app/choose/TimeoutPicker.tsx'
import { searchGroups } from '../../../src/app/presets/search.ts'
import { setAppState } from '../../../src/app/state/state.ts'
import { TimerHelpPanel } from '../../../src/app/timer/TimerHelpPanel.tsx'
import { presetOf } from '../../../src/base/scenario/findPreset.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import { fromLink } from '../../../src/entry/library/index.ts'
import { currentScenario, openLab, pages } from '../../support/page.ts'
import { click } from '../../support/wholePage.tsx'

const SESSION = 'session.timeout.ms'
const REQUEST = 'request.timeout.ms'

const found = (query: string) =>
  searchGroups(query, 'client', pages).find(({ heading }) => heading === 'Choose a timeout')?.entries ?? []

test.each(['choose a timeout', 'Choose', 'both sides'])('the search for "%s" starts with the whole list', (query) => {
  const [{ heading, entries }] = searchGroups(query, 'client', pages)
  expect([heading, entries.length]).toEqual(['Choose a timeout', timeoutChoices().length])
})

test.each(timeoutChoices())('the search finds $key first by each of its keys, and by its name', (choice) => {
  for (const client of clientsOfChoice(choice)) {
    const name = nameOfChoice(choice, client)
    const title = `${choice.owner} · ${name}`
    expect(found(`${choice.owner} ${name}`)[0].title).toBe(title)
    // Several clients have the same setup timeout.
    const sameKeyCount = timeoutChoices().filter(({ key }) => key === choice.key).length
    for (const query of [keyOfChoice(choice, client), name])
      expect(found(query).slice(0, sameKeyCount)).toContainEqual(expect.objectContaining({ title }))
  }
})

test('a key of librdkafka opens that client', async () => {
  openLab()
  await found('socket.timeout.ms')[0].go()
  expect(currentScenario().variants[0].clients).toEqual({ producer: 'librdkafka' })
  expect(currentScenario().bothSides.timeout).toBe(REQUEST)
})

test('a link starts with the earlier limit, else the required one, else the example', () => {
  const system = fromLink('c1.frozen.1')
  const required = { ...system, requirements: ['lost = 0', 'outage <= 20 s'] }
  const limitOf = (scenario: Scenario, timeout: string) => withChosenTimeout(scenario, { timeout }).bothSides.limit
  expect(limitOf(system, REQUEST)).toBe(45_000)
  expect(limitOf(required, REQUEST)).toBe(20_000)
  expect(limitOf(required, 'delivery.timeout.ms')).toBe(150_000)
  expect(limitOf({ ...required, bothSides: { timeout: REQUEST, limit: 7000 } }, REQUEST)).toBe(7000)
})

test('a link opens the variant that it stands beside, unless that lacks the timeout', () => {
  const variantOf = (variant: number) =>
    withChosenTimeout(fromLink('c1.offline.1'), { timeout: 'socket.connection.setup.timeout.ms', variant }).bothSides
      .variant
  expect([0, 1].map(variantOf)).toEqual([undefined, 1])
})

test('the link of KIP-601 has the example limit, and that of KIP-1236 has none', () => {
  const [setup, fetch] = ['KIP-601', 'KIP-1236'].map((number) => {
    const { example, tradeOff } = documents.find((each) => each.number === number)
    return readSides(presetOf(example).scenario, tradeOff.sides)
  })
  expect([setup.limit, fetch.limit]).toEqual([setup.tradeOff.exampleLimit, undefined])
})

test('the help of a timer in Learn leads to the system of the list', async () => {
  openLab()
  render(<TimerHelpPanel scenario={fromLink('c1.twice.3')} variant={0} timer="request" grips={{}} isIllustration />)
  fireEvent.click(await screen.findByRole('button', { name: 'What if it is shorter or longer?' }))
  await waitFor(() => expect(isListedSystem(currentScenario(), choiceWithKey(REQUEST))).toBe(true))
})

async function showMenus(scenario: Scenario): Promise<void> {
  openLab(scenario)
  setAppState({ shownSides: { vary: scenario.vary, bothSides: scenario.bothSides } })
  render(
    <>
      <TimeoutPicker />
      <ClientChoice />
      <SeeAlso />
    </>,
  )
  await screen.findByRole('button', { name: /choose another timeout/ })
}

const withTypedNumbers = (timeout: string): Scenario =>
  withBothSides(scenarioOfChoice(choiceWithKey(timeout)), { timeout, limit: 30_000, delay: 8000 })

test('another client keeps the numbers, and another timeout keeps only the client', async () => {
  await showMenus(withTypedNumbers(SESSION))
  act(() => screen.getByRole('radio', { name: 'librdkafka' }).click())
  expect(currentScenario().bothSides).toEqual({ timeout: SESSION, limit: 30_000, delay: 8000 })
  await click(/choose another timeout/)
  await click(/socket\.timeout\.ms/)
  const { view: _, ...expected } = scenarioOfChoice(choiceWithKey(REQUEST), 'librdkafka')
  await waitFor(() => expect(currentScenario()).toEqual(expected))
})

test('the session timeout of the other protocol answers the same two numbers', async () => {
  await showMenus(withTypedNumbers(SESSION))
  await click('Choose that timeout instead')
  const expected = { timeout: 'group.consumer.session.timeout.ms', limit: 30_000, delay: 8000 }
  await waitFor(() => expect(currentScenario().bothSides).toEqual(expected))
})

test('a timeout of the controllers has no choice of clients', async () => {
  await showMenus(withTypedNumbers('controller.quorum.fetch.timeout.ms'))
  expect(screen.queryByRole('radiogroup')).toBeNull()
})

test('the user’s own scenario offers its own timeouts first, and stays', async () => {
  const own = withBothSides(fromLink('c1.my-crash.2'), { timeout: SESSION, limit: 30_000 })
  await showMenus(own)
  expect(screen.getByText(`in “${own.title}”`)).toBeVisible()
  await click(/choose another timeout/)
  act(() => screen.getAllByRole('button', { name: /max\.poll\.interval\.ms/ })[0].click())
  expect(currentScenario()).toMatchObject({
    world: own.world,
    bothSides: { timeout: 'max.poll.interval.ms', limit: 360_000 },
  })
})
