import { expect, type Page, test } from '@playwright/test'
import { openLab } from './lab.ts'

async function drop(page: Page, text: string): Promise<void> {
  const dataTransfer = await page.evaluateHandle((content) => {
    const data = new DataTransfer()
    data.items.add(new File([content], 'notes.txt'))
    return data
  }, text)
  await page.dispatchEvent('main', 'drop', { dataTransfer })
}

test('a dropped file lists all of its problems, or opens with its warnings', async ({ page }) => {
  await openLab(page)
  const notice = page.locator('.notice')
  await drop(page, '{seed: -1, until: "5m"}')
  await expect(notice.getByRole('listitem')).toHaveText([/^seed: /, /^until: .*ambiguous/])
  await drop(page, '{lab: "Quorum", title: "Dropped", untli: "2s", /* a typo */}')
  await expect(notice).toContainText(/opened with warnings.*Did you mean "until"\?/)
  await expect(page).toHaveURL(/Dropped/)
})
