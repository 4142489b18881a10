import { expect, type Locator, type Page } from '@playwright/test'
import { setView } from '../../src/base/scenario/edit/edit.ts'
import { withOwnFailure } from '../../src/tools/review/failures.ts'
import { smallReview } from '../support/smallReview.ts'
import { centerOf, linkedScenario } from './gestures.ts'
import { expectAccessible, holdTrials, openLab, releaseTrials } from './lab.ts'
import { linkTo } from './link.ts'
import { expectNoHorizontalScroll } from './measure.ts'
import { test } from './sharedTab.ts'

// The picture runs outside the pool, so it must work while the review has no result at all.
test.beforeEach(holdTrials)

const picture = (page: Page) => page.locator('.row-picture')
const bandNames = (page: Page) => picture(page).locator('.band-name')
const results = (page: Page) => picture(page).locator('[data-kind=result] .unseen')
const sessionGrip = (page: Page) => picture(page).getByRole('slider', { name: /^Broker session/ })

async function openFailure(page: Page, failureId: string, system = smallReview): Promise<void> {
  await openLab(page, linkTo(setView(system, { tab: 'review', row: failureId, rowMeasure: 'outage' })))
  await expect(results(page)).toHaveCount(1)
}

async function dragBy(page: Page, grip: Locator, pixels: number): Promise<void> {
  const { x, y } = await centerOf(grip)
  await page.mouse.move(x, y)
  await page.mouse.down()
  await page.mouse.move(x + pixels / 2, y, { steps: 2 })
  await expect(picture(page)).toHaveAttribute('aria-busy', 'false')
  await page.mouse.move(x + pixels, y, { steps: 2 })
  await page.mouse.up()
}

test('a timer’s grip starts a proposal as one step of undo, and leaves today’s system alone', async ({ page }) => {
  await openFailure(page, 'broker-crashes')
  await expect(bandNames(page)).toHaveText(['Today'])
  const today = await results(page).textContent()
  await dragBy(page, sessionGrip(page), 60)
  await expect(bandNames(page)).toHaveText(['Today', 'Proposed'])
  await expect(results(page).last()).not.toHaveText(today)
  await expect(results(page).first()).toHaveText(today)
  await expect(picture(page).locator('.band small')).toHaveText(['testing', 'testing'])
  await expect.poll(() => linkedScenario(page).proposals?.[0].set).toEqual([expect.stringMatching(/^broker.session/)])
  expect(linkedScenario(page).variants).toEqual(smallReview.variants)
  await expectAccessible(page, '.row-picture')
  await page.keyboard.press('Control+z')
  await expect(bandNames(page)).toHaveText(['Today'])
})

test('the keys move a grip and the end of the fault, whose length is that of both bands', async ({ page }) => {
  await openFailure(page, 'broker-crashes')
  await sessionGrip(page).press('ArrowLeft')
  await expect(bandNames(page)).toHaveText(['Today', 'Proposed'])
  await expect(sessionGrip(page)).toBeFocused()
  const length = picture(page).getByRole('textbox', { name: /^Length/ })
  await length.fill('3 s')
  await length.press('Enter')
  await expect(picture(page).locator('.fault-label')).toContainText('for 3 s')
  await expect(results(page)).toHaveText([/^\d(\.\d)? s/, /^\d(\.\d)? s/])
  await picture(page).locator('.fault-label').press('ArrowRight')
  await expect(length).toHaveValue('3.05')
  await dragBy(page, picture(page).locator('.fault-grip.end'), 2000)
  await expect(length).toHaveValue('')
})

test('a failure of the user’s own faults has a picture on a phone, and opens in the lab with a way back', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await openFailure(
    page,
    'own-1',
    withOwnFailure(smallReview, [{ kind: 'pause', node: 0, on: true, at: 5000, until: 45_000 }]),
  )
  await expect(picture(page).locator('.fault-label')).toContainText('for 40 s')
  await expectNoHorizontalScroll(page)
  await releaseTrials(page)
  await expect(picture(page).locator('header')).toContainText('the worst of', { timeout: 60_000 })
  await picture(page).getByRole('button', { name: 'Open in the lab' }).click()
  await page.getByRole('button', { name: /Review of Orders/ }).click()
  await expect(results(page).first()).toBeAttached()
})
