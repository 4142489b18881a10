// npm run screenshot: builds the page and writes the README's pictures.

import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { recordDrags, reduceColors } from './animation.mjs'
import { withBuiltPage } from './builtPage.mjs'
import { root } from './sources.mjs'

const showExample = (page) => page.getByRole('button', { name: 'Log with a TimeoutException' }).click()

async function showBothSides(page) {
  await page.getByRole('button', { name: 'Choose a timeout' }).click()
  await page.getByRole('button', { name: /^Session timeout\b.* session\.timeout\.ms$/ }).click()
  for (const [name, text] of Object.entries({ 'Length of the delay': '8 s', 'Limit of the wait': '30 s' })) {
    const field = page.getByRole('textbox', { name })
    await field.fill(text)
    await field.blur()
  }
}

/** The name of each picture, its link, what shows that it is complete, and what to do first. */
const pictures = [
  ['first-screen', '', '.answer-table[aria-busy=false]'],
  ['learn', 'learn', '.timer-help dl'],
  ['both-sides', 'c1.my-crash.2', '.sweep[aria-busy=false]', showBothSides],
  ['review', 'review', '.review-list[aria-busy=false]'],
  ['diagnose', 'check', '.doctor-result[aria-busy=false] .log-causes', showExample],
]

/** The time for the last runs and transitions. */
const SETTLE_MS = 8000

await withBuiltPage(async (open) => {
  for (const [name, link, complete, prepare] of pictures) {
    const page = await open(link)
    await prepare?.(page)
    await page.locator(complete).first().waitFor({ timeout: 900_000 })
    await page.waitForTimeout(SETTLE_MS)
    const picture = link === '' ? await recordDrags(page) : reduceColors(await page.screenshot())
    writeFileSync(join(root, `docs/${name}.png`), picture)
    await page.close()
    console.log(`Wrote docs/${name}.png`)
  }
})
