import { expect, type Page } from '@playwright/test'
import { partitionPresets } from '../../src/labs/replication/presets.ts'
import { sampledInputs } from '../support/sample.ts'
import { expectAccessible, holdTrials, inBothThemes, openLab, openSection, pictured, tested } from './lab.ts'
import { test } from './sharedTab.ts'

test.beforeEach(holdTrials)

/** The preset about eligible leader replicas, with 4 variants and 9 steps. */
const ELR = 'c1.elr.1'
const PROMISES = 'What each release promises'

const table = (page: Page) => page.getByRole('region', { name: PROMISES }).locator('.promises')
const grids = (page: Page) => page.getByRole('grid')
const heading = (page: Page, step: number) => page.getByRole('button', { name: new RegExp(`^${step}\\. `) })

test('playback stops at the last step, and the table of promises stays open when the window is resized', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1440, height: 900 })
  await openLab(page, ELR)
  await page.getByLabel('Speed').selectOption('10')
  await page.getByRole('button', { name: 'Play', exact: true }).click()
  await expect(page.locator('.clock')).toHaveText('step 9')
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible()
  const [playhead, last] = [
    await page.locator('.steps-rows .playhead').first().boundingBox(),
    await heading(page, 9).boundingBox(),
  ]
  expect(Math.abs(playhead.x - last.x)).toBeLessThan(4)

  await openSection(page, PROMISES)
  await expect(table(page)).toBeVisible()
  await page.setViewportSize({ width: 390, height: 844 })
  await expect(page.locator('.phone-bar')).toBeAttached()
  await expect(table(page)).toBeVisible()
  await page.setViewportSize({ width: 1400, height: 900 })
  await expect(page.locator('.phone-bar')).not.toBeAttached()
  await expect(table(page)).toBeVisible()
})

test.describe('in a tall window', () => {
  test.beforeEach(async ({ page }) => {
    await page.setViewportSize({ width: 1440, height: 1400 })
    await openLab(page, ELR)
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
    await expect(page.getByRole('gridcell', { name: 'Step 5: lost' })).toBeVisible()
    await expect(page.locator('.clock')).toHaveText('step 5')
  })
})

test('a long schedule scrolls to an added step, and the names and headings stay with it', async ({ page }) => {
  await page.setViewportSize({ width: 1024, height: 768 })
  await openLab(page, ELR)
  for (const step of [10, 11]) {
    await page.getByRole('button', { name: 'Add a step' }).press('Enter')
    await page.getByRole('button', { name: 'Producer sends a record' }).press('Enter')
    await expect(heading(page, step)).toBeInViewport({ ratio: 0.99 })
  }
  await expect(heading(page, 1)).not.toBeInViewport()
  const row = grids(page).first().getByRole('row').last()
  await expect(row.getByRole('rowheader')).toBeInViewport({ ratio: 1 })
  await row.getByRole('gridcell').last().press('Home')
  await expect(heading(page, 1)).toBeInViewport({ ratio: 0.99 })
})

test('the logs and records of both compared variants fit in the window', async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 900 })
  await openLab(page, 'c1.kip101.1')
  const closed = page.getByTitle('Draw and compare this variant').last()
  const name = String(await closed.locator('.band-name').textContent())
  await closed.click()
  await expect(page.getByRole('grid', { name })).toBeAttached()
  await expect(grids(page)).toHaveCount(2)
  for (const row of await grids(page).getByRole('rowheader').all()) await expect(row).toBeInViewport({ ratio: 0.99 })
})

for (const viewport of [
  { width: 1440, height: 900 },
  { width: 390, height: 844 },
]) {
  test.describe(`at ${viewport.width} px`, () => {
    test.use({ viewport })

    test('the page with the partition is accessible', async ({ page }) => {
      await openLab(page, 'c1.kip101.1')
      await tested(page)
      await inBothThemes(page, () => expectAccessible(page))
    })
  })
}

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true })

  test('no preset cuts off a result or scrolls sideways', async ({ page }) => {
    await openLab(page, ELR)
    for (const { link, revision, scenario } of sampledInputs(partitionPresets)) {
      // Only the fragment changes, so the page is not loaded again.
      await page.goto(`/#c1.${link}.${revision}`)
      await expect(page.locator('.situation > strong')).toContainText(scenario.title)
      await page.getByRole('tab', { name: 'Timeline' }).click()
      await pictured(page)
      const bands = page.locator('.band')
      await expect(bands.first()).toBeVisible()
      const cut = await bands.evaluateAll((all) => all.filter((each) => each.scrollWidth > each.clientWidth).length)
      expect([link, cut]).toEqual([link, 0])
      const wide = await page.evaluate(() => document.documentElement.scrollWidth - window.innerWidth)
      expect([link, wide]).toEqual([link, 0])
    }
  })

  test('a tap on a step inserts another', async ({ page }) => {
    await openLab(page, ELR)
    await heading(page, 4).tap()
    await page.getByRole('button', { name: 'Insert a step before' }).tap()
    await page.getByRole('button', { name: 'B fetches', exact: true }).tap()
    await expect(heading(page, 4)).toHaveAccessibleName('4. B fetches m0')
  })
})
