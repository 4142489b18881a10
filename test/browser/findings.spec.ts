import { expect } from '@playwright/test'
import { expectAccessible, openLab } from './lab.ts'
import { test } from './sharedTab.ts'

const PRODUCER = `bootstrap.servers=a:9092,b:9092
delivery.timeout.ms=31000
max.block.ms=5000`

test('only an open finding draws its run, and Back returns to it', async ({ page }) => {
  await openLab(page, 'check')
  await page.locator('textarea').fill(PRODUCER)
  const [first, second] = [0, 1].map((index) => page.locator('.finding').nth(index))
  await expect(first.locator('.finding-title')).toHaveText(
    'send() gives up before the client tries a second bootstrap server',
  )
  await expect(first.locator('.band-name')).toHaveText(['Your file', 'With the fix'])
  for (const origin of ['line 3', 'default', 'new'])
    await expect(first.locator('.run-picture').getByText(origin, { exact: true }).first()).toBeVisible()
  await expect(page.locator('.run-picture')).toHaveCount(1)

  await second.locator('summary').first().press('Enter')
  await expect(second.locator('.band-name')).toHaveCount(2)
  await expectAccessible(page, '.check')
  await second.getByRole('button', { name: 'Open in the lab' }).click()
  await page.locator('.situation').waitFor()
  await page.goBack()
  await expect(second.getByRole('button', { name: 'Open in the lab' })).toBeFocused()
  await expect(second.locator('.band-name')).toHaveCount(2)
})
