import { expect, type Page } from '@playwright/test'
import { copiedBy, copyFromShare, dropFile, expectAccessible, openLab } from './lab.ts'
import { contentsOf } from './link.ts'
import { boxOf } from './measure.ts'
import { test } from './sharedTab.ts'

const TITLE = 'Check a config or error'
const SECRET = 'hunter2'
const PRODUCER = `bootstrap.servers=${SECRET}.example.com:9092
sasl.jaas.config=PlainLoginModule required \\
  username="app" password="${SECRET}";
ssl.key.password=${SECRET}
acks=all
retries=3`
const SPRING = `spring:
  kafka:
    consumer:
      max-poll-records: 100
    producer:
      properties:
        delivery.timeout.ms: 30000`

const check = (page: Page) => page.getByRole('main', { name: TITLE })
const textBox = (page: Page) => page.getByRole('textbox', { name: 'Configuration' })
const answer = (page: Page) => page.locator('.doctor-top[aria-busy=false] h1')
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })

const copied = (page: Page, name: string) => copiedBy(page, () => button(page, name).first().click())

async function expandAll(page: Page): Promise<void> {
  await check(page)
    .locator('details')
    .evaluateAll((all) => all.map((each) => each.toggleAttribute('open', true)))
}

test('a finding leads to its run and back, and no secret leaves the text box', async ({ page }) => {
  const sent: string[] = []
  page.on('request', (request) => sent.push(request.url(), request.postData() ?? ''))
  await openLab(page)
  await button(page, TITLE).click()
  await textBox(page).fill(PRODUCER)
  await expect(answer(page)).toContainText('producer')
  await expect(page.locator('.finding-fix pre').first()).toHaveText(/^- ?retries=3/)
  const markdown = await copied(page, 'Copy as Markdown')
  expect(markdown).toContain('#c1.')
  const report = await page.locator('.doctor-result').innerHTML()
  await expectAccessible(page, '.check')

  await button(page, 'Open in the lab').first().click()
  await expect(page.locator('.situation')).toBeVisible()
  await expect(page.locator('.band').last()).toContainText(/the fix/i)
  const stored = await page.evaluate(async () =>
    JSON.stringify([localStorage, sessionStorage, history.state, document.cookie, await indexedDB.databases()]),
  )
  const shared = await copyFromShare(page, 'Copy link')
  const texts = [markdown, report, stored, page.url(), shared, await page.content(), ...sent].join('\n')
  const unpacked = [...texts.matchAll(/#(c1\.[^\s)]+)/g)].map(([, link]) => contentsOf(link))
  expect(unpacked.join()).toContain('retries')
  expect(texts + unpacked.join()).not.toContain(SECRET)

  await page.goBack()
  await expect(button(page, 'Open in the lab').first()).toBeFocused()
  await expect(textBox(page)).toHaveValue(PRODUCER)
  await page.reload()
  await expect(textBox(page)).toHaveValue('')
  await button(page, 'Back to the lab').click()
  await expect(page).toHaveURL(/#c1\./)
})

test('the check names the failures that miss a requirement, and opens the review of its text', {
  tag: '@whole',
}, async ({ page }) => {
  await openLab(page, 'check')
  await textBox(page).fill('delivery.timeout.ms=25000\nrequest.timeout.ms=10000')
  await expect(answer(page)).toContainText('but records fail')
  await expect(check(page)).toContainText('if a follower stalls')
  await button(page, 'Open the review').click()
  await expect(page).toHaveURL(/delivery\.timeout\.ms=25000.*tab=review/)
})

test('a file that is dropped on the page or on the check is checked', async ({ page }) => {
  await openLab(page)
  await dropFile(page, 'main', 'application.yml', SPRING)
  await expect(answer(page)).toContainText('rejects')
  await check(page)
    .getByText(/rule and source/i)
    .first()
    .click()
  await button(page, 'Line 7').first().click()
  await page.keyboard.insertText('        delivery.timeout.ms: 120000')
  await expect(answer(page)).toContainText('accepts')
  await page.keyboard.press('ControlOrMeta+z')
  await expect(textBox(page)).toHaveValue(SPRING)
  const consumer = check(page).getByRole('button', { name: /^Consumer/ })
  await consumer.click()
  await expect(consumer).toHaveAttribute('aria-current', 'true')
  await expect(answer(page)).toContainText('in “Producer”')
  await dropFile(page, '.check textarea', 'long.txt', `${'# comment\n'.repeat(30_000)}linger.ms=-1`)
  await expect(check(page)).toContainText(/rejects.*too long to edit.*Line 30001/s)
  await expect(page.locator('main .notices')).toHaveCount(0)
})

test('the header has one row, and an upgrade check fits a phone in the dark theme', { tag: '@whole' }, async ({
  page,
}) => {
  await page.emulateMedia({ colorScheme: 'dark' })
  await openLab(page)
  for (const edited of [false, true]) {
    if (edited) await page.getByRole('textbox', { name: 'Latency' }).fill('2')
    for (const width of [820, 930, 1024, 1121, 1200]) {
      await page.setViewportSize({ width, height: 768 })
      await expect.poll(async () => (await boxOf(page.locator('.header'))).height, `${width} px`).toBe(48)
    }
  }
  await page.setViewportSize({ width: 360, height: 768 })
  await button(page, TITLE).click()
  await textBox(page).fill('delivery.timeout.ms=30000')
  await check(page).getByLabel('Kafka release').selectOption('3.9')
  await button(page, 'More').click()
  await check(page).getByLabel('Upgrade to').selectOption('4.0')
  await expect(answer(page)).toContainText('3.9')
  await expect(page.locator('.doctor-list > li').first()).toContainText(/broken.*4\.0/)
  await expect(page.locator('.finding:not([open])').first()).toContainText('ms=30000')
  await expandAll(page)
  await check(page).getByLabel('Latency').fill('soon')
  await expect(check(page).getByRole('alert')).toContainText('The time')
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(360)
  await expectAccessible(page, '.check')
})

test('an error in the search leads to its diagnosis, and a cause to a run with its number', async ({ page }) => {
  await openLab(page, '')
  await page.getByRole('button', { name: 'Examples' }).click()
  await page.getByRole('searchbox').fill(`TimeoutException: Topic ${SECRET} not present in metadata after 7300 ms.`)
  await page.keyboard.press('Enter')
  await expect(answer(page)).toContainText(/7\.3.s/)
  await expect(check(page)).toContainText('bootstrap.servers is wrong')
  await expect(check(page)).toContainText('max.block.ms (7.3 s)')
  await expectAccessible(page)
  await button(page, 'Show it in the lab').first().click()
  await expect(page.getByRole('heading', { level: 1 })).toContainText(/7(\.3.s|300.ms)/)
  expect(page.url()).not.toContain(SECRET)
})

test('Back returns to a check that was opened by its address', async ({ page }) => {
  await openLab(page, 'check')
  await textBox(page).fill('Fencing broker 3 because its session has timed out.')
  await button(page, 'Show it in the lab').first().click()
  await expect(page.getByRole('heading', { level: 1 })).toContainText('Writes stop')
  await page.goBack()
  await expect(answer(page)).toContainText(/session/)
})

test('a guessed section becomes known with one click', async ({ page }) => {
  await openLab(page)
  await button(page, TITLE).click()
  await textBox(page).fill('gateway:\n  kafka:\n    acks: all\n    delivery.timeout.ms: 1000')
  await expect(answer(page)).toContainText('If these settings reach Kafka')
  await button(page, 'check them as a producer').click()
  await expect(answer(page)).toHaveText(/^Kafka.[\d.]+ rejects/)
})

test('what “Copy the fix” copies is a Spring file with the keys above its line', async ({ page }) => {
  const withLine = (line) =>
    `spring:\n  kafka:\n    consumer:\n      properties:\n        session.timeout.ms: 9000\n${line}`
  await openLab(page, 'check')
  await textBox(page).fill(withLine('        heartbeat.interval.ms: 9000'))
  const fix = await copied(page, 'Copy the fix')
  expect(fix).toMatch(/^spring:\n {2}kafka:\n {4}consumer:\n {6}properties:\n {8}heartbeat\.interval\.ms: \d+$/)
  await textBox(page).fill(fix)
  await expect(page.locator('.doctor-result')).toContainText(/heartbeat\.interval\.ms=\d+accepted/)
})
