import { readFileSync } from 'node:fs'
import { expect } from '@playwright/test'
import { copiedBy, copyFromShare, expectAccessible, headline, openLab, tested } from './lab.ts'
import { test } from './sharedTab.ts'

const finished = (page) => page.locator('.sweep[aria-busy=false]').waitFor({ timeout: 90_000 })

/** 3 voters that are 40 ms apart, whose leader pauses for 800 ms. It has no question. */
const PAUSE = 'c1.e.return.1&until=6000&latency=40&f1=pause,1,2000-2800&variants=1&v1.kafka=3.9.1&title=.c2440ac7'

async function chooseMeasure(page, id: string) {
  await page.getByRole('combobox', { name: 'Measure' }).selectOption(id)
}

const setLimit = async (page, limit: string) => {
  await page.getByRole('button', { name: 'More options' }).click()

  await page.getByRole('button', { name: 'Set a limit' }).click()
  await page.getByRole('textbox', { name: /at most/ }).fill(limit)
  await page.keyboard.press('Enter')
}

test('a measure has a curve, "now" is one edit, and a point shows its run', async ({ page }) => {
  await openLab(page, 'c1.offline.1')
  const answer = await headline(page).textContent()
  await page.getByRole('tab', { name: 'Sweep' }).click()

  await finished(page)
  await expect(headline(page)).toHaveText(answer)
  const chart = page.getByRole('img', { name: 'Chart: Metadata wait, by Setup timeout' })
  await expect(chart).toContainText(/Kafka 4\.4.*Kafka 2\.6.*typical run/s)
  await expect(page.getByText(/safe/i).filter({ visible: true })).toHaveCount(0)
  await tested(page)
  await expectAccessible(page)

  const now = page.getByRole('slider', { name: 'Setup timeout in the curve' })
  const { x, y } = await now.boundingBox()
  await now.hover()
  await page.mouse.down()
  await page.mouse.move(x - 150, y + 20, { steps: 4 })
  await page.mouse.up()
  await expect(headline(page)).not.toHaveText(answer)
  expect(await page.locator('.sweep').getAttribute('aria-busy')).toBe('false')
  await page.getByRole('button', { name: /^Undo/ }).click()
  await expect(headline(page)).toHaveText(answer)
  await now.press('ArrowRight')
  await expect(now).toHaveAttribute('aria-valuetext', /^11\ss$/)
  await expect(headline(page)).toContainText(/22\ss/)
  expect(await copyFromShare(page, 'Copy as Markdown')).toMatch(/Metadata wait, by Setup timeout.*xychart/s)
  expect(await copyFromShare(page, 'Copy link')).toContain('socket.connection.setup.timeout.ms%3D2000..30000')

  // The last value of the lower line is beside its name.
  const name = await chart.getByText('Kafka 4.4').boundingBox()
  await page.mouse.move(name.x - 15, name.y + name.height / 2)
  await expect(page.locator('.sweep-chart > p')).toContainText(/With 30\ss, the result is \d+\ss/)
  await page.mouse.down()
  await page.mouse.up()
  await expect(page.getByRole('tab', { name: 'Timeline' })).toHaveAttribute('aria-selected', 'true')
  await expect(headline(page)).toContainText(/60\ss with Kafka 4\.4/)
  await page.goBack()
  await expect(now).toHaveAttribute('aria-valuetext', /^11\ss$/)
})

test('a second input asks for a limit, and without the last requirement the curve returns', async ({ page }) => {
  await openLab(page, 'c1.acks1.1')
  await page.getByRole('tab', { name: 'Sweep' }).click()
  await page.getByRole('button', { name: 'More options' }).click()
  await page.getByRole('button', { name: 'Add a second input' }).click()
  const limit = page.getByRole('textbox', { name: /at most/ })
  await limit.fill('few')
  await limit.press('Enter')
  await expect(page.getByRole('alert')).toContainText('The limit of lost')
  await limit.fill('0')
  await limit.press('Enter')
  await expect(headline(page)).toContainText('lost <= 0')
  await finished(page)
  await expect(page.locator('.sweep-chart')).toHaveCount(2)
  await page.getByRole('button', { name: 'Remove input 2' }).click()
  await page.getByRole('button', { name: 'Remove requirement 1' }).click()
  await expect(page.getByRole('img', { name: 'Chart: Lost, by acks' })).toBeVisible()
  await expect(headline(page)).toContainText('The partition loses')
})

