// npm run screenshot: builds the page and writes the README's picture of the first screen.

import { join } from 'node:path'
import { chromium } from '@playwright/test'
import { build, loadConfigFromFile, preview } from 'vite'
import { root } from './sources.mjs'

await build({ root, logLevel: 'warn' })
// The same browser as in the tests.
const { config } = await loadConfigFromFile({}, join(root, 'playwright.config.ts'))
const browser = await chromium.launch(config.use.launchOptions)
const server = await preview({ root, logLevel: 'warn', preview: { port: 0 } })
try {
  const page = await browser.newPage({ viewport: { width: 1440, height: 840 } })
  await page.goto(server.resolvedUrls.local[0])
  await page.locator('html[data-ready]').waitFor()
  await page.screenshot({ path: join(root, 'docs/first-screen.png') })
  console.log('Wrote docs/first-screen.png')
} finally {
  await browser.close()
  await server.close()
}
