// The Fetches that a leader checks before it repeats BeginQuorumEpoch. It checks those of each voter, but the lane has one
// event. So it follows the voter that is due for the request most often.

import { lowerBound } from '../../../base/core/binarySearch.ts'
import { groupBy } from '../../../base/core/groupBy.ts'
import type { CheckedGap, CheckPeriod } from '../../../base/core/lanes/lane.ts'
import type { Range } from '../../../base/core/range.ts'
import { formatDuration } from '../../../base/core/text/duration.ts'
import type { CheckedEvent, CheckedEvents } from '../../../base/core/timerChecks.ts'
import {
  causeOf,
  type EventIndex,
  eventsOfKind,
  fieldOf,
  firstEventFrom,
  hasKind,
  hasRule,
  restFieldsOf,
  subjectOf,
  type Trace,
  timeOf,
  wordAt,
} from '../../../base/core/trace/trace.ts'
import type { QuorumWorld } from '../../../simulation/quorum/input/world.ts'
import { PARKED, SENT } from '../../../simulation/quorum/trace/events.ts'
import { FETCH_WAIT_EXPIRED } from '../../../simulation/quorum/trace/rules.ts'
import { isSent, nodeOf, raftNodeName } from '../trace/queries.ts'
import { dueVotersOf } from './ticks.ts'

/** The periods of one leader, in order of time. There is at least one. */
type Leadership = readonly CheckPeriod[]

const WITHOUT_EVENTS = {
  'until acknowledged': [
    'Not checked: this leader announces itself only until a controller has answered or fetched',
    'This leader does not check them',
  ],
  'every voter': [
    'Not checked: this leader announces itself again, whether or not a controller has fetched',
    'This leader does not check them',
  ],
  'stale voters': ['No Fetch has arrived'],
}

/** A response has more fields than this if the logs diverge. */
const USUAL_RESPONSE_FIELDS = 3

/** Returns the lane above the timer. It has no events before Kafka 4.2, whose leaders do not look at the Fetches. */
export function checkedFetchesOf(trace: Trace, world: QuorumWorld, leaderships: readonly Leadership[]): CheckedEvents {
  const rule = world.behavior.beginQuorumEpoch
  const withoutEvents = WITHOUT_EVENTS[rule]
  const checksFetches = rule === 'stale voters' && world.voters.length > 1
  if (!checksFetches) return { about: 'at the leader', events: [], gaps: [], withoutEvents }

  // A voter's next Fetch waits for the response to this request, so that gap is longer than the others.
  const updates = eventsOfKind(trace, SENT).filter((event) => isSent(trace, event, 'UpdateRaftVoter'))
  const followed = leaderships.map((periods) => {
    const voter = mostOftenDueVoterOf(trace, world, periods)
    const events = fetchesOf(trace, periods, voter)
    const dueAt = ticksOf(periods)
      .filter((tick) => dueVotersOf(trace, tick).includes(voter))
      .map((tick) => timeOf(trace, tick))
    const updatesAt = updates.filter((event) => nodeOf(trace, event) === voter).map((event) => timeOf(trace, event))
    return { voter, events, gaps: gapsOf(events, dueAt, updatesAt, rangeOf(periods)) }
  })
  const voters = new Set(followed.map(({ voter }) => voter))
  const sender = voters.size === 1 ? raftNodeName(trace, followed[0].voter) : 'a controller'
  return {
    about: `from ${sender}, at the leader`,
    events: followed.flatMap(({ events }) => events),
    gaps: followed.flatMap(({ gaps }) => gaps),
    withoutEvents,
  }
}

const ticksOf = (periods: Leadership): number[] =>
  periods.filter(({ verdict }) => verdict).map(({ endEvent }) => endEvent)

const rangeOf = (periods: Leadership): Range => ({ from: periods[0].armedAt, to: periods[periods.length - 1].endedAt })

/** Returns the id of that voter. Among equals, it is the first. */
function mostOftenDueVoterOf(trace: Trace, { voters }: QuorumWorld, periods: Leadership): number {
  const leader = nodeOf(trace, periods[0].armedEvent)
  const due = ticksOf(periods).flatMap((tick) => dueVotersOf(trace, tick))
  const dueByVoter = groupBy(due, (voter) => voter)
  const countOf = (voter: number): number => dueByVoter.get(voter)?.length ?? 0
  return voters.filter((voter) => voter !== leader).sort((a, b) => countOf(b) - countOf(a))[0]
}

function fetchesOf(trace: Trace, periods: Leadership, voter: number): CheckedEvent[] {
  const { from, to } = rangeOf(periods)
  const leader = subjectOf(trace, periods[0].armedEvent)
  const events: CheckedEvent[] = []
  for (let event = firstEventFrom(trace, from); event < trace.eventCount && timeOf(trace, event) <= to; event++) {
    const at = timeOf(trace, event)
    const isNew = subjectOf(trace, event) === leader && at !== events.at(-1)?.at
    if (isNew && recordsFetchOf(trace, event, voter)) events.push({ at, event: causeOf(trace, event) })
  }
  return events
}

/**
 * Returns whether the leader records a Fetch of the voter at this event. It does so if it accepts the Fetch, and once more
 * if it ends the wait early. It ignores a Fetch with the wrong epoch or with a log that diverges.
 */
function recordsFetchOf(trace: Trace, event: EventIndex, voter: number): boolean {
  if (hasKind(trace, event, PARKED)) return fieldOf(trace, event, 'from') === voter
  if (!isSent(trace, event, 'Fetch answer') || fieldOf(trace, event, 'to') !== voter) return false
  if (hasRule(trace, causeOf(trace, event), FETCH_WAIT_EXPIRED)) return false
  return wordAt(trace, event, 'error') === 'NONE' && restFieldsOf(trace, event).length === USUAL_RESPONSE_FIELDS
}

/** Returns each gap in which the voter becomes due. If there is none, one gap shows the usual distance. */
function gapsOf(
  events: readonly CheckedEvent[],
  dueAt: readonly number[],
  updatesAt: readonly number[],
  leadership: Range,
): CheckedGap[] {
  const instants = Float64Array.from([leadership.from, ...events.map(({ at }) => at), leadership.to])
  // If a Fetch arrives in the millisecond of a check that finds the voter due, the check has come first.
  const ends = new Set(dueAt.map((at) => Math.max(lowerBound(instants, at), 1)))
  if (ends.size === 0) return usualGapOf(events)
  return [...ends].map((end) => {
    const [from, to] = [instants[end - 1], instants[end]]
    const length = formatDuration(to - from)
    const texts = [`No Fetch for ${length}`, length]
    const hasUpdate = lowerBound(updatesAt, from) < lowerBound(updatesAt, to)
    if (hasUpdate) texts.unshift(`No Fetch for ${length}, only UpdateRaftVoter`, `${length}, with UpdateRaftVoter`)
    return { from, to, texts }
  })
}

/** Returns the first gap that has the median length, or nothing if there are too few Fetches. */
function usualGapOf(events: readonly CheckedEvent[]): CheckedGap[] {
  const gaps = events.slice(1).map(({ at }, n) => ({ from: events[n].at, to: at }))
  const lengths = Float64Array.from(gaps, ({ from, to }) => to - from).sort()
  const usual = gaps.find(({ from, to }) => to - from === lengths[lengths.length >> 1])
  if (!usual) return []
  const length = formatDuration(usual.to - usual.from)
  return [{ ...usual, texts: [`Usually ${length} apart`, length] }]
}