test('a limit gives the safe range, a point opens its worst run, and Back returns', { tag: '@whole' }, async ({
  page,
}) => {
  await openLab(page, PAUSE)
  await page.getByRole('tab', { name: 'Sweep' }).click()
  await finished(page)
  await expect(page.getByRole('button', { name: /^Undo/ })).toHaveCount(0)
  await chooseMeasure(page, 'elections')
  await setLimit(page, '= 0')
  await finished(page)
  await expect(headline(page)).toHaveText(/Keep the fetch timeout at 1.35\ss or more/)
  await expect(page.locator('.reason')).toHaveText(/margin of 699\sms/)
  await expectAccessible(page)

  await page.getByRole('button', { name: 'Review card' }).click()
  const card = await copiedBy(page, () => page.getByRole('button', { name: 'Copy as Markdown' }).click())
  expect(card).toMatch(/1301 ms.*Assumptions.*xychart/s)

  await page.getByRole('button', { name: 'Show as a table' }).click()
  await page
    .getByRole('row', { name: /^1300 ms/ })
    .getByRole('button')
    .click()
  await expect(headline(page)).toContainText(/\d\s(unnecessary )?election/)
  await tested(page)
  await page.goBack()
  await expect(headline(page)).toHaveText(/1.35\ss or more/)
})

test('the button beside a number sweeps it, and a link holds the edited question', { tag: '@whole' }, async ({
  page,
}) => {
  await openLab(page, 'c1.e.enough.1&latency=150&faults=0&variants=1&title=&v1.name=.8e21a7f6')
  await tested(page)
  const latency = page.getByRole('textbox', { name: 'Latency' })
  await latency.fill('140')
  await latency.press('Enter')
  const button = page.getByRole('button', { name: 'Sweep this value' })
  const earlier = page.locator('.input .earlier')
  const [icon, old] = [await button.boundingBox(), await earlier.boundingBox()]
  expect(icon.y + icon.height).toBeLessThanOrEqual(old.y + 1)
  await page.getByRole('button', { name: /^Undo/ }).click()
  await latency.hover()
  await button.click()
  await page.getByRole('combobox', { name: 'Measure' }).selectOption('elections')
  await setLimit(page, '0')
  await finished(page)
  await expect(headline(page)).toHaveText(/^Keep the latency at 240\sms or less/)

  const values = page.getByRole('textbox', { name: 'Values of input 1' })
  await values.fill('300 to 200')
  await values.press('Enter')
  await expect(page.getByRole('alert')).toContainText('is reversed')
  await expect(values).toHaveValue('300 to 200')
  await values.fill('100 to 600')
  await values.press('Enter')
  await expect(page.locator('.reason')).toHaveText(/Values from 100\sms to 600\sms were tested/)

  await openLab(page, (await copyFromShare(page, 'Copy link')).split('#')[1])
  await finished(page)
  await expect(page.locator('.reason')).toHaveText(
    /margin of 9\d\sms to the limit of 24\d\sms \(rounded to 240\sms\). Values from 100\sms/,
  )
})

test('a cell of the map says its result and opens its run, and the card downloads', async ({ page }) => {
  await openLab(page, 'c1.sweep-acks.1')
  await finished(page)
  for (const [format, start] of [
    ['PNG', /^.PNG/s],
    ['SVG', /^<svg/],
    ['CSV', /variant,min.insync.replicas,acks/],
  ] as const) {
    await page.getByRole('button', { name: 'Review card' }).click()
    await page.getByRole('button', { name: 'More formats' }).click()
    const download = page.waitForEvent('download')
    await page.getByRole('button', { name: `Download ${format}` }).click()
    expect(readFileSync(await (await download).path(), 'latin1')).toMatch(start)
  }
  const map = page.getByRole('img', { name: 'Chart: acks' })
  const { width, height } = await map.boundingBox()
  const position = { x: 0.9 * width, y: height - 85 }
  await map.hover({ position })
  await expect(page.locator('.sweep-chart > p')).toContainText('min.insync.replicas 3, acks 0: always fails')
  await map.click({ position })
  await expect(page.getByRole('tab', { name: 'Timeline' })).toHaveAttribute('aria-selected', 'true')
  await expect(headline(page)).toContainText(/loses 1/)
})

test('on a phone, nothing scrolls sideways and the question can be edited', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await openLab(page, 'c1.sweep-acks.1')
  await finished(page)
  await page.getByRole('button', { name: 'Show as a table' }).click()
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390)
  await expectAccessible(page)
  await page.getByRole('button', { name: 'Remove requirement 2' }).click()
  await expect(headline(page)).toContainText('lost = 0 holds')
})
