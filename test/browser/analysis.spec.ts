// The tested cause, chance and advice, with real workers.

import { expect } from '@playwright/test'
import { expectAccessible, framesLater, headline, holdTrials, openLab, reopen, tested } from './lab.ts'
import { test } from './sharedTab.ts'

test('the start page names its cause', async ({ page }) => {
  await openLab(page)
  await expect(await tested(page)).toContainText(
    /tcp_syn_retries=6.*max\.block\.ms.*setup\.timeout\.ms\s\(10\ss\).*KIP-601/,
  )
})

test('the other runs move nothing when they arrive, and a dot draws its run as an edit', async ({ page }) => {
  await holdTrials({ page })
  await openLab(page, '')
  await framesLater(page)
  const places = () =>
    page
      .locator('h1, .timeline-name, .timeline-header, .story')
      .evaluateAll((elements) => elements.map((element) => element.getBoundingClientRect().top))
  const before = await places()
  await expect(page.locator('.other-run')).toHaveCount(0)
  await tested(page)
  const lane = page.locator('.other-runs').first()
  await expect(lane.locator('.other-runs-words')).toContainText([/or more/, /^6\sms in 34 runs/, /^127\ss/, /^254\ss/])
  expect(await places()).toEqual(before)
  await expectAccessible(page, '.timeline')

  await lane.locator('.other-run').nth(40).click()
  await expect(headline(page)).toContainText(/127\ss/)
  await page.keyboard.press('ControlOrMeta+z')
  await expect(headline(page)).toContainText(/254\ss/)

  await tested(page)
  const slider = page.getByRole('slider', { name: /Other runs of Kafka 2.6/ })
  await slider.press('Home')
  await expect(slider).toHaveAttribute('aria-valuetext', /^6\sms/)
  await slider.press('Enter')
  await expect(headline(page)).toContainText(/6\sms/)
  await tested(page)
  await expect(slider).toBeFocused()
})

test('the change that avoids an election becomes a variant, which a link keeps', async ({ page }) => {
  await openLab(page, 'c1.enough.1')
  await page.getByRole('tab', { name: 'What to set' }).click()
  await page
    .getByRole('listitem', { name: /Fetch timeout/ })
    .getByRole('button', { name: 'Compare' })
    .click()
  await expect(headline(page)).toContainText(/1\sunnecessary election.*no elections with the proposal/)
  await expect(page.locator('.comparison-line')).toContainText(/fetch\.timeout\.ms=8000 instead of 1000/)
  const text = await headline(page).textContent()
  await page.waitForURL(/fetch|c1\.z/)
  await reopen(page)
  await expect(headline(page)).toHaveText(text)
})

test('an entry opens the sweep of its setting', async ({ page }) => {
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
  await expect(page.getByRole('button', { name: 'Story of' }).first()).toBeInViewport()
  await expect(link).toBeInViewport()
  await link.click()
  await expect(advice.getByRole('button', { name: 'Apply' }).first()).toBeInViewport({ ratio: 1 })
})
