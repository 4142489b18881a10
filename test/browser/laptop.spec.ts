// The gallery's examples on the screen of a laptop. Those of the Replication lab have a table of steps, and a law of their own.

import { expect } from '@playwright/test'
import { presetOf, questionsOf } from '../../src/base/scenario/findPreset.ts'
import { labs } from '../support/labs.ts'
import { sampledInputs } from '../support/sample.ts'
import { framesLater, holdTrials, openLab, openMoreLanes, reopen } from './lab.ts'
import { boxOf, expectBandsFit, overlappingTextsOf } from './measure.ts'
import { test } from './sharedTab.ts'

test.use({ reducedMotion: 'reduce' })
test.beforeEach(holdTrials)

const presets = labs
  .filter(({ name }) => name !== 'replication')
  .flatMap((lab) => [...lab.presetGroups.examples.map(presetOf), ...questionsOf(lab)])
const links = presets.map(({ link, revision }) => `c1.${link}.${revision}`)
const documentLinks = ['kip-601', 'kip-19', 'kip-1236']

for (const [width, height] of [
  [1366, 650],
  [1280, 720],
])
  test(`at ${width}x${height}, each variant has one heading, and all of its lanes are in view`, async ({ page }) => {
    test.slow()
    await page.setViewportSize({ width, height })
    for (const link of [...documentLinks, ...sampledInputs(links)]) {
      await openLab(page, link)
      await framesLater(page)
      await framesLater(page)
      const lanes = await boxOf(page.locator('.timeline-group').last())
      const footer = await boxOf(page.locator('.timelines-footer'))
      expect.soft(lanes.bottom, link).toBeLessThanOrEqual(footer.top + 1)
      await expect.soft(page.locator('.timeline-caption'), link).toHaveCount(0)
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

test('View brings back the lanes that do not fit, and the link keeps them', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 600 })
  await openLab(page, '')
  const states = page.locator('.timeline-name[data-kind=state]')
  await expect(states).toHaveCount(0)
  await openMoreLanes(page)
  await page.getByRole('checkbox', { name: 'Lanes that do not fit' }).check()
  await expect(states).toHaveCount(2)
  await expect(page).toHaveURL(/moreLanes=yes/)
  await reopen(page)
  await expect(states).toHaveCount(2)
})
