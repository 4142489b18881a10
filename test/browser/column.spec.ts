// The column beside the picture: its tabs, what covers them, and what stays in place.

import { expect } from '@playwright/test'
import { expectAccessible, headline, holdTrials, NEW, OLD, openLab, reopen, settled } from './lab.ts'
import { boxOf, overlappingTextsOf } from './measure.ts'
import { test } from './sharedTab.ts'

const OWN =
  'c1.e.two-of-two.1&title=My+cluster&until=auto&replicas=3&firstBroker=1&f1=black-hole,1,10000&v1.name=Today&v2.name=Proposal&v2.request.timeout.ms=11000&preset=new&range=0,60000&question=outage,broker-session,request&pinned=yes&v1.min.insync.replicas=.dd398c23'

const button = (page, name) => page.getByRole('button', { name, exact: true })
const tabs = (page) => page.getByRole('tablist', { name: 'Side panel' }).getByRole('tab')
const currentTab = (page) => tabs(page).and(page.locator('[aria-selected=true]'))
const placesOf = (page, selector) =>
  page.locator(selector).evaluateAll((parts) => parts.map((part) => part.getBoundingClientRect().y))
const sliderNames = (page) =>
  page.locator('.sliders input[type=range]').evaluateAll((sliders) => sliders.map((slider) => slider.ariaLabel))

test.use({ reducedMotion: 'reduce' })
test.beforeEach(holdTrials)

test.describe('on a laptop', () => {
  test.use({ viewport: { width: 1366, height: 650 } })

  test('an example opens on Inputs, and no tab or cover changes the picture', async ({ page }) => {
    await openLab(page, '')
    await settled(page)
    await expect(tabs(page)).toHaveText(['Inputs', 'Results', 'Why', 'What to set', 'Events'])
    await expect(currentTab(page)).toHaveText('Inputs')
    const picture = await boxOf(page.locator('.timeline'))
    async function expectSamePicture() {
      expect(await boxOf(page.locator('.timeline'))).toEqual(picture)
      expect(await overlappingTextsOf(page)).toEqual([])
    }
    await expectAccessible(page)
    for (const tab of (await tabs(page).all()).toReversed()) {
      await tab.click()
      await expectSamePicture()
    }
    for (const [opener, wayBack] of [
      ['Is KIP-601 right?', '‹ Back to Inputs'],
      ['Settings', 'Done'],
      ['max.block.ms', '‹ Back to Inputs'],
    ]) {
      await button(page, opener).click()
      await expect(tabs(page)).toHaveCount(0)
      await expectSamePicture()
      await expectAccessible(page, '.side')
      await button(page, wayBack).click()
      await expect(currentTab(page)).toHaveText('Inputs')
    }
  })

  test('the column folds away, and its button keeps the focus', async ({ page }) => {
    await openLab(page, '')
    const { width } = await boxOf(page.locator('.timeline'))
    await button(page, 'Side column').press('Enter')
    await expect(tabs(page)).toHaveCount(0)
    expect((await boxOf(page.locator('.timeline'))).width).toBeGreaterThan(width + 250)
    await page.keyboard.press('Enter')
    await expect(currentTab(page)).toHaveText('Inputs')
  })

  test('each variant has its explanation, and only the title and the headline stand above the picture', async ({
    page,
  }) => {
    await openLab(page, '')
    await expect(page.locator('.answer').locator('p, h1')).toHaveCount(2)
    await expect(page.locator('.notes-below')).toContainText('forces the order')
    for (const view of ['Timeline', 'Messages', 'Cluster']) {
      await page.getByRole('tab', { name: view }).click()
      await expect(page.locator('.variant-head', { hasText: OLD })).toContainText('no connection timeout of its own')
      await expect(page.locator('.variant-head', { hasText: NEW })).toContainText('has its own connection timeout')
    }
  })

  test('after the first edit has added the line Cost, an edit moves nothing but its consequences', async ({ page }) => {
    const FIXED = '.input, .timeline-axis, .timeline-header, .timeline-name, .side-actions'
    for (const [link, name, value] of [
      ['', 'Setup timeout', '3000'],
      ['c1.broker-dies.1', 'Broker session', '6000'],
    ]) {
      await openLab(page, link)
      await settled(page)
      async function enter(text) {
        const before = await headline(page).textContent()
        await page.getByRole('textbox', { name, exact: true }).fill(text)
        await page.keyboard.press('Enter')
        await settled(page)
        await expect(headline(page)).not.toHaveText(before)
        return placesOf(page, FIXED)
      }
      const places = await enter('4000')
      await expect(page.locator('.verdicts.of-edit')).toBeVisible()
      expect(await enter(value), link).toEqual(places)
      await expect(page).toHaveURL(new RegExp(`=${value}&`))
      await reopen(page)
      await expect.poll(() => placesOf(page, FIXED), link).toEqual(places)
    }
  })

  test('one’s own comparison opens on Results below its sentence, and a reload keeps the order of its sliders', async ({
    page,
  }) => {
    await openLab(page, OWN)
    await expect(currentTab(page)).toHaveText('Results')
    await expect(page.getByRole('region', { name: 'System' })).toBeInViewport({ ratio: 1 })
    await tabs(page).first().click()
    await page.getByRole('textbox', { name: 'Broker session', exact: true }).fill('15000')
    await page.keyboard.press('Enter')
    await headline(page).click()
    await settled(page)
    await expect(page).toHaveURL(/15000/)
    const names = await sliderNames(page)
    await reopen(page)
    await tabs(page).first().click()
    expect(await sliderNames(page)).toEqual(names)
  })

  test('a claim has its own sliders', async ({ page }) => {
    await openLab(page, 'kip-601/1')
    await expect(page.locator('.sliders').getByRole('slider', { name: /^SYN retries/ })).toBeInViewport()
    await expect(page.locator('.claims > [aria-current]')).toBeInViewport()
  })
})

