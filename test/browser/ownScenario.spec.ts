// Scenarios built from "New scenario", as a new user would. A step is a click, a choice or a typed value.

import { expect, type Page, test } from '@playwright/test'
import { framesLater, headline, holdTrials, openAllSettings, openLab, pictured, tested } from './lab.ts'

test.beforeEach(holdTrials)

const click = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click()

const field = (page: Page, name: string) => page.getByRole('textbox', { name, exact: true })

async function type(page: Page, name: string, text: string): Promise<void> {
  await field(page, name).fill(text)
  await field(page, name).press('Tab')
}

async function startIn(page: Page, lab: string): Promise<void> {
  await openLab(page)
  await click(page, lab)
  await expect(page.getByRole('button', { name: lab, exact: true })).toHaveAttribute('aria-current', 'page')
  await click(page, 'New scenario')
  await expect(page).toHaveURL(/until=auto/)
}

test('controllers 40, 80 and 120 ms apart survive a leader pause of 800 ms, in 11 steps', async ({ page }) => {
  await startIn(page, 'KRaft quorum')
  await click(page, 'Latency per link')
  await type(page, 'Latency between n1 and n2', '40')
  await type(page, 'Latency between n1 and n3', '80')
  await type(page, 'Latency between n2 and n3', '120')
  await click(page, 'Done')
  await click(page, 'Add a fault')
  await page.getByRole('combobox', { name: 'Fault', exact: true }).selectOption('pauses')
  await type(page, 'From', '2000')
  await type(page, 'Until', '2800')

  await expect(page.locator('.fault-name')).toHaveText(/n1 pauses from 2\ss to 2.8\ss/)
  await expect(page.getByRole('button', { name: '40 to 120 ms' })).toBeVisible()
  await expect(headline(page)).toHaveText(/leader.* 800\sms.* 600\sms margin/)
  await expect(page.locator('.run-note')).toHaveCount(0)
})

test('a producer delivers its records after a broker outage of 25 s, in 4 steps', async ({ page }) => {
  await startIn(page, 'Requests')
  await click(page, 'Add a fault')
  await type(page, 'Until', '25 s')

  await expect(headline(page)).toHaveText(/^The slowest record is delivered after 25\ss/)
  await expect(page.locator('.run-note')).toHaveCount(0)
})

test('12 consumers cannot keep up with 48 partitions at 800 ms per record, in 5 steps', async ({ page }) => {
  await startIn(page, 'Consumer groups')
  await type(page, 'Consumers', '12')
  await type(page, 'Partitions', '48')
  await type(page, 'Time per record', '800')

  await expect(headline(page)).toHaveText(
    /^The group falls behind by 27,9\d\d\srecords per minute, and a timeout removes/,
  )
  await expect(await tested(page)).toContainText('receives 480 records per second and can process 15')
  await expect(page.locator('.run-note')).toContainText('does not settle')
})

test('a link that ends too early says what a longer run shows, and opens it', async ({ page }) => {
  await openLab(
    page,
    'c1.e.dead.1&title=My+records&until=10000&partitions=3&topicKnown=no&c1.count=3&f1=black-hole,1,0-25000&variants=1&v1.kafka=4.4.2414f762',
  )
  await expect(page.locator('.run-note')).toContainText(/ends at 10\ss, before the faults are over.*after 29\ss/)
  await click(page, 'Show the longer run')
  await expect(headline(page)).toContainText(/after 29\ss/)
})

test('an edit of a preset that leaves the outcome open switches to an automatic length', async ({ page }) => {
  await openLab(page)
  await type(page, 'SYN retries', '7')
  await expect(field(page, 'Run length')).toHaveValue('')
  await expect(headline(page)).toContainText(/waits 50\d\ss/)
})

test('neither a half-typed nor a rejected value is simulated', async ({ page }) => {
  await startIn(page, 'Consumer groups')
  const consumers = field(page, 'Consumers')
  const url = page.url()
  await consumers.clear()
  await consumers.pressSequentially('5')
  // After a pause the 5 counts, until the rest of the number is typed.
  await expect(page).toHaveURL(/nodes=5/)
  await consumers.pressSequentially('00')
  await expect(page.getByRole('alert')).toContainText('at most')
  await expect(page).toHaveURL(url)
})

test('a bare number after seconds offers the unit', async ({ page }) => {
  await openLab(page)
  await field(page, 'Setup timeout').fill('5')
  await click(page, 'Use 5 s?')
  await expect(page).toHaveURL(/setup.timeout.ms=5000/)
})

test('a second value is entered at its field, and the names state the difference', async ({ page }) => {
  await startIn(page, 'Requests')
  await click(page, 'Compare another value: Delivery timeout')
  await type(page, 'Delivery timeout, variant 2', '60 s')
  await pictured(page)
  await expect(page.locator('.band')).toContainText([/delivery timeout 120\ss/, /delivery timeout 60\ss/])
})

test('Back closes a dialog and stays in the app', async ({ page }) => {
  await openLab(page)
  const dialog = await openAllSettings(page)
  await page.goBack()
  await expect(dialog).toBeHidden()

  await click(page, 'Check my configuration')
  await page.getByRole('button', { name: 'Quorum over a WAN' }).click()
  await page.goBack()
  await expect(page.getByRole('dialog')).toHaveCount(0)
  await page.goForward()
  await expect(page.getByRole('dialog').getByRole('textbox').first()).toHaveValue(/controller/)
})

test('Forward reopens a dialog even if it comes before the close event that follows Back', async ({ page }) => {
  await openLab(page)
  await click(page, 'Check my configuration')
  const dialog = page.getByRole('dialog')
  await dialog.getByRole('textbox').first().waitFor()
  await page.evaluate(() => {
    const held = []
    const holdEvent = (event) => {
      event.stopPropagation()
      held.push(() => event.target.dispatchEvent(new Event('close')))
    }
    addEventListener('close', holdEvent, { capture: true, once: true })
    // This listener follows that of the page.
    addEventListener('popstate', () => history.state?.dialog && held.splice(0).map((run) => run()))
  })
  await page.goBack()
  await expect(dialog).toHaveCount(0)
  await framesLater(page)
  await page.goForward()
  await framesLater(page)
  await expect(dialog).toBeVisible()
  expect(await page.evaluate(() => history.state?.dialog.dialog)).toBe('doctor')
})

test('the first Play starts at the beginning', async ({ page }) => {
  await openLab(page, 'c1.mute.1')
  await click(page, 'Play')
  await click(page, 'Pause')
  await expect(page).toHaveURL(/playhead=\d{1,5}\b/)
})
