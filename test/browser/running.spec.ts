import { expect } from '@playwright/test'
import { addFault } from '../../src/base/scenario/edit/edit.ts'
import { presetOf } from '../../src/base/scenario/findPreset.ts'
import { expectAccessible, headline, holdTrials, openLab, outcomes, pictured } from './lab.ts'
import { linkTo } from './link.ts'
import { test } from './sharedTab.ts'

test.beforeEach(holdTrials)

async function breakBroker(page): Promise<void> {
  await page
    .locator('.cluster-picture')
    .getByRole('button', { name: /^Broker 1/ })
    .first()
    .press('Enter')
  await page.getByRole('button', { name: /^Take it offline/ }).click()
  await pictured(page)
}

const skip = (page) => page.getByRole('button', { name: 'Skip to the next timeout' }).click()
const playhead = (page) => page.getByRole('slider', { name: 'Playhead' })
const time = async (page) => Number(await playhead(page).getAttribute('aria-valuenow'))

async function skipToKernel(page): Promise<void> {
  for (const step of [/request timeout/, /setup timeout/, /delivery timeout/, /kernel gives up/]) {
    await expect(page.locator('.why')).not.toContainText(step)
    await skip(page)
    await expect(page.locator('.why')).toContainText(step)
  }
}

test('4 skips after the producer is broken, the kernel gives up', { tag: '@whole' }, async ({ page }) => {
  await openLab(page, 'c1.break-send.1')
  await skip(page)
  await expect(page.getByText('There is no further timeout to skip to.')).toBeVisible()
  await expect.poll(() => time(page)).toBeGreaterThan(3200)
  const stage = await page.locator('.cluster').boundingBox()
  await breakBroker(page)
  await page.getByRole('button', { name: 'Pause' }).click()
  await skipToKernel(page)
  expect(await page.locator('.cluster').boundingBox()).toEqual(stage)

  await expect(page.getByRole('button', { name: 'Pause' })).toHaveCount(0)
  for (const newest of await page.locator('.chain li:last-child').all()) await expect(newest).toBeInViewport()
  await expect(page.locator('.cluster')).toBeInViewport({ ratio: 0.99 })
  await expectAccessible(page, '.answer', '.timelines-toolbar', '.cluster-footer', '.why')
  const { x } = await playhead(page).boundingBox()
  const ends = await page
    .locator('.fault-bar, .phases > :not([data-tone=""])')
    .evaluateAll((bars) => bars.map((bar) => bar.getBoundingClientRect().right))
  expect(Math.abs(Math.max(...ends) - x)).toBeLessThan(2)

  await expect(headline(page)).toContainText(/has waited|Records fail with/)
  await page.getByRole('tab', { name: 'Timeline' }).click()
  await expect(headline(page)).not.toContainText(/has waited|Records fail with/)
  await expect(await outcomes(page)).toBeVisible()
})

test('on a phone, Skip reaches a timeout after the end of the run', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  const scenario = { ...presetOf('break-producer').scenario, preset: 'break-send', until: 60_000 }
  await openLab(page, linkTo(addFault(scenario, { kind: 'black hole', node: 0, at: 8500, on: true })))
  await expect(headline(page)).toContainText('to break it')
  await expect(page.locator('.fault-bar')).toHaveCount(0)
  await expect(page.getByRole('combobox', { name: 'Speed' })).toBeInViewport()
  await skipToKernel(page)
})

test('in an example, Skip starts from the beginning, and the automatic speed is shown', async ({ page }) => {
  await openLab(page, 'c1.offline.1')
  await skip(page)
  await expect.poll(() => time(page)).toBe(10_047)
  await page.getByRole('button', { name: 'Play', exact: true }).click()
  await skip(page)
  await expect(page.locator('.pace-speed > span')).toHaveText(/^[\d.,]+×$/)
  await page.getByRole('button', { name: 'Pause' }).click()
  const pale = page.locator('.why .later, .timeline-veil')
  await expect(pale.first()).toBeVisible()
  await expect(pale.filter({ hasText: 'The client gets metadata' }).first()).toHaveCSS('opacity', '0.35')
  await page.keyboard.press('Escape')
  await expect(pale).toHaveCount(0)
})
