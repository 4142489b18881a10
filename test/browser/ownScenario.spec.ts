// Scenarios built from an empty one, as a new user would. A step is a click, a choice or a typed value.

import { expect, type Page } from '@playwright/test'
import {
  chooseFromMenu,
  chooseLab,
  framesLater,
  headline,
  holdTrials,
  openExamples,
  openLab,
  openSettings,
  outcomes,
} from './lab.ts'
import { test } from './sharedTab.ts'

test.beforeEach(holdTrials)

const click = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).last().click()

const field = (page: Page, name: string) => page.getByRole('textbox', { name, exact: true })

async function type(page: Page, name: string, text: string): Promise<void> {
  await field(page, name).fill(text)
  await field(page, name).press('Tab')
}

async function startIn(page: Page, lab: string): Promise<void> {
  await openLab(page)
  await chooseLab(page, lab)
  await page.locator('.situation > span', { hasText: lab }).waitFor()
  await openExamples(page)
  await page.getByRole('searchbox').fill('empty')
  await page
    .getByRole('button', { name: /Start with one variant/ })
    .first()
    .click()
  await expect(page).toHaveURL(/title=My/)
}

test('controllers 40, 80 and 120 ms apart survive a leader pause of 800 ms, in 12 steps', async ({ page }) => {
  await startIn(page, 'KRaft quorum')
  await openSettings(page)
  await page.getByText(/^Latency per link/).click()
  await type(page, 'Latency between controller 1 and controller 2', '40')
  await type(page, 'Latency between controller 1 and controller 3', '80')
  await type(page, 'Latency between controller 2 and controller 3', '120')
  await click(page, 'Done')
  await click(page, 'Add a fault')
  await type(page, 'Starts at', '2')
  await type(page, 'Lasts', '800 ms')
  await page.getByRole('button', { name: /^Freeze it/ }).click()
  await expect(page.locator('.fault-label')).toHaveText(/Controller 1 freezes at 2\ss for 800\sms/)
  await expect(headline(page)).toHaveText(/^The quorum keeps its leader, which is unavailable for 800\sms/)
  await expect(page.locator('.timelines')).toContainText(/Controller 1 is back before the fetch timeout/)
  await page.getByRole('button', { name: 'Other measures' }).click()
  await expect((await outcomes(page)).getByRole('row', { name: /margin/i })).toContainText(/10\d\d\sms/)
  await expect(page.locator('.run-note')).toHaveCount(0)
})

test('a question leads to the answer for one’s own numbers', async ({ page }) => {
  await openLab(page)
  await openExamples(page)
  await page.getByRole('link', { name: 'My consumer crashes' }).click()
  await type(page, 'Session timeout', '20 s')
  await expect(headline(page)).toHaveText(/Reading stops for (19|2\d)\ss$/)
})

test('Back closes a dialog and stays in the app', async ({ page }) => {
  await openLab(page)
  const dialog = await openSettings(page)
  await page.goBack()
  await expect(dialog).toBeHidden()

  await click(page, 'Check a config or error')
  await page.getByRole('button', { name: 'Quorum over a WAN' }).click()
  await page.goBack()
  await expect(page.locator('main.check')).toHaveCount(0)
  await page.goForward()
  await expect(page.locator('main.check').getByRole('textbox').first()).toHaveValue(/controller/)
})

test('Forward reopens a dialog even if it comes before the close event that follows Back', async ({ page }) => {
  await openLab(page)
  await chooseFromMenu(page, 'Help and keys')
  const dialog = page.getByRole('dialog')
  await dialog.waitFor()
  await page.evaluate(() => {
    const held = []
    const holdEvent = (event) => {
      event.stopPropagation()
      held.push(() => event.target.dispatchEvent(new Event('close')))
    }
    addEventListener('close', holdEvent, { capture: true, once: true })
    // This listener follows that of the page.
    addEventListener('popstate', () => history.state?.dialog && held.splice(0).map((run) => run()))
  })
  await page.goBack()
  await expect(dialog).toHaveCount(0)
  await framesLater(page)
  await page.goForward()
  await framesLater(page)
  await expect(dialog).toBeVisible()
  expect(await page.evaluate(() => history.state?.dialog.dialog)).toBe('help')
})

test('the first Play starts at the beginning', async ({ page }) => {
  await openLab(page, 'c1.mute.1')
  await click(page, 'Play')
  await click(page, 'Pause')
  await expect(page).toHaveURL(/playhead=\d{1,5}\b/)
})
