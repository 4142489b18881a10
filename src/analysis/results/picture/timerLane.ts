// The lane of one timer in one variant: its periods, their words, and the request that the timer waits for.

import { Labels, TrackColumns } from '../../../base/core/lanes/columns.ts'
import type { Lane, TimerMarks } from '../../../base/core/lanes/lane.ts'
import type { Timer, TimerPeriod } from '../../../base/core/timers.ts'
import type { Run } from '../run.ts'
import { periodsSoFar, resetsSoFar } from './periodsSoFar.ts'
import { raceOf } from './race.ts'
import type { ShownTimer } from './shownPeriods.ts'
import { rowKnownAt } from './shownUntil.ts'
import { timerCaptionsOf } from './timerCaptions.ts'

/** More periods share the lane's label. */
const MAX_LABELED = 4

/** The lane has nothing from after `at` ms. Until a period ends, it is not known to be pale. `shown` has the periods to draw. */
export function timerLaneOf(
  run: Run,
  variant: number,
  whole: ShownTimer,
  strong: ReadonlySet<TimerPeriod>,
  at: number,
  shown: ShownTimer = knownAt(whole, at),
): Lane {
  const { timer, all } = whole
  const { next } = shown
  const periods = shown.periods.concat(next ?? [])
  const context = { run, variant, at }
  const periodLabels =
    periods.length > MAX_LABELED
      ? []
      : periods.map((period) => timerCaptionsOf({ timer, all, periods: [period] }, context))
  const labels = new Labels()
  const track = new TrackColumns('timer', labels)
  for (const [n, period] of periods.entries()) {
    const { armedAt, endedAt, deadline, endRow, armedRow } = period
    const from = Math.max(armedAt, periods[n - 1]?.endedAt ?? armedAt)
    // Only the last period has its time left, which would lie under the next one.
    const to = period === periods.at(-1) ? Math.max(endedAt, deadline) : endedAt
    const label = periodLabels[n]?.[0] ?? ''
    track.push(from, to, timer.owner, label, rowKnownAt(run.traces[variant], endRow < 0 ? armedRow : endRow, at))
  }
  // The words of a late response would stand below the next attempt, although that one succeeds.
  const racing = whole.next?.end === 'stopped' && !timer.racesWith ? [whole.next] : whole.periods
  return {
    id: `timer ${timer.id}`,
    kind: 'timer',
    name: timer.name,
    about: timer.runBy,
    labels: labels.all,
    tracks: [track.finish(Infinity)],
    captions: timerCaptionsOf(shown, context),
    timer: {
      ...timer,
      periods: periods.map((period) =>
        strong.has(period) || period.endedAt >= at ? period : { ...period, isPale: true },
      ),
      resets: resetsSoFar(resetsOf(timer, periods, all), at),
      periodLabels,
      race: raceOf(run, variant, timer, racing, at),
    },
  }
}

/** Returns a timer with the periods that are known at `at` ms. */
function knownAt(whole: ShownTimer, at: number): ShownTimer {
  const { timer, all, variantPeriods, resultError } = whole
  return { ...periodsSoFar(whole, all, at), timer, all, variantPeriods, resultError }
}

/** The resets on the node of the drawn periods. Those of several nodes would not show the rhythm of any. */
function resetsOf(timer: Timer, periods: readonly TimerPeriod[], all: readonly TimerPeriod[]): TimerMarks['resets'] {
  const [first] = periods
  if (!first || !(timer.isInterval || all.some(({ end }) => end === 'reset'))) return []
  const until = periods.find(({ node, peer }) => node !== first.node || peer !== first.peer)?.armedAt ?? Infinity
  return all
    .filter(({ node, peer, armedAt }) => node === first.node && peer === first.peer && armedAt < until)
    .flatMap(({ routine, armedAt, endedAt, end }) => [
      ...(routine && routine.from < armedAt ? [{ from: routine.from, to: armedAt, every: routine.every }] : []),
      ...(end === 'reset' ? [{ from: endedAt, to: endedAt, every: 0 }] : []),
    ])
}
