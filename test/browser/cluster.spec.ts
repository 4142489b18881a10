import { expect } from '@playwright/test'
import { expectAccessible, headline, holdTrials, openLab, pictured } from './lab.ts'
import { test } from './sharedTab.ts'

test.beforeEach(holdTrials)

const cluster = (page, variant: string) => page.getByRole('region', { name: variant })

test('a broker that is killed in the picture is a fault in the link, and the embed shows the same view', {
  tag: '@sample',
}, async ({ page }) => {
  await openLab(page)
  await page.getByRole('tab', { name: 'Cluster' }).click()
  await cluster(page, 'Kafka 4.4')
    .getByRole('button', { name: /^Metadata wait/ })
    .click()
  await cluster(page, 'Kafka 4.4')
    .getByRole('button', { name: /^Broker 3:/ })
    .click()
  await expectAccessible(page, '.timelines')
  await page.getByRole('button', { name: /^Kill it/ }).click()
  await pictured(page)
  await expect(headline(page)).toContainText('never')
  await expect.poll(() => page.url()).toMatch(/stop,3,1004\d.*tab=cluster/)

  await page.goto(page.url().replace('#', '?embed#'))
  await cluster(page, 'Kafka 4.4').getByRole('button', { name: 'Broker 3: killed' }).click()
  await expect(page.getByRole('dialog', { name: 'Details' })).toHaveText(/^Broker 3: killed.*\.$/s)
})

test('Play starts at the beginning, and stays on a message of 1 ms long enough to see it', async ({ page }) => {
  // Each frame counts as 20 ms and is looked at in the page, so that the speed of the machine does not matter.
  await page.addInitScript(() => {
    const request = requestAnimationFrame
    const last = { real: 0, counted: 0 }
    window.clocksWithMessage = []
    window.requestAnimationFrame = (callback) =>
      request((real) => {
        if (real !== last.real) {
          Object.assign(last, { real, counted: last.counted + 20 })
          const message = '[aria-label^="Produce"][aria-label*=" from client to broker 1"]'
          const picture = [...document.querySelectorAll('.cluster-picture')].at(-1)
          if (picture?.querySelector(message))
            window.clocksWithMessage.push(document.querySelector('.clock').textContent)
        }
        callback(last.counted)
      })
  })
  await openLab(page, 'c1.mute.2')
  await page.getByRole('tab', { name: 'Cluster' }).click()
  await cluster(page, 'Kafka 3.9').waitFor()
  await page.getByRole('button', { name: 'Play' }).click()
  await page.waitForFunction(() => window.clocksWithMessage.filter((text) => /^0\.0\d\d s$/.test(text)).length >= 10)
})

for (const [width, height] of [
  [1440, 900],
  [1280, 720],
])
  test(`at ${width}x${height}, Cluster has both state machines on the first screen`, async ({ page }) => {
    await page.setViewportSize({ width, height })
    await openLab(page, 'c1.two-dead.3')
    await page.getByRole('tab', { name: 'Cluster' }).click()
    for (const [name, timeout] of [
      ['Kafka 2.6', /CONNECTING, No connection timeout/],
      ['Kafka 4.4', /CONNECTING, Setup timeout/],
    ]) {
      await expect(cluster(page, name).getByRole('button', { name: timeout })).toBeVisible()
      await expect(cluster(page, name)).toBeInViewport({ ratio: 0.99 })
    }
    await expect(page.locator('.state-machine')).toHaveCount(0)
    await expectAccessible(page, '.cluster')
  })

test('on a phone, a switch shows the other variant and keeps the focus', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await openLab(page, 'c1.two-dead.3')
  await page.getByRole('tab', { name: 'Cluster' }).click()
  const other = page.getByRole('group', { name: 'Variant in the picture' }).getByRole('button', { name: 'Kafka 4.4' })
  await other.press('Enter')
  await expect(cluster(page, 'Kafka 4.4')).toBeVisible()
  await expect(cluster(page, 'Kafka 2.6')).toHaveCount(0)
  await expect(other).toBeFocused()
})

test('on a phone, nothing of the cluster is cut off', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await openLab(page, 'c1.e.return.1&nodes=9&tab=cluster.e5270e58')
  await page.locator('.cluster-picture text').first().waitFor()
  const edges = await page
    .locator('.cluster-picture > *')
    .evaluateAll((shapes) =>
      shapes.flatMap((shape) => [shape.getBoundingClientRect().left, shape.getBoundingClientRect().right]),
    )
  expect(Math.min(...edges)).toBeGreaterThanOrEqual(0)
  expect(Math.max(...edges)).toBeLessThanOrEqual(390)
})
