import { expect, type Page } from '@playwright/test'
import { fromLink, linkedScenario } from './gestures.ts'
import { expectAccessible, headline, holdTrials, openExamples, openLab } from './lab.ts'
import { linkTo } from './link.ts'
import { expectNoHorizontalScroll } from './measure.ts'
import { test } from './sharedTab.ts'

const chooseButton = (page: Page) => page.getByRole('button', { name: 'Choose a timeout', exact: true })
const picker = (page: Page) => page.getByRole('button', { name: /choose another timeout/ })
const numbers = (page: Page) => page.locator('.sides-band').getByRole('textbox')

async function typeNumber(page: Page, index: number, text: string): Promise<void> {
  await numbers(page).nth(index).fill(text)
  await page.keyboard.press('Enter')
}

test('four actions lead from the first screen to a range, and Back returns', async ({ page }) => {
  await page.setViewportSize({ width: 1024, height: 768 })
  await openLab(page)
  await chooseButton(page).click()
  await page.getByRole('button', { name: 'Session timeout session.timeout.ms' }).click()
  await typeNumber(page, 0, '8')
  await expect(numbers(page).first()).toHaveValue('8')
  await typeNumber(page, 1, '30')
  await expect(headline(page)).toHaveText(/between 11\ss and 27\ss/, { timeout: 60_000 })
  await expect(chooseButton(page)).toHaveAttribute('aria-current', 'page')
  await expectNoHorizontalScroll(page)

  await page.reload()
  await expect(numbers(page).last()).toHaveValue('30')
  await expect(page.locator('.timeout-picker')).toHaveText('Consumer · Session timeout')
  await page.goBack()
  await expect(page).toHaveURL(/#c1\.two-dead\.3/)
  await expect(chooseButton(page)).not.toHaveAttribute('aria-current')
})

test('the search finds a key of librdkafka, and the keyboard chooses another timeout', async ({ page }) => {
  await holdTrials({ page })
  await openLab(page)
  await openExamples(page)
  await page.getByRole('searchbox').fill('message.timeout.ms')
  await page.getByRole('button', { name: /safe range of message\.timeout\.ms/ }).click()
  await expect(page.getByRole('radio', { name: 'librdkafka' })).toBeChecked()

  await picker(page).press('Enter')
  await expectAccessible(page, '.timeout-picker')
  await page.keyboard.press('ArrowUp')
  await page.keyboard.press('Enter')
  await expect(picker(page)).toHaveText('Controller · Fetch timeout')
  await expect(picker(page)).toBeFocused()
})

test('the link beside a review’s change takes the review’s limit along', async ({ page }) => {
  await holdTrials({ page })
  const system = {
    ...fromLink('c1.broker-dies.3'),
    requirements: ['outage <= 20 s'],
    proposals: [{ variant: 0, set: ['request.timeout.ms=10 s'] }],
    view: { tab: 'review' as const },
  }
  await page.goto(`/#${linkTo(system)}`)
  await page.getByRole('button', { name: 'What if it is shorter or longer?' }).click()
  await expect(picker(page)).toHaveText('Producer · Request timeout')
  await expect(numbers(page).last()).toHaveValue('20')
  expect(linkedScenario(page).bothSides.limit).toBe(20_000)
})

test('a timeout keeps its two numbers over a look at another screen', async ({ page }) => {
  async function chooseSessionTimeout() {
    await chooseButton(page).click()
    await page.getByRole('button', { name: /^Session timeout\b.* session\.timeout\.ms$/ }).click()
  }
  await openLab(page)
  await chooseSessionTimeout()
  await typeNumber(page, 0, '8')
  await typeNumber(page, 1, '30')
  await page.evaluate(() => location.assign('#kip-19'))
  await expect(numbers(page)).toHaveCount(0)
  await chooseSessionTimeout()
  await expect(numbers(page).nth(0)).toHaveValue('8')
  await expect(numbers(page).nth(1)).toHaveValue('30')
})
