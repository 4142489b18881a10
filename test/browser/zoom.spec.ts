// The gestures that enlarge a small result, and the red tick beside a grip and the playhead.

import { expect, type Page } from '@playwright/test'
import { centerOf } from './gestures.ts'
import { holdTrials, openLab, SETUP } from './lab.ts'
import { test } from './sharedTab.ts'

test.beforeEach(holdTrials)
test.use({ viewport: { width: 1440, height: 900 } })

const shownRange = (page: Page) => page.locator('.crumbs [aria-current]')

/** The x of an instant on the first screen, whose axis has 300 s. */
async function xOf(page: Page, seconds: number): Promise<number> {
  const { x, width } = await page.locator('.timeline-strip').boundingBox()
  return x + ((width - 16) * seconds) / 300
}

test('a drag along the axis zooms to its range, unless Escape cancels it', async ({ page }) => {
  await openLab(page, 'c1.offline.1')
  const { y } = await centerOf(page.locator('.timeline-axis'))
  const pull = async (from: number, to: number) => {
    await page.mouse.move(await xOf(page, from), y)
    await page.mouse.down()
    await page.mouse.move(await xOf(page, to), y, { steps: 3 })
    await expect(page.locator('.timeline-zoom-range')).toBeVisible()
  }
  await pull(50, 100)
  await page.keyboard.press('Escape')
  await page.mouse.up()
  await expect(page.locator('.timeline-zoom-range')).toBeHidden()
  await expect(shownRange(page)).toBeHidden()
  await pull(30, -10)
  await page.mouse.up()
  await expect(shownRange(page)).toHaveText(/^0 s to (29|30)(\.\d)? s$/)
})

test('a double click on a result zooms to its bar, and so does Fit', async ({ page }) => {
  await openLab(page, 'c1.offline.1')
  const { y } = await centerOf(page.locator('.timeline-name[data-kind=result]').last())
  await page.mouse.dblclick(await xOf(page, 5), y)
  await expect(shownRange(page)).toHaveText(/^0 s to 23\.\d s$/)
  await expect(page.getByRole('dialog')).toBeHidden()
  await page.getByRole('button', { name: 'Fit', exact: true }).click()
  await page.getByRole('button', { name: /^Zoom to 20\ss$/ }).click()
  await expect(shownRange(page)).toHaveText(/^0 s to 23\.\d s$/)
})

test('in a low window, the tick of an expiry stands out of its grip, and the playhead keeps off it and has no line until it is used', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 650 })
  await openLab(page, 'c1.silent.1')
  const { y } = await centerOf(page.getByRole('slider', { name: `${SETUP} timer` }).last())
  const { x } = await page.locator('.timeline-line').boundingBox()
  // The playhead is behind the canvas, so it shows only through a transparent pixel.
  const column = await page.locator('.timeline-marks').evaluate(
    (canvas: HTMLCanvasElement, point) => {
      const { left, top } = canvas.getBoundingClientRect()
      const { data } = canvas.getContext('2d').getImageData(point.x - left, point.y - top - 18, 1, 36)
      return Array.from({ length: 36 }, (_, n) => {
        if (data[4 * n + 3] < 255) return ' '
        return data[4 * n] > 2 * data[4 * n + 2] ? 'r' : '.'
      }).join('')
    },
    { x, y },
  )
  // The grip covers the 18 pixels in the middle.
  expect(column).toMatch(/^\.{2,4}r{28,32}\.{2,4}$/)

  const display = () => page.locator('.timeline-line').evaluate((line) => getComputedStyle(line, '::before').display)
  await expect.poll(display).toBe('none')
  await page.locator('.timeline-slider').press('ArrowRight')
  await expect.poll(display).toBe('block')
})
