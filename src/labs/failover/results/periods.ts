// The periods in which the cluster can or cannot acknowledge writes to a partition.

import { lengthOf } from '../../../base/core/range.ts'
import { formatResultDuration } from '../../../base/core/text/duration.ts'
import {
  causeOf,
  type EventIndex,
  eventsOfKind,
  fieldOf,
  type Trace,
  timeOf,
  wordAt,
} from '../../../base/core/trace/trace.ts'
import { NO_LEADER, WRITES, type WriteState } from '../../../simulation/cluster/trace/events.ts'

export type Period = {
  readonly state: WriteState
  /** The working leader, and the broker that blocks. */
  readonly leader: number
  readonly broker: number
  readonly from: number
  readonly to: number
  /** The events that begin and end it. The end is -1 if the run ends first. */
  readonly startEvent: EventIndex
  readonly endEvent: EventIndex
}

/** The longest item, or the first of several. */
export const longestOf = <Item extends Pick<Period, 'from' | 'to'>>(items: readonly Item[]): Item | undefined =>
  items.reduce((best, item) => (lengthOf(item) > lengthOf(best) ? item : best), items[0])

/** Returns the event that changes the state in a WRITES event. The end of a fault changes no role, so only that event shows it. */
export const eventBehindWrites = (trace: Trace, event: EventIndex): number =>
  timeOf(trace, causeOf(trace, event)) === timeOf(trace, event) ? causeOf(trace, event) : event

/** By partition, in order of time. */
export function periodsOf(trace: Trace, partitions: number): Period[][] {
  const events = eventsOfKind(trace, WRITES)
  return Array.from({ length: partitions }, (_, partition) =>
    events
      .filter((event) => fieldOf(trace, event, 'partition') === partition)
      .map((event, n, own) => ({
        state: wordAt(trace, event, 'state') as WriteState,
        leader: fieldOf(trace, event, 'leader'),
        broker: fieldOf(trace, event, 'broker'),
        from: timeOf(trace, event),
        to: n + 1 < own.length ? timeOf(trace, own[n + 1]) : trace.until,
        startEvent: eventBehindWrites(trace, event),
        endEvent: n + 1 < own.length ? eventBehindWrites(trace, own[n + 1]) : -1,
      }))
      .filter((period) => lengthOf(period) > 0 || period.endEvent < 0),
  )
}

/** Joins adjacent periods that have the same key. The result has the first one's state. */
export function joinPeriods(periods: readonly Period[], keyOf: (period: Period) => unknown): Period[] {
  const joined: Period[] = []
  for (const period of periods) {
    const last = joined.at(-1)
    if (last && keyOf(last) === keyOf(period))
      joined[joined.length - 1] = { ...last, to: period.to, endEvent: period.endEvent }
    else joined.push(period)
  }
  return joined
}

export const leaderlessOf = (periods: readonly Period[]): Period[] =>
  joinPeriods(periods, ({ leader }) => leader === NO_LEADER).filter(({ leader }) => leader === NO_LEADER)

/** `9.1 s`, `31 s`, `100 ms`. */
export const formatLength = (range: Pick<Period, 'from' | 'to'>): string => formatResultDuration(lengthOf(range))
