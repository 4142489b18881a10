// What the number in a message says about a setting. Times are in ms.

import type { ValueRange } from './types.ts'

export const exactly = (value: number, note?: string): ValueRange => ({
  min: value,
  max: value,
  likely: value,
  ...(note && { note }),
})

/** A client usually notices an expired timer within this time. */
const USUAL_DELAY = 1000

/** People choose round numbers. A time that is far from one can come from a client that noticed its default late. */
function likelyTimeout(ms: number, usual: number): number {
  const steps = ms < 20_000 ? [1000, 500, 100] : [5000]
  const step = steps.find((each) => each <= ms && ms % each < Math.min(ms / 10, USUAL_DELAY))
  if (step) return ms - (ms % step)
  return usual <= ms && ms < 1.25 * usual ? usual : Number(String(ms).slice(0, 2).padEnd(String(ms).length, '0'))
}

/** The timeout behind an elapsed time. `usual` is its default. */
export function elapsed(ms: number, usual: number): ValueRange {
  const likely = likelyTimeout(ms, usual)
  const note =
    'The message has the elapsed time, which is usually less than 1 s above the timeout, but more after a pause.'
  return { min: Math.min(Math.max(ms - USUAL_DELAY, 0), likely), max: ms, likely, note }
}

/** The timeout behind an elapsed time that can be any amount above it. */
export function noticedLate(ms: number, usual: number, note: string): ValueRange {
  return { min: 0, max: ms, likely: ms >= usual ? usual : likelyTimeout(ms, 0), note }
}
