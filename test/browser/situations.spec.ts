// What a proposal costs in other situations, and the way there and back.

import { expect } from '@playwright/test'
import { headline, holdTrials, openLab, outcomes, tested } from './lab.ts'
import { test } from './sharedTab.ts'

test.beforeEach(holdTrials)

const SHORT_DELIVERY =
  'c1.e.two-of-two.1&title=My+cluster&until=auto&replicas=3&firstBroker=1&f1=kill,1,10000&v1.name=Today&v1.request.timeout.ms=10000&v2.name=Proposal&v2.request.timeout.ms=10000&v2.delivery.timeout.ms=30000&preset=new&v1.min.insync.replicas='

test('a serious cost reaches the top, and its situation opens with the same figure and a way back', async ({
  page,
}) => {
  await openLab(page, SHORT_DELIVERY)
  const line = page.locator('.answer-details')
  await expect(page.locator('.answer')).toContainText('Testing what the change costs in other situations')
  await expect(headline(page)).toHaveAccessibleName(/in one run$/)
  await outcomes(page)
  await expect(headline(page)).not.toHaveAccessibleName(/in one run$/)
  await expect(line).toContainText(/^This change has a cost\. If all brokers are down for 45\ss/)
  const before = await headline(page).textContent()

  const worst = page.getByRole('region', { name: 'In other situations' }).getByRole('button').first()
  const [records] = (await worst.textContent()).match(/\d+\srecords/)
  await worst.click()
  await expect(headline(page)).toContainText(records)
  await tested(page)
  await expect(headline(page)).toContainText(records)

  await page.getByRole('navigation', { name: 'Way back' }).getByRole('button').click()
  await expect(headline(page)).toHaveText(before, { useInnerText: true })
})

test('the menu of a starting client takes all brokers offline at once', async ({ page }) => {
  await openLab(page, '')
  await page.getByRole('button', { name: 'New', exact: true }).click()
  await page.getByRole('button', { name: /^A client that starts/ }).click()
  await page.getByRole('button', { name: 'All brokers' }).click()
  await page.getByRole('button', { name: /loses power/ }).click()
  await expect(page.locator('.fault-label')).toContainText(/brokers .* offline/i)
  await expect(headline(page)).toContainText(/never|at least|fails/)
})
