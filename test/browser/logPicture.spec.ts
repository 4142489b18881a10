// The picture of a pasted log, with the browser's own fonts.

import { expect, type Page } from '@playwright/test'
import fc from 'fast-check'
import { SEED } from '../support/propertySeed.ts'
import { sampledRuns } from '../support/sample.ts'
import { expectAccessible, openLab } from './lab.ts'
import { test } from './sharedTab.ts'

const MESSAGES = [
  'INFO Cancelled in-flight PRODUCE request with correlation id 8 due to node 2 being disconnected (elapsed time since creation: 30004ms, elapsed time since send: 30004ms, request timeout: 30000ms)',
  'WARN Connection to node 2 (b/10.0.0.2:9092) could not be established. Node may not be available.',
  'ERROR TimeoutException: Expiring 14 record(s) for orders-3:120001 ms has passed since batch creation',
  'ERROR TimeoutException: Topic orders not present in metadata after 500 ms.',
  'INFO Node 2 disconnected.',
  'WARN consumer poll timeout has expired.',
]

const logs = fc
  .tuple(
    fc.constantFrom(20, 400, 30_000),
    fc.array(fc.tuple(fc.nat(1000), fc.constantFrom(...MESSAGES)), { minLength: 2, maxLength: 14 }),
  )
  // A disconnection alone is routine, and is not drawn.
  .filter(([, lines]) => lines.some(([, message]) => !message.endsWith('disconnected.')))
  .map(([seconds, lines]) =>
    lines
      .toSorted(([a], [b]) => a - b)
      .map(([at, message]) => `${new Date(36e6 + at * seconds).toISOString().slice(11, 23)} ${message}`)
      .join('\n'),
  )

/** The texts of the picture that leave it, or that overlap another one. */
const misplacedLabels = (page: Page) =>
  page.locator('.log-lanes').evaluate((picture) => {
    const frame = picture.getBoundingClientRect()
    const labels = [...picture.querySelectorAll('.log-label, .log-below, .log-name')].map((label) => {
      const range = document.createRange()
      range.selectNodeContents(label)
      return { text: label.textContent, box: range.getBoundingClientRect() }
    })
    const overlap = (a, b) => a.left < b.right && b.left < a.right && a.top < b.bottom - 1 && b.top < a.bottom - 1
    const isOutside = ({ left, right }) => left < frame.left - 1 || right > frame.right + 1
    return labels
      .filter(({ text, box }) => text && (isOutside(box) || labels.some((b) => b.box !== box && overlap(box, b.box))))
      .map(({ text }) => text)
  })

test('no label of a log overlaps another, at 3 widths', async ({ page }) => {
  await openLab(page, 'check')
  for (const log of fc.sample(logs, { numRuns: sampledRuns(20), seed: SEED })) {
    await page.getByRole('main').getByRole('textbox').fill(log)
    await expect(page.locator('.doctor-result[aria-busy=false] .log-lanes')).toBeVisible()
    for (const width of [390, 1024, 1440]) {
      await page.setViewportSize({ width, height: 900 })
      await page.evaluate(async () => {
        for (let frame = 0; frame < 4; frame++) await new Promise(requestAnimationFrame)
      })
      await expect.poll(() => misplacedLabels(page), { message: `${width}: ${log}` }).toEqual([])
    }
  }
})

test('the example log is drawn, and the lab has a way back to its cause', async ({ page }) => {
  await openLab(page, 'check')
  await page.getByRole('button', { name: 'Log with a TimeoutException' }).click()
  await expect(page.locator('.doctor-result[aria-busy=false]')).toContainText('09:14:12 Both timers started here')
  const lane = page.getByRole('slider', { name: /^No connection to node 2/ })
  await lane.locator('[data-kind=mark]').nth(2).click()
  await expect(lane).toHaveAttribute('aria-valuetext', 'Line 5, at 09:15:08')
  await page.keyboard.press('ArrowRight')
  await expect(lane).toHaveAttribute('aria-valuetext', 'Line 6, at 09:15:19')
  await expectAccessible(page)
  const toLab = page.getByRole('button', { name: 'Show it in the lab' }).first()
  await toLab.click()
  await page.getByRole('button', { name: /Your log/ }).click()
  await expect(toLab).toBeFocused()
})
