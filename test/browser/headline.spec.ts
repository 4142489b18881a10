// What the headline and its note say after an edit: harm in another measure, and other seeds that disagree.

import { expect, type Page } from '@playwright/test'
import { framesLater, headline, holdTrials, openLab, pictured, tested } from './lab.ts'
import { boxOf } from './measure.ts'
import { test } from './sharedTab.ts'

test.use({ reducedMotion: 'reduce', viewport: { width: 1440, height: 900 } })
test.beforeEach(holdTrials)

async function setValue(page: Page, name: string, value: string): Promise<void> {
  await page.getByRole('textbox', { name }).first().fill(value)
  await page.keyboard.press('Enter')
  await pictured(page)
}

test('a more serious harm takes the place of the measure of an example, until it is gone', async ({ page }) => {
  await openLab(page, 'c1.short-fetch.1')
  const before = await headline(page).textContent()
  const latency = await page.getByRole('textbox', { name: 'Latency' }).first().inputValue()
  await setValue(page, 'Latency', '1 s')
  await expect(headline(page)).toHaveText(/^In both variants, the quorum never has a leader again/)
  await setValue(page, 'Latency', latency)
  await expect(headline(page)).toHaveText(before)
})

const RETURN_ON_IDLE_LOG =
  'c1.e.return.2&v1.metadata.max.idle.interval.ms=0&v2.metadata.max.idle.interval.ms=0&v3.metadata.max.idle.interval.ms=0.c78d1113'

for (const width of [1440, 1024, 390])
  test(`at ${width} px, one line says when other seeds disagree, and draws such a run`, async ({ page }) => {
    await openLab(page, RETURN_ON_IDLE_LOG)
    await setValue(page, 'Fetch timeout', '9.2 s')
    await page.setViewportSize({ width, height: 900 })
    await expect(headline(page).locator('.tone-good')).toHaveText(/no\selections/)
    await framesLater(page)
    const before = await boxOf(headline(page))
    await tested(page)
    const line = page.locator('.answer-details p')
    await expect(line).toHaveText([/^In some\sruns, the quorum holds/])
    await expect(headline(page)).toHaveText(/no\selections/)
    await expect(headline(page).locator('.tone-good')).toHaveCount(0)
    const after = await boxOf(headline(page))
    expect(after.top).toBeCloseTo(before.top, 0)
    await line.getByRole('button').click()
    await expect(headline(page)).toHaveText(/the quorum holds 1\sunnecessary election/i)
  })
