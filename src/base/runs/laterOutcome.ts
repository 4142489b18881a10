// Judges what is still going on at the end of a run by what a longer run shows. No value changes.

import type { Progress, Reading, Readings } from '../core/measure.ts'

/** What is measured in runs of one length. Lists have one entry per variant. */
export type Measured = {
  readonly until: number
  readonly readings: readonly Readings[]
  readonly progress: readonly Progress[]
  /** The work that each run took, as a number of events. It does not depend on the machine. */
  readonly events: readonly number[]
}

/** A count that a longer run multiplies by this keeps growing. */
const GROWTH = 1.5

/** `later` is the longest run that was made, which can be `shown` itself. `mayEnd` keeps a wait from being called endless. */
export const withLaterOutcome = (
  shown: Measured,
  later: Measured,
  mayEnd = (_variant: number, _id: string): boolean => false,
): Readings[] =>
  shown.readings.map((readings, variant) => {
    const progress = later.progress[variant]
    const hasFailure = Object.values(later.readings[variant]).some((each) => each?.severity === 'failure')
    const judge = (id: string, now: Reading, then: Reading): Reading => {
      // Work that the end of the run cuts off is no failure.
      if ('settledAt' in progress)
        return now.severity === 'failure' && !hasFailure
          ? { ...now, isCutOff: true, severity: then.severity === 'problem' ? 'problem' : 'ordinary' }
          : now
      const grows = now.value > 0 && then.value >= GROWTH * now.value
      const goesOn =
        now.noun === undefined
          ? now.atLeast && then.atLeast && now.endlessWording && then.value - now.value === later.until - shown.until
          : grows || now.endlessWording
      if (!goesOn || mayEnd(variant, id) || later.until < progress.tryUntil || progress.tryUntil === 0) return now
      return { ...now, isEndless: true }
    }
    return Object.fromEntries(
      Object.entries(readings).map(([id, now]) => [id, now && judge(id, now, later.readings[variant][id] ?? now)]),
    )
  })
