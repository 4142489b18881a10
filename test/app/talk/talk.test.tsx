// A talk is a list of addresses.

import { act, fireEvent, screen, waitFor } from '@testing-library/react'
import fc from 'fast-check'
import { beforeEach, expect, test } from 'vitest'
import { timeoutsTalk } from '../../../src/analysis/talk/timeouts.ts'
import { navigate, navigateToAddress, navigateToTalk } from '../../../src/app/state/addressBar.ts'
import { edit } from '../../../src/app/state/edits.ts'
import { startPresenting } from '../../../src/app/state/presentation.ts'
import { comparedIn } from '../../../src/app/state/results.ts'
import { readAddress } from '../../../src/app/state/route.ts'
import { appState } from '../../../src/app/state/state.ts'
import { visibleRange } from '../../../src/app/state/view/view.ts'
import { setOwnTalk, useOwnTalk } from '../../../src/app/talk/ownTalk.ts'
import { allPresets } from '../../../src/base/scenario/findPreset.ts'
import { inputOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { encode } from '../../../src/base/scenario/link/link.ts'
import { encodeTalk } from '../../../src/base/talk/link.ts'
import { EMPTY_TALK, MAX_SLIDES } from '../../../src/base/talk/talk.ts'
import { currentScenario } from '../../support/page.ts'
import { sampledRuns } from '../../support/sample.ts'
import { click, headline, openPage } from '../../support/wholePage.tsx'

beforeEach(() => setOwnTalk(EMPTY_TALK))

const ownSlides = () => useOwnTalk.getState().slides
const textSlides = (...headings) => headings.map((heading) => ({ heading, text: '' }))
const goTo = (address) => act(() => navigateToAddress(readAddress(address)))

async function addToTalk(): Promise<void> {
  const count = ownSlides().length
  await click('Add to talk')
  await waitFor(() => expect(ownSlides()).toHaveLength(count + 1))
}

/** Returns the run and the part of it that the page draws. */
function readPicture() {
  const { run, view } = appState()
  const { tab, playhead, compared } = view.chosen
  const { from, to } = visibleRange(appState())
  const range = [Math.floor(from), Math.ceil(to)]
  return {
    readings: run.readings,
    measure: run.question?.measure,
    compared: comparedIn(run, compared),
    tab,
    playhead,
    range,
  }
}

async function showSlide(slide: number): Promise<void> {
  await act(() => navigate({ screen: 'talk', talk: '', slide }))
  await waitFor(() =>
    expect(document.querySelector('main.present > .step-buttons')).toHaveTextContent(`${slide + 1} of`),
  )
  await waitFor(() => expect(headline()).toHaveTextContent(/\w/))
}

const scenarios = allPresets()
  .map(({ scenario }) => scenario)
  .filter(({ vary }) => !vary)
const view = fc.constantFrom({}, { tab: 'messages' }, { tab: 'cluster', playhead: 1 }, { from: 1, to: 3 })
const addressOfRun = fc
  .tuple(fc.constantFrom(...scenarios), view)
  .map(([scenario, each]) => encode({ ...scenario, view: each }))
const address = fc.oneof(
  addressOfRun,
  addressOfRun,
  fc.constantFrom('kip-601/3', 'kip-19/4', 'kip-1236/5', 'kafka-1555/7'),
)
const talks = fc.sample(fc.array(address, { minLength: 3, maxLength: 4 }), sampledRuns(30))

test.each(talks.map((addresses) => [addresses]))(
  'each slide of %j shows what its address shows alone',
  async (addresses) => {
    const alone = []
    for (const each of addresses) {
      await openPage(each)
      alone.push(readPicture())
      await addToTalk()
    }
    await openPage()
    const own = appState()
    for (const [index, picture] of alone.entries()) {
      await showSlide(index)
      expect(readPicture(), addresses[index]).toEqual(picture)
    }
    await click('Exit')
    expect([appState().draft, appState().past, appState().view.chosen]).toEqual([own.draft, own.past, own.view.chosen])
  },
)

test.each(['kip-19', 'kip-601/2', 'c1.frozen.1'])(
  'the automatic slides of %s stay the same in a talk',
  async (name) => {
    async function readSlides() {
      const slides = []
      for (let isLast = false; !isLast; ) {
        await waitFor(() => expect(headline()).toHaveTextContent(/\w/))
        const list = document.querySelector('.present-verdicts')?.textContent
        slides.push([headline().textContent, list ?? [readPicture(), appState().view.fitted.shownUntil]])
        isLast = screen.getByRole('button', { name: 'Next' }).getAttribute('aria-disabled') === 'true'
        await click('Next')
      }
      return slides
    }
    await openPage(name)
    act(startPresenting)
    await click('Export')
    await click('Add all to talk')
    const automatic = await readSlides()
    await openPage()
    await showSlide(0)
    expect(await readSlides()).toEqual(automatic)
  },
)

test('a changed value lasts through the slides of its scenario, and ends with the talk', async () => {
  const setup = 'socket.connection.setup.timeout.ms'
  const slides = ['offline-servers', 'unanswered-request', 'offline-servers'].map((address) => ({
    address,
    caption: 'Mine',
  }))
  setOwnTalk({ title: '', slides })
  await openPage()
  await showSlide(0)
  act(() => edit((before) => inputOf(before, setup).set(before, [1], 3000)))
  await showSlide(1)
  expect(headline()).toHaveTextContent(/927.s/)
  await showSlide(2)
  expect(headline()).toHaveTextContent(/6\.3.s with Kafka 4\.4/)
  expect(screen.getByText('Mine')).toBeInTheDocument()
  await click('Exit')
  await showSlide(2)
  expect(headline()).toHaveTextContent(/20.s with Kafka 4\.4/)
})

test('slides are moved, deleted and opened, each with a way back', async () => {
  setOwnTalk({ title: '', slides: [...textSlides('A', 'B'), { address: 'c1.frozen.1' }] })
  const [a, b, run] = ownSlides()
  await openPage('talk')
  fireEvent.change(await screen.findByLabelText('Place of slide 3'), { target: { value: '0' } })
  await click('Delete slide 2')
  expect(ownSlides()).toEqual([run, b])
  await click('Undo')
  expect(ownSlides()).toEqual([run, a, b])
  await click('Open slide 1')
  await waitFor(() => expect(encode(currentScenario())).toBe('c1.frozen.1'))
  await click('‹ Your talk, slide 1')
  expect(location.hash).toBe('#talk')
})

test('another talk never overwrites the user’s own, and its damaged slides are named', async () => {
  const own = { title: 'Mine', slides: textSlides('A') }
  setOwnTalk(own)
  const other = { title: 'Theirs', slides: [{ damaged: 'x' }, { address: 'c1.nothing.1' }, ...textSlides('C')] }
  await openPage(`talk/${encodeTalk(other)}`)
  await screen.findByText('Slide 2 is damaged, and cannot be shown.')
  expect(useOwnTalk.getState()).toEqual(own)
  await click('Present')
  await screen.findByRole('heading', { name: 'Slide 1 is damaged, and cannot be shown.' })
  await click('Exit')
  await screen.findByText('Slide 2 is damaged, and cannot be shown.')
  await click('Add all to your talk')
  expect(useOwnTalk.getState()).toEqual({ title: 'Mine', slides: textSlides('A', 'C') })
})

test('a full talk takes no more slides, and one that is too long for a link offers the file', async () => {
  const texts = fc.sample(fc.string({ minLength: 200, maxLength: 240 }), MAX_SLIDES)
  setOwnTalk({ title: '', slides: textSlides(...texts) })
  await openPage()
  await click('Add to talk')
  await screen.findByText(/Nothing was added, because a talk can have 40 slides/)
  await act(() => navigateToTalk())
  await click('Share')
  await click('Copy link')
  await screen.findByText(/Send the HTML file instead/)
  expect(screen.getByRole('button', { name: 'Download HTML file' })).toBeInTheDocument()
})

test('each slide of the shipped talk opens, and its figures are those of the runs and of Kafka’s defaults', async () => {
  await openPage('talk/timeouts')
  await click('Copy and change')
  expect(useOwnTalk.getState()).toEqual(timeoutsTalk)
  const headlines = []
  for (const [index, { address }] of timeoutsTalk.slides.entries()) {
    // A figure needs a real worker, so the browser tests have it.
    if (address?.startsWith('learn')) continue
    await showSlide(index)
    headlines.push(headline().textContent.replace(/\s/g, ' '))
  }
  expect(headlines.join('\n')).not.toMatch(/damaged/)
  expect(headlines.join('\n')).toMatch(/927 s.*30 s.*254 s.*20 s.*3 unnecessary elections.*no elections/s)

  await click('Exit')
  const defaults = [...timeoutsTalk.slides.at(-1).text.matchAll(/^([\w.]+)=(\d+)/gm)]
  expect(defaults).toHaveLength(4)
  for (const [, key, value] of defaults) {
    await goTo(key.startsWith('controller') ? 'break-quorum' : 'break-producer')
    const scenario = currentScenario()
    expect(inputOf(scenario, key).get(scenario, scenario.variants.length - 1), key).toBe(Number(value))
  }
})
