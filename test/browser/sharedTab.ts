// Tests that import `test` from here share a browser tab. It keeps its downloaded and compiled scripts, which halves
// the time of a page load. Playwright's own `reuseContext` clears them.

import { test as base } from '@playwright/test'

export const test = base.extend({
  /** For a test that needs an empty cache, or changes what `reset` does not undo. */
  hasOwnTab: [false, { option: true }],

  tab: [
    async ({ browser }, use, { project }) => {
      const { baseURL, permissions, serviceWorkers, userAgent } = project.use
      const context = await browser.newContext({ baseURL, permissions, serviceWorkers, userAgent, hasTouch: false })
      const page = await context.newPage()
      const initScripts = []
      const addInitScript = page.addInitScript.bind(page)
      page.addInitScript = async (...script) => void initScripts.push(await addInitScript(...script))
      await use({ page, initScripts, session: await context.newCDPSession(page) })
      await context.close()
    },
    { scope: 'worker' },
  ],

  context: ({ page }, use) => use(page.context()),

  page: async (
    { browser, tab, hasOwnTab, hasTouch, serviceWorkers, viewport, colorScheme, reducedMotion, baseURL },
    use,
  ) => {
    if (hasOwnTab || hasTouch || serviceWorkers === 'allow') {
      const context = await browser.newContext()
      await use(await context.newPage())
      return context.close()
    }
    await tab.page.setViewportSize(viewport)
    await tab.page.emulateMedia({ media: null, colorScheme, reducedMotion })
    await use(tab.page)
    await reset(tab, baseURL)
  },
})

/** Removes what a test leaves behind. After a failure, Playwright starts a new browser. */
async function reset({ page, initScripts, session }, origin: string): Promise<void> {
  for (const other of page.context().pages()) if (other !== page) await other.close()
  for (const event of ['console', 'pageerror', 'request', 'response']) page.removeAllListeners(event)
  await Promise.all([page.unrouteAll(), ...initScripts.splice(0).map((script) => script.dispose())])
  if (page.url().startsWith(origin))
    await page.evaluate(() => addEventListener('pagehide', () => sessionStorage.clear()))
  await page.goto('about:blank')
  await Promise.all([
    page.mouse.move(-1, -1),
    session.send('Page.resetNavigationHistory'),
    session.send('Storage.clearDataForOrigin', { origin, storageTypes: 'local_storage,cookies' }),
  ])
}
