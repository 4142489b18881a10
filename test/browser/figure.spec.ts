import { expect } from '@playwright/test'
import { copyFromShare, expectAccessible, headline, holdTrials, openLab } from './lab.ts'
import { test } from './sharedTab.ts'

test.beforeEach(holdTrials)

const button = (page, name: string | RegExp) => page.getByRole('button', { name, exact: true })
const grip = (page, key: string) => page.getByRole('slider', { name: `${key} timer` })
const help = (page) => page.locator('.timer-help')

async function dragBy(page, handle, pixels: number): Promise<void> {
  const { x, y, width, height } = await handle.boundingBox()
  await page.mouse.move(x + width / 2, y + height / 2)
  await page.mouse.down()
  await page.mouse.move(x + width / 2 + pixels, y + height / 2, { steps: 5 })
  await page.mouse.up()
}

test('the limit moves from the kernel to the settings, and Back steps through the choices', async ({ page }) => {
  await openLab(page, 'learn')
  await expect(headline(page)).toHaveText(/fails after 120\ss, when the delivery timeout expires/)
  await expect(help(page)).toContainText('If it expires')
  await expect(page.getByRole('list', { name: 'Legend' })).toBeVisible()
  await expectAccessible(page)
  await button(page, /^0\.8\.2/).click()
  await expect(headline(page)).toHaveText(/927\ss, when the kernel/)
  await button(page, 'freezes').click()
  await expect(headline(page)).toHaveText(/waits forever/)
  await page.getByRole('tab', { name: 'Producer' }).press('ArrowRight')
  await expect(headline(page)).toHaveText(/Reading stops/)
  await page.goBack()
  await page.goBack()
  await expect(headline(page)).toHaveText(/927\ss/)
})

test('an edit outlasts a release, a reload and the lab', { tag: '@sample' }, async ({ page }) => {
  await openLab(page, 'learn')
  await grip(page, 'delivery.timeout.ms').scrollIntoViewIfNeeded()
  await dragBy(page, grip(page, 'delivery.timeout.ms'), -150)
  await expect(page).toHaveURL(/delivery\.timeout\.ms=\d+$/)
  await expect(help(page).getByRole('heading')).toHaveText('Delivery timeout')
  await expect(page.getByRole('tabpanel')).toHaveAttribute('aria-busy', 'false')
  await expect(headline(page)).not.toHaveText(/120\ss/)
  const edited = await headline(page).textContent()
  await button(page, /^0\.9/).click()
  await expect(page.locator('.figure-edits')).toContainText('Kafka 0.9 does not have this setting')
  await button(page, /^4\.4/).click()
  await button(page, 'TCP retries').press('Enter')
  await expect(page).toHaveURL(/timer=tcp-retries/)
  expect(await copyFromShare(page, 'Copy link')).toBe(page.url())
  await page.reload()
  await expect(help(page)).toContainText('tcp_retries2')
  await expect(headline(page)).toHaveText(edited)
  await button(page, 'Open in the lab').click()
  await button(page, '‹ How the timeouts fit together').click()
  await expect(headline(page)).toHaveText(edited)
  await button(page, 'Reset to the defaults').click()
  await expect(headline(page)).toHaveText(/120\ss/)
})

test('a shorter fault lets the record through, and a key changes a timer', async ({ page }) => {
  await openLab(page, 'learn')
  await dragBy(page, page.locator('.fault-grip.end'), -350)
  await expect(headline(page)).toHaveText(/is delivered after/)
  await expect(page).toHaveURL(/fault\.1\.end=\d+/)
  await grip(page, 'request.timeout.ms').press('ArrowLeft')
  await expect(page).toHaveURL(/request\.timeout\.ms=2\d{4}/)
})

test('on a phone, a key opens its timer, and a value that Kafka rejects has its reason', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await openLab(page, 'learn/max.poll.interval.ms')
  await expect(button(page, 'Max poll interval')).toHaveAttribute('aria-pressed', 'true')
  await button(page, 'Session timeout').click()
  await expect(help(page).getByRole('heading', { name: 'Session timeout' })).toBeInViewport()
  await page.goto('/#learn/producer/offline/4.4?delivery.timeout.ms=1000')
  await expect(page.locator('.figure-edits')).toContainText(/is not used.*request\.timeout\.ms/)
  await expect(headline(page)).toHaveText(/120\ss/)
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390)
})
