// Seeded walks through all screens. After each step, the address shows the same screen in another browser, both when it is
// opened and when it is pasted. Back shows the screen before.

import { readFileSync } from 'node:fs'
import { expect } from '@playwright/test'
import { uniform } from '../../src/base/core/random.ts'
import { decodeTalk } from '../../src/base/talk/link.ts'
import { SEED } from '../support/propertySeed.ts'
import { isSampled, sampledRuns } from '../support/sample.ts'
import { copyFromShare, headline, holdTrials, openLab, tested } from './lab.ts'
import { test } from './sharedTab.ts'

const STEPS = isSampled ? 3 : 8

test.use({ hasOwnTab: true, reducedMotion: 'reduce' })
test.beforeEach(holdTrials)

const button = (page, name) => page.getByRole('button', { name, exact: true })

/** The kind of screen, its heading, its picture and its values. The headings of a review and a range wait for many runs. */
const screenOf = (page) =>
  page.evaluate(() => {
    const texts = (selector) => [...document.querySelectorAll(selector)].map(({ textContent }) => textContent)
    const hasSlowHeading = document.querySelector('main.review, .sides-band, main.overview')
    // After an edit, only the presenter keeps the last slide, with the verdicts on the unedited example.
    const withoutTotal = (text) => (location.hash.includes('&was=') ? text.replace(/ of \d+/, '') : text)
    return {
      kind: document.querySelector('main')?.className.replace(/ stale/, ''),
      destination: texts('.destinations > [aria-current=page], .destinations [aria-current=page]'),
      heading: hasSlowHeading ? [] : texts('h1'),
      picture: texts('.timelines-toolbar [aria-selected=true], .present-views > [aria-pressed=true]'),
      lanes: texts('main:not(.review, .lesson, .overview) li.timeline-name > span'),
      slide: texts('.present .step-buttons > span:not([role])').map(withoutTotal),
      step: document.querySelector('.lesson progress')?.ariaLabel,
      values: [...document.querySelectorAll('.lab .sliders input[type=text]')].map(({ value }) => value),
    }
  })

async function editFirstSlider(page) {
  if (await button(page, 'Sliders').isVisible()) await button(page, 'Sliders').click()
  await page.locator('.sliders input[type=range]').first().press('ArrowLeft')
  await page.locator('main').focus()
  if (await button(page, 'Sliders').isVisible()) await button(page, 'Sliders').click()
}

const goTo = (address) => (page) => page.evaluate((hash) => location.assign(hash), `#${address}`)
const click = (name) => (page) => button(page, name).click()

/** Each move has the element that it needs, and says whether it leads to another screen. */
const moves = [
  { needs: '.header', isNew: true, make: click('Examples'), unless: 'main.examples' },
  { needs: '.header', isNew: true, make: click('Check a config or error'), unless: 'main.check' },
  { needs: '.header', isNew: true, make: click('Review a system'), unless: 'main.review' },
  { needs: 'main', isNew: true, make: goTo('learn/record/3'), unless: 'main.lesson' },
  { needs: 'main', isNew: true, make: goTo('kip-601/3'), unless: '.claim-links' },
  { needs: 'main', isNew: true, make: goTo('kip-19/slide/11'), unless: 'main.present' },
  { needs: '.lab .timelines-toolbar', isNew: true, make: click('Present') },
  { needs: 'main.present', isNew: true, make: click('Exit') },
  { needs: 'main.present .timelines', make: editFirstSlider },
  { needs: '.lab .sliders input[type=range]', make: editFirstSlider },
  {
    needs: '.step-buttons .primary:not([aria-disabled=true])',
    make: (page) => page.locator('.step-buttons .primary').click(),
  },
  { needs: '.lab #tab-messages', make: (page) => page.locator('#tab-messages').click() },
]

