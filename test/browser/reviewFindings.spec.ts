// The findings of the configuration check in a review. They need the scripts of other labs, which only a browser can lack.

import { expect } from '@playwright/test'
import { setSetting } from '../../src/base/scenario/edit/edit.ts'
import { smallReview } from '../support/smallReview.ts'
import { openLab } from './lab.ts'
import { linkTo } from './link.ts'
import { test } from './sharedTab.ts'

const SETTINGS = { 'max.block.ms': 2000, 'controller.quorum.fetch.timeout.ms': 600, 'min.insync.replicas': 2 }

test('the headline names a finding, and the copied changes have its fix', async ({ page, context }) => {
  const system = Object.entries(SETTINGS).reduce(
    (before, [key, value]) => setSetting(before, 0, key, value),
    smallReview,
  )
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await openLab(page, linkTo(system))
  const findings = page.getByRole('list', { name: 'Findings about your settings' })
  await expect(findings).toContainText('fix that: set socket.connection.setup.timeout.ms=1000', { timeout: 60_000 })
  await expect(findings).toContainText('A short pause of the leader makes its followers time out')
  await expect(findings).not.toContainText('could not be completed')
  await expect(page.getByRole('heading', { level: 1 })).toContainText('writes resume, but')

  await page.getByRole('button', { name: 'Copy the changes' }).click()
  expect(await page.evaluate(() => navigator.clipboard.readText())).toContain('socket.connection.setup.timeout.ms=1000')
})
