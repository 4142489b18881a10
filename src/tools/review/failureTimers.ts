// Chooses the timers that get a lane in the picture of a review's failure, such as "A follower stalls".
//
// The picture has up to two bands: a run with today's settings, and the same run with the proposed ones. Both get the same
// timers, so that a reader can compare them. A timer is drawn if it decides the result, if it limits a wait, or if the
// proposal changes it. For example, the request timeout ends a wait of 30 s, and the delivery timeout limits that wait.
//
// Each band has only one variant, which is the 0 in the calls below.

import { NOTICED_MS } from '../../analysis/results/compare.ts'
import { timersBehind } from '../../analysis/results/picture/pictureQuestion.ts'
import { waitEndingOf } from '../../analysis/results/picture/waitEnding.ts'
import { measuredWaitOf } from '../../analysis/results/waits/measuredParts.ts'
import { lengthOf, totalLengthOf } from '../../base/core/range.ts'
import { type Timer, timerWithKey } from '../../base/core/timers.ts'
import { inputOf } from '../../base/scenario/inputs/inputs.ts'
import type { RanBand } from './failurePicture.ts'
import type { Proposal } from './types.ts'

/** A band adds the lanes of this many timers that lead to its result. More would push the other band out of view. */
const MAX_LEADING_TIMERS = 2
/** A part of a wait is long if it has this share of the wait. */
const LONG_PART_SHARE = 0.25

/** Returns the ids of the timers to draw for a measure, in the order of their lanes. Those that are limits come last. */
export function chooseFailureTimers(bands: readonly RanBand[], measureId: string, proposal: Proposal): string[] {
  const allTimers = listTimers(bands[0])
  const decidingIds = bands.flatMap((band) => findDecidingTimers(band, measureId))
  const timersOfResult = allTimers.filter(
    (timer) => decidingIds.includes(timer.id) || bands.some((band) => limitsWait(timer, band, measureId)),
  )
  const changedTimers = findChangedTimers(bands, proposal, timersOfResult)

  const drawnTimers = allTimers.filter((timer) => timersOfResult.includes(timer) || changedTimers.includes(timer))
  const limits = drawnTimers.filter((timer) => timer.limits)
  const others = drawnTimers.filter((timer) => !timer.limits)
  return [...others, ...limits].map(({ id }) => id)
}

function listTimers({ run }: RanBand): readonly Timer[] {
  return run.model.timers?.(run.scenario, 0) ?? []
}

/**
 * Returns the ids of the timers that end parts of a band's wait, of the one that would end the wait without a repair, and
 * of those that give the application an error.
 */
function findDecidingTimers(band: RanBand, measureId: string): string[] {
  const { run } = band
  const { group } = run.variants[0]
  const periods = group.periods ?? []

  // `timersBehind` returns the timers whose expiries lead to the result.
  const expiringIds = new Set(timersBehind(run, group, 0, measureId).filter((id) => id !== undefined))
  const leadingIds = expiringIds.size > 0 ? [...expiringIds] : findTimersOfLongParts(band, measureId)
  const ids = leadingIds.slice(0, MAX_LEADING_TIMERS)

  const endingTimer = waitEndingOf(run, 0, periods, measureId)?.timer
  if (endingTimer) ids.push(endingTimer.id)
  // A period has an `error` if its expiry gives the application an exception.
  for (const period of periods) {
    if (period.error && period.end === 'expired') ids.push(period.timer)
  }
  return ids
}

/** If no timer expires in a wait, the picture shows the timeouts that were running during its long parts. */
function findTimersOfLongParts(band: RanBand, measureId: string): string[] {
  const parts = measuredWaitOf(band.run, 0, measureId)?.parts ?? []
  const longPartMs = LONG_PART_SHARE * totalLengthOf(parts)
  return parts
    .filter((part) => lengthOf(part) >= longPartMs)
    .map((part) => timerWithKey(listTimers(band), part.timer?.key)?.id)
    .filter((id) => id !== undefined)
}

/** Returns whether a timer limits the measure, or another wait that is long enough to be noticed in this band. */
function limitsWait(timer: Timer, { run }: RanBand, measureId: string): boolean {
  const { limits: limitedMeasureIds = [], absence: reasonForAbsence } = timer
  // The variant does not have this timer, for example because its release is too old.
  if (reasonForAbsence) return false
  const isNoticed = (id: string): boolean => (run.readings[0][id]?.value ?? 0) >= NOTICED_MS
  return limitedMeasureIds.some((id) => id === measureId || isNoticed(id))
}

/** Returns one timer for each input that the proposal sets or that differs between the bands. It prefers a drawn timer. */
function findChangedTimers(bands: readonly RanBand[], proposal: Proposal, drawnTimers: readonly Timer[]): Timer[] {
  function isChanged(inputId: string): boolean {
    if (proposal.some(({ id }) => id === inputId)) return true
    const values = new Set(bands.map(({ scenario }) => inputOf(scenario, inputId)?.get(scenario, 0)))
    return values.size > 1
  }
  const allTimers = listTimers(bands[0])
  // Several timers can have the same input. Only the first of them in this list gets a lane for it.
  const timersByPreference = [...drawnTimers, ...allTimers]
  return allTimers.filter((timer) => {
    if (!timer.input || !isChanged(timer.input)) return false
    return timer === timersByPreference.find(({ input }) => input === timer.input)
  })
}
