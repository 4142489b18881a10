import { expect, type Locator, type Page } from '@playwright/test'
import { holdTrials, openLab, settled, showEachNode } from './lab.ts'
import { test } from './sharedTab.ts'

test.beforeEach(holdTrials)

/** The preset in which n1's first Fetch response to n2 is lost. */
const LOST_RESPONSE = 'c1.answer.1'

/** A lane of variant B, which is compared, by its name. */
const lane = (page: Page, name: string): Locator =>
  page
    .locator('.timeline-group')
    .nth(1)
    .locator('.timeline-name:not([data-kind=timer])', { hasText: new RegExp(`^${name}`) })

const faults = (page: Page, name: string | RegExp): Locator => page.locator('.timeline').getByRole('button', { name })

async function boxOf(of: Locator): Promise<{ x: number; y: number; width: number; height: number }> {
  const box = await of.boundingBox()
  if (box === null) throw new Error('it is not on the screen')
  return box
}

test.beforeEach(async ({ page }) => {
  // Tall enough to show the lanes of all variants.
  await page.setViewportSize({ width: 1440, height: 1100 })
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await openLab(page, LOST_RESPONSE)
  await showEachNode(page)
  await settled(page)
  // The editing tools load at the first input.
  await page.mouse.move(5, 5)
})

test('a compared variant has a lane for each node', async ({ page }) => {
  const names = page.locator('.timeline-group').nth(1).locator('.timeline-name:not([data-kind=timer])')
  await expect(names).toHaveText([/^Elections/, /^Leader/, /^controller 1/, /^controller 2/, /^controller 3/])
})

test('a double click on the bar of a healthy node adds a fault of that node', async ({ page }) => {
  await lane(page, 'controller 3').evaluate((name) => name.scrollIntoView({ block: 'center' }))
  const { y } = await boxOf(lane(page, 'controller 3'))
  await page.mouse.dblclick(700, y + 8)
  await page.getByRole('button', { name: /^Take it offline/ }).click()
  await expect(faults(page, /Controller 3.* cut/).first()).toBeVisible()
})
