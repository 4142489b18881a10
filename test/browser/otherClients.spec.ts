import { gzipSync } from 'node:zlib'
import { expect } from '@playwright/test'
import { openLab } from './lab.ts'
import { test } from './sharedTab.ts'

test('a compressed log that fits 2 clients gets the run of the chosen one, which says what it assumes', {
  tag: '@sample',
}, async ({ page }) => {
  await openLab(page)
  await page.getByRole('button', { name: 'Check a config or error' }).click()
  const buffer = gzipSync('The coordinator is not aware of this member')
  await page
    .getByRole('main')
    .locator('input[type=file]')
    .setInputFiles({ name: 'app.log.gz', mimeType: 'application/gzip', buffer })
  const result = page.locator('.doctor-result[aria-busy=false]')
  await expect(result).toContainText('can come from Java or KafkaJS')
  await page.getByRole('combobox', { name: 'Log of' }).selectOption('kafkajs')
  await expect(result).toContainText('it is sessionTimeout')
  await result.getByText('Show it in the lab').first().click()
  const note = page.getByText(/Java client with the timeouts of KafkaJS.*Assumed/)
  await expect(note).toBeVisible()
  await page.reload()
  await expect(note).toBeVisible()
})
