import { act, fireEvent, screen, waitFor } from '@testing-library/react'
import { afterEach, expect, test, vi } from 'vitest'
import * as printing from '../../../src/app/present/printSlides.ts'
import { edit } from '../../../src/app/state/edits.ts'
import { startPresenting } from '../../../src/app/state/presentation.ts'
import { appState } from '../../../src/app/state/state.ts'
import { setSteps } from '../../../src/base/scenario/edit/edit.ts'
import { fromFile, toFile } from '../../../src/base/scenario/file.ts'
import { sourcePresetOf } from '../../../src/base/scenario/findPreset.ts'
import { inputOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { decode, encode } from '../../../src/base/scenario/link/link.ts'
import { currentScenario, shown } from '../../support/page.ts'
import { click, headline, openPage } from '../../support/wholePage.tsx'

const KEY = 'socket.connection.setup.timeout.ms'
const shownTimeout = () => inputOf(shown().scenario, KEY).get(shown().scenario, 1)
const setTimeoutTo = (ms: number) => act(() => edit((before) => inputOf(before, KEY).set(before, [1], ms)))

const withTimeout = (scenario, ms) => inputOf(scenario, KEY).set(scenario, [1], ms)

/** Opens a scenario with a step for 10 s, and one for 3 s. */
async function addSteps(): Promise<void> {
  await openPage()
  const [first, second] = [10_000, 3000].map((ms) => encode(withTimeout(currentScenario(), ms)).slice('c1.'.length))
  const steps = [
    { text: 'It takes 10 s', values: first },
    { text: 'Now it takes 3 s', values: second },
  ]
  act(() => edit((before) => setSteps(before, steps)))
}

afterEach(() => vi.restoreAllMocks())

/** Returns the slides that go to the printer. */
async function printAll() {
  const print = vi.spyOn(printing, 'printSlides').mockResolvedValue()
  await click('Export')
  await click('Print all slides')
  await waitFor(() => expect(print).toHaveBeenCalled())
  return print.mock.calls[0][0]
}

test('each step plays with its own values, and the user’s return afterward', async () => {
  await addSteps()
  setTimeoutTo(5000)
  const [own, { past }] = [currentScenario(), appState()]
  act(startPresenting)
  await waitFor(() => expect(shownTimeout()).toBe(10_000))
  await click('Next')
  await waitFor(() => expect(shownTimeout()).toBe(3000))
  await click('Exit')
  expect(currentScenario()).toBe(own)
  expect(shownTimeout()).toBe(5000)
  expect(appState().past).toBe(past)
})

test('the values travel in a link and a file', async () => {
  await addSteps()
  setTimeoutTo(5000)
  const scenario = currentScenario()
  const steps = [...'abcdefghi'].map((text, n) => ({ ...scenario.steps[n % 2], text }))
  for (const count of [1, 2, 9]) {
    const some = setSteps(scenario, steps.slice(0, count))
    expect(decode(`See https://example.org/#${encode(some)} for more`)).toEqual({ scenario: some })
    expect(fromFile(toFile(some))).toEqual({ scenario: some })
  }
})

test.each([{}, { values: 'damaged' }])('the step %o plays with the current values', async (step) => {
  await openPage()
  act(() => edit((before) => setSteps(before, [{ text: 'Here', view: { playhead: 2000 }, ...step }])))
  setTimeoutTo(3000)
  act(startPresenting)
  await waitFor(() => expect(appState().view.chosen.playhead).toBe(2000))
  expect(shownTimeout()).toBe(3000)
})

test('automatic steps follow an edit, and the user’s values and view return afterward', async () => {
  await openPage()
  const { chosen } = appState().view
  const shownUntil = () => appState().view.fitted.shownUntil
  act(startPresenting)
  await waitFor(() => expect(shownUntil()).toEqual([-1, -1]))
  while (shownUntil()[1] <= 0) await click('Next')
  setTimeoutTo(3000)
  await waitFor(() => expect(shownUntil()[1]).toBeLessThan(4000))
  expect(shownUntil()[1]).toBeGreaterThan(2000)
  await click('Next')
  expect(shownTimeout()).toBe(3000)
  await click('Exit')
  expect([shownTimeout(), shownUntil(), appState().view.chosen]).toEqual([10_000, undefined, chosen])
})

test('each own step is printed with its own values, and the talk stays where it was', async () => {
  await addSteps()
  act(startPresenting)
  await waitFor(() => expect(shownTimeout()).toBe(10_000))
  const [first, second] = await printAll()
  expect(first.text).toMatch(/It takes 10.s.*Times out after 10.s/s)
  expect(second.text).toMatch(/Now it takes 3.s.*Times out after 3.s/s)
  await waitFor(() => expect(shownTimeout()).toBe(10_000))
})

test('the presenter switches the view, prints each slide, and ends with the verdicts', async () => {
  await openPage('offline-servers')
  act(startPresenting)
  await screen.findByRole('button', { name: 'Next' })
  await click('Messages')
  expect(appState().view.chosen.tab).toBe('messages')
  await click('Next')
  const { chosen, fitted } = appState().view
  expect(chosen.tab).toBe('messages')

  const slides = await printAll()
  expect(screen.getByText(`2 of ${slides.length}`)).toBeInTheDocument()
  expect(slides[1].text).not.toContain('254')
  expect(appState().view).toMatchObject({ chosen, fitted: { shownUntil: fitted.shownUntil } })

  for (const _ of slides.slice(2)) await click('Next')
  expect(screen.getByRole('heading', { level: 1 })).toHaveTextContent(slides.at(-1).headline)
  expect(screen.getByRole('list', { name: 'Claims' })).toHaveTextContent('Holds in part')
})

test('a stored copy of an automatic slide follows an edit, and so does the next one', async () => {
  await openPage('unanswered-request')
  const steps = [
    { kind: 'event', caption: 'At 2 s', text: 'It is sent.', view: { playhead: 2000, selected: [1, 0] } },
    { kind: 'event', caption: 'At 32 s', text: 'It expires after 30 s.', view: { playhead: 32_001, selected: [1, 0] } },
    { kind: 'result', caption: 'The result', text: 'It fails after 30 s.', view: { selected: [1, 0] } },
  ]
  act(() => edit((before) => setSteps(before, steps)))
  act(startPresenting)
  await click('Next')
  await screen.findByRole('heading', { name: /It expires after 30.s/ })
  act(() => edit((before) => inputOf(before, 'request.timeout.ms').set(before, [1], 5000)))
  await waitFor(() => expect(headline()).not.toHaveTextContent('30'))
  await click('Next')
  await screen.findByRole('heading', { name: /The record fails after 5.s/ })
})

test('after an edit, the axis of a slide fits the variant that it draws', async () => {
  await openPage('kip-19')
  act(() => edit((before) => inputOf(before, 'request.timeout.ms').set(before, [1], 7000)))
  act(startPresenting)
  for (let slide = 1; slide < 8; slide++) await click('Next')
  expect(headline()).toHaveTextContent(/request timeout of 7.s expires/)
  expect(appState().view.chosen.range.to).toBeLessThan(20_000)
})

test.each([
  ['kip-19/99', /KIP-19 has no claim 99, so its main example was opened/],
  ['kip-19/slide/99', /There is no slide 99, so the last slide was opened/],
  ['kip-19/sli', /ends before the number of its slide, so the first slide was opened/],
  ['c1.offline.1/slide/', /ends before the number of its slide/],
  ['talk/timeouts/slide/99', /There is no slide 99/],
])('#%s says what was opened instead', async (address, message) => {
  await openPage(address)
  await waitFor(() => expect(document.querySelector('.notices')).toHaveTextContent(message))
})

test.each([
  ['https://example.org/#offline-servers', 'offline-servers'],
  ['#offline-servers/slide/3', 'offline-servers'],
  ['https://example.org/docs#installation', 'two-dead-of-three'],
])('after %s is pasted, the page has %s', async (text, id) => {
  await openPage()
  await act(async () => fireEvent.paste(document.body, { clipboardData: { getData: () => text } }))
  await waitFor(() => expect(sourcePresetOf(currentScenario()).id).toBe(id))
  expect(appState().notice).toBeUndefined()
})
