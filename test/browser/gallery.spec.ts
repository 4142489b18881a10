// The cards of the gallery as links, and the way from the producer to break to the cluster that elects leaders.

import { execFileSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { pathToFileURL } from 'node:url'
import { expect, type Page } from '@playwright/test'
import { addFault } from '../../src/base/scenario/edit/edit.ts'
import { presetOf } from '../../src/base/scenario/findPreset.ts'
import { expectAccessible, headline, holdTrials, openExamples, openLab } from './lab.ts'
import { linkTo } from './link.ts'
import { test } from './sharedTab.ts'

test.beforeEach(holdTrials)

async function expectCardInNewTab(page: Page): Promise<void> {
  await openExamples(page)
  const card = page.getByRole('link', { name: 'The topic does not exist' })
  const [tab] = await Promise.all([page.context().waitForEvent('page'), card.click({ modifiers: ['ControlOrMeta'] })])
  await expect(headline(tab)).toContainText('send() returns a failed future after 60 s')
  await expect(card).toBeVisible()
  await tab.close()
  await card.click()
  await expect(headline(page)).toContainText('send() returns a failed future after 60 s')
}

test('a card opens in a new tab, and in the same one', async ({ page }) => {
  await openLab(page, 'c1.offline.1')
  await expectCardInNewTab(page)
})

test('so it does in a saved HTML file', { tag: '@whole' }, async ({ page }) => {
  const path = test.info().outputPath('run.html')
  const command = ['scripts/cli.mjs', 'run', 'offline-servers', '--quick', '--format', 'html']
  writeFileSync(path, execFileSync(process.execPath, command, { maxBuffer: 5_000_000 }))
  await page.goto(pathToFileURL(path).href)
  await expectCardInNewTab(page)
})

test('the cards hold their texts at each width', async ({ page }) => {
  await openLab(page, 'c1.offline.1')
  await openExamples(page)
  await expect(page.locator('.example-card')).toHaveCount(32)
  await expectAccessible(page, '.preset-groups')
  for (const width of [390, 1024, 1440]) {
    await page.setViewportSize({ width, height: 900 })
    const overflowing = await page
      .locator('.example-card')
      .evaluateAll((cards) =>
        cards.filter((card) => card.scrollWidth > card.clientWidth).map((card) => card.textContent),
      )
    expect(overflowing, `${width} px`).toEqual([])
  }
})

test('a frozen broker of the producer to break leads to the system in which another takes over', async ({ page }) => {
  const scenario = { ...presetOf('break-producer').scenario, preset: 'break-send', view: undefined }
  await openLab(page, linkTo(addFault(scenario, { kind: 'pause', node: 0, at: 5000, until: 45_000, on: true })))
  await page.getByRole('link', { name: 'Try it in a cluster in 3 zones' }).click()
  await expect(headline(page)).toContainText('break it or its zone')
})
