// Each lab, opened from a link in a new tab, survives the controls of its first screen and the forms behind them.

import { expect, type Locator, type Page } from '@playwright/test'
import { sampledInputs } from '../support/sample.ts'
import { holdTrials, openLab, openSettings, pictured, releaseTrials } from './lab.ts'
import { test } from './sharedTab.ts'

/** Sections and forms load on demand, so an error can come later than the click. */
async function settle(page: Page): Promise<void> {
  await page.waitForLoadState('networkidle')
  await pictured(page)
}

/** Chooses every option of a list, and the first one again. */
async function chooseEach(list: Locator): Promise<void> {
  const count = await list.locator('option').count()
  for (let index = 1; index <= count; index++) await list.selectOption({ index: index % count })
}

for (const link of sampledInputs([
  'c1.two-dead.2',
  'c1.mute.2',
  'c1.frozen.1',
  'c1.enough.1',
  'c1.k1555-1.1',
  'c1.slow-batch.2',
]))
  test(`#${link} survives its controls`, async ({ page }) => {
    const errors: string[] = []
    page.on('pageerror', ({ message }) => errors.push(message))
    page.on('console', (message) => message.type() === 'error' && errors.push(message.text()))
    await holdTrials({ page })
    await openLab(page, link)

    if (!link.includes('k1555')) {
      await page.getByRole('button', { name: 'Add a fault' }).first().click()
      await chooseEach(page.getByRole('combobox', { name: 'Fault', exact: true }))
    }
    await page.keyboard.press('Escape')
    await page.getByRole('tab', { name: 'Results' }).click()
    await page.getByRole('button', { name: 'Other measures' }).click()
    for (const row of await page.locator('.outcome button').all()) await row.click()

    const dialog = await openSettings(page)
    await settle(page)
    await dialog
      .locator('details:not([open]) > summary')
      .evaluateAll((all) => all.forEach((each) => void (each as HTMLElement).click()))
    await settle(page)
    await dialog.getByRole('button', { name: 'Done' }).click()

    await releaseTrials(page)
    // In reverse, so that the controls that open another scenario come last.
    for (const button of (await page.locator('main button:visible:enabled').elementHandles()).reverse()) {
      await button.evaluate((element: HTMLElement) => element.isConnected && element.click())
      await pictured(page)
      await page.keyboard.press('Escape')
    }
    await settle(page)
    expect(errors).toEqual([])
    await expect(page.getByText('could not be loaded')).toHaveCount(0)
  })
