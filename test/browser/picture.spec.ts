// The picture on the first screen, and the sliders beside it.

import { expect } from '@playwright/test'
import { firstPresetOf } from '../../src/base/scenario/findPreset.ts'
import { labs } from '../support/labs.ts'
import { sampledInputs } from '../support/sample.ts'
import { figure, framesLater, headline, holdTrials, NEW, openLab, openSettings, pictured, showEachNode } from './lab.ts'
import { boxOf, expectBandsFit, overlappingTextsOf } from './measure.ts'
import { test } from './sharedTab.ts'

test.use({ reducedMotion: 'reduce' })
test.beforeEach(holdTrials)

const firstPresets = labs.map(({ name }) => firstPresetOf(name)).map(({ link, revision }) => `c1.${link}.${revision}`)

for (const font of ['its own font', 'the system’s font'])
  for (const [width, height] of [
    [1440, 900],
    [1280, 720],
  ])
    test(`at ${width}x${height} with ${font}, both results are in view and no texts overlap`, async ({ page }) => {
      if (font !== 'its own font') await page.route('**/*.woff2', (route) => route.fulfill({ status: 404 }))
      await page.setViewportSize({ width, height })
      const links = [...firstPresets, 'c1.kip1236.1', 'c1.oneway.1']
      for (const link of width === 1440 && font === 'its own font' ? links : sampledInputs(links)) {
        await openLab(page, link)
        await framesLater(page)
        const legend = await boxOf(page.locator('.timelines-footer'))
        expect
          .soft((await boxOf(page.locator('[data-kind=result], .timeline-header, .steps-band').last())).bottom, link)
          .toBeLessThanOrEqual(legend.top + 1)
        expect.soft(await overlappingTextsOf(page), link).toEqual([])
        await page.locator('.state-machines').scrollIntoViewIfNeeded()
        await expect(page.locator('.state-machines')).toBeInViewport({ ratio: 0.99 })
        await expectBandsFit(page)
      }
    })

test('the picture follows a slider, nothing moves under the pointer, and the drag is one step of Undo', async ({
  page,
}) => {
  await openLab(page)
  const slider = page.getByRole('slider', { name: 'Setup timeout', exact: true })
  const before = await boxOf(slider)
  const ticks = () => page.locator('.timeline-tick:visible').allTextContents()
  const axis = await ticks()
  const y = before.y + before.height / 2
  await page.mouse.move(before.x + before.width * 0.64, y)
  await page.mouse.down()
  const seen = new Set<string>()
  for (const share of [0.7, 0.76, 0.82]) {
    await page.mouse.move(before.x + before.width * share, y)
    await pictured(page)
    seen.add(await page.locator('[data-kind=result] > p').last().textContent())
    expect(await boxOf(slider)).toEqual(before)
    expect(await ticks()).toEqual(axis)
  }
  expect(seen.size).toBe(3)
  await page.mouse.up()
  await page.keyboard.press('Control+z')
  await expect(figure(page, NEW)).toHaveText('10 s')
  await expect(page.getByRole('button', { name: 'Undo' })).toBeDisabled()
})

test('the lanes of each node open with a click', async ({ page }) => {
  await openLab(page)
  await showEachNode(page)
  await expect(page.locator('li.timeline-name > span', { hasText: /^Broker \d/ })).toHaveCount(6)
})

test('a setting that was changed in the complete form is in view, with a reset', async ({ page }) => {
  await openLab(page)
  await (await openSettings(page)).getByRole('textbox', { name: 'Max block time' }).fill('5000')
  await page.getByRole('button', { name: 'Done' }).click()
  await expect(headline(page)).toBeInViewport()
  await expect(page.locator('.other-changes')).toHaveText('Max block time 60 s → 5 s')
  await page.getByRole('button', { name: 'Reset Max block time to 60 s' }).click()
  await expect(page.locator('.other-changes')).toBeEmpty()
})

test('a click on a lane’s name shows its state machine', async ({ page }) => {
  await openLab(page)
  await showEachNode(page)
  await page.locator('.timeline-group').last().getByText('Broker 1', { exact: true }).click()
  await expect(page.locator('.state-machine').last()).toContainText(
    `${NEW} State machine of the connection to broker 1`,
  )
})
