import { readFileSync } from 'node:fs'
import { expect } from '@playwright/test'
import {
  chooseFromShare,
  copiedBy,
  expectAccessible,
  headline,
  holdTrials,
  inBothThemes,
  openLab,
  releaseTrials,
} from './lab.ts'
import { boxOf, expectNoHorizontalScroll } from './measure.ts'
import { test } from './sharedTab.ts'

/** A healthy consumer group with a delay of 10 s and a limit of 60 s. */
const GROUP =
  'c1.e.my-crash.1&title=My+consumer+group&faults=0&vary.1=session.timeout.ms&bothSides.timeout=session.timeout.ms&bothSides.limit=60000&bothSides.delay=10000&tab=sweep.ca785af3'

const finished = (page) => page.locator('.sweep[aria-busy=false]').waitFor({ timeout: 90_000 })
const button = (page, name) => page.getByRole('button', { name })
const chart = (page) => page.getByRole('img', { name: /^Chart: / })

async function type(page, name, text) {
  await page.getByRole('textbox', { name }).fill(text)
  await page.keyboard.press('Enter')
}

async function chooseFromSweep(page) {
  await page.getByRole('tab', { name: 'Sweep' }).click()
  await page.locator('.sweep').getByRole('button', { name: 'Choose a timeout' }).click()
}

test('two numbers give a range and a line to paste, and the keyboard reaches the runs', async ({ page }) => {
  await holdTrials({ page })
  await openLab(page, 'c1.my-crash.2')
  await page.evaluate((link) => {
    location.hash = link
  }, GROUP)
  await type(page, 'Length of the delay', '8')
  await type(page, 'Limit of the wait', '30')
  await expect(page.getByRole('textbox', { name: 'Limit of the wait' })).toHaveValue('30')
  await expect(headline(page)).toHaveText('Testing values of the session timeout…')
  await expect(page.getByRole('tab')).toHaveCount(0)
  const parts = [page.locator('.sides-band'), button(page, 'More options')]
  const before = await Promise.all(parts.map(boxOf))

  await releaseTrials(page)
  await finished(page)
  expect(await Promise.all(parts.map(boxOf))).toEqual(before)
  await expect(headline(page)).toHaveText(/set the session timeout between 11\ss and 27\ss/)
  await expect(chart(page)).toContainText(/Too short.*Safe: 11 s to 27 s.*Too long.*Default: 45 s/)
  expect(await copiedBy(page, () => button(page, 'Copy').press('Enter'))).toBe('session.timeout.ms=20000')
  const [file] = await Promise.all([page.waitForEvent('download'), chooseFromShare(page, 'Download SVG')])
  expect(readFileSync(await file.path(), 'utf8')).toMatch(/Safe: 11 s to 27 s.*session\.timeout\.ms=20000/s)
  await button(page, 'More options').press('Enter')
  await button(page, 'Show as a table').press('Enter')
  await expect(page.getByRole('row', { name: /^27 s Safe/ })).toContainText('reading resumes within 30 s')
  await inBothThemes(page, () => expectAccessible(page))

  const grip = page.getByRole('slider', { name: 'Session timeout in the curve' })
  await button(page, /^Try 20\ss/).press('Enter')
  await expect(grip).toHaveAttribute('aria-valuenow', '20000')
  await grip.press('ArrowRight')
  await expect(page.getByRole('heading', { name: /With your value of 21\ss/ })).toBeVisible()
  await finished(page)
  await expect(grip).toBeFocused()
  await button(page, 'Show on the timeline').first().press('Enter')
  await expect(page.locator('.fault-label')).toContainText('killed')
  await button(page, 'Back to the safe range').press('Enter')
  await expect(grip).toHaveAttribute('aria-valuenow', '21000')
})

test('a lab starts with a range for the variant that has the timeout, and a click opens the deciding run', {
  tag: '@whole',
}, async ({ page }) => {
  await openLab(page, 'c1.offline.1')
  await chooseFromSweep(page)
  await finished(page)
  await expect(headline(page)).toHaveText(/set the setup timeout between/)
  await expect(page.locator('.sides-band')).toContainText('Kafka 4.4')
  await expect(page.getByRole('combobox', { name: 'Variant that is tested' })).toHaveCount(0)
  await button(page, 'Use my settings').click()
  await page.getByRole('dialog', { name: 'Settings' }).getByRole('button', { name: 'Done' }).click()

  const tooShort = await boxOf(chart(page).getByText('Too short'))
  await page.mouse.click(tooShort.x + 20, tooShort.y + 200)
  await expect(page.locator('.fault-label').first()).toContainText(/slow/)
  await button(page, 'Back to the safe range').click()

  await type(page, 'Limit of the wait', '')
  await expect(headline(page)).toHaveText(/set the setup timeout to at least/, { timeout: 90_000 })
  await expect(page.getByText('Type a limit into the empty field')).toBeVisible()
})

test('another variant has its own answer, and the grip changes only that one', async ({ page }) => {
  await openLab(page, 'c1.frozen.1')
  await chooseFromSweep(page)
  await expect(page.locator('.sides-needs')).toContainText('If broker 1 freezes')
  await page.getByRole('combobox', { name: 'Variant that is tested' }).selectOption('0')
  await expect(page.locator('.sides-needs')).not.toContainText('If broker 1 freezes')
  await page.getByRole('slider', { name: 'Request timeout in the curve' }).press('PageDown')
  await expect(page).toHaveURL(/v1\.request\.timeout\.ms=/)
  await expect(page).not.toHaveURL(/v2\.request\.timeout\.ms=/)
})

test('on a phone, the reasons are below the chart, and a lesson ends with the learner’s value', {
  tag: '@whole',
}, async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await openLab(page, GROUP)
  await finished(page)
  await expect(page.locator('.sides-zones')).toContainText(/Too short.*gets the consumer removed.*Too long/)
  await expectNoHorizontalScroll(page)
  await expectAccessible(page)

  await openLab(page, 'learn/connecting/12')
  await type(page, /Setup timeout/, '3 s')
  await button(page, /^Next$/).click()
  await finished(page)
  await expect(chart(page)).toContainText(/Your value: 3 s.*Your limit: 10 s/)
  await expect(chart(page).getByText(/^Safe/)).toHaveCount(1)
  await expect(page.locator('.lesson-verdict')).toContainText('is in the safe range')
  await page.getByRole('slider').press('End')
  await expect(page.locator('.lesson-verdict')).toContainText('is not in the safe range')
  await expectNoHorizontalScroll(page)
})

test('nothing is safe if no value meets the limit, and a click on Sweep shows the curve', async ({ page }) => {
  await openLab(
    page,
    'c1.e.far-apart.1&title=My+controllers&latency=1&faults=2&f1=stop,1,2000&f2=stop,2,2000&preset=new&range=0,5233.8b2bd2e7',
  )
  const answer = await headline(page).textContent()
  await chooseFromSweep(page)
  await expect(headline(page)).toHaveText(/^No value of the .* meets these limits/, { timeout: 90_000 })
  await expect(chart(page)).not.toContainText('Safe')

  await page.getByRole('tab', { name: 'Sweep' }).click()
  await expect(headline(page)).toHaveText(answer)
  await expect(chart(page)).toContainText('never')
  await expect(page).not.toHaveURL(/bothSides/)
})