test('a high window has the sliders, Why and both state machines on its first screen', async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 900 })
  await openLab(page, '')
  await expect(currentTab(page)).toHaveText('Why')
  await expect(page.locator('.sliders-heading')).toHaveText([NEW, 'Both variants'])
  for (const part of ['.sliders', '.story >> nth=0', '.state-machines', '.source-links'])
    await expect(page.locator(part)).toBeInViewport({ ratio: 1 })
  for (const [link, first, second] of [
    ['kip-601', 'kernel timeout, 127 s', 'setup timeout, 10 s'],
    ['kip-19', 'kernel timeout, 927 s', 'request timeout, 30 s'],
    ['kip-1236', 'fetch timeout, 400 ms', 'fetch timeout of 1 s not reached'],
  ]) {
    await openLab(page, link)
    await expect(page.locator('.state-machine > svg')).toContainText([first, second])
    await expect(page.locator('.state-machines')).toBeInViewport({ ratio: 1 })
  }
})

test('a low window has the whole open claim, the buttons, and a link to the state machines', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 })
  for (const link of ['kip-601/5', 'kip-1236/4']) {
    await openLab(page, link)
    for (const part of ['.claims > [aria-current]', '.side-actions'])
      await expect(page.locator(part)).toBeInViewport({ ratio: 0.99 })
    expect(await page.locator('.side-column').evaluate((column) => column.scrollHeight - column.clientHeight)).toBe(0)
    await button(page, 'Show the state machines').click()
    await expect(page.locator('.state-machines')).toBeInViewport({ ratio: 0.99 })
    await expect(page.locator('.state-machines')).toBeFocused()
  }
})

test('a comparison keeps its state machines folded', async ({ page }) => {
  await openLab(page, OWN)
  await expect(page.locator('.state-machine')).toHaveCount(0)
  await button(page, 'State machines').click()
  await expect(page.locator('.state-machine h2')).toContainText(['Today', 'Proposal'])
  await expectAccessible(page, '.state-machines')
})
