// Builds the lane of one timer in one variant: a bar for each of its drawn periods, their captions, a tick for each
// reset, and the request that the timer waits for.
//
// For example, the lane of a request timeout has a bar from 5 s to 35 s for a request that expires. The bar of the retry
// follows it, and also shows how much of its 30 s was left.

import { Labels, TrackColumns } from '../../../base/core/lanes/columns.ts'
import type { Lane, TimerMarks, Track } from '../../../base/core/lanes/lane.ts'
import type { Timer, TimerPeriod } from '../../../base/core/timers.ts'
import type { Run } from '../run.ts'
import type { CaptionContext } from './captionSlots.ts'
import { periodsSoFar, resetsSoFar } from './periodsSoFar.ts'
import { findRace, withRepeats } from './race.ts'
import { listDrawnPeriods, type ShownTimer } from './shownPeriods.ts'
import { keepEventIfKnownAt } from './shownUntil.ts'
import { timerCaptionsOf } from './timerCaptions.ts'

/** Up to this many periods have a label each. More share the lane's caption. */
const MAX_LABELED_PERIODS = 4

/**
 * Returns the lane, with nothing from after `shownUntilMs`. `inWholeRun` has the timer's periods for the whole run, and
 * `soFar` has those to draw. The `strongPeriods` affect the result, so they are in full color, and the others are pale.
 */
export function timerLaneOf(
  run: Run,
  variant: number,
  inWholeRun: ShownTimer,
  strongPeriods: ReadonlySet<TimerPeriod>,
  shownUntilMs: number,
  soFar: ShownTimer = cutOffAt(inWholeRun, shownUntilMs),
): Lane {
  const { timer, all } = inWholeRun
  const context = { run, variant, at: shownUntilMs }
  const periods = listDrawnPeriods(soFar)
  const labeledPeriods = periods.length > MAX_LABELED_PERIODS ? [] : periods
  // Each label is a list of forms from long to short, of which the picture draws one that fits.
  const periodLabels = labeledPeriods.map((period) => timerCaptionsOf({ timer, all, periods: [period] }, context))
  const labels = new Labels()
  const track = buildTrack(timer, periods, periodLabels, labels, context)

  const coloredPeriods = periods.map((period): TimerMarks['periods'][number] => {
    // Until a period ends, it is not known to be pale.
    const hasEnded = period.endedAt < shownUntilMs
    return hasEnded && !strongPeriods.has(period) ? { ...period, isPale: true } : period
  })
  const firstRace = findRace(run, variant, timer, choosePeriodsForRace(inWholeRun), shownUntilMs)
  const race = withRepeats(firstRace, context, inWholeRun)

  return {
    id: `timer ${timer.id}`,
    kind: 'timer',
    name: timer.name,
    // The name of the request takes the place of the subtitle.
    about: timer.racesWith ? '' : timer.runBy,
    labels: labels.all,
    tracks: [track],
    captions: timerCaptionsOf(soFar, context),
    timer: {
      ...timer,
      periods: coloredPeriods,
      // The responses of the repeats already show the resets.
      resets: race?.repeats ? [] : resetsSoFar(listResets(timer, periods, all), shownUntilMs),
      periodLabels,
      race,
    },
  }
}

/** Returns a timer with the periods that are known at a time. */
function cutOffAt(inWholeRun: ShownTimer, timeMs: number): ShownTimer {
  const { timer, all, variantPeriods, resultError } = inWholeRun
  return { ...periodsSoFar(inWholeRun, all, timeMs), timer, all, variantPeriods, resultError }
}

/** Returns a bar for each period. `periodLabels` has the forms of each period's label, from long to short. */
function buildTrack(
  timer: Timer,
  periods: readonly TimerPeriod[],
  periodLabels: TimerMarks['periodLabels'],
  labels: Labels,
  { run, variant, at }: CaptionContext,
): Track {
  const track = new TrackColumns('timer', labels)
  let previousEndAt = -Infinity
  for (const [index, period] of periods.entries()) {
    const { armedAt, endedAt, deadline, endEvent, armedEvent } = period
    // Periods can overlap, but the lane has one row. So a bar starts only where the previous one ends.
    const from = Math.max(armedAt, previousEndAt)
    // Only the last period shows its time left, which would otherwise lie under the next one.
    const to = period === periods.at(-1) ? Math.max(endedAt, deadline) : endedAt
    const label = periodLabels[index]?.[0] ?? ''
    // A click selects the event that ends the period, or else the one that starts it. The timer's `owner` gives the bar
    // its color.
    const eventToSelect = endEvent < 0 ? armedEvent : endEvent
    track.push(from, to, timer.owner, label, keepEventIfKnownAt(run.traces[variant], eventToSelect, at))
    previousEndAt = endedAt
  }
  return track.finish(Infinity)
}

/** Returns the periods whose request may be drawn in a row below the timer, which is called a race. */
function choosePeriodsForRace({ timer, periods, next }: ShownTimer): readonly TimerPeriod[] {
  // `next` is the attempt after the expired periods. If that one succeeds, its request is drawn. Otherwise, the words
  // about an earlier response that came too late would stand below it. A timer that responses reset (`racesWith`) keeps
  // its own periods.
  if (next?.end === 'stopped' && !timer.racesWith) return [next]
  return periods
}

/** Returns the resets on the node of the first drawn period. Those of several nodes would not show the rhythm of any. */
function listResets(timer: Timer, drawn: readonly TimerPeriod[], all: readonly TimerPeriod[]): TimerMarks['resets'] {
  if (drawn.length === 0) return []
  const startsRepeatedly = timer.isInterval || all.some(({ end }) => end === 'reset')
  if (!startsRepeatedly) return []

  const isOnFirstNode = ({ node, peer }: TimerPeriod): boolean => node === drawn[0].node && peer === drawn[0].peer
  // The ticks stop where the lane goes on with a period of another node.
  const otherNodeStartAt = drawn.find((period) => !isOnFirstNode(period))?.armedAt ?? Infinity
  const resets: TimerMarks['resets'][number][] = []
  for (const period of all) {
    const { routine, armedAt, endedAt, end } = period
    if (!isOnFirstNode(period) || armedAt >= otherNodeStartAt) continue
    // A routine stands for the many uneventful periods before this one, which start about `every` ms.
    if (routine && routine.from < armedAt) resets.push({ from: routine.from, to: armedAt, every: routine.every })
    if (end === 'reset') resets.push({ from: endedAt, to: endedAt, every: 0 })
  }
  return resets
}
