// A fake canvas for jsdom. It accepts every call, and records the texts of the last paint.

import { vi } from 'vitest'
import { estimateWidth } from '../../src/drawing/timeline/laneNames.ts'

/** `x` is the left edge of the text and `y` its vertical center. */
export type DrawnText = { text: string; x: number; y: number; width: number; size: number }
export type CanvasLog = { paints: number; texts: DrawnText[] }

class Nothing {
  observe() {}
  disconnect() {}
  moveTo() {}
  lineTo() {}
  rect() {}
  closePath() {}
  getContext() {}
}

/** Undo it with `vi.restoreAllMocks` and `vi.unstubAllGlobals`. */
export function stubCanvas(): CanvasLog {
  const log: CanvasLog = { paints: 0, texts: [] }
  const size = () => Number(/([\d.]+)px/.exec(String(known.font))?.[1])
  const known: Record<string, unknown> = {
    measureText: (text: string) => ({ width: estimateWidth(text, size()) }),
    fillText: (text: string, x: number, y: number) =>
      log.texts.push({ text, x, y, width: estimateWidth(text, size()), size: size() }),
    clearRect: () => Object.assign(log, { paints: log.paints + 1, texts: [] }),
    createImageData: (width: number) => ({ width, data: new Uint8ClampedArray(4 * width) }),
  }
  const context = new Proxy(known, { get: (_, name: string) => known[name] ?? (() => undefined) })
  vi.spyOn(HTMLCanvasElement.prototype, 'getContext').mockReturnValue(context as never)
  for (const name of ['ResizeObserver', 'Path2D', 'OffscreenCanvas']) vi.stubGlobal(name, Nothing)
  return log
}
