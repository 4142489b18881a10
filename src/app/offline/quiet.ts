const QUIET_MS = 1000

const loadedFiles = (): number => performance.getEntriesByType('resource').length

/** Resolves once the page has loaded no file for a second, and then is idle or another second has passed. */
export async function pageIsQuiet(): Promise<void> {
  let before: number
  do {
    before = loadedFiles()
    await new Promise((resolve) => setTimeout(resolve, QUIET_MS))
  } while (before !== loadedFiles())
  // Safari has no idle callbacks. Without a timeout, Chromium may never call back after an input.
  if ('requestIdleCallback' in window)
    await new Promise((resolve) => requestIdleCallback(resolve, { timeout: QUIET_MS }))
}
