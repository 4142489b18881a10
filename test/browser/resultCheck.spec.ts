import { readFileSync } from 'node:fs'
import { expect } from '@playwright/test'
import { headline, holdTrials, openLab, releaseTrials } from './lab.ts'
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

test('the drawback of a shared edit stays in one line, and the check does not cover it', async ({ page }) => {
  await page.setViewportSize({ width: 1024, height: 768 })
  const edit = 'c1.e.offline.1&v2.socket.connection.setup.timeout.ms=3000&range=0,300000'
  await openLab(page, `${edit}&was=offline.1.9edfea5c.r58-zyojocj9e4uf`)
  await releaseTrials(page)
  const drawback = page.locator('.other-side')
  await expect(drawback).toContainText('Drawback:', { timeout: 60_000 })
  const linkBox = await drawback.getByRole('button').boundingBox()
  expect(linkBox?.height).toBeLessThan(30)
  await expect(page.locator('.result-check > p')).toHaveCSS('clip-path', 'inset(50%)')
})