/** Waits until the screen and the address have stopped changing, and returns both. */
async function settle(page) {
  let last = {}
  await expect
    .poll(
      async () => {
        const isLoaded = (await page.locator('h1', { hasNotText: 'Computing…' }).count()) > 0
        const now = { screen: await screenOf(page), url: page.url() }
        const isSame = JSON.stringify(now) === JSON.stringify(last)
        last = now
        return isSame && isLoaded && !(await page.locator('.stale, html[data-typing]').count())
      },
      { intervals: [700] },
    )
    .toBe(true)
  return last
}

function paste(text) {
  const clipboardData = new DataTransfer()
  clipboardData.setData('text/plain', text)
  document.body.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }))
}

for (let walk = 0; walk < sampledRuns(8); walk++)
  test(`in walk ${walk}, each address shows the same screen to others, and Back shows the one before`, async ({
    page,
    context,
  }) => {
    test.slow()
    const other = await context.newPage()
    await holdTrials({ page: other })
    await openLab(page, 'kip-19')
    let before = await settle(page)
    for (let step = 0; step < STEPS; step++) {
      const possible = []
      for (const move of moves) {
        const isOffered = (await page.locator(move.needs).count()) > 0
        if (isOffered && !(move.unless && (await page.locator(move.unless).count()))) possible.push(move)
      }
      const move = possible[Math.floor(uniform(SEED, 'routes', String(walk), step) * possible.length)]
      await page.bringToFront()
      await move.make(page)
      if (move.isNew) await expect.poll(() => screenOf(page)).not.toEqual(before.screen)
      const now = await settle(page)

      await other.bringToFront()
      await other.goto('about:blank')
      await other.goto(now.url)
      await expect.poll(() => screenOf(other), { message: `opened: ${now.url}` }).toEqual(now.screen)
      await openLab(other, 'c1.two-dead.3')
      await other.evaluate(paste, `See ${now.url}.`)
      await expect.poll(() => screenOf(other), { message: `pasted: ${now.url}` }).toEqual(now.screen)

      await page.bringToFront()
      // The edits of a presentation end with it.
      const hasLostEdits = before.screen.kind === 'present' && before.url.includes('#c1.e.')
      if (move.isNew && !hasLostEdits) {
        await page.goBack()
        await expect.poll(() => screenOf(page), { message: `back to ${before.url}` }).toEqual(before.screen)
        await page.goForward()
        await expect.poll(() => screenOf(page), { message: `forward to ${now.url}` }).toEqual(now.screen)
      }
      before = await settle(page)
    }
  })

test('the link of a slide has the presenter’s values, and that of a claim has its tab', async ({ page }) => {
  await openLab(page, 'kip-19/slide/11')
  await button(page, 'Sliders').click()
  await page.getByRole('textbox', { name: 'Request timeout' }).fill('5000')
  await page.keyboard.press('Enter')
  await expect(page).toHaveURL(/request\.timeout\.ms=5000.*\/slide\/11$/)

  await openLab(page, 'kip-601/3')
  await page.getByRole('tab', { name: 'Messages' }).click()
  const claim = await headline(page).textContent()
  const link = await copyFromShare(page, 'Copy link')
  expect(link).toMatch(/tab=messages.*\/kip-601\/3$/)
  await page.goto('about:blank')
  await page.goto(link)
  await expect(headline(page)).toHaveText(claim)
})

