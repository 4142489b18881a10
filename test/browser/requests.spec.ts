import { expect, type Page } from '@playwright/test'
import type { Scenario } from '../../src/base/scenario/scenario.ts'
import { variant, world } from '../../src/labs/client/presets/world.ts'
import { sampledInputs } from '../support/sample.ts'
import {
  chooseLab,
  expectAccessible,
  holdTrials,
  inBothThemes,
  openLab,
  openMoreLanes,
  openSettings,
  pictured,
  tested,
} from './lab.ts'
import { linkTo } from './link.ts'
import { test } from './sharedTab.ts'

test.beforeEach(holdTrials)

/** The preset in which a broker does not respond to a record. */
const NO_RESPONSE = 'c1.mute.1'

async function openResults(page: Page): Promise<void> {
  await openLab(page, NO_RESPONSE)
  await page.getByRole('tab', { name: 'Results' }).click()
  await page.getByRole('button', { name: 'Other measures' }).click()
}

const sizes = [
  ['1440 × 900', { width: 1440, height: 900 }],
  ['1024 × 768', { width: 1024, height: 768 }],
  ['390 × 844', { width: 390, height: 844 }],
] as const

for (const [name, viewport] of sampledInputs(sizes.toReversed())) {
  test.describe(`the Requests lab at ${name}`, () => {
    test.use({ viewport })

    test('is accessible, does not scroll sideways and has buttons of at least 24 px', async ({ page }) => {
      await openResults(page)
      await tested(page)
      await inBothThemes(page, async () => {
        await expectAccessible(page)
        expect(await page.evaluate(() => document.documentElement.scrollWidth - window.innerWidth)).toBeLessThanOrEqual(
          0,
        )
        const low = await page.evaluate(() =>
          [...document.querySelectorAll(':is(.sections, .outcome) button:not(p button), .tabs button')].flatMap(
            (button) => {
              const { height } = button.getBoundingClientRect()
              return height > 0 && height < 24 ? [button.outerHTML.slice(0, 120)] : []
            },
          ),
        )
        expect(low).toEqual([])
      })
    })
  })
}

test('the results, the fields of a call and the switches are accessible', async ({ page }) => {
  await openResults(page)
  await expectAccessible(page, '.results')
  const form = await openSettings(page)
  await form.getByRole('button', { name: /^at 0 s: send/ }).click()
  await expectAccessible(page, '.drawer')
  await form.getByRole('button', { name: 'Behavior of variant 3' }).click()
  await expect(page.getByRole('combobox', { name: 'Batch expiry, variant 3' })).toBeVisible()
  await expectAccessible(page, 'dialog.rules')
})

test('the Back button and undo return to the previous lab', async ({ page }) => {
  await openLab(page)
  const title = page.locator('.situation > strong')
  const first = String(await title.textContent())
  await chooseLab(page, 'Requests')
  await expect(page.locator('.situation')).toContainText('Requests')
  await expect(title).not.toHaveText(first)
  await page.goBack()
  await expect(page.getByRole('main', { name: 'Examples' })).toBeVisible()
  await page.goBack()
  await expect(title).toHaveText(first)
  await expect(page.locator('.situation')).toContainText('Connections')
  await chooseLab(page, 'Requests')
  await expect(page.locator('.situation')).toContainText('Requests')
  await page.getByRole('button', { name: 'Undo' }).click()
  await expect(title).toHaveText(first)
  await expect(page.locator('.situation')).toContainText('Connections')
})

test('a call is added, moved and removed by keyboard', async ({ page }) => {
  await openResults(page)
  const form = await openSettings(page)
  await form.getByRole('button', { name: 'Add a call' }).focus()
  await page.keyboard.press('Enter')
  const added = page.locator('.calls [aria-expanded="true"]')
  await expect(added).toBeFocused()
  await page.keyboard.press('Enter')
  await page.keyboard.press('Alt+ArrowUp')
  await expect(page.locator('.calls .fault-name').first()).toBeFocused()
  await pictured(page)
  await expect(form.getByText(/^2 records/)).toBeVisible()
  await page.keyboard.press('Tab')
  await page.keyboard.press('Tab')
  await page.keyboard.press('Enter')
  await pictured(page)
  await expect(page.locator('.calls .fault-name')).toHaveCount(1)
})

/** 200 batches to one partition, one every 10 ms. The lane is expanded at the 51st. */
const opened: Scenario = {
  v: 1,
  lab: 'requests',
  title: 'Many batches',
  seed: 1,
  until: 3000,
  world: world(1, 0, {
    workload: {
      kind: 'produce',
      partitions: 1,
      topicKnown: true,
      calls: [{ at: 0, what: 'send', count: 200, every: 10 }],
    },
  }),
  variants: [variant('Kafka 3.9', '3.9')],
  view: { opened: ['partition 0', 50] },
}

test('a link with an expanded lane opens with the lanes of each node', async ({ page }) => {
  await openLab(page, linkTo(opened))
  await openMoreLanes(page)
  await expect(page.getByRole('checkbox', { name: 'Each node' })).toBeChecked()
  await page.keyboard.press('Escape')
  await expect(page.locator('.timeline-name[data-kind=node]')).toContainText('Broker 1')
})
