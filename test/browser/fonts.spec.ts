// The page brings its own font for text, but shows code in the machine's monospace font. That font must move nothing.

import { expect, type Page } from '@playwright/test'
import { holdTrials, openLab, openSection, openSettings, tested } from './lab.ts'
import { test } from './sharedTab.ts'

/** The heights above and below the baseline of the monospace fonts that differ most. */
const METRICS = {
  'Noto Sans Mono': { ascentOverride: '107%', descentOverride: '29%' },
  Menlo: { ascentOverride: '93%', descentOverride: '24%' },
  'Liberation Mono': { ascentOverride: '83%', descentOverride: '30%' },
  Consolas: { ascentOverride: '74%', descentOverride: '26%' },
}

/** Returns the boxes whose height depends on these metrics. The letters are the page's own, so no font has to be installed. */
const changingBoxesOf = (page: Page): Promise<string[]> =>
  page.evaluate(async (metrics) => {
    const address = performance.getEntriesByType('resource').find(({ name }) => name.endsWith('.woff2')).name
    for (const [name, descriptors] of Object.entries(metrics))
      document.fonts.add(await new FontFace(`Like ${name}`, `url("${address}")`, descriptors).load())

    // The rest is synchronous, so the page's contents stay the same.
    const boxes = [...document.querySelectorAll('#root *:not(svg, svg *)')].filter(
      (element) => element.checkVisibility() && getComputedStyle(element).display !== 'inline',
    )
    const heightsByFont = Object.keys(metrics).map((name) => {
      document.documentElement.style.setProperty('--mono', `"Like ${name}"`)
      return boxes.map((box) => box.getBoundingClientRect().height)
    })
    const changing = boxes.filter((_, n) => heightsByFont.some((heights) => heights[n] !== heightsByFont[0][n]))
    return changing
      .filter((box) => !changing.some((inner) => inner !== box && box.contains(inner)))
      .map((box) => `${box.localName}.${box.className}: ${box.textContent.slice(0, 40)}`)
  }, METRICS)

test.use({ reducedMotion: 'reduce' })
test.beforeEach(holdTrials)

for (const [width, link] of [
  [390, 'c1.enough.1'],
  [1440, 'c1.two-dead.3'],
  [1440, 'c1.k1555-1.1'],
] as const)
  test(`the monospace font changes no height in #${link} at ${width} px, with its sections and settings`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height: 900 })
    await openLab(page, link)
    await tested(page)
    for (const title of await page.locator('.sections > [id] > h2').allInnerTexts()) await openSection(page, title)
    await openSettings(page)
    expect(await changingBoxesOf(page)).toEqual([])
  })

for (const link of ['review', 'learn/request.timeout.ms'])
  test(`the monospace font changes no height in #${link}`, async ({ page }) => {
    await openLab(page, link)
    expect(await changingBoxesOf(page)).toEqual([])
  })
