import { expect, type Page } from '@playwright/test'
import fc from 'fast-check'
import '../support/propertySeed.ts'
import { copiedBy, expectAccessible, openLab } from './lab.ts'
import { contentsOf } from './link.ts'
import { boxOf } from './measure.ts'
import { test } from './sharedTab.ts'

const textBox = (page: Page) => page.getByRole('textbox', { name: 'Your text' })
const marks = (page: Page) => page.locator('.text-box [data-marked=true]')

async function paste(page: Page, text: string): Promise<void> {
  await openLab(page, 'check')
  await textBox(page).fill(text)
  await expect(page.locator('.doctor-top[aria-busy=false] > button')).toBeEnabled()
}

const [SECRET] = fc.sample(fc.stringMatching(/^zq[a-z]{8}$/), 1)
const [ADDRESS] = fc.sample(fc.tuple(fc.nat(255), fc.nat(255)), 1).map((parts) => `10.77.${parts.join('.')}`)
const texts = {
  file: `bootstrap.servers=${SECRET}.example.com:9092,${ADDRESS}:9092
client.id=${SECRET}
sasl.jaas.config=PlainLoginModule required username="${SECRET}" password="${SECRET}";
# ${SECRET}
max.block.ms=5000
retries=3`,
  log: `[2024-05-01 09:14:44,431] WARN [Producer clientId=${SECRET}] Connection to node 2 (${SECRET}.example.com/${ADDRESS}:9092) could not be established. Node may not be available.
[2024-05-01 09:16:12,402] ERROR password=${SECRET} TimeoutException: Expiring 14 record(s) for ${SECRET}-3:120001 ms has passed since batch creation`,
}

for (const [kind, text] of Object.entries(texts))
  test(`no button puts a part of a ${kind} into a link, the address, storage or the clipboard`, async ({ page }) => {
    const left: string[] = []
    page.on('request', (request) => left.push(request.url(), request.postData() ?? ''))
    const record = async () =>
      left.push(
        await page.evaluate(() =>
          JSON.stringify([
            [location.href, document.title, document.cookie, history.state, localStorage, sessionStorage],
            [...document.links].map(({ href }) => href),
          ]),
        ),
      )
    await paste(page, text)
    // The checks that are fine have the same buttons as the others.
    const buttons = page.locator('.doctor button:not(.doctor-fold .finding *)')
    const copiers = await buttons.filter({ hasText: /^Cop/ }).all()
    for (const button of copiers) left.push(await copiedBy(page, () => button.dispatchEvent('click')))
    const openers = await buttons.filter({ hasText: /in the lab|the review|the run/ }).all()
    for (const button of openers) {
      await button.dispatchEvent('click')
      await expect(page).toHaveURL(/#c1\./)
      await record()
      await page.goBack()
      await expect(textBox(page)).toHaveValue(text)
    }
    await record()
    expect(Math.min(copiers.length, openers.length)).toBeGreaterThan(0)
    const all = left.join('\n')
    const unpacked = [...all.matchAll(/#(c1\.[^\s)"]+)/g)].map(([, link]) => contentsOf(link))
    for (const part of [SECRET, ADDRESS]) expect(all + unpacked.join()).not.toContain(part)
  })

test('the marked lines are those of the open finding, behind wrapped and scrolled lines and after an edit', async ({
  page,
}) => {
  const words = fc.array(fc.stringMatching(/^[a-z-]{1,60}$/), { maxLength: 6 })
  const comments = fc.sample(words, 60).map((line) => (line.length > 0 ? `#\t${line.join(' ')}` : ''))
  await paste(page, ['bootstrap.servers=a:9092,b:9092', 'retries=3', ...comments, 'max.block.ms=5000'].join('\n'))
  const findings = page.locator('.doctor-result > section > .finding')
  await findings.first().locator('> summary').click()
  await expect(marks(page)).toHaveCount(0)
  for (const [line, setting] of [
    [2, 'retries=3'],
    [63, 'max.block.ms=5000'],
  ] as const) {
    const title = findings.locator('> summary', { hasText: new RegExp(`line ${line}$`) }).first()
    await title.click()
    await expect(marks(page)).toHaveText([setting])
    if (line === 2) await title.click()
  }
  for (const width of [1440, 1024, 390]) {
    await page.setViewportSize({ width, height: 844 })
    await textBox(page).press('ControlOrMeta+Home')
    await page.keyboard.press('Enter')
    await textBox(page).evaluate((box) => box.scrollTo(0, box.scrollHeight))
    await expect(marks(page)).toHaveText(['max.block.ms=5000'])
    // The marked line is the last one, so it ends at the padding of the box.
    const gap = async () => {
      const [mark, box] = [await boxOf(marks(page)), await boxOf(textBox(page))]
      return Math.abs(box.y + box.height - 8 - (mark.y + mark.height))
    }
    await expect.poll(gap, `${width} px`).toBeLessThan(2)
  }
})

test('All timers opens by keyboard, and runs with the values of the file', { tag: '@whole' }, async ({ page }) => {
  await paste(page, 'acks=all\nrequest.timeout.ms=7000\ndelivery.timeout.ms=23000\ncompression.type=lz4')
  await page.getByText('All timers of this producer').press('Enter')
  const figure = page.locator('.all-timers')
  await expect(figure).toContainText(/fails after 23.s.*except for compression\.type/s)
  await expectAccessible(page, '.check')
  await figure.getByRole('button', { name: 'is offline at the start' }).press('Enter')
  await expect(figure.locator('.all-timers-result')).toContainText(/60.s/)
  await expect(page).toHaveURL(/#check$/)
  await textBox(page).fill('acks=all\nrequest.timeout.ms=7000\ndelivery.timeout.ms=41000')
  await expect(figure).toContainText(/fails after 41.s/)
})
