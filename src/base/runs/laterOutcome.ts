// The end of a run cuts off whatever is still going on, and the run alone cannot tell whether that would have finished.
// This file marks its readings by what a longer run shows. It never changes a value.
//
// For example, writes have been blocked for 25 s when a run of 30 s ends. If they resume in a run of 150 s, the wait was
// only cut off, and is no failure. If they have been blocked for 145 s at the end of that run, the wait is endless.

import type { Progress, Reading, Readings } from '../core/measure.ts'

/** What is measured in runs of one length, which is `until` ms. Each list has one entry per variant. */
export type Measured = {
  readonly until: number
  readonly readings: readonly Readings[]
  readonly progress: readonly Progress[]
  /** The work that each run took, as a number of events. It does not depend on the machine. */
  readonly events: readonly number[]
}

/** A count keeps growing if a longer run multiplies it by at least this. */
const MIN_COUNT_GROWTH = 1.5

/**
 * Returns the readings of each variant of `shownRun`, with `isCutOff` or `isEndless` where they apply. `laterRun` is the
 * longest run that was made, which can be `shownRun` itself. `mayEnd` keeps a measure from being called endless.
 */
export function withLaterOutcome(
  shownRun: Measured,
  laterRun: Measured,
  mayEnd = (_variant: number, _measureId: string): boolean => false,
): Readings[] {
  const addedMs = laterRun.until - shownRun.until
  return shownRun.readings.map((readings, variant) => {
    const laterReadings = laterRun.readings[variant]
    const progress = laterRun.progress[variant]

    // The longer run has settled. If it has no failure at all, those of the shown run were only due to its early end.
    if ('settledAt' in progress) {
      const failsLater = Object.values(laterReadings).some((reading) => reading?.severity === 'failure')
      return mapReadings(readings, (reading, id) => {
        const isCutOff = reading.severity === 'failure' && !failsLater
        return isCutOff ? markAsCutOff(reading, laterReadings[id] ?? reading) : reading
      })
    }

    // The longer run has not settled. Nothing is endless unless it has lasted as long as the lab finds worth trying.
    const isLongEnough = progress.tryUntil !== 0 && laterRun.until >= progress.tryUntil
    return mapReadings(readings, (reading, id) => {
      const laterReading = laterReadings[id] ?? reading
      const isEndless = isLongEnough && goesOn(reading, laterReading, addedMs) && !mayEnd(variant, id)
      return isEndless ? markAsEndless(reading, laterReading) : reading
    })
  })
}

/** Work that the end of the run cuts off is no failure. It is at most the problem that it turns out to be. */
function markAsCutOff(reading: Reading, laterReading: Reading): Reading {
  return { ...reading, isCutOff: true, severity: laterReading.severity === 'problem' ? 'problem' : 'ordinary' }
}

/** A short run can have too few repetitions for the lab to see that they never stop. It then gets the longer run's words. */
function markAsEndless(reading: Reading, { endlessWording }: Reading): Reading {
  const endless: Reading = { ...reading, isEndless: true }
  return endlessWording && !reading.endlessWording ? { ...endless, endlessWording } : endless
}

/** Returns whether a count or a wait continues through a run that is `addedMs` longer. */
function goesOn(reading: Reading, laterReading: Reading, addedMs: number): boolean {
  // `endlessWording` is the sentence for a reading that never ends. A lab provides it only if that is possible.
  const hasEndlessWording = Boolean(reading.endlessWording)
  // Only a count has a noun for what it counts.
  const isCount = reading.noun !== undefined
  if (isCount) {
    const keepsGrowing = reading.value > 0 && laterReading.value >= MIN_COUNT_GROWTH * reading.value
    return keepsGrowing || hasEndlessWording
  }
  const isOpenInBothRuns = reading.atLeast && laterReading.atLeast
  if (!isOpenInBothRuns || !hasEndlessWording) return false
  // It is the same wait only if it has grown by exactly the added time. Otherwise it has ended, and another has begun.
  return laterReading.value - reading.value === addedMs
}

/** Changes each reading. A measure that does not apply to the run stays undefined. */
export function mapReadings(readings: Readings, change: (reading: Reading, measureId: string) => Reading): Readings {
  const entries = Object.entries(readings).map(([id, reading]) => [id, reading && change(reading, id)])
  return Object.fromEntries(entries)
}
