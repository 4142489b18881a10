// What the headline and its note say after an edit: harm in another measure, and other seeds that disagree.

import { expect, type Page } from '@playwright/test'
import { framesLater, headline, holdTrials, openLab, outcomes, pictured, tested } from './lab.ts'
import { boxOf } from './measure.ts'
import { test } from './sharedTab.ts'

test.use({ reducedMotion: 'reduce', viewport: { width: 1440, height: 900 } })
test.beforeEach(holdTrials)

async function setValue(page: Page, name: string, value: string): Promise<void> {
  await page.getByRole('textbox', { name }).first().fill(value)
  await page.keyboard.press('Enter')
  await pictured(page)
}

test('an all-clear is followed by new harm, whose row draws it', async ({ page }) => {
  await openLab(page, 'c1.short-fetch.1')
  await setValue(page, 'Latency', '1 s')
  await expect(headline(page)).toHaveText(/holds no\selections, but the quorum never has a leader again$/)
  await (await outcomes(page)).getByRole('button', { name: 'No working leader' }).press('Enter')
  await expect(headline(page)).toHaveText(/^In both variants, the quorum never has a leader again/)
})

const RETURN_ON_IDLE_LOG =
  'c1.e.return.2&v1.metadata.max.idle.interval.ms=0&v2.metadata.max.idle.interval.ms=0&v3.metadata.max.idle.interval.ms=0.c78d1113'

for (const width of [1440, 1024, 390])
  test(`at ${width} px, the headline says when other seeds disagree, and the note draws such a run`, async ({
    page,
  }) => {
    await openLab(page, RETURN_ON_IDLE_LOG)
    await setValue(page, 'Fetch timeout', '9.2 s')
    await page.setViewportSize({ width, height: 900 })
    await expect(headline(page).locator('.tone-good')).toHaveText(/no\selections/)
    await framesLater(page)
    const before = await boxOf(headline(page))
    await tested(page)
    await expect(page.locator('.notes-below')).toHaveText(/^The picture shows no such run/)
    await expect(headline(page)).toHaveText(/in some\sruns/i)
    const after = await boxOf(headline(page))
    expect(after.top).toBeCloseTo(before.top, 0)
    await page.locator('.notes-below').getByRole('button').first().click()
    await expect(headline(page)).toHaveText(/^In this run, the quorum holds 1\sunnecessary election/)
  })
