// The Messages tab.

import { expect, type Page } from '@playwright/test'
import { expectAccessible, holdTrials, inBothThemes, openLab, reopen } from './lab.ts'
import { expectNoHorizontalScroll } from './measure.ts'
import { test } from './sharedTab.ts'

test.beforeEach(holdTrials)
test.use({ viewport: { width: 1440, height: 900 } })

/** That of the fetch timeout of 700 ms. Its name changes with the value. */
const diagram = (page: Page) => page.locator('.messages').getByRole('region').nth(1)
const arrowOf = (page: Page, name: RegExp) => diagram(page).getByRole('button', { name })

async function openMessages(page: Page, link = 'c1.kip1236.1'): Promise<void> {
  await openLab(page, link)
  await page.getByRole('tab', { name: 'Messages' }).click()
  await expect(page.getByRole('group', { name: /^Sequence diagram of/ }).first()).toBeVisible()
}

test('a click selects a message, and the link and the embed show the same view', async ({ page }) => {
  await openMessages(page)
  await arrowOf(page, /^900\sms: Fetch response, ignored from controller 1 to controller 2/).click()
  await expect(page.locator('.clock')).toHaveText(/^900\sms/)
  await expect(diagram(page).locator('path.selected')).toHaveCount(1)
  await expect(page.getByRole('button', { name: 'Lose this message' })).toBeVisible()
  await page.keyboard.press('Escape')
  await inBothThemes(page, () => expectAccessible(page, '.timelines'))
  await expect.poll(() => page.url()).toMatch(/tab=messages/)

  await page.goto(page.url().replace('#', '?embed#'))
  await expect(diagram(page).locator('path.selected')).toHaveCount(1)
  await expect(diagram(page).getByRole('button', { name: /^Fetch timeout, / })).toHaveCount(0)
  await reopen(page)
  await expect(page.getByRole('tab', { name: 'Messages', selected: true })).toBeVisible()
  await expect(page.locator('.clock')).toHaveText(/^900\sms/)
})

test('all messages scroll, follow the visible range, and stay in the link', async ({ page }) => {
  await openMessages(page, 'c1.short-fetch.1')
  const arrows = diagram(page).getByRole('button', { name: / from controller \d to controller \d/ })
  await expect(arrows).toHaveCount(2)
  await page.getByRole('button', { name: 'Show all messages' }).click()
  await expect.poll(() => arrows.count()).toBeGreaterThan(20)
  await expect(page.getByRole('button', { name: 'Show only the story' })).toBeInViewport()
  const count = await arrows.count()
  await page.keyboard.press('+')
  await expect.poll(() => arrows.count()).toBeLessThan(count)
  await expect.poll(() => page.url()).toMatch(/allMessages=yes/)
  await reopen(page)
  await expect(page.getByRole('button', { name: 'Show only the story' })).toBeVisible()
})

test('the name of a timer opens its value', async ({ page }) => {
  await openMessages(page)
  await diagram(page)
    .getByRole('button', { name: /^Fetch timeout, 700\sms/ })
    .click()
  await expect(
    page.getByRole('region', { name: 'Fetch timeout', exact: true }).getByRole('slider').first(),
  ).toBeVisible()
})

test('no texts overlap in the font of the page', async ({ page }) => {
  await openMessages(page, 'c1.offline.1')
  const overlaps = await page.locator('.messages').evaluate((root) => {
    const boxes = [...root.querySelectorAll('svg text')].map((text) => ({
      text: text.textContent,
      box: text.getBoundingClientRect(),
    }))
    // The box of a line is a little higher than its letters.
    const overlap = (a: DOMRect, b: DOMRect) =>
      a.left < b.right && b.left < a.right && a.top + 2 < b.bottom && b.top + 2 < a.bottom
    return boxes.filter((a, n) => boxes.slice(0, n).some((b) => overlap(a.box, b.box))).map(({ text }) => text)
  })
  expect(overlaps).toEqual([])
})

test('the playhead moves from row to row, and playback leaves the later rows pale', async ({ page }) => {
  await openMessages(page)
  const playhead = diagram(page).getByRole('slider', { name: 'Playhead' })
  await playhead.click({ position: { x: 30, y: 10 } })
  await expect(playhead).toHaveAttribute('aria-valuenow', '300')
  await playhead.press('ArrowDown')
  await expect(playhead).toHaveAttribute('aria-valuenow', '400')
  const expiry = diagram(page).getByText('expires', { exact: true })
  await expect(expiry).toHaveAttribute('opacity', '1')
  await page.getByRole('button', { name: 'Play', exact: true }).click()
  await expect(expiry).toHaveAttribute('opacity', '0.35')
  await expect(expiry).toHaveAttribute('opacity', '1', { timeout: 30_000 })
})

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true })

  test('one variant is shown at a time', async ({ page }) => {
    await openMessages(page, 'c1.unanswered.1')
    await expectNoHorizontalScroll(page)
    const picture = page.locator('.messages-picture')
    await expect(picture).toContainText('TCP retries')
    await page.getByRole('group', { name: 'Variant in the picture' }).getByRole('button', { name: 'Kafka 0.9' }).tap()
    await expect(picture).toContainText('Request timeout expires')
  })
})

test('a lab that counts steps has no such tab', async ({ page }) => {
  await openLab(page, 'c1.elr.1')
  await expect(page.getByRole('tablist', { name: 'View of the run' }).getByRole('tab')).toHaveText([
    'Timeline',
    'Cluster',
    'Sweep',
  ])
})

test('a message can be lost, and its claim stays beside the picture', async ({ page }) => {
  await openLab(page, 'kip-1236/3')
  const claims = page.getByRole('region', { name: 'Claims' })
  await arrowOf(page, /^0\sms: Fetch from controller 2 to controller 1/).press('Enter')
  await expect(claims).toBeVisible()
  await page.getByRole('button', { name: 'Lose this message' }).click()
  await expect(arrowOf(page, /^0\sms: Fetch from controller 2 to controller 1, lost/)).toBeAttached()
  await expect(claims).toBeVisible()
})
