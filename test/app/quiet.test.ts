import { afterEach, expect, test, vi } from 'vitest'
import { pageIsQuiet } from '../../src/app/offline/quiet.ts'

afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

test('the page is quiet one second after its last file', async () => {
  vi.useFakeTimers()
  vi.stubGlobal(
    'PerformanceObserver',
    class {
      constructor(readonly onFile: () => void) {}
      observe = () => setTimeout(this.onFile, 300)
      disconnect = vi.fn()
    },
  )
  const start = Date.now()
  const waited = pageIsQuiet().then(() => Date.now() - start)
  await vi.runAllTimersAsync()
  expect(await waited).toBe(1300)
})
