import { expect } from '@playwright/test'
import { expectAccessible, framesLater, holdTrials, openLab, settled } from './lab.ts'
import { test } from './sharedTab.ts'

test.beforeEach(holdTrials)

test('a real run can be turned off, has no events, and goes away with an edit', async ({ page }) => {
  const errors: Error[] = []
  page.on('pageerror', (error) => errors.push(error))
  const control = page.getByRole('checkbox', { name: 'Real run' })
  const names = page.locator('.timeline-name', { hasText: 'Real run' })
  await openLab(page, 'c1.recorded.1')
  await expect(names).toHaveCount(2)
  await control.uncheck()
  await expect(page).toHaveURL(/realRun=no/)
  await page.reload()
  await expect(control).not.toBeChecked()
  await expect(names).toHaveCount(0)
  await control.check()
  await expect(names).toHaveText([/Kafka 4\.4\.0/, /Kafka 4\.4\.0/])
  await settled(page)
  await expectAccessible(page, '.timelines')

  // A click on its marks moves the cursor, as a click on the background does.
  const { x, y, width } = (await names.first().boundingBox()) ?? { x: 0, y: 0, width: 0 }
  await page.mouse.move(x + width + 200, y + 12)
  await framesLater(page)
  await page.mouse.click(x + width + 200, y + 12)
  await expect(page).toHaveURL(/playhead=\d+/)

  await page.getByRole('textbox', { name: /Session timeout/ }).fill('3000')
  await page.keyboard.press('Enter')
  await expect(names.first()).toContainText('before your edits')
  // The empty lanes stay, so that the others do not move.
  await expect(names).toHaveCount(2)
  await page.getByRole('button', { name: /^Undo/ }).click()
  await expect(names).toHaveCount(2)

  await page.setViewportSize({ width: 390, height: 844 })
  await control.scrollIntoViewIfNeeded()
  await expect(page.locator('label', { has: control })).toBeInViewport({ ratio: 1 })
  expect(errors).toEqual([])
})
