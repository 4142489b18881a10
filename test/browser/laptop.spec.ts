// The gallery's examples on the screen of a laptop.

import { expect } from '@playwright/test'
import { presetOf, questionsOf } from '../../src/base/scenario/findPreset.ts'
import { labs } from '../support/labs.ts'
import { sampledInputs } from '../support/sample.ts'
import { framesLater, holdTrials, openLab, reopen } from './lab.ts'
import { boxOf, cutTextsOf, expectBandsFit, overlappingTextsOf } from './measure.ts'
import { test } from './sharedTab.ts'

test.use({ reducedMotion: 'reduce' })
test.beforeEach(holdTrials)

const presets = labs.flatMap((lab) => [...lab.presetGroups.examples.map(presetOf), ...questionsOf(lab)])
const links = presets.map(({ link, revision }) => `c1.${link}.${revision}`)
const documentLinks = ['kip-601', 'kip-19', 'kip-1236', 'kafka-1555']

for (const [width, height] of [
  [1366, 650],
  [1280, 720],
])
  test(`at ${width}x${height}, all lanes of both variants are in view, and nothing overlaps or is cut`, async ({
    page,
  }) => {
    test.slow()
    await page.setViewportSize({ width, height })
    for (const link of [...documentLinks, ...sampledInputs(links)]) {
      await openLab(page, link)
      await framesLater(page)
      await framesLater(page)
      const lanes = await boxOf(page.locator('.timeline-group, .steps-variant').last())
      const footer = await boxOf(page.locator('.timelines-footer'))
      expect.soft(lanes.bottom, link).toBeLessThanOrEqual(footer.top + 1)
      expect.soft(await cutTextsOf(page), link).toEqual([])
      expect.soft(await overlappingTextsOf(page), link).toEqual([])
      const cutNames = await page
        .locator('.timeline-name > :is(span, small):not(.unseen)')
        .evaluateAll((names) =>
          names.filter((name) => name.scrollWidth > name.clientWidth + 1).map((name) => name.textContent),
        )
      expect.soft(cutNames, link).toEqual([])
      await expectBandsFit(page)
    }
  })

test('More lanes has the other timers, and the link keeps them', async ({ page }) => {
  await openLab(page, '')
  const timers = page.locator('.timeline-name[data-kind=timer]')
  await expect(timers).toHaveCount(3)
  await page.getByRole('button', { name: 'More lanes' }).click()
  await expect(timers).toHaveCount(6)
  await expect(page).toHaveURL(/moreLanes=yes/)
  await reopen(page)
  await expect(timers).toHaveCount(6)
})
