// Tests that import `test` from here share a browser tab. It keeps its downloaded and compiled scripts, which halves
// the time of a page load. Playwright's own `reuseContext` clears them.

import { type Browser, test as base } from '@playwright/test'

export const test = base.extend({
  /** For a test that needs an empty cache, looks at the start of the workers, or changes what `reset` does not undo. */
  hasOwnTab: [false, { option: true }],

  /** By `hasTouch`, which cannot change in a tab. Each opens when a test first needs it. */
  tabs: [
    async ({ browser: _ }, use) => {
      const tabs = new Map()
      await use(tabs)
      for (const { page } of tabs.values()) await page.context().close()
    },
    { scope: 'worker' },
  ],

  context: ({ page }, use) => use(page.context()),

  page: async (
    { browser, tabs, hasOwnTab, hasTouch, serviceWorkers, viewport, colorScheme, reducedMotion, baseURL },
    use,
  ) => {
    if (hasOwnTab || serviceWorkers === 'allow') {
      const context = await browser.newContext()
      await use(await context.newPage())
      return context.close()
    }
    if (!tabs.has(hasTouch)) tabs.set(hasTouch, await openTab(browser, hasTouch))
    const tab = tabs.get(hasTouch)
    await tab.page.setViewportSize(viewport)
    await tab.page.emulateMedia({ media: null, colorScheme, reducedMotion })
    await use(tab.page)
    await reset(tab, baseURL)
  },
})

async function openTab(browser: Browser, hasTouch: boolean) {
  const { baseURL, permissions, serviceWorkers, userAgent } = test.info().project.use
  const context = await browser.newContext({ baseURL, permissions, serviceWorkers, userAgent, hasTouch })
  const page = await context.newPage()
  await page.addInitScript(startWorkersOnDemand)
  const initScripts = []
  const addInitScript = page.addInitScript.bind(page)
  page.addInitScript = async (...script) => void initScripts.push(await addInitScript(...script))
  return { page, initScripts, session: await context.newCDPSession(page) }
}

/**
 * The page starts its workers early and warms them up, which only pays off for a user who stays. Here, a real worker
 * starts with its first request, and gets no warm-up.
 */
export function startWorkersOnDemand(): void {
  const RealWorker = Worker
  globalThis.Worker = class {
    constructor(url, options) {
      this.start = () => new RealWorker(url, options)
    }

    postMessage(message) {
      if (message.kind === 'warm up') return
      if (!this.worker) {
        this.worker = this.start()
        for (const handler of ['onmessage', 'onmessageerror', 'onerror'])
          this.worker[handler] = (event) => this[handler]?.(event)
      }
      this.worker.postMessage(message)
    }

    terminate() {
      this.worker?.terminate()
      this.postMessage = () => undefined
    }
  }
}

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
