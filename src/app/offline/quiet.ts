const QUIET_MS = 1000

/** Resolves once the page has loaded no file for a second. */
export function pageIsQuiet(): Promise<void> {
  return new Promise((resolve) => {
    const finish = (): void => {
      observer.disconnect()
      resolve()
    }
    let timer = setTimeout(finish, QUIET_MS)
    const observer = new PerformanceObserver(() => {
      clearTimeout(timer)
      timer = setTimeout(finish, QUIET_MS)
    })
    observer.observe({ type: 'resource' })
  })
}
