// The tested cause, chance and advice, with real workers.

import { expect } from '@playwright/test'
import { headline, openAllSettings, openLab, reopen, tested } from './lab.ts'
import { test } from './sharedTab.ts'

const CONTROLLERS =
  'c1.e.return.1&title=My+three+controllers&until=6000&latency=1&links=1-2-40,1-3-80,2-1-40,2-3-120,3-1-80,3-2-120&f1=pause,1,2000-2800&variants=1&v1.kafka=4.4.b1dd917e'

test('the start page names its cause, and its worst run opens with a click', async ({ page }) => {
  await openLab(page)
  await expect(await tested(page)).toContainText(
    /drops all packets.*tcp_syn_retries=6.*setup\.timeout\.ms=10000.*Over 50 random seeds/,
  )
  await page.getByRole('button', { name: 'Show the worst run' }).click()
  await expect(headline(page)).toContainText(/(393|at least \d+)\ss/)
})

test('the change that avoids an election becomes a variant, which a link keeps', async ({ page }) => {
  await openLab(page, 'c1.enough.1')
  await page.getByRole('button', { name: /Fetch timeout 4\ss no elections/ }).click()
  await expect(headline(page)).toContainText(/1\sunnecessary election.*none.*fetch timeout 4/)
  const text = await headline(page).textContent()
  await page.waitForURL(/fetch|c1\.z/)
  await reopen(page)
  await expect(headline(page)).toHaveText(text)
})

test('the advice of the timeout checks survives the pause of the scenario', async ({ page }) => {
  await openLab(page, CONTROLLERS)
  const dialog = await openAllSettings(page)
  await expect(dialog).toContainText(/21 cases tested\. Trade-off: if the leader stops/)
  await dialog.getByRole('button', { name: 'Apply to variant 1' }).click()
  await expect(dialog).toContainText('All passed')
  await dialog.getByRole('button', { name: 'Done' }).click()
  await expect(headline(page)).toContainText('keeps its leader')
})
