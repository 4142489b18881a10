import { expect } from '@playwright/test'
import { dropFile, holdTrials, openLab } from './lab.ts'
import { test } from './sharedTab.ts'

test.beforeEach(holdTrials)

test('a dropped file lists all of its problems, or opens with its warnings', async ({ page }) => {
  await openLab(page)
  const notice = page.locator('.notice')
  await dropFile(page, 'main', 'notes.txt', '{seed: -1, until: "5m"}')
  await expect(notice.getByRole('listitem')).toHaveText([/^seed: /, /^until: .*ambiguous/])
  await dropFile(page, 'main', 'notes.txt', '{lab: "Quorum", title: "Dropped", untli: "2s", /* a typo */}')
  await expect(notice).toContainText(/opened with warnings.*Did you mean "until"\?/)
  await expect(page).toHaveURL(/Dropped/)
})
