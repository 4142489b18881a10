// The address says what is shown, so another window that opens it shows the same slide, lesson or claim.

import { expect } from '@playwright/test'
import { sampledInputs } from '../support/sample.ts'
import { holdTrials, openLab } from './lab.ts'
import { startWorkersOnDemand, test } from './sharedTab.ts'

const DOCUMENTS = ['kip-601', 'kip-19', 'kip-1236', 'kafka-1555']

const wordsOf = (page) =>
  page.locator('h1, .step-buttons, .lesson-text, [role=tab][aria-selected=true]').allInnerTexts()

/** Opens a second window, which needs no analysis either. */
async function openOther(context) {
  const page = await context.newPage()
  await page.addInitScript(startWorkersOnDemand)
  await holdTrials({ page })
  return page
}

/** Opens the page's address in a window that has kept nothing, and expects the same words there. */
async function expectSameAtAddress(page, other) {
  await other.goto('about:blank')
  await other.goto(page.url())
  await expect.poll(() => wordsOf(other)).toEqual(await wordsOf(page))
}

test.beforeEach(holdTrials)

for (const document of sampledInputs(DOCUMENTS)) {
  test(`each slide of ${document} has an address`, async ({ page, context }) => {
    test.slow()
    const other = await openOther(context)
    await openLab(page, document)
    await page.getByRole('button', { name: 'Present', exact: true }).click()
    const next = page.getByRole('button', { name: 'Next', exact: true })
    for (let number = 1; ; number++) {
      await expect(page).toHaveURL(new RegExp(`#${document}/slide/${number}$`))
      await expectSameAtAddress(page, other)
      if ((await next.getAttribute('aria-disabled')) === 'true') break
      await next.click()
    }
    await other.getByRole('button', { name: 'Exit' }).click()
    await expect(other).toHaveURL(new RegExp(`#${document}$`))
  })

  test(`each claim of ${document} has an address`, async ({ page, context }) => {
    test.slow()
    const other = await openOther(context)
    await openLab(page, document)
    const claims = page.getByRole('list', { name: 'Claims' }).getByRole('link')
    await expect(claims.first()).toBeVisible()
    for (let index = 0; index < (await claims.count()); index++) {
      const before = await page.locator('h1').textContent()
      await claims.nth(index).click()
      await expect(page.locator('h1')).not.toHaveText(before)
      await expectSameAtAddress(page, other)
    }
  })
}

test('the claims are in the address, also beside another example', async ({ page, context }) => {
  await openLab(page, 'offline-servers')
  await page.getByRole('button', { name: 'Is KIP-601 right?' }).click()
  await expect(page).toHaveURL(/#kip-601$/)

  await openLab(page, 'all-dead')
  await page.getByRole('button', { name: 'Is KIP-601 right?' }).click()
  await expect(page).toHaveURL(/\/claims$/)
  await expectSameAtAddress(page, await openOther(context))
  await page.getByRole('button', { name: '‹ Back to Why' }).click()
  await expect(page).not.toHaveURL(/claims/)
})

test('the link beside a title opens its lesson, and each step has an address', async ({ page, context }) => {
  const other = await openOther(context)
  await openLab(page, 'unanswered-request')
  await page.getByRole('link', { name: 'New to this? Take the lesson' }).click()
  const openedSteps = sampledInputs([5, 1, 2, 3, 4, 6, 7])
  for (let number = 1; number <= 7; number++) {
    await expect(page.getByRole('progressbar', { name: `Step ${number} of 7` })).toBeVisible()
    await expect(page.locator('.lesson-text')).not.toBeEmpty()
    if (openedSteps.includes(number)) await expectSameAtAddress(page, other)
    if (await page.getByRole('button', { name: 'Show me' }).isVisible()) await page.keyboard.press('ArrowRight')
    await page.locator('.step-buttons .primary').click()
  }
})

test('each slide of the shipped talk has an address', async ({ page, context }) => {
  await openLab(page, 'learn')
  await page.getByRole('link', { name: /timeouts in 20 minutes/ }).click()
  await page.getByRole('button', { name: 'Present' }).click()
  await page.getByRole('button', { name: 'Next', exact: true }).click()
  await expect(page).toHaveURL(/#talk\/timeouts\/slide\/2$/)
  const other = await openOther(context)
  await other.goto(page.url())
  await expect(other.getByText('A stopped broker refuses a connection at once.')).toBeVisible()
  await other.goto(page.url().replace(/2$/, '6'))
  await expect(other.locator('h1')).toHaveText(/The record fails after 120.s/)
})

for (const document of DOCUMENTS)
  test(`a phone shows both results of ${document} without scrolling`, async ({ page }) => {
    await page.setViewportSize({ width: 390, height: 664 })
    await openLab(page, document)
    const bars = page.locator('.outcome-bars > li')
    await expect(bars).toHaveCount(2)
    await expect(bars.last()).toBeInViewport({ ratio: 1 })
  })
