import { expect, type Page } from '@playwright/test'
import { framesLater, holdTrials, openLab, openViewMenu, settled } from './lab.ts'
import { test } from './sharedTab.ts'

test.beforeEach(holdTrials)

const minimap = (page: Page) => page.getByRole('scrollbar', { name: /Minimap/ })
/** The visible range according to the minimap. */
const inView = async (page: Page) => (await minimap(page).getAttribute('aria-valuetext')) ?? ''
const ends = async (page: Page) => {
  const [, from = '', to = ''] = /^([\d.]+ m?s) to ([\d.]+ m?s) of/.exec(await inView(page)) ?? []
  return { from: Number.parseFloat(from), to: Number.parseFloat(to) }
}

/** Drags within an element. `from` and `to` are fractions of its width. */
async function drag(page: Page, selector: string, from: number, to: number): Promise<void> {
  await settled(page)
  const box = await page.locator(selector).boundingBox()
  if (box === null) throw new Error(`no ${selector}`)
  const y = box.y + Math.min(box.height / 2, 100)
  await page.mouse.move(box.x + box.width * from, y)
  await page.mouse.down()
  for (const share of [0.25, 0.5, 0.75, 1]) await page.mouse.move(box.x + box.width * (from + (to - from) * share), y)
  await page.mouse.up()
}

const strip = '.minimap-strip'

async function openWithMinimap(page: Page): Promise<void> {
  await openLab(page, 'c1.two-dead.1')
  await (await openViewMenu(page)).getByLabel('Minimap').check()
  await page.keyboard.press('Escape')
  await expect(minimap(page)).toBeVisible()
}

test('a click on a label keeps the View menu open, and Escape closes it', async ({ page }) => {
  await openLab(page)
  const menu = await openViewMenu(page)
  await menu.getByText('Compress idle time').click()
  await expect(menu.getByRole('checkbox', { name: 'Compress idle time' })).toBeChecked()
  await page.keyboard.press('Escape')
  await expect(menu).toBeHidden()
  await expect(page.getByRole('button', { name: 'View', exact: true })).toBeFocused()
})

test('a checkbox of the View menu works as soon as it appears', async ({ page }) => {
  await page.addInitScript(() => {
    new MutationObserver((_, observer) => {
      const box = document.querySelector('[aria-label="Minimap"]')
      if (!box) return
      observer.disconnect()
      box.click()
      queueMicrotask(() => (document.body.dataset.checked = box.checked))
    }).observe(document, { childList: true, subtree: true })
  })
  await openLab(page, 'c1.answer.1')
  await openViewMenu(page)
  await expect(page.locator('body')).toHaveAttribute('data-checked', 'true')
})

test('the minimap selects a range, pans, zooms and centers, and Escape cancels a drag', async ({ page }) => {
  await openWithMinimap(page)
  await expect(minimap(page)).toHaveAttribute('aria-valuetext', 'Whole run, 150 s')
  await drag(page, strip, 0.2, 0.4)
  await expect.poll(() => ends(page)).toMatchObject({ from: expect.closeTo(30, 0), to: expect.closeTo(60, 0) })
  await drag(page, strip, 0.3, 0.5)
  await expect.poll(() => ends(page)).toMatchObject({ from: expect.closeTo(60, 0), to: expect.closeTo(90, 0) })
  await drag(page, strip, 0.6, 0.8)
  await expect.poll(() => ends(page)).toMatchObject({ from: expect.closeTo(60, 0), to: expect.closeTo(120, 0) })
  await drag(page, strip, 0.2, 0.2)
  await expect.poll(() => ends(page)).toMatchObject({ from: expect.closeTo(0, 0), to: expect.closeTo(60, 0) })
  await page.keyboard.press('ArrowRight')
  await expect.poll(() => ends(page)).toMatchObject({ from: expect.closeTo(6, 0), to: expect.closeTo(66, 0) })
  await page.keyboard.press('Home')
  await expect(minimap(page)).toHaveAttribute('aria-valuetext', 'Whole run, 150 s')

  await drag(page, strip, 0.2, 0.4)
  await expect(minimap(page)).toHaveAttribute('aria-valuetext', /^30 s to 60 s/)
  const before = await inView(page)
  const box = await page.locator(strip).boundingBox()
  if (box === null) throw new Error('no minimap')
  await page.mouse.move(box.x + box.width * 0.3, box.y + 10)
  await page.mouse.down()
  await page.mouse.move(box.x + box.width * 0.7, box.y + 10)
  await expect.poll(() => inView(page)).not.toBe(before)
  await page.keyboard.press('Escape')
  await expect.poll(() => inView(page)).toBe(before)
  await page.mouse.up()
  await framesLater(page)
  expect(await inView(page)).toBe(before)
})

test('a link restores the visible range, the cursor and the selection', async ({ page, context }) => {
  await openWithMinimap(page)
  await drag(page, strip, 0.05, 0.2)
  await page.keyboard.press('.')
  await page.keyboard.press('.')
  await expect(page).toHaveURL(/&from=\d+&to=\d+/)
  const seen = async (by: Page) => [
    await inView(by),
    await by.locator('.timelines .clock').textContent(),
    await by.locator('.why h2').first().textContent(),
  ]

  const other = await context.newPage()
  // The URL is updated after a delay.
  await expect(async () => {
    await openLab(other, new URL(page.url()).hash.slice(1))
    expect(await seen(other)).toEqual(await seen(page))
  }).toPass()
})

test('the view follows playback', async ({ page }) => {
  await openWithMinimap(page)
  await page.getByRole('combobox', { name: 'Speed' }).selectOption('10')
  await page.keyboard.press('Home')
  await drag(page, strip, 0.03, 0.1)
  await page.locator('h1').click()
  await page.keyboard.press('Space')
  await expect.poll(async () => (await ends(page)).from).toBeGreaterThan(20)
  await page.keyboard.press('Space')
})
