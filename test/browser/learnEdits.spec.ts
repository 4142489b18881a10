import { expect } from '@playwright/test'
import { test } from './sharedTab.ts'

test('a figure has Undo and Share', async ({ page }) => {
  await page.goto('/#learn')
  const headline = page.locator('.figure-screen .answer')
  await page.getByRole('slider', { name: /^Delivery timeout/ }).press('ArrowLeft')
  await expect(headline).not.toContainText('120')
  await page.getByRole('button', { name: 'Undo' }).click()
  await expect(headline).toContainText('120')
  await page.keyboard.press('Control+y')
  await expect(headline).not.toContainText('120')
  await page.getByRole('button', { name: 'Share' }).click()
  const download = page.waitForEvent('download')
  await page.getByRole('button', { name: 'Download PNG' }).click()
  expect((await download).suggestedFilename()).toContain('only-broker-goes-offline')
})

test('the picture of a lesson has grips, and returns to the lesson’s values', async ({ page }) => {
  await page.goto('/#learn/record/3')
  const grip = page.getByRole('slider', { name: /^Request timeout/ })
  await grip.press('ArrowRight')
  await expect(grip).not.toHaveAttribute('aria-valuenow', '30000')
  await page.getByRole('button', { name: 'Reset' }).click()
  await expect(grip).toHaveAttribute('aria-valuenow', '30000')
})
