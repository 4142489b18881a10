// Finds the timers that run at an instant. Each card of the cluster view asks in each frame, and a run can have
// thousands of periods, so they are indexed for a binary search. Times are in ms.
//
// Periods can overlap, as those of requests do, so their ends are not sorted. The index therefore also keeps the latest
// end so far. For the periods 0–50, 10–20, 30–60 and 70–80, it has the starts 0, 10, 30, 70 and the latest ends
// 50, 50, 60, 80. At 55, the first two have certainly ended and the last has not started, so only the third is checked.
//
// Not each period is recorded by itself. If a heartbeat restarts a session 100 times before it expires, only the last period
// is, and its field `routine` sums up the earlier ones. We call such a recorded period an "entry". `routineWithin` turns
// the summary back into periods, but only for the instant that is asked for.
//
// A "series" has all entries of one timer with the same node and peer.

import { upperBound } from '../../base/core/binarySearch.ts'
import { groupBy } from '../../base/core/groupBy.ts'
import { deadlineKnownAt, type TimerPeriod } from '../../base/core/timers.ts'
import type { RunningTimer } from './card.ts'
import type { ClusterSource, TimerFilter } from './cluster.ts'
import { endOf, latestEndOf, routineWithin, type TimerInRun } from './periods.ts'

/** The entries of one timer that one node runs for one peer, in the order of their starts. */
type Series = Pick<TimerPeriod, 'node' | 'peer'> & {
  readonly timer: TimerInRun
  readonly entries: readonly TimerPeriod[]
  readonly starts: readonly number[]
  /** For each entry, the latest end of it and of those before it. */
  readonly latestEnds: readonly number[]
}

/**
 * Returns a function that lists the periods which run at an instant, the next to expire first. A period runs from the
 * instant at which it is armed, and no longer at the instant at which it ends. It can run past its deadline, as in a
 * paused process.
 */
export function indexTimers(timers: readonly TimerInRun[]): ClusterSource['runningAt'] {
  // Each timer is indexed when it is first asked for.
  const seriesByTimer: Series[][] = []
  return (at, filter = {}) => {
    const running: RunningTimer[] = []
    timers.forEach((timer, timerIndex) => {
      if (filter.ids && !filter.ids.includes(timer.id)) return
      seriesByTimer[timerIndex] ??= splitIntoSeries(timer)
      for (const series of seriesByTimer[timerIndex]) {
        if (matchesFilter(series, filter)) running.push(...findRunningTimers(series, at))
      }
    })
    return running.sort((a, b) => a.deadline - b.deadline || a.armedAt - b.armedAt)
  }
}

/** Returns the timer with the earliest deadline. Of equal ones, it returns the first. */
export function firstToExpire(timers: readonly (RunningTimer | undefined)[]): RunningTimer | undefined {
  let first: RunningTimer | undefined
  for (const timer of timers) {
    if (!timer) continue
    if (!first || timer.deadline < first.deadline) first = timer
  }
  return first
}

/**
 * Returns the series of a timer, sorted by the names of their nodes. The order in which the entries are recorded depends on
 * later events, and those must not change what a card shows now.
 */
function splitIntoSeries(timer: TimerInRun): Series[] {
  const entriesByNodes = groupBy(timer.periods, ({ node, peer }) => `${node} ${peer}`)
  const sortedGroups = [...entriesByNodes].sort(([nodesA], [nodesB]) => (nodesA < nodesB ? -1 : 1))
  return sortedGroups.map(([, entries]) => buildSeries(timer, entries))
}

function buildSeries(timer: TimerInRun, unsortedEntries: readonly TimerPeriod[]): Series {
  const entries = unsortedEntries.toSorted((a, b) => startOfEntry(a) - startOfEntry(b))
  const latestEnds = entries.map(latestEndOf)
  for (let index = 1; index < entries.length; index++)
    latestEnds[index] = Math.max(latestEnds[index], latestEnds[index - 1])
  const { node, peer } = entries[0]
  return { timer, node, peer, entries, starts: entries.map(startOfEntry), latestEnds }
}

/** An entry starts with the routine periods that it stands for. */
const startOfEntry = ({ routine, armedAt }: TimerPeriod): number => routine?.from ?? armedAt

function matchesFilter({ node, peer = '' }: Series, { nodes, peers }: TimerFilter): boolean {
  if (nodes && !nodes.includes(node)) return false
  return !peers || peers.includes(peer)
}

/** Returns the periods of one series that run at an instant. */
function findRunningTimers({ timer, entries, starts, latestEnds }: Series, at: number): RunningTimer[] {
  // `upperBound` counts the values up to and including `at`.
  const endedCount = upperBound(latestEnds, at)
  const startedCount = upperBound(starts, at)
  const running: RunningTimer[] = []
  for (const entry of entries.slice(endedCount, startedCount)) {
    // `Infinity` lifts the usual limit on the number of periods that are returned.
    const routinePeriods = routineWithin(entry, timer, { from: at, to: at }, Infinity)
    for (const period of [...routinePeriods, entry]) {
      const isRunning = period.armedAt <= at && at < endOf(period)
      if (!isRunning) continue
      // A card shows nothing from the future, so it leaves out a period that only later events reveal.
      const deadline = deadlineKnownAt(period, at)
      if (deadline !== undefined) running.push(toRunningTimer(timer, period, deadline))
    }
  }
  return running
}

function toRunningTimer(timer: TimerInRun, period: TimerPeriod, deadline: number): RunningTimer {
  const { id, name, owner, isInterval } = timer
  const { node, peer, waitsFor, armedAt } = period
  const running = { id, name, owner, node, peer, waitsFor, armedAt, deadline }
  return isInterval ? { ...running, isInterval } : running
}
