// After an edit, only its consequences move.

import { expect, test } from '@playwright/test'
import { drag, enter, linkedScenario, placesOf, TIMED_LINKS } from './gestures.ts'
import { band, headline, holdTrials, openLab, openSection, openSettings, pictured, reopen, settled } from './lab.ts'

test.beforeEach(holdTrials)
test.use({ viewport: { width: 1440, height: 900 } })

const ticks = (page) => placesOf(page, '.timeline-tick')
const picture = async (page) => [
  ...(await ticks(page)),
  // The lane of a partition follows the one that waits longest.
  ...(await placesOf(page, 'li.timeline-name > span, .band .variant-number')).map((each) =>
    each.replace(/^Partition \d+/, ''),
  ),
]

for (const link of TIMED_LINKS)
  for (const [width, height] of [
    [1440, 900],
    [1024, 768],
  ])
    test(`${link} at ${width} px: an edit moves no lane and no tick`, async ({ page }) => {
      await page.setViewportSize({ width, height })
      await openLab(page, link)
      await settled(page)
      const before = await picture(page)
      for (const change of [
        () => drag(page, page.locator('.timeline-timer[role=slider]').last(), -10),
        () => enter(page, 'Latency', '2 ms'),
        () => page.locator('.fault-label').first().press('Delete'),
        () => page.keyboard.press('Control+z'),
      ]) {
        await change()
        await settled(page)
        expect(await picture(page)).toEqual(before)
      }
    })

test('a fix shows the earlier result, and the recipient of its link can reset it', { tag: '@sample' }, async ({
  page,
}) => {
  await openLab(page, 'c1.frozen.1')
  const unchanged = async () => [
    await page.locator('.state-machine h2').textContent(),
    await band(page, 'a crash').locator('.main b').getAttribute('class'),
  ]
  const before = await unchanged()
  await enter(page, 'Request timeout', '10 s')
  await expect(band(page, 'a freeze')).toContainText('31 s → 11 s')
  expect(await unchanged()).toEqual(before)
  await expect(page).toHaveURL(/c1\.e\./)
  await reopen(page)
  await expect(page.locator('.input-bar')).toContainText('30 s →')
  await page.getByRole('button', { name: 'Reset Request timeout to 30 s' }).click()
  await expect(headline(page)).toContainText('31 s')
})

test('the variants keep their names when a fault comes and goes', async ({ page }) => {
  await openLab(page, 'c1.frozen.1')
  await page.getByRole('button', { name: 'Add a fault' }).click()
  await page.getByRole('button', { name: /^Kill it/ }).click()
  await page.locator('.fault-label', { hasText: 'Broker 2' }).press('Delete')
  await pictured(page)
  await expect(page.locator('.band-name')).toHaveText(['A crash', 'A freeze'])
})

for (const [link, name, value] of [
  ['c1.two-dead.3', 'SYN retries', '7'],
  ['c1.mute.3', 'Request timeout', '90 s'],
])
  test(`${link}: an outcome that no longer fits extends the run in the same step of Undo`, async ({ page }) => {
    await openLab(page, link)
    const [before, { until }] = [await ticks(page), linkedScenario(page)]
    await enter(page, name, value)
    await expect.poll(() => linkedScenario(page).until).toBeGreaterThan(until)
    await expect(headline(page)).not.toContainText('at least')
    expect(await ticks(page)).not.toEqual(before)
    await page.getByRole('button', { name: 'Undo' }).click()
    await expect.poll(() => ticks(page)).toEqual(before)
    await expect.poll(() => linkedScenario(page).until).toBe(until)
  })

test('a length that the user has typed stays, also for the recipient of the link', async ({ page }) => {
  await openLab(page, 'c1.two-dead.3')
  await openSettings(page)
  await enter(page, 'Run length', '280 s')
  await enter(page, 'SYN retries', '7')
  await expect.poll(() => linkedScenario(page).world.kernel.synRetries).toBe(7)
  await reopen(page)
  await expect(headline(page)).toContainText('at least 280 s')
})

test('steps are edited in place and share an axis, and an edit in Present lasts for its step', async ({ page }) => {
  await openLab(page, 'c1.frozen.1')
  const steps = await openSection(page, 'Steps and presenting')
  await steps.getByRole('button', { name: 'Add step' }).click()
  await enter(page, 'Request timeout', '60 s')
  await steps.getByRole('button', { name: 'Add step' }).click()
  await steps.getByRole('textbox', { name: 'Sentence of step 1' }).pressSequentially('The default')
  await expect.poll(() => linkedScenario(page).steps?.[0].text).toBe('The default')
  await reopen(page)
  await page.getByRole('button', { name: 'Present 2 steps' }).click()
  await expect(band(page, 'a freeze')).toContainText('31 s')
  await settled(page)
  const texts = () => page.locator('.timeline-tick:visible').allTextContents()
  const before = await texts()
  await drag(page, page.getByRole('slider', { name: 'request.timeout.ms timer' }), -100)
  await expect(band(page, 'a freeze')).toContainText('31 s → ')
  await page.getByRole('button', { name: 'Next' }).click()
  await expect(band(page, 'a freeze')).toContainText('60 s')
  await settled(page)
  expect(await texts()).toEqual(before)
  await page.getByRole('button', { name: 'Sliders' }).click()
  await enter(page, 'Request timeout', '20 s')
  await page.getByRole('button', { name: 'Exit' }).click()
  await expect(headline(page)).toContainText('60 s')
})
