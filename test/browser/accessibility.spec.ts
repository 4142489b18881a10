import { expect } from '@playwright/test'
import {
  chooseFromMenu,
  expectAccessible,
  figure,
  holdTrials,
  inBothThemes,
  NEW,
  openExamples,
  openLab,
  openSettings,
  pictured,
  settled,
} from './lab.ts'
import { expectNoHorizontalScroll } from './measure.ts'
import { test } from './sharedTab.ts'

test('at 3 sizes, axe finds no violation in either theme, nothing scrolls sideways, targets have 24 px', async ({
  page,
}) => {
  test.slow()
  await openLab(page)
  for (const [width, height] of [
    [1440, 900],
    [1024, 768],
    [390, 844],
  ]) {
    await page.setViewportSize({ width, height })
    await settled(page)
    await inBothThemes(page, async () => {
      await expectAccessible(page)
      await expectNoHorizontalScroll(page)
      const small = await page.evaluate(() => {
        // Inline links are as tall as their line. Every other target needs 24 px, including its margin.
        const targets = document.querySelectorAll('button:not(p button, .chain button), input, select, summary')
        return [...targets].flatMap((element) => {
          const { width, height } = element.getBoundingClientRect()
          const { marginTop, marginBottom, marginLeft, marginRight } = getComputedStyle(element)
          // A negative margin does not make a target smaller.
          const room = (margin) => Math.max(0, Number.parseFloat(margin))
          const across = width + room(marginLeft) + room(marginRight)
          const down = height + room(marginTop) + room(marginBottom)
          return width > 1 && (across < 24 || down < 24) ? [element.outerHTML.slice(0, 120)] : []
        })
      })
      expect(small, `${width} px`).toEqual([])
    })
  }
})

test('an error, an open fault and Events are accessible', async ({ page }) => {
  await openLab(page)
  await page.getByRole('textbox', { name: 'Setup timeout' }).fill('soon')
  await page.keyboard.press('Enter')
  await openSettings(page)
  await page.locator('.fault-name').first().click()
  await inBothThemes(page, () => expectAccessible(page, '.side'))
  await page.getByRole('button', { name: 'Done' }).click()
  await page.getByRole('tab', { name: 'Events' }).click()
  await inBothThemes(page, () => expectAccessible(page, '.sliders', '.side'))
})

test('the main menu, the presets, the help and all settings are accessible', async ({ page }) => {
  await holdTrials({ page })
  await openLab(page)
  await page.getByRole('button', { name: 'Menu' }).click()
  await expectAccessible(page, '.header')
  await page.keyboard.press('Escape')
  await openExamples(page)
  await page.getByRole('searchbox').fill('bootstrap')
  await expectAccessible(page)
  await page.getByRole('button', { name: 'Back to the lab' }).click()
  await page.locator('.situation').waitFor()
  await chooseFromMenu(page, 'Help and keys')
  await page.getByRole('dialog', { name: 'Help' }).waitFor()
  await expectAccessible(page, 'dialog')
  await page.keyboard.press('Escape')
  await openSettings(page)
  await expectAccessible(page, '.drawer')
})

test('on a phone, the outcomes stay visible above the settings', async ({ browser }) => {
  const page = await browser.newPage({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true })
  await holdTrials({ page })
  await openLab(page)
  await page.getByRole('button', { name: 'Settings', exact: true }).tap()
  const sheet = page.getByRole('dialog', { name: 'Settings' })
  await sheet.getByRole('textbox', { name: 'Setup timeout', exact: true }).fill('3000 ms')
  await pictured(page)
  await expect(sheet.locator('.outcome-bars')).toBeInViewport({ ratio: 1 })
  await expect(sheet.locator('.outcome-bars')).toContainText('10 s → 3.1 s')
  await expectAccessible(page, 'dialog')
  await page.getByRole('button', { name: 'Done' }).tap()
  await expect(sheet).toBeHidden()
  await expect(figure(page, NEW)).toHaveText(/^3\.\d\ss$/)
  await page.close()
})
