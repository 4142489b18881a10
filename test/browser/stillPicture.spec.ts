// After an edit, only its consequences move.

import { expect } from '@playwright/test'
import { encode } from '../../src/base/scenario/link/link.ts'
import { sampledInputs } from '../support/sample.ts'
import { drag, enter, linkedScenario, placesOf } from './gestures.ts'
import { copyFromShare, headline, holdTrials, openLab, openSettings, pictured, reopen, result, settled } from './lab.ts'
import { boxOf, expectBandsFit, expectNoHorizontalScroll, overlappingTextsOf } from './measure.ts'
import { test } from './sharedTab.ts'

test.beforeEach(holdTrials)
test.use({ viewport: { width: 1440, height: 900 } })

const ticks = (page) => placesOf(page, '.timeline-tick')
const LANES = 'li.timeline-name > span'
const picture = async (page) => [...(await ticks(page)), ...(await placesOf(page, LANES))]
const withoutTop = (place: string) => place.replace(/ -?\d+$/, '')

/** Reads both edges in one frame, because a note can arrive at any time. */
const measureGapBelowAnswer = (page) =>
  page.evaluate(() => {
    const [answer, timelines] = ['.answer-box', '.timelines'].map((selector) =>
      document.querySelector(selector).getBoundingClientRect(),
    )
    return Math.round(timelines.top - answer.bottom)
  })

/** Both results are above the bars at the bottom of the window, and no text overlaps or is cut. */
async function expectReadable(page) {
  // On a phone, the sliders are below the picture, and the results have bars below the headline.
  await page.evaluate(() => scrollTo(0, 0))
  const bottom = await boxOf(page.locator('.timelines-footer, .phone-bar').last())
  const lastResult = page.viewportSize().width < 512 ? '.outcome-bars' : '[data-kind=result]'
  expect((await boxOf(page.locator(lastResult).last())).bottom).toBeLessThanOrEqual(bottom.top)
  expect(await overlappingTextsOf(page)).toEqual([])
  await expectBandsFit(page)
  await expectNoHorizontalScroll(page)
}

const screens = ['c1.offline.1', 'c1.retries.3', 'c1.frozen.1', 'c1.cutoff.3', 'c1.slow-poll.1'].flatMap((link) => [
  [link, 1440, 900],
  [link, 1366, 650],
  [link, 390, 844],
])

for (const [link, width, height] of sampledInputs(screens))
  test(`${link} at ${width}x${height}: edits and their link keep the lanes, and both results in view`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height })
    await openLab(page, link)
    await settled(page)
    await expectReadable(page)
    const opened = await picture(page)
    const gapBelowAnswer = await measureGapBelowAnswer(page)
    for (const change of [
      () => page.locator('.sliders').getByRole('slider').first().press('ArrowLeft'),
      () => enter(page, 'Latency', '2 ms'),
      ...(link === 'c1.frozen.1' ? [() => page.locator('.fault-label').first().press('Delete')] : []),
      () => page.getByRole('button', { name: 'Undo' }).click(),
    ]) {
      await change()
      await settled(page)
      // The answer can get a note, and is never cut. Nothing else may move the picture.
      expect(await measureGapBelowAnswer(page)).toBe(gapBelowAnswer)
      expect((await picture(page)).map(withoutTop)).toEqual(opened.map(withoutTop))
      await expectReadable(page)
    }
    const texts = () => page.locator('.timeline-name, .timeline-tick:visible, .band').allTextContents()
    const sent = await texts()
    await openLab(page, new URL(await copyFromShare(page, 'Copy link')).hash.slice(1))
    await expect.poll(texts).toEqual(sent)
  })

