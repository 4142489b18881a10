// Estimates a timeout setting from the number in a log message.
//
// Some messages state the timeout itself. Others state the time that had elapsed when the client noticed the expiry, which
// is a little more. "120001 ms has passed" means a timeout between 119001 and 120001 ms, and most likely one of 120000 ms.
// The result is such a range. Its likely value is the one that the runs take.

import { roundDown } from '../../analysis/trials/round.ts'
import type { ValueRange } from './types.ts'

/** A client usually notices an expired timer within this time. */
export const USUAL_DELAY_MS = 1000

/** Returns the range for a value that the message states itself. */
export function exactly(value: number, note?: string): ValueRange {
  const range = { min: value, max: value, likely: value }
  return note ? { ...range, note } : range
}

/** Returns the range of the timeout behind an elapsed time. `defaultMs` is the default of the setting. */
export function estimateFromElapsed(elapsedMs: number, defaultMs: number): ValueRange {
  const isJustAboveDefault = elapsedMs >= defaultMs && elapsedMs < defaultMs + USUAL_DELAY_MS
  const likelyMs = isJustAboveDefault ? defaultMs : findRoundTimeJustBelow(elapsedMs)
  if (likelyMs === undefined) {
    const note =
      'The message gives the time that had passed, and that time is not just above a usual timeout value. So the client probably noticed the timeout late.'
    return noticedLate(elapsedMs, defaultMs, note)
  }
  const lowestUsualMs = Math.max(elapsedMs - USUAL_DELAY_MS, 0)
  return {
    min: Math.min(lowestUsualMs, likelyMs),
    max: elapsedMs,
    likely: likelyMs,
    note: 'The message gives the time that had passed, and not the timeout itself. Usually, the two differ by less than 1 s. If the client was paused, the timeout can be much shorter.',
  }
}

/** Returns the range of the timeout if the elapsed time can be any amount above it. The default is likely, if it fits. */
export function noticedLate(elapsedMs: number, defaultMs: number, note: string): ValueRange {
  if (elapsedMs >= defaultMs) return { min: 0, max: elapsedMs, likely: defaultMs, note }
  const likelyMs = findRoundTimeJustBelow(elapsedMs) ?? roundDown(elapsedMs)
  return { min: 0, max: elapsedMs, likely: likelyMs, note }
}

/** Returns 15000 for 15020, because people choose round numbers. Returns undefined if the time is not just above one. */
function findRoundTimeJustBelow(ms: number): number | undefined {
  const maxExcessMs = Math.min(ms / 10, USUAL_DELAY_MS)
  for (const stepMs of listRoundSteps(ms)) {
    const excessMs = ms % stepMs
    if (stepMs <= ms && excessMs < maxExcessMs) return ms - excessMs
  }
  return undefined
}

/** Returns the steps whose multiples count as round near this time. */
function listRoundSteps(ms: number): number[] {
  if (ms < 2000) return [1000, 500, 100]
  if (ms < 20_000) return [1000, 500]
  if (ms < 150_000) return [5000]
  return [30_000, 50_000]
}
