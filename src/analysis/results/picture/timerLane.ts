// The lane of one timer in one variant: its periods, and the words for them.

import { Labels, TrackColumns } from '../../../base/core/lanes/columns.ts'
import type { Lane, TimerMarks } from '../../../base/core/lanes/lane.ts'
import { memoize } from '../../../base/core/memoize.ts'
import { formatDuration, formatResultDuration } from '../../../base/core/text/duration.ts'
import { formatCount } from '../../../base/core/text/grammar.ts'
import { periodKnownAt, type Timer, type TimerPeriod } from '../../../base/core/timers.ts'
import { isExactIn } from '../measures.ts'
import type { Run } from '../run.ts'
import { periodsSoFar, resetsSoFar } from './periodsSoFar.ts'
import type { ResultMarks } from './resultMarks.ts'
import { type ShownPeriods, shownPeriodsOf } from './shownPeriods.ts'
import { rowKnownAt } from './shownUntil.ts'

/** More periods share the lane's label. */
const MAX_LABELED = 4

/** `ofAllTimers` are the periods of the variant. The lane has nothing from after `at` ms. */
export function timerLaneOf(
  run: Run,
  variant: number,
  timer: Timer,
  ofAllTimers: readonly TimerPeriod[],
  result: ResultMarks,
  at: number,
): Lane {
  const { until } = run.traces[variant]
  const all = ofAllTimers.filter((period) => period.timer === timer.id && period.armedAt <= until)
  const shown = periodsSoFar(shownPeriodsOf(timer, all, result), all, at)
  const periods = shown.periods.concat(shown.interrupted ?? [])
  const labels = new Labels()
  const track = new TrackColumns('timer', labels)
  for (const period of periods) {
    const { armedAt, endedAt, deadline, endRow, armedRow } = period
    // Only the last period has its time left, which would lie under the next one.
    const to = period === periods.at(-1) ? Math.max(endedAt, deadline) : endedAt
    const label = periods.length > MAX_LABELED ? '' : limitOf(timer, [period]) + placeOf([period], all)
    track.push(armedAt, to, timer.owner, label, rowKnownAt(run.traces[variant], endRow < 0 ? armedRow : endRow, at))
  }
  return {
    id: `timer ${timer.id}`,
    kind: 'timer',
    name: timer.name,
    about: timer.runBy,
    labels: labels.texts,
    tracks: [track.finish(Infinity)],
    captions:
      periods.length === 0
        ? idleCaptionsOf(timer, all, at)
        : captionsOf(timer, shown, all, isExactIn(run.scenario), at),
    timer: { ...timer, periods, resets: resetsSoFar(resetsOf(timer, periods, all), at) },
  }
}

/** For a lane without a period. */
function idleCaptionsOf(timer: Timer, all: readonly TimerPeriod[], at: number): string[] {
  if (timer.absence || at === Infinity) return [...new Set([timer.absence ?? 'not running', 'not running'])]
  const used = all.find(({ routine, armedAt }) => Math.max(routine?.from ?? armedAt, 0) <= at)
  const known = used?.forecasts ? periodKnownAt(used, at) : used
  if (!known) return ['not started']
  const limit = limitOf(timer, [known])
  return timer.formula ? [`${limit} (${timer.formula})`, limit] : [limit]
}

function captionsOf(
  timer: Timer,
  shown: ShownPeriods,
  all: readonly TimerPeriod[],
  isExact: boolean,
  at: number,
): string[] {
  const limit = limitOf(timer, shown.periods)
  const place = placeOf(shown.periods, all)
  const goesOn = at < Infinity && shown.periods.at(-1)?.end === 'running'
  const ending = goesOn ? '' : endingOf(timer, shown, isExact)
  const formula = timer.formula ? ` (${timer.formula})` : ''
  // The red tick shows an expiry, but nothing else names its node.
  const brief = shown.periods[0].end === 'expired' && place ? place : ending
  const forms = [formula + place + ending, place + ending, brief, ending, ''].map((words) => limit + words)
  const first = limitOf(timer, shown.periods.slice(0, 1))
  return [...new Set([...forms, first === limit ? limit : `first ${first}`])]
}

/** `10 s ± 20%`, or `10 s to 30 s` for a limit that grows. */
function limitOf({ jitter, owner }: Timer, periods: readonly TimerPeriod[]): string {
  const lengths = periods.map(({ nominal, armedAt, deadline }) => (jitter && nominal) || deadline - armedAt)
  const [least, most] = [Math.min, Math.max].map((pick) => lengths.reduce((a, b) => pick(a, b)))
  if (least === Infinity) return 'no limit'
  // Nobody sets the kernel's limit, so it is rounded like the result.
  const texts = [least, most].map((ms) => (owner === 'kernel' ? formatResultDuration(ms) : formatDuration(ms)))
  const spread = jitter && periods[0].nominal ? ` ± ${Math.round(100 * jitter)}%` : ''
  return [...new Set(texts)].join(' to ') + spread
}

const MAX_NAMES = 2

/** ` on n2` if several nodes run the timer, or else ` for broker 1` if it waits for several. */
function placeOf(periods: readonly TimerPeriod[], all: readonly TimerPeriod[]): string {
  const { nodes, peers } = varietyOf(all)
  const namesOf = (key: 'node' | 'peer'): string[] => [...new Set(periods.flatMap((period) => period[key] ?? []))]
  const isByNode = nodes > 1 && nodes >= peers
  const names = isByNode ? namesOf('node') : peers > 1 ? namesOf('peer') : []
  if (names.length === 0 || (names.length > 1 && periods[0].end !== 'expired')) return ''
  return ` ${isByNode ? 'on' : 'for'} ${names.length > MAX_NAMES ? formatCount(names.length, 'node') : names.join(', then ')}`
}

const varietyOf = memoize((all: readonly TimerPeriod[]) => ({
  nodes: new Set(all.map(({ node }) => node)).size,
  peers: new Set(all.flatMap(({ peer }) => peer ?? [])).size,
}))

/** A time below this share of a limit is not worth a figure. */
const NEGLIGIBLE_SHARE = 0.02

function endingOf({ isInterval }: Timer, { periods, hasMore }: ShownPeriods, isExact: boolean): string {
  const { end, outcome, armedAt, endedAt, deadline, nominal } = periods[periods.length - 1]
  const count = hasMore ? 1 : periods.length
  const times = count === 1 ? '' : count === 2 ? ' twice' : ` ${formatCount(count, 'time')}`
  if (isInterval) return times && `,${times}`
  const left = deadline - endedAt
  const negligible = NEGLIGIBLE_SHARE * (deadline - armedAt)
  const time = formatResultDuration(Math.abs(left), isExact)
  const late = periods.length === 1 && -left > negligible ? `, detected ${time} late` : ''
  if (end === 'expired') return times || !outcome ? `, expires${times}${late}` : `, ${outcome}`
  if (deadline === Infinity) return ''
  if (left < 0) return ', not checked in time'
  const isUnused = endedAt - armedAt < negligible || left > (nominal ?? Infinity)
  if (periods.length > 1 || isUnused) return ', not reached'
  return end === 'running' ? ', still running' : `, with ${time} left`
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
