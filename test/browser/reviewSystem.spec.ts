// The system of a review: its sentences, the example, pasted files and Settings.

import { expect, type Page } from '@playwright/test'
import { smallReview } from '../support/smallReview.ts'
import { linkedScenario } from './gestures.ts'
import { dropFile, expectAccessible, holdTrials, inBothThemes, openLab, reopen } from './lab.ts'
import { linkTo } from './link.ts'
import { test } from './sharedTab.ts'

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true })
const sentences = (page: Page) => page.getByRole('region', { name: 'System', exact: true })
const assumed = (page: Page) => page.locator('.assumed-sizes')

async function type(page: Page, label: string, text: string): Promise<void> {
  await sentences(page).getByRole('textbox', { name: label }).fill(text)
  await page.keyboard.press('Enter')
}

async function paste(page: Page, text: string): Promise<void> {
  await button(page, 'Paste your files').click()
  await page.getByLabel('Configuration', { exact: true }).fill(text)
  await button(page, 'Apply').click()
  await button(page, 'Done').click()
}

test.beforeEach(holdTrials)

test('files replace the example, and the sizes that they omit are marked until they are stated', async ({ page }) => {
  await openLab(page, 'review')
  await expect(assumed(page)).toContainText('Example')
  await paste(page, '# producer\nlinger.ms=7\n# topic\nreplication.factor=2')
  await expect.poll(() => linkedScenario(page).variants[0].config.cluster).toEqual({ 'linger.ms': 7 })
  await type(page, 'Number of brokers, assumed', '5')
  await expect.poll(() => linkedScenario(page).world.nodes.length).toBe(5)
  await reopen(page)
  await expect(assumed(page)).toContainText('3 zones')
  await expect(assumed(page)).not.toContainText(/Example|broker|replica/)
  await sentences(page).getByRole('textbox', { name: 'Number of zones, assumed' }).focus()
  await page.keyboard.type('3')
  await page.keyboard.press('Enter')
  await expect(assumed(page)).not.toContainText('3 zones')
  await inBothThemes(page, () => expectAccessible(page, '.system-bar', '.assumed-sizes'))
  await button(page, 'Confirm the assumed sizes').click()
  await expect(assumed(page)).toBeHidden()
  await expect(sentences(page).getByLabel(/assumed/)).toHaveCount(0)
})

test('the sentences and Settings edit the system, its requirements and its variants', async ({ page }) => {
  await openLab(page, 'review')
  await type(page, 'Number of zones', 'many')
  await expect(sentences(page).getByRole('alert')).toContainText('“many” was not applied')
  await page.keyboard.press('Escape')
  await type(page, 'Writes stop for at most', '20')
  await button(page, /^Required: /).click()
  await page.getByLabel('Limit of requirement 2').fill('7')
  await page.keyboard.press('Enter')
  await page.keyboard.press('Escape')
  await expect(sentences(page)).toContainText('at most 7')

  await button(page, 'Settings').click()
  const settings = page.getByRole('dialog', { name: 'Settings' })
  await settings.getByRole('textbox', { name: 'Title' }).fill('Orders')
  await settings.locator('summary', { hasText: 'Requirements' }).click()
  await expect(settings.getByLabel('Limit of requirement 3')).toHaveValue('< forever')
  await expect(settings.getByLabel('Limit of requirement 6')).toHaveValue('<= 20')
  await settings.locator('summary', { hasText: 'Variants' }).click()
  await button(page, 'Compare another release').click()
  await button(page, 'Kafka 3.9').click()
  await expectAccessible(page, 'dialog')
  await button(page, 'Done').click()
  await expect(sentences(page).getByRole('combobox')).toHaveCount(2)
  await expect
    .poll(() => linkedScenario(page))
    .toMatchObject({
      title: 'Orders',
      requirements: [
        'lost = 0',
        'failed <= 7',
        'outage < forever',
        'readGap < forever',
        'age < forever',
        'outage <= 20 s',
      ],
    })
})

test('the dialog asks at once about a value that only the controllers can confirm', async ({ page }) => {
  await openLab(page, linkTo(smallReview))
  await dropFile(page, 'main', 'server.properties', 'process.roles=broker\nmin.insync.replicas=2')
  const dialog = page.getByRole('dialog')
  const assume = dialog.getByRole('button', { name: 'Assume that the controllers have min.insync.replicas=2' })
  const applied = dialog.locator('code', { hasText: 'min.insync.replicas=2' })
  await expect(assume).toBeVisible()
  await expect(applied).toBeHidden()
  await assume.click()
  await expect(applied).toBeVisible()
  await expect.poll(() => linkedScenario(page).assume).toContain('min.insync.replicas')
})

test('a setting of the topic among those of a producer is offered for the topic', async ({ page }) => {
  await openLab(page, 'review')
  await paste(page, 'acks=1\nrequest.timeout.ms=10000\ndelivery.timeout.ms=15000\nmin.insync.replicas=2')
  await expect(assumed(page)).toContainText(/6 brokers.*0 consumers/)
  await button(page, 'Use 2 for the topic').click()
  await expect.poll(() => linkedScenario(page).variants[0].config.cluster['min.insync.replicas']).toBe(2)
  await expect(page.getByRole('region', { name: 'Questions' })).toHaveCount(0)
})

test('a system from Choose a timeout says where it comes from', async ({ page }) => {
  await openLab(page)
  await button(page, 'Choose a timeout').click()
  await page.getByRole('button', { name: /^Delivery timeout/ }).click()
  await expect(page.locator('.timeout-picker')).toContainText('Delivery timeout')
  await button(page, 'Review a system').click()
  await expect(assumed(page)).toContainText('you had open in “Choose a timeout”')
})

test('the header returns to the user’s review, and only its button reviews an edited lab', async ({ page }) => {
  await openLab(page, 'review')
  await paste(page, '# producer\nlinger.ms=20')
  await page.evaluate(() => location.assign('#c1.broker-dies.1'))
  await page.getByRole('textbox', { name: 'Broker session', exact: true }).fill('6000')
  await page.keyboard.press('Enter')
  await button(page, 'Review a system').click()
  await expect(sentences(page)).toContainText('linger.ms=20')
  await button(page, 'Review the system of the Broker failover lab instead').click()
  await expect(assumed(page)).toHaveText(/you had open in the Broker failover lab/)
  await expect(sentences(page)).not.toContainText('linger.ms=20')
})

test('an edited lab takes the place of an example that the user has only looked at', async ({ page }) => {
  await openLab(page, 'review')
  await expect(assumed(page)).toContainText('Example')
  await page.evaluate(() => location.assign('#c1.broker-dies.1'))
  await page.getByRole('textbox', { name: 'Broker session', exact: true }).fill('6000')
  await page.keyboard.press('Enter')
  await button(page, 'Review a system').click()
  await expect(assumed(page)).toHaveText(/you had open in the Broker failover lab/)
})
