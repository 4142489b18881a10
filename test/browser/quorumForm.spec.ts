import { expect, type Locator, test } from '@playwright/test'
import { band, expectAccessible, holdTrials, inBothThemes, openAllSettings, openLab, pictured, setting } from './lab.ts'

test.beforeEach(holdTrials)

// Tall enough to show the whole form.
test.use({ viewport: { width: 1280, height: 1100 } })

/** Expands every section of the quorum form and opens a fault. */
async function expandAll(form: Locator): Promise<void> {
  await form.getByText(/^Per node/).click()
  await form.getByText(/^Latency per link/).click()
  await form.getByRole('checkbox', { name: 'Same in both directions' }).uncheck()
  await form
    .getByRole('button', { name: /^A Fetch response/ })
    .first()
    .click()
  await expect(form.getByRole('combobox', { name: 'Message' })).toBeVisible()
}

const sizes = [
  ['1440 × 900', { width: 1440, height: 900 }],
  ['390 × 844', { width: 390, height: 844 }],
] as const

for (const [name, viewport] of sizes) {
  test.describe(`the quorum form at ${name}`, () => {
    test.use({ viewport })

    test('is accessible and does not scroll sideways', async ({ page }) => {
      await openLab(page, 'c1.answer.1')
      await expandAll(await openAllSettings(page))
      await inBothThemes(page, async () => {
        await expectAccessible(page, 'dialog')
        expect(await page.getByRole('dialog').evaluate((form) => form.scrollWidth - form.clientWidth)).toBe(0)
        expect(await page.evaluate(() => document.documentElement.scrollWidth - window.innerWidth)).toBeLessThanOrEqual(
          0,
        )
      })
    })
  })
}

test('edits of nodes, latencies and the initial state are stored in the link and can be undone', async ({ page }) => {
  await openLab(page, 'c1.answer.1')
  const form = await openAllSettings(page)
  await expandAll(form)
  await form.getByRole('button', { name: 'Add an observer' }).click()
  await form.getByRole('textbox', { name: 'Latency from n2 to n1' }).fill('300')
  await form.getByRole('combobox', { name: 'Initial state' }).selectOption('elected')
  await pictured(page)
  await expect(page).toHaveURL(/#c1\.e\.answer\.1&nodes=4&n4\.observer=yes&start=elected&links=2-1-300\b/)
  await page.reload()
  await openAllSettings(page)
  await expect(form.getByRole('combobox', { name: 'Initial state' })).toHaveValue('elected')
  await expect(form.getByText('3 voters, 1 observer')).toBeVisible()
  await form.getByText(/^Per node/).click()
  await form.getByRole('button', { name: 'Remove n4' }).click()
  await pictured(page)
  await expect(form.getByText('3 voters', { exact: true })).toBeVisible()
  await form.getByRole('button', { name: 'Undo' }).click()
  await expect(form.getByText('3 voters, 1 observer')).toBeVisible()
})

test('a request timeout of 1479 ms prevents the election, and 1480 ms does not', async ({ page }) => {
  await openLab(page, 'c1.answer.1')
  await openAllSettings(page)
  const variant = 'Kafka 3.9.0, 2 s request timeout'
  const field = setting(page, 'controller.quorum.request.timeout.ms', variant)
  await field.focus()
  await page.keyboard.press('ControlOrMeta+a')
  await page.keyboard.type('1479')
  await pictured(page)
  // The edit removes the timeout from the variant's name.
  const outcome = band(page, 'Kafka 3.9.0').locator('.band-result > strong')
  await expect(outcome).toContainText('no election')
  await page.keyboard.press('ControlOrMeta+a')
  await page.keyboard.type('1480')
  await pictured(page)
  await expect(outcome).toHaveText('1 unnecessary election')
})

test('the marks of the proposed minimum can be turned off', async ({ page }) => {
  await openLab(page, 'c1.below.1')
  const form = await openAllSettings(page)
  await expect(form.getByText('KIP-1236 rejects')).toBeVisible()
  await form.getByRole('checkbox', { name: /proposed minimum/ }).click()
  await expect(form.getByText('KIP-1236 rejects')).toHaveCount(0)
})
