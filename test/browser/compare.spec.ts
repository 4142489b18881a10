// Comparing variants on the timeline: the pair, the overlay, and links that restore them.

import { expect, type Locator, type Page } from '@playwright/test'
import {
  band,
  framesLater,
  headline,
  holdTrials,
  NEW,
  OLD,
  openLab,
  openSettings,
  openViewMenu,
  pictured,
  reopen,
  result,
  settingRow,
  settled,
} from './lab.ts'
import { test } from './sharedTab.ts'

test.beforeEach(holdTrials)

// Tall enough to show the lanes of all variants.
test.use({ viewport: { width: 1280, height: 1100 } })

const FOUR_VARIANTS = 'c1.leader.1'

const clock = (page: Page): Locator => page.locator('.timelines .clock')
/** The names of the variants that are drawn. */
const openVariants = (page: Page): Locator => page.locator('.timeline-group .band-name')
const overlaySwitch = async (page: Page): Promise<Locator> =>
  (await openViewMenu(page)).getByLabel('Overlay the compared variants')

async function compare(page: Page, ...names: string[]): Promise<void> {
  for (const name of names) await band(page, name).locator('.main').or(result(page, name)).click()
}

test('a click on the line of another variant compares it, and a link restores the pair', async ({ page }) => {
  await openLab(page, FOUR_VARIANTS)
  await expect(openVariants(page)).toHaveText(['Kafka 2.7', 'Kafka 3.9'])
  await compare(page, OLD, 'KIP-601 draft')
  await expect(openVariants(page)).toHaveText([OLD, 'KIP-601 draft'])
  await expect(headline(page)).toContainText('131')
  const sentence = (await headline(page).textContent()) ?? ''

  await expect(page).toHaveURL(/compared=1,2/)
  await page.reload()
  await expect(openVariants(page)).toHaveText([OLD, 'KIP-601 draft'])
  await expect(headline(page)).toHaveText(sentence)
})

test('Enter goes to a result from its lane', async ({ page }) => {
  await openLab(page)
  await result(page, NEW).press('Enter')
  await expect(clock(page)).toHaveText('10.047 s')
  await result(page, OLD).press('Enter')
  await expect(clock(page)).toHaveText('131 s')
})

test('an overlay draws both variants in one group, and a mark selects its own variant', async ({ page }) => {
  await openLab(page)
  await settled(page)
  const lower = page.locator('.timeline-group', { has: page.getByRole('heading', { name: NEW }) })
  const upper = page.locator('.timeline-group', { has: page.getByRole('heading', { name: OLD }) })
  await (await overlaySwitch(page)).check()
  await page.keyboard.press('Escape')
  const top = async (group: Locator) => (await group.boundingBox())?.y
  await expect.poll(async () => (await top(lower)) === (await top(upper))).toBe(true)
  const bar = await lower.getByRole('listitem').first().boundingBox()
  const plot = await page.locator('.timeline-strip').boundingBox()
  await page.mouse.click((plot?.x ?? 0) + 8, (bar?.y ?? 0) + 8)
  await expect(page.locator('.why > .why-when')).toContainText(NEW)
  await expect(page.locator('.why h2')).toContainText('setup timeout')
})

test('a link restores the overlay', async ({ page }) => {
  await openLab(page)
  await (await overlaySwitch(page)).check()
  await page.keyboard.press('Escape')
  const link = () => page.evaluate(() => location.hash.slice(1))
  await expect.poll(link).toMatch(/overlay/)
  await reopen(page)
  await expect(await overlaySwitch(page)).toBeChecked()
  await (await overlaySwitch(page)).uncheck()
  await expect.poll(() => page.evaluate(() => location.hash)).not.toMatch(/overlay/)
})

test('an edit of a variant below the window does not scroll the page', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 })
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await openLab(page, 'c1.k1555-1.1')
  await openSettings(page)
  await settingRow(page, 'acks').locator('[data-paths^="variants.3."] select').selectOption('1')
  await pictured(page)
  await expect(page.locator('.steps-band .band-name').last()).toHaveText('acks=1 (4)')
  await framesLater(page)
  expect(await page.evaluate(() => scrollY)).toBe(0)
})