test('a fix shows the earlier result, and the recipient of its link can reset it', async ({ page }) => {
  await openLab(page, 'c1.frozen.1')
  const unchanged = async () => [
    // The machines stay in their variants. Their nodes are those of the stories.
    await page.locator('.state-machine h2 strong').allTextContents(),
    await result(page, 'a crash').textContent(),
  ]
  const before = await unchanged()
  await enter(page, 'Request timeout', '10 s')
  await expect(result(page, 'a freeze')).toContainText('31 s → 11 s')
  expect(await unchanged()).toEqual(before)
  await expect(page).toHaveURL(/c1\.e\./)
  await reopen(page)
  await expect(page.locator('.sliders')).toContainText('30 s →')
  await page.getByRole('button', { name: 'Reset Request timeout to 30 s' }).click()
  await expect(headline(page)).toContainText('31 s')
})

test('the variants keep their names when a fault comes and goes', async ({ page }) => {
  await openLab(page, 'c1.frozen.1')
  await page.getByRole('button', { name: 'Add a fault' }).click()
  await page.getByRole('button', { name: /^Kill it/ }).click()
  await page.locator('.fault-label', { hasText: 'Broker 2' }).press('Delete')
  await pictured(page)
  await expect(page.locator('.band-name')).toHaveText(['A crash', 'A freeze'])
})

for (const [link, name, value] of [
  ['c1.two-dead.3', 'SYN retries', '7'],
  ['c1.mute.3', 'Request timeout', '90 s'],
])
  test(`${link}: an outcome that no longer fits extends the run in the same step of Undo`, async ({ page }) => {
    await openLab(page, link)
    const [before, { until }] = [await ticks(page), linkedScenario(page)]
    await enter(page, name, value)
    await expect.poll(() => linkedScenario(page).until).toBeGreaterThan(until)
    await expect(headline(page)).not.toContainText('at least')
    expect(await ticks(page)).not.toEqual(before)
    await page.getByRole('button', { name: 'Undo' }).click()
    await expect.poll(() => ticks(page)).toEqual(before)
    await expect.poll(() => linkedScenario(page).until).toBe(until)
  })

test('a length that the user has typed stays, also for the recipient of the link', async ({ page }) => {
  await openLab(page, 'c1.two-dead.3')
  await openSettings(page)
  await enter(page, 'Run length', '280 s')
  await enter(page, 'SYN retries', '7')
  await expect.poll(() => linkedScenario(page).world.kernel.synRetries).toBe(7)
  await reopen(page)
  await expect(headline(page)).toContainText('at least 280 s')
})

test('stored steps share an axis, and an edit in Present lasts only for those with its values', async ({ page }) => {
  await openLab(page, 'c1.frozen.1')
  const first = linkedScenario(page)
  await enter(page, 'Request timeout', '60 s')
  // The page makes the run longer for this value.
  await expect.poll(() => linkedScenario(page).until).not.toBe(first.until)
  const { view: _, ...second } = linkedScenario(page)
  const steps = [first, second].map((scenario, n) => ({
    text: `Step ${n}`,
    values: encode(scenario).slice('c1.'.length),
    view: { from: 0, to: 50_000 * (n + 1) },
    sharesAxis: true,
  }))
  await openLab(page, encode({ ...second, steps }))
  await page.getByRole('button', { name: 'Present 2 steps' }).click()
  await expect(result(page, 'a freeze')).toContainText('31 s')
  await settled(page)
  const texts = () => page.locator('.timeline-tick:visible').allTextContents()
  // Only the freeze has this timer's lane. Its grip is in view once the first step is drawn on the shared axis.
  const grips = page.getByRole('slider', { name: 'request.timeout.ms timer' })
  await expect(grips).toHaveCount(0)
  await page.getByRole('button', { name: 'Sliders' }).click()
  await expect(grips).toHaveCount(1)
  const before = await texts()
  await drag(page, page.getByRole('slider', { name: 'request.timeout.ms timer, a freeze' }), -100)
  await expect(result(page, 'a freeze')).toContainText('31 s → ')
  await page.getByRole('button', { name: 'Next' }).click()
  await expect(result(page, 'a freeze')).toContainText('60 s')
  await settled(page)
  expect(await texts()).toEqual(before)
  await enter(page, 'Request timeout', '20 s')
  await page.getByRole('button', { name: 'Exit' }).click()
  await expect(headline(page)).toContainText('60 s')
})
