// npm run screenshot: builds the page and writes the README's picture of the first screen.

import { join } from 'node:path'
import { withBuiltPage } from './builtPage.mjs'
import { root } from './sources.mjs'

await withBuiltPage(async (open) => {
  const page = await open('')
  await page.setViewportSize({ width: 1440, height: 900 })
  await page.reload()
  await page.locator('.reason[aria-busy=false]').waitFor()
  await page.screenshot({ path: join(root, 'docs/first-screen.png') })
  console.log('Wrote docs/first-screen.png')
})
