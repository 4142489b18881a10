import { readFileSync } from 'node:fs'
import { expect } from '@playwright/test'
import { headline, holdTrials, openLab } from './lab.ts'
import { test } from './sharedTab.ts'

const checksByLink: Record<string, string[]> = JSON.parse(
  readFileSync(new URL('../compat/checkedLinks.json', import.meta.url), 'utf8'),
)
const [[link, checks]] = Object.entries(checksByLink)

test.beforeEach(holdTrials)

test('a checked link reports the same results, and nothing moves or is covered on a phone', async ({ page }) => {
  await page.setViewportSize({ width: 320, height: 700 })
  await openLab(page, `${link}.${checks.at(-1)}`)
  const line = page.getByText('Same results as when the link was made.')
  const bottom = await line.evaluate((element) => element.getBoundingClientRect().bottom)
  expect((await headline(page).boundingBox())?.y).toBeGreaterThanOrEqual(bottom)
  const withLine = await headline(page).boundingBox()
  await page.goto(`/#${link}`)
  await expect(line).toBeHidden()
  expect(await headline(page).boundingBox()).toEqual(withLine)
})
