// Chooses the events that a quorum's sequence diagram describes in a note: the faults, each new leader, and the timeouts.

import type { SequenceNote } from '../../../analysis/results/sequence.ts'
import { groupBy } from '../../../base/core/groupBy.ts'
import { joinRanges } from '../../../base/core/range.ts'
import type { TimerPeriod } from '../../../base/core/timers.ts'
import { FAULT, HEALED, LIMIT } from '../../../base/core/trace/eventKinds.ts'
import {
  type EventIndex,
  eventsOfKind,
  NO_EVENT,
  subjectOf,
  type Trace,
  wordAt,
} from '../../../base/core/trace/trace.ts'
import type { QuorumWorld } from '../../../simulation/quorum/input/world.ts'
import { DISCONNECTED, HAPPENED, REQUEST_TIMEOUT } from '../../../simulation/quorum/trace/events.ts'
import { listPeriods } from '../lanes/periods.ts'
import { leadershipsOf, quorumHistory, type StateInterval } from '../results/history.ts'
import { healthyTicksOf, isRepeat } from '../results/repeats.ts'
import { unavailableLeaders } from '../results/workingLeader.ts'

/** The note of its fault already tells such a change of a process. */
const PROCESS_CHANGES = ['pause', 'resume', 'stop', 'left', 'start']
const FOLLOWER_TIMERS = ['fetch', 'successor-backoff']
const OTHER_STATE_TIMERS = ['election', 'election-backoff', 'check-quorum']

export function listNotes(trace: Trace, world: QuorumWorld): SequenceNote[] {
  const periods = listPeriods(trace, world)
  const fetchExpiries = listExpiries(periods, FOLLOWER_TIMERS)
  const commands = eventsOfKind(trace, HAPPENED).filter(
    (event) => !PROCESS_CHANGES.includes(wordAt(trace, event, 'what')),
  )
  const eventsOfNodes = [
    ...(fetchExpiries.length > 0 ? fetchExpiries : listClosestReset(trace, periods)),
    ...eventsOfKind(trace, REQUEST_TIMEOUT, DISCONNECTED),
    ...commands,
    ...listExpiries(periods, OTHER_STATE_TIMERS),
  ]
  const events = new Set([
    ...eventsOfKind(trace, FAULT, HEALED, LIMIT),
    ...listNewLeaders(trace, world),
    ...eventsOfNodes.sort((a, b) => subjectOf(trace, a) - subjectOf(trace, b)),
    ...healthyTicksOf(trace).filter((tick) => isRepeat(trace, tick)),
  ])
  return [...events].map((event) => ({ event, over: subjectOf(trace, event) }))
}

/** Returns the events at which a node becomes the leader, unless it is unavailable for all of its time. */
function listNewLeaders(trace: Trace, world: QuorumWorld): EventIndex[] {
  const allOutages = unavailableLeaders(trace, world).toSorted((a, b) => a.from - b.from)
  const outagesByNode = groupBy(allOutages, ({ node }) => node)
  const joinedOutages = new Map([...outagesByNode].map(([node, outages]) => [node, joinRanges(outages)]))
  const everWorks = ({ node, at, to }: StateInterval): boolean =>
    at < to && !joinedOutages.get(node)?.some((outage) => outage.from <= at && to <= outage.to)
  return leadershipsOf(quorumHistory(trace))
    .filter(everWorks)
    .map((leadership) => leadership.event)
}

/** Returns the events at which these timers expire. The fetch timer of an observer has none. */
function listExpiries(periods: readonly TimerPeriod[], timerIds: readonly string[]): EventIndex[] {
  return periods
    .filter(({ timer, end, endEvent }) => timerIds.includes(timer) && end === 'expired' && endEvent !== NO_EVENT)
    .map(({ endEvent }) => endEvent)
}

/** Returns the reset of a follower's timer that had the least time left, if there is one. The first node wins a tie. */
function listClosestReset(trace: Trace, periods: readonly TimerPeriod[]): EventIndex[] {
  const timeLeftMs = ({ deadline, endedAt }: TimerPeriod): number => Math.max(deadline - endedAt, 0)
  const resets = periods.filter(({ timer, end }) => FOLLOWER_TIMERS.includes(timer) && end === 'reset')
  resets.sort((a, b) => timeLeftMs(a) - timeLeftMs(b) || subjectOf(trace, a.endEvent) - subjectOf(trace, b.endEvent))
  return resets.slice(0, 1).map(({ endEvent }) => endEvent)
}
