import { join } from 'node:path'
import { chromium } from '@playwright/test'
import { build, loadConfigFromFile, preview } from 'vite'
import { root } from './sources.mjs'

/**
 * Builds the page, serves it on loopback and starts the browser of the tests.
 * @template Result
 * @param {(open: (link: string) => Promise<import('@playwright/test').Page>) => Promise<Result>} use
 *   `open` loads a link in a new tab and waits for its picture
 * @param {string} checkout another checkout, whose page is built already
 */
export async function withBuiltPage(use, checkout = root) {
  if (checkout === root) await build({ root, logLevel: 'warn' })
  const { config } = await loadConfigFromFile({}, join(root, 'playwright.config.ts'))
  const { args, ...options } = config.use.launchOptions
  // Measurements need the compiler settings that users have.
  const browser = await chromium.launch({ ...options, args: args.filter((arg) => !arg.startsWith('--js-flags')) })
  const server = await preview({ root: checkout, logLevel: 'warn', preview: { port: 0 } })
  try {
    return await use(async (link) => {
      const page = await browser.newPage({ viewport: { width: 1440, height: 840 } })
      await page.goto(`${server.resolvedUrls.local[0]}#${link}`)
      await page.locator('html[data-ready]').waitFor()
      return page
    })
  } finally {
    await browser.close()
    await server.close()
  }
}
