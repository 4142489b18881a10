import { expect } from '@playwright/test'
import { expectAccessible, headline, holdTrials, openLab, showEachNode } from './lab.ts'
import { test } from './sharedTab.ts'

test.beforeEach(holdTrials)

test('a slow batch shows its consumer, and a longer poll interval keeps it in the group', async ({ page }) => {
  await openLab(page, 'c1.slow-batch.1')
  await showEachNode(page)
  const names = page.locator('.timeline-group').first().locator('.timeline-name > span')
  await expect(headline(page)).toContainText(/3\.4\ss/)
  await expect(names.filter({ hasText: /^Consumer \d/ })).toHaveText(['Consumer 1', 'Consumer 2', 'Consumer 3'])
  await expectAccessible(page, '.timeline')

  await page.getByRole('textbox', { name: /Max poll interval/ }).fill('6000')
  await page.keyboard.press('Enter')
  await expect(headline(page)).toContainText(/for 5\ss/)
})
