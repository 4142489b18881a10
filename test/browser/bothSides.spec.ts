import { expect } from '@playwright/test'
import { expectAccessible, headline, openLab } from './lab.ts'
import { expectNoHorizontalScroll } from './measure.ts'
import { test } from './sharedTab.ts'

const finished = (page) => page.locator('.sweep[aria-busy=false]').waitFor({ timeout: 90_000 })

async function type(page, name, text) {
  await page.getByRole('textbox', { name }).fill(text)
  await page.keyboard.press('Enter')
}

test('an edit shows its cost without moving anything, and leads to a value', async ({ page }) => {
  await openLab(page, 'c1.my-crash.2')
  const { y } = await headline(page).boundingBox()
  await type(page, /^Session timeout/, '10 s')
  await expect(page.locator('.other-side')).toContainText('now removes the consumer', { timeout: 60_000 })
  expect((await headline(page).boundingBox()).y).toBe(y)
  await page.getByRole('button', { name: 'What if it is shorter or longer?' }).click()
  await expect(page.getByText('(an example)')).toBeVisible()
  await type(page, 'Limit of the wait', '30')
  await type(page, 'Length of the delay', '8')
  await expect(page.getByText('(an example)')).toHaveCount(0)
  await finished(page)
  await expect(headline(page)).toHaveText(/11\ss to 27\ss meets both needs/)
  await expectAccessible(page)

  const now = page.getByRole('slider', { name: 'Session timeout in the curve' })
  await page.getByRole('button', { name: 'Use it' }).click()
  await expect(now).toHaveAttribute('aria-valuenow', '20000')
  await now.press('ArrowRight')
  await expect(now).toHaveAttribute('aria-valuenow', '21000')
  await expect(now).toBeFocused()
  await page.getByRole('button', { name: 'See a longer one' }).click()
  await expect(page.locator('.fault-label')).toContainText('freezes')
  await page.getByRole('button', { name: '‹ Sweep' }).click()
  await expect(now).toHaveAttribute('aria-valuenow', '21000')
})

test('on a phone, a lesson ends with choosing a value', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await openLab(page, 'learn/connecting/13')
  await finished(page)
  await expect(page.locator('.sweep')).toContainText('outside the green range')
  await page.getByRole('slider').press('PageDown')
  await page.keyboard.press('PageDown')
  await page.keyboard.press('PageDown')
  await expect(page.locator('.sweep')).toContainText('is a good choice')
  await expectNoHorizontalScroll(page)
})
