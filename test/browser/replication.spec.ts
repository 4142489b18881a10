import { expect, type Locator, type Page } from '@playwright/test'
import { partitionPresets } from '../../src/labs/replication/presets.ts'
import {
  expectAccessible,
  holdTrials,
  inBothThemes,
  openLab,
  openSection,
  openSettings,
  pictured,
  tested,
} from './lab.ts'
import { test } from './sharedTab.ts'

test.beforeEach(holdTrials)

/** The preset about eligible leader replicas, with 4 variants and 9 steps. */
const ELR = 'c1.elr.1'
const PROMISES = 'What each release promises'

const table = (page: Page) => page.getByRole('region', { name: PROMISES }).locator('.promises')
const pictures = (page: Page) => page.getByRole('region', { name: /^Partition, / })

async function open(page: Page, link: string): Promise<void> {
  await openLab(page, link)
  await openSection(page, 'Partition')
}

/** Expects a variant's logs and record list to be completely in the window. */
async function expectVisibleInFull(picture: Locator): Promise<void> {
  for (const part of ['.picture-logs', '.picture-details'])
    await expect(picture.locator(part)).toBeInViewport({ ratio: 0.99 })
}

test('the table of promises stays open when the window is resized', async ({ page }) => {
  await page.setViewportSize({ width: 1400, height: 900 })
  await open(page, ELR)
  await openSection(page, PROMISES)
  await expect(table(page)).toBeVisible()
  await page.setViewportSize({ width: 390, height: 844 })
  await expect(page.locator('.phone-bar')).toBeAttached()
  await expect(table(page)).toBeVisible()
  await page.setViewportSize({ width: 1400, height: 900 })
  await expect(page.locator('.phone-bar')).not.toBeAttached()
  await expect(table(page)).toBeVisible()
})

test('playback stops at the last step', async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 900 })
  await open(page, ELR)
  await page.getByLabel('Speed').selectOption('10')
  await page.getByRole('button', { name: 'Play', exact: true }).click()
  await expect(page.locator('.where')).toContainText('After step 9 of 9')
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible()
  await expect(page.locator('.clock')).toHaveText('step 9')
})

test.describe('with the partition open', () => {
  test.beforeEach(async ({ page }) => {
    await page.setViewportSize({ width: 1440, height: 1400 })
    await open(page, ELR)
  })

  test('the search pauses, resumes, keeps its results after a reload and opens a counterexample', async ({ page }) => {
    await openSection(page, PROMISES)
    const cell = table(page).locator('button[aria-label^="Case 2, acks=2, Kafka 0.8.1: R1 in H1 "]')
    await cell.click()
    await expect(cell).toHaveAttribute('aria-label', /is violated in 5 steps .* lost/)
    await table(page).getByRole('button', { name: 'Search all' }).click()
    await table(page).getByRole('button', { name: 'Pause' }).click()
    await table(page).getByRole('button', { name: 'Resume' }).click()
    await table(page).getByRole('button', { name: 'Pause' }).click()
    await page.reload()
    await openSection(page, PROMISES)
    await expect(cell).toHaveAttribute('aria-label', /is violated in 5 steps .* lost/)
    await cell.click()
    await expect(page.locator('h1')).toContainText('loses')
    await expect(page.locator('h1')).toBeInViewport()
    await openSection(page, 'Partition')
    await expect(page.getByText('m0 ✓ acknowledged, ✕ lost')).toBeVisible()
    await expect(page.locator('.where')).toContainText('After step 5 of 5')
  })

  test('"Add a step" moves the cursor to the last step and the focus to the partition', async ({ page }) => {
    await page.getByRole('button', { name: 'Partition', exact: true }).click()
    await expect(pictures(page)).toHaveCount(0)
    await openSettings(page)
    await page.getByRole('button', { name: 'Add a step' }).press('Enter')
    await expect(page.locator('#partition:focus-within')).toBeVisible()
    await expect(page.locator('.where')).toContainText('After step 9 of 9')
  })
})

for (const viewport of [
  { width: 1024, height: 768 },
  { width: 1440, height: 900 },
]) {
  test(`at ${viewport.width} px the logs and records of both compared variants fit in the window`, async ({ page }) => {
    await page.setViewportSize(viewport)
    await open(page, 'c1.kip101.1')
    const closed = page.getByTitle('Draw and compare this variant').last()
    const name = String(await closed.locator('.band-name').textContent())
    await closed.click()
    await expect(pictures(page).getByText(name, { exact: true })).toBeVisible()
    await expect(pictures(page)).toHaveCount(2)
    await page.locator('.pictures').evaluate((both) => both.scrollIntoView())
    for (const picture of await pictures(page).all()) await expectVisibleInFull(picture)
  })
}

for (const viewport of [
  { width: 1440, height: 900 },
  { width: 390, height: 844 },
]) {
  test.describe(`at ${viewport.width} px`, () => {
    test.use({ viewport })

    test('the page with the partition is accessible', async ({ page }) => {
      await open(page, 'c1.kip101.1')
      await tested(page)
      await inBothThemes(page, () => expectAccessible(page))
    })
  })
}

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true })

  test('no preset cuts off a result or scrolls sideways', async ({ page }) => {
    await open(page, ELR)
    for (const { link, revision, scenario } of partitionPresets) {
      // Only the fragment changes, so the page is not loaded again.
      await page.goto(`/#c1.${link}.${revision}`)
      await expect(page.locator('.situation > strong')).toContainText(scenario.title)
      await page.getByRole('tab', { name: 'Timeline' }).click()
      await pictured(page)
      await openSection(page, 'Partition')
      const bands = page.locator('.band')
      await expect(bands.first()).toBeVisible()
      const cut = await bands.evaluateAll((all) => all.filter((each) => each.scrollWidth > each.clientWidth).length)
      expect([link, cut]).toEqual([link, 0])
      const wide = await page.evaluate(() => document.documentElement.scrollWidth - window.innerWidth)
      expect([link, wide]).toEqual([link, 0])
    }
  })

  test('"Add a step" closes the sheet and shows the partition', async ({ page }) => {
    await openLab(page, ELR)
    await page.getByRole('button', { name: 'Settings', exact: true }).tap()
    await page.getByRole('button', { name: 'Add a step' }).tap()
    await expect(page.getByRole('dialog')).toBeHidden()
    await expect(page.getByRole('button', { name: 'Produce a record' })).toBeInViewport()
    await pictures(page)
      .first()
      .evaluate((picture) => picture.scrollIntoView())
    await expectVisibleInFull(pictures(page).first())
  })
})
