import { gzipSync } from 'node:zlib'
import { expect } from '@playwright/test'
import {
  builtFileAt,
  chooseLab,
  figure,
  framesLater,
  holdTrials,
  OLD,
  openLab,
  openSettings,
  outcomes,
  releaseTrials,
  tested,
} from './lab.ts'
import { test } from './sharedTab.ts'

test.describe(() => {
  test.use({ hasOwnTab: true })

  for (const link of [
    '',
    'c1.mute.2',
    'c1.mute.2.r1-abcdefgh',
    'c1.frozen.1',
    'c1.enough.1',
    'c1.k1555-1.1',
    'c1.slow-batch.2',
    'c1.zone-fails.1',
    'c1.sweep-retry.1',
    'c1.e.zone-fails.1&tab=sweep.17a252af',
  ]) {
    // A curve stands beside the table of results and its causes, so its link loads both.
    const limitKb = link.includes('tab=sweep') ? 700 : 660
    test(`#${link} takes at most ${limitKb} kB of script for its first screen, workers included`, async ({ page }) => {
      // All workers load the same scripts, and the browser downloads them once.
      const scripts = new Set<string>()
      page.on('response', (response) => response.url().endsWith('.js') && scripts.add(response.url()))
      await openLab(page, link)
      await page.locator('.answer[data-tested], .sweep svg').first().waitFor()
      const total = [...scripts]
        .map((url) => gzipSync(builtFileAt(url), { level: 9 }).length)
        .reduce((sum, size) => sum + size)
      console.log(`#${link}: ${Math.round(total / 1000)} kB of script, gzipped`)
      expect(total).toBeLessThanOrEqual(1000 * limitKb)
    })
  }

  test('a sweep and the settings load no other lab', async ({ page }) => {
    await holdTrials({ page })
    const requested = []
    page.on('request', (request) => requested.push(request.url()))
    await openLab(page, 'c1.slow-batch.2')
    await (await openSettings(page)).getByRole('button', { name: 'Done' }).click()
    await page.getByRole('tab', { name: 'Sweep' }).click()
    await page.locator('.sweep').waitFor()
    expect(
      requested.filter((url) => /\/(page|engine)-(?!start|run|table|sweep|views|[a-z-]*groups)/.test(url)),
    ).toEqual([])
  })
})

for (const [link, ownPanel] of [
  ['c1.two-dead.1', 'p.timeline-name'],
  ['c1.mute.1', 'p.timeline-name'],
  ['c1.five.1', 'p.timeline-name'],
  ['c1.kip101.1', '#partition'],
])
  test(`all panels of ${link} are filled in the first render`, async ({ page }) => {
    await holdTrials({ page })
    await page.addInitScript(
      (panels) => {
        new MutationObserver((_, observer) => {
          if (!document.querySelector('.page')) return
          observer.disconnect()
          document.documentElement.dataset.missing = panels.filter((panel) => !document.querySelector(panel)).join()
        }).observe(document, { childList: true, subtree: true })
      },
      [
        'h1 em',
        '.explanation p',

        '.sliders .input',
        '.state-machine svg',
        '.chain li',
        ':is(.timeline canvas, .steps-rows svg)',
        ownPanel,
      ],
    )
    await openLab(page, link)
    await expect(page.locator('html')).toHaveAttribute('data-missing', '')
  })

test('a link loads only its lab, and an open view gets its part of the next lab', async ({ page }) => {
  await holdTrials({ page })
  await openLab(page, 'c1.slow-batch.2')
  await page.getByRole('tab', { name: 'Cluster' }).click()
  await expect(page.getByText('Try this:', { exact: true })).toBeVisible()
  const scripts = await page.evaluate(() => performance.getEntriesByType('resource').map(({ name }) => name))
  expect(scripts.filter((name) => /\/page-(?!start|run|table|[a-z-]*groups)/.test(name))).toEqual([])
  await chooseLab(page, 'KRaft quorum')
  await expect(page.locator('h1')).toContainText('quorum')
  await expect(page.getByText('Try this:', { exact: true })).toBeVisible()
})

test.describe('when the script of a lab cannot be fetched', () => {
  test.beforeEach(({ page }) => page.route('**/page-quorum-*.js', (route) => route.fulfill({ status: 404 })))

  test('its link gets a message and stays in the address', async ({ page }) => {
    await page.goto('/#c1.five.1')
    await expect(page.getByRole('alert')).toContainText('could not be loaded')
    await expect(page).toHaveURL(/#c1.five.1$/)
  })

  test('Examples gets a message, and the open lab stays', async ({ page }) => {
    await holdTrials({ page })
    await openLab(page)
    await page.getByRole('button', { name: 'Examples', exact: true }).click()
    await expect(page.getByRole('main', { name: 'Examples' })).toContainText('could not be loaded')
    await page.keyboard.press('Escape')
    await expect(figure(page, OLD)).toBeVisible()
  })
})

test('the code of the consumers loads when a scenario gets some, and explains their run', async ({ page }) => {
  await openLab(page, 'c1.broker-dies.1')
  const field = (await openSettings(page)).getByRole('textbox', { name: /^Consumers/ }).first()
  await field.fill('2')
  await field.press('Enter')
  await page.getByRole('button', { name: 'Done' }).click()
  // An edit keeps the question, which is about the writes.
  const table = await outcomes(page)
  await page.getByRole('button', { name: 'Show ranges and other measures' }).click()
  await table.getByRole('button', { name: 'Reads stop' }).click()
  await expect(page.locator('h1')).toContainText('Reads stop')
  await expect(page.locator('.timelines')).toContainText('broker.session.timeout.ms')
})

test('the lab that a result refers to loads after the table, and opens the scenario', async ({ page }) => {
  await holdTrials({ page })
  const requested = []
  page.on('request', (request) => requested.push(request.url()))
  await openLab(page, 'c1.no-response.1')
  await framesLater(page)
  expect(requested.filter((url) => url.includes('page-failover'))).toEqual([])
  await releaseTrials(page)
  await page.getByRole('tab', { name: 'Results' }).click()
  await page.getByRole('button', { name: 'Show this in Broker failover' }).click()
  await expect(page.locator('.situation')).toContainText('Broker failover')
})

test('a link to a sweep loads the timeline and the causes when its run is shown', async ({ page }) => {
  await openLab(page, 'c1.sweep-retry.1')
  await Promise.all([page.waitForRequest('**/page-run-*.js'), page.getByRole('tab', { name: 'Timeline' }).click()])
  await expect(page.locator('.timeline canvas').first()).toBeVisible()
  await tested(page)
})

test('a link gets a message if the script of the timeline cannot be fetched', async ({ page }) => {
  await page.route('**/page-run-*.js', (route) => route.fulfill({ status: 404 }))
  await page.goto('/#c1.five.1')
  await expect(page.getByRole('alert')).toContainText('could not be loaded')
  await expect(page).toHaveURL(/#c1.five.1$/)
})

test('an entry of What to set reports a script that cannot be fetched', async ({ page }) => {
  await page.route('**/findSafeRange-*.js', (route) => route.fulfill({ status: 404 }))
  await openLab(page, 'c1.enough.1')
  await page.getByRole('tab', { name: 'What to set' }).click()
  const entry = page.getByRole('listitem', { name: /Fetch timeout/ })
  await entry.getByRole('button', { name: 'Find the safe range' }).click()
  await expect(page.getByRole('alert')).toContainText(/could not be loaded.*findSafeRange/)
})
