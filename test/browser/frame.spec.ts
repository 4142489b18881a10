// The header on each screen, and the way back from a run.

import { expect, type Page } from '@playwright/test'
import { expectAccessible, holdTrials, openLab, pictured } from './lab.ts'
import { test } from './sharedTab.ts'

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const wayBack = (page: Page) => page.getByRole('navigation', { name: 'Way back' }).getByRole('button')
const marked = (page: Page) => page.locator('.destinations > [aria-current]')
const DESTINATIONS = ['Examples', 'Learn', 'Review a system', 'Check a config or error']

test('on a phone, each screen has all 5 destinations in view, and marks its own', async ({ page }) => {
  await holdTrials({ page })
  await page.setViewportSize({ width: 390, height: 844 })
  await openLab(page)
  await expect(marked(page)).toHaveCount(0)
  for (const name of DESTINATIONS) {
    await button(page, name).click()
    await expect(marked(page)).toHaveAccessibleName(name)
    await page.locator('h1').waitFor()
    for (const each of [...DESTINATIONS, 'Choose a timeout'])
      await expect(button(page, each)).toBeInViewport({ ratio: 1 })
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390)
  }
  await expectAccessible(page)
})

test('a run returns to its step of the lesson, with the answer that was given', async ({ page }) => {
  await holdTrials({ page })
  await openLab(page, 'learn/record/7')
  await page.getByRole('button', { name: /^After 60\ss/ }).click()
  await button(page, 'Open in the lab').click()
  await expect(wayBack(page)).toHaveText('‹ Lesson 3, step 7')
  await expect(marked(page)).toHaveText('Learn')
  await page.getByRole('textbox', { name: 'Latency' }).fill('7')
  await pictured(page)
  await wayBack(page).click()
  await expect(page).toHaveURL(/#learn\/record\/7$/)
  await expect(page.locator('.lesson-text')).toContainText('That call has already returned.')
  await page.goBack()
  await wayBack(page).waitFor()
  await page.reload()
  await expect(wayBack(page)).toHaveText('‹ Lesson 3, step 7')
})

test('a run returns to its failure of the review, and the review to the pasted text', async ({ page }) => {
  const text = 'delivery.timeout.ms=25000\nrequest.timeout.ms=10000'
  await openLab(page, 'check')
  await page.getByRole('textbox', { name: 'Configuration' }).fill(text)
  await button(page, 'Open the review').click()
  await button(page, 'No failure').click()
  await button(page, 'Open in the lab').click()
  await expect(wayBack(page)).toHaveText(/^‹ Review of /)
  await wayBack(page).click()
  await expect(button(page, 'No failure')).toHaveAttribute('aria-current', 'true')
  await expect(page.locator('#row-picture-title:focus')).toBeInViewport()
  await button(page, '‹ Your configuration').click()
  await expect(page.getByRole('textbox', { name: 'Configuration' })).toHaveValue(text)
})

test('a reload discards a pasted log, and with it the way back', async ({ page }) => {
  await openLab(page, 'check')
  await page.getByRole('textbox', { name: 'Configuration' }).fill('Fencing broker 3 because its session has timed out.')
  await button(page, 'Show it in the lab').first().click()
  await expect(wayBack(page)).toHaveText('‹ Your log')
  await page.reload()
  await page.locator('.situation').waitFor()
  await expect(wayBack(page)).toHaveCount(0)
})
