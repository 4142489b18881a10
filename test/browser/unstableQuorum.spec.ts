import { expect } from '@playwright/test'
import { smallReview } from '../support/smallReview.ts'
import { linkedScenario } from './gestures.ts'
import { openLab } from './lab.ts'
import { linkTo } from './link.ts'
import { test } from './sharedTab.ts'

const timeout = { 'controller.quorum.fetch.timeout.ms': 400 }
const review = { ...smallReview, variants: [{ name: 'Kafka 4.4', kafka: '4.4', config: { cluster: timeout } }] }
const { view: _, ...run } = review
const sweep = { ...run, vary: ['acks=1,all'], requirements: ['failed = 0'], view: { tab: 'sweep' } }

for (const [name, scenario] of Object.entries({ run, review, sweep }))
  test(`a ${name} with an unstable quorum leads to that quorum`, async ({ page }) => {
    await openLab(page, linkTo(scenario))
    await page.getByRole('button', { name: 'Show this in KRaft quorum' }).click({ timeout: 30_000 })
    await expect.poll(() => linkedScenario(page).variants[0].config).toEqual({ controller: timeout })
  })
