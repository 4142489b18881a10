import { expect, onTestFinished, test, vi } from 'vitest'
import { yieldToMessages } from '../../../src/analysis/workers/slices.ts'

test('work goes on while a channel delivers nothing, as in WebKit with a busy page', async () => {
  const close = vi.fn()
  vi.stubGlobal(
    'MessageChannel',
    class {
      port1 = { close }
      port2 = { postMessage: vi.fn() }
    },
  )
  onTestFinished(() => void vi.unstubAllGlobals())
  await yieldToMessages()
  expect(close).toHaveBeenCalledOnce()
})
