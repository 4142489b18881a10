// Dragging a timer by its end.

import { expect, type Locator, type Page } from '@playwright/test'
import { centerOf, drag, dragByTouch, pull } from './gestures.ts'
import { expectAccessible, headline, holdTrials, NEW, OLD, openLab, pictured, SETUP } from './lab.ts'
import { test } from './sharedTab.ts'

test.beforeEach(holdTrials)
test.use({ viewport: { width: 1440, height: 900 } })

const LINK = 'c1.two-dead.3'

const gripOf = (page: Page, key: string, variant: string) =>
  page.getByRole('slider', { name: `${key} timer, ${variant}` })
const valueIn = async (grip: Locator) => Number(await grip.getAttribute('aria-valuenow'))
const axisLabels = (page: Page) =>
  page.locator('.timeline-strip > :visible').evaluateAll((labels) => labels.map(({ outerHTML }) => outerHTML))

test('a drag changes the outcome under the pointer, holds the axis still and is 1 step of Undo', {
  tag: '@sample',
}, async ({ page }) => {
  await openLab(page, LINK)
  const grip = gripOf(page, SETUP, NEW)
  await expect(grip).toHaveAttribute('aria-valuetext', '10 s')
  const [answer, axis] = [await headline(page).textContent(), await axisLabels(page)]
  const pointer = await pull(page, grip, 30)
  await expect(page.locator('.timeline-name', { hasText: 'Metadata wait' }).last()).toContainText(
    '20 s, until the setup timeout expires',
  )
  expect(await axisLabels(page)).toEqual(axis)
  expect(Math.abs((await centerOf(grip)).x - pointer.x)).toBeLessThan(6)
  const value = await valueIn(grip)
  expect(value).toBeGreaterThan(10_000)
  expect(value % 500).toBe(0)
  await expect(page.locator('.timeline-timer-note')).toHaveText(`${SETUP}=${value}`)
  await page.mouse.up()
  await page.keyboard.press('Control+z')
  await expect(grip).toHaveAttribute('aria-valuenow', '10000')
  await expect(headline(page)).toHaveText(answer)
})

test('a drag goes on when its timer no longer expires, and Escape cancels it', async ({ page }) => {
  await openLab(page, LINK)
  const grip = gripOf(page, 'max.block.ms', OLD)
  const { y } = await pull(page, grip, 1000)
  expect(await valueIn(grip)).toBeGreaterThan(270_000)
  await page.mouse.move(500, y)
  await expect.poll(() => valueIn(grip)).toBeLessThan(200_000)
  await page.keyboard.press('Escape')
  await page.mouse.up()
  await expect(grip).toHaveAttribute('aria-valuenow', '60000')
})

test('a drag stops at the last value that Kafka accepts, and says why', async ({ page }) => {
  await openLab(page, 'c1.crash.1')
  const grip = page.getByRole('slider', { name: /: session.timeout.ms timer/ }).first()
  await pull(page, grip, -(await centerOf(grip)).x + 20)
  await expect(page.locator('.timeline-timer-note')).toContainText('group.min.session.timeout.ms=6000')
  expect(await valueIn(grip)).toBe(6000)
})

test('the arrow keys step through round values', async ({ page }) => {
  await openLab(page, LINK)
  const grip = gripOf(page, SETUP, NEW)
  await grip.press('ArrowRight')
  await expect(grip).toHaveAttribute('aria-valuenow', '10500')
  await pictured(page)
  await page.keyboard.press('ArrowLeft')
  await page.keyboard.press('ArrowLeft')
  await expect(grip).toHaveAttribute('aria-valuetext', '9.8 s')
  await expectAccessible(page, '.timeline-timers')
})

for (const [link, key, variant, pixels, value] of [
  [LINK, 'tcp_syn_retries', OLD, -200, 5],
  ['c1.tcp.1', 'tcp_retries2', 'Kafka 0.8.2', -190, 13],
])
  test(`the grip of the kernel steps through ${key}`, async ({ page }) => {
    await openLab(page, link)
    const grip = gripOf(page, key, variant)
    await drag(page, grip, pixels)
    await expect(grip).toHaveAttribute('aria-valuetext', `${value} retries`)
    await grip.press('ArrowLeft')
    await expect(grip).toHaveAttribute('aria-valuetext', `${value - 1} retries`)
  })

test('a cap is named at the grip, and a click raises it', async ({ page }) => {
  await openLab(page, LINK)
  await drag(page, gripOf(page, SETUP, NEW), 130)
  await expect(page.locator('.timeline-timer-note')).toContainText('The producer caps this at 30000 ms.')
  await page.getByText('Raise the cap (Enter)').click()
  await expect(headline(page)).toContainText(/[45]\d\ss with Kafka.4\.4/)
})

test('a setting that the variants share stays shared', async ({ page }) => {
  await openLab(page, 'c1.slow-batch.2')
  const grips = page.getByRole('slider', { name: 'max.poll.interval.ms timer' })
  await drag(page, grips.first(), -150)
  expect(await valueIn(grips.first())).toBeLessThan(300_000)
  expect(await valueIn(grips.nth(1))).toBe(await valueIn(grips.first()))
})

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true })

  test('a finger drags a timer', async ({ page }) => {
    await openLab(page, LINK)
    const grip = gripOf(page, 'max.block.ms', OLD)
    await dragByTouch(page, grip, 60)
    await expect.poll(() => valueIn(grip)).toBeGreaterThan(80_000)
  })
})