test('an open claim leads its talk and its note, with its verdict', async ({ page }) => {
  await openLab(page, 'kip-601/3')
  const claim = await headline(page).textContent()
  await tested(page)
  expect(await copyFromShare(page, 'Copy as Markdown')).toMatch(/^### KIP-601 says.*\n\nThis does not hold\./)
  await button(page, 'Present').click()
  await expect(headline(page)).toHaveText(claim)
  await expect(page.locator('.present-verdicts')).toContainText('Does not hold')
})

test('the image of a slide names the state that has just begun, as the slide does', async ({ page }) => {
  await openLab(page, 'kip-19/slide/3')
  await button(page, 'Export').click()
  const download = page.waitForEvent('download')
  await page.getByRole('button', { name: 'Download this slide as SVG' }).click()
  expect(readFileSync(await (await download).path(), 'utf8')).toContain('Open, but broker 1 does not respond')
})

test('the step of a lesson is stored as what it shows, and its words give way to other values', async ({ page }) => {
  await openLab(page, 'learn/connecting/4')
  await expect(page.locator('.lesson-text')).not.toBeEmpty()
  const words = await page.locator('.lesson-text').textContent()
  await button(page, 'Add to talk').click()
  await page.getByRole('link', { name: 'Open your talk' }).click()
  const link = await copyFromShare(page, 'Copy link')
  expect(decodeTalk(link.split('#talk/')[1]).talk.slides.at(-1).address).toMatch(/^c1\./)
  await page
    .getByRole('button', { name: /^Show slide/ })
    .last()
    .click()
  await expect(headline(page)).toHaveText(words)
  await button(page, 'Sliders').click()
  await page.getByRole('textbox', { name: 'Latency' }).fill('20')
  await page.keyboard.press('Enter')
  await expect(headline(page)).toHaveText(/waits \d+.ms/)
})

test('the slide of an open question has its choices, and no picture that answers it', async ({ page }) => {
  await openLab(page, 'learn/request-timeout/2')
  const choice = await page.locator('.choices > button').last().textContent()
  await button(page, 'Add to talk').click()
  await page.getByRole('link', { name: 'Open your talk' }).click()
  await page
    .getByRole('button', { name: /^Show slide/ })
    .last()
    .click()
  await expect(page.locator('.talk-lines')).toContainText(choice)
  await expect(page.locator('.present .timelines')).toHaveCount(0)
})

test('a presented lesson can be exported', async ({ page }) => {
  await openLab(page, 'learn/connecting/4')
  await button(page, 'Present').click()
  await button(page, 'Export').click()
  const download = page.waitForEvent('download')
  await page.getByRole('button', { name: 'Download this slide as SVG' }).click()
  expect(readFileSync(await (await download).path(), 'utf8')).toMatch(/TCP is up.*CHECKING_API_VERSIONS/s)
})

test('a look at Choose a timeout leaves the review and the comparison as they were', async ({ page }) => {
  await openLab(page, 'c1.frozen.1')
  const comparison = await headline(page).textContent()
  await button(page, 'Review a system').click()
  await page.getByRole('textbox', { name: 'Number of brokers' }).fill('7')
  await page.keyboard.press('Enter')
  await button(page, 'Choose a timeout').click()
  await page
    .getByRole('button', { name: /request\.timeout\.ms$/ })
    .first()
    .click()
  await page.locator('.sides-band').waitFor()
  await button(page, 'Review a system').click()
  await expect(page.getByRole('textbox', { name: 'Number of brokers' })).toHaveValue('7')
  await page.getByTitle('Back to the lab').click()
  await expect(headline(page)).toHaveText(comparison)
})

test('a lesson keeps its solution, and is done only when it was taken', async ({ page }) => {
  await openLab(page, 'learn/request-timeout/6')
  const field = page.getByRole('textbox', { name: 'Request timeout' })
  await field.fill('10000')
  await field.press('Enter')
  await button(page, 'Learn').click()
  await goTo('learn/record/99')(page)
  await page.locator('.lesson-text').waitFor()
  await button(page, 'Learn').click()
  await expect(page.locator('ol.overview-lessons')).toContainText('KIP-19')
  await expect(page.locator('ol.overview-lessons')).not.toContainText('Done')
  await goTo('learn/request-timeout/6')(page)
  await expect(field).toHaveValue('10000')
})

test('a slide beyond the last opens the last, and an address that changes during the start is followed', async ({
  page,
}) => {
  await openLab(page, 'kip-19/slide/999')
  await expect(page.locator('.step-buttons')).toContainText('13 of 13')
  await page.goto('about:blank')
  await page.goto('/', { waitUntil: 'domcontentloaded' })
  await goTo('learn')(page)
  await expect(page.locator('main.overview')).toBeVisible()
})
