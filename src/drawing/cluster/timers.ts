// Chooses the timers that the cluster view shows. Times are in ms.
//
// A healthy system always has many timers running, and nearly all of them are restarted long before they expire. A
// timer matters if it ends a measured wait, if the scenario's question is about it, or if it is going to expire.
// A timer that has ended a wait stays on its node as expired. For example, a client that timed out
// after 10 s is done when the other variant times out after 131 s, and its picture still says why.

import { usedBy } from '../../base/core/routinePeriods.ts'
import type { TimerPeriod } from '../../base/core/timers.ts'
import type { ClusterNode, ClusterTimer } from './cluster.ts'
import { routineWithin, type TimerInRun } from './periods.ts'

/** A running system goes on after a repair, so it shows an expired timer only for this many ms. */
const LIVE_EXPIRY_MS = 5000
/** A period is routine if it takes at most this many times as long as most others of its timer. */
const ROUTINE_FACTOR = 1.5

/** The longest time that a routine period takes, or -1 if the timer has too few periods for a routine. */
function routineTimeOf({ periods }: TimerInRun): number {
  const ended = periods.filter(({ end }) => end === 'reset' || end === 'stopped')
  const folded = ended.filter(({ routine }) => routine)
  const times = (folded.length > 0 ? folded : ended.length > 2 ? ended : []).map(usedBy).sort((a, b) => a - b)
  return times.length === 0 ? -1 : ROUTINE_FACTOR * times[times.length >> 1]
}

/** A timeout is also there at the instant at which it expires. */
const runsAt = ({ armedAt, endedAt, end }: TimerPeriod, at: number): boolean =>
  armedAt <= at && (at < endedAt || (at === endedAt && (end === 'expired' || end === 'running')))

/** The reasons to show a timer, the strongest first. */
const ranks = ['decides', 'is asked and expires', 'is asked', 'expires', 'has decided', 'runs', 'none'] as const
type Rank = (typeof ranks)[number]

/** Returns the timers at an instant, the most important first. Of a node's periods of one timer, it has the next to expire. */
export function timerReader(
  timers: readonly TimerInRun[],
  nodes: readonly ClusterNode[],
  isLive: boolean,
): (at: number) => ClusterTimer[] {
  const hubs = nodes.flatMap(({ name, isHub }) => (isHub ? name : []))
  const routineTimes = new Map(timers.map((timer) => [timer, routineTimeOf(timer)]))
  const shownFor = isLive ? LIVE_EXPIRY_MS : Infinity

  const rankOf = (timer: TimerInRun, period: TimerPeriod): Rank => {
    const { deciding, isAsked, isInterval, hasResets } = timer
    const [isOfHub, expires] = [hubs.includes(period.node), period.end === 'expired']
    if (deciding.has(period)) return 'decides'
    if (isInterval) return isAsked && !isOfHub ? 'runs' : 'none'
    // A hub runs timers for all other nodes, so it leaves out the routine. Any other node keeps its ring.
    if (isAsked && isOfHub && expires) return 'is asked and expires'
    if (isAsked) return isOfHub && usedBy(period) <= (routineTimes.get(timer) ?? -1) ? 'none' : 'is asked'
    if (expires) return 'expires'
    // A timer without resets and without a peer limits a passing state, such as an election.
    return isOfHub || hasResets || period.peer ? 'none' : 'runs'
  }
  const ofTimer = (timer: TimerInRun, at: number) => {
    const running = timer.periods
      .filter(({ routine, armedAt, endedAt }) => (routine?.from ?? armedAt) <= at && at <= endedAt)
      .flatMap((entry) => [...routineWithin(entry, timer, { from: at, to: at }), entry])
      .filter((period) => runsAt(period, at))
      .sort((a, b) => a.deadline - b.deadline)
    const past = [...timer.deciding].filter(({ endedAt }) => endedAt < at && at < endedAt + shownFor)
    return [
      ...firstOfEachNode(running).map((period) => ({ timer, period, rank: rankOf(timer, period) })),
      ...firstOfEachNode(past.reverse()).map((period) => ({ timer, period, rank: 'has decided' as const })),
    ]
  }
  return (at) =>
    timers
      .flatMap((timer) => ofTimer(timer, at))
      .sort((a, b) => ranks.indexOf(a.rank) - ranks.indexOf(b.rank))
      .map(({ timer: { id, label, owner, hasResets }, period: { node, peer, armedAt, deadline, armedRow }, rank }) => {
        const isForPeer = hubs.includes(node) && peer !== undefined
        const name = `${label}, ${isForPeer ? peer : node}`
        const [isMinor, isPast] = [rank === 'none', rank === 'has decided']
        return {
          id,
          name,
          // A link shows whom a request waits for, but not whose session runs down.
          label: isForPeer && hasResets ? name : label,
          owner,
          node,
          armedAt,
          deadline,
          row: armedRow,
          isMinor,
          isPast,
        }
      })
}

function firstOfEachNode(periods: readonly TimerPeriod[]): TimerPeriod[] {
  const first = new Map<string, TimerPeriod>()
  for (const period of periods) if (!first.has(period.node)) first.set(period.node, period)
  return [...first.values()]
}

/** The most that a node shows. It does not show a timer as both running and expired. */
const MAX_PER_NODE = { hub: 2, other: 1 }

export function timersThatMatter(timers: readonly ClusterTimer[], nodes: readonly ClusterNode[]): ClusterTimer[] {
  return nodes.flatMap(({ name, isHub }) =>
    timers
      .filter(({ node, isMinor }) => node === name && !isMinor)
      .filter((timer, n, own) => own.findIndex(({ id }) => id === timer.id) === n)
      .slice(0, MAX_PER_NODE[isHub ? 'hub' : 'other']),
  )
}
