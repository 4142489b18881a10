// The tested cause, chance and advice, with real workers.

import { expect } from '@playwright/test'
import { headline, openLab, outcomes, reopen } from './lab.ts'
import { test } from './sharedTab.ts'

test('the change that avoids an election becomes a variant, which a link keeps', async ({ page }) => {
  await openLab(page, 'c1.enough.1')
  await page.getByRole('tab', { name: 'What to set' }).click()
  await page
    .getByRole('listitem', { name: /Fetch timeout/ })
    .getByRole('button', { name: 'Compare' })
    .click()
  await outcomes(page)
  await expect(headline(page)).toContainText(/Gain.*→.*Cost.*→/)
  await expect(
    page
      .getByRole('region', { name: 'Results' })
      .getByRole('textbox', { name: /Fetch timeout/ })
      .last(),
  ).toHaveValue('8000')
  const text = await headline(page).textContent()
  await page.waitForURL(/fetch|c1\.z/)
  await reopen(page)
  await outcomes(page)
  await expect(headline(page)).toHaveText(text)
})

test('the cost of an entry opens the table that has the same line', async ({ page }) => {
  await openLab(page, 'c1.enough.1')
  await page.getByRole('tab', { name: 'What to set' }).click()
  const entry = page.getByRole('listitem', { name: /Fetch timeout/ })
  const cost = entry.getByRole('button', { name: /→.*if the leader is killed$/ })
  await cost.click({ timeout: 60_000 })
  await expect(headline(page)).toContainText(/Cost.*→.*if.the.leader.is.killed/, { timeout: 60_000 })
})

test('an entry opens the sweep of its setting', { tag: '@whole' }, async ({ page }) => {
  await openLab(page)
  await page.getByRole('tab', { name: 'What to set' }).click()
  await page.getByRole('button', { name: 'Find the safe range' }).last().click()
  await expect(headline(page)).toContainText(/^Keep the SYN retries at 3 or less/)
  await expect(page.locator('.sweep-form').first()).toBeVisible()
})

test('in a low window, Why starts with the first story, and the advice opens in view', async ({ page }) => {
  await page.setViewportSize({ width: 1024, height: 768 })
  await openLab(page, 'c1.offline.1')
  const advice = page.getByRole('tabpanel', { name: 'What to set' })
  const link = page.getByRole('tab', { name: 'What to set' })
  await page.getByRole('tab', { name: 'Why' }).click()
  await expect(page.getByRole('button', { name: 'Story of' }).first()).toBeInViewport()
  await expect(link).toBeInViewport()
  await link.click()
  await expect(advice.getByRole('button', { name: 'Apply' }).first()).toBeInViewport({ ratio: 1 })
})
