// The tab Results, with real workers: its table, the choice of a row and of a run, and the link that keeps both.

import { expect, type Page } from '@playwright/test'
import {
  expectAccessible,
  framesLater,
  headline,
  holdTrials,
  inBothThemes,
  openLab,
  outcomes,
  pictured,
  reopen,
  tested,
} from './lab.ts'
import { test } from './sharedTab.ts'

test.use({ reducedMotion: 'reduce', viewport: { width: 1366, height: 650 } })

const tab = (page: Page, name: string) => page.getByRole('tab', { name, exact: true })
const figures = (page: Page) => page.locator('.outcome').allTextContents()

/** Opens a frozen broker, and proposes librdkafka. */
async function compareClients(page: Page): Promise<void> {
  await openLab(page, 'c1.frozen.1')
  await page.getByRole('button', { name: 'Compare', exact: true }).click()
  await expect(page.getByRole('textbox', { name: /^What is different/ })).toBeFocused()
  await page.keyboard.type('librdkafka')
  await page.keyboard.press('Enter')
  await expect(headline(page)).toContainText(/Gain.*Cost/)
}

test('an example opens on Inputs, and says that its order is forced', async ({ page }) => {
  await openLab(page, '')
  await expect(tab(page, 'Inputs')).toHaveAttribute('aria-selected', 'true')
  await tested(page)
  await expect(page.locator('.notes-below')).toContainText(/forces the order.*random order, the result is 6\sms to/)
  await page.getByRole('button', { name: 'See all runs' }).click()
  await expect(page.locator('.table-caption').first()).toContainText('100 runs, with Kafka’s random order')
})

test('Compare reads a setting that is typed with full-width signs and digits', async ({ page }) => {
  await holdTrials({ page })
  await openLab(page, 'c1.frozen.1')
  await page.getByRole('button', { name: 'Compare', exact: true }).click()
  await page.getByRole('textbox', { name: /^What is different/ }).fill('request.timeout.ms＝１００００')
  await page.keyboard.press('Enter')
  await expect(page).toHaveURL(/request\.timeout\.ms=10000/)
})

test('the drawn run fills the cells at once, and nothing moves when the other runs arrive', async ({ page }) => {
  await holdTrials({ page })
  await openLab(page, 'c1.frozen.1')
  await tab(page, 'Results').click()
  const table = page.getByRole('table', { name: 'Outcomes' })
  await expect(table).toHaveAttribute('aria-busy', 'true')
  await expect(table.getByRole('row', { name: /^Writes stop/ })).toContainText(/10\ss.*31\ss/)
  await framesLater(page)
  const places = () =>
    page
      .locator('h1, .timeline-name, .timeline-header, .outcome')
      .evaluateAll((elements) => elements.map((element) => element.getBoundingClientRect().top))
  const before = await places()
  await tested(page)
  await expect(table).toHaveAttribute('aria-busy', 'false')
  expect(await places()).toEqual(before)
  await inBothThemes(page, () => expectAccessible(page, '.side', '.answer'))
})

test('a row and a bar change the view but not the table, and the link keeps both', async ({ page }) => {
  await openLab(page, '')
  const table = await outcomes(page)
  const showRanges = () => page.getByRole('button', { name: 'Show ranges and other measures' }).click()
  await showRanges()
  const before = await figures(page)

  await table.getByRole('button', { name: 'send()' }).click()
  await expect(headline(page)).toContainText('send()')
  await table.getByRole('button', { name: 'Metadata wait' }).click()
  await table
    .getByRole('button', { name: /^Draw a run: 6\sms/ })
    .first()
    .click()
  await expect(headline(page)).toHaveText(/6\sms/)
  await expect(page).toHaveURL(/drawnRun=\d+/)
  await expect(page).toHaveURL(/pinned=yes/)
  await expect(page.getByRole('button', { name: 'Undo' })).toHaveCount(0)
  expect(await figures(page)).toEqual(before)

  const chosen = await headline(page).textContent()
  await reopen(page)
  await expect(headline(page)).toHaveText(chosen)
  await outcomes(page)
  await showRanges()
  expect(await figures(page)).toEqual(before)
})

test('an edit returns from a chosen run to that of the scenario', async ({ page }) => {
  await openLab(page, '')
  await page.getByRole('button', { name: 'See all runs' }).click({ timeout: 60_000 })
  await (await outcomes(page))
    .getByRole('button', { name: /^Draw a run: 6\sms/ })
    .first()
    .click()
  await expect(page.locator('.answer-details')).toContainText('The picture shows another run of the table')
  await tab(page, 'Inputs').click()
  await page.getByRole('textbox', { name: 'Setup timeout' }).first().fill('5 s')
  await page.keyboard.press('Enter')
  await pictured(page)
  await expect(headline(page)).toHaveText(/^The client waits 254\ss .* 10\ss/)
  await expect(page).not.toHaveURL(/drawnRun/)
})

test('the recipient of a comparison gets the table', { tag: '@whole' }, async ({ page }) => {
  await compareClients(page)
  await page.waitForURL(/librdkafka.*compared=2,3/)
  await reopen(page)
  await expect(tab(page, 'Results')).toHaveAttribute('aria-selected', 'true')
  await expect((await outcomes(page)).getByRole('row', { name: /^Writes stop/ }).first()).toContainText(/6\d\ss, worse/)
})

test('on a phone, a comparison has both results on the first screen, and Compare leads to its table', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await openLab(
    page,
    'c1.e.librdkafka.1&title=My+cluster&until=auto&partitions=3&rate=5&consumers=2&firstBroker=1&f1=black-hole,1,10000&v1.kafka=4.1&v1.name=Today&v2.kafka=4.1&v2.name=Proposal&preset=new&question=outage,broker-session,request&v1.min.insync.replicas=&v2.min.insync.replicas=.99d36db3',
  )
  await tested(page)

  await expect(page.locator('.outcome').first()).toBeInViewport({ ratio: 1 })
  await page.getByRole('button', { name: 'Compare', exact: true }).click()
  await expect(page.getByRole('table', { name: 'Outcomes' })).toBeInViewport()
})
