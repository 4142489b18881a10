// Reads from a trace what the consumer group waits for at each time, for each partition.
//
// The simulation writes a READS event whenever that changes. For example, a consumer crashes at 5 s. Its partitions are in
// the state `reading` until then, in `session` until the coordinator removes the consumer, in `rebalance` until another
// consumer gets them, and then in `reading` again. Each of those times is one period. Times are in ms.
//
// A period has the type of a part (`ReadPart`), because parts.ts only cuts periods to the length of a gap.

import type { WaitTimer } from '../../../../analysis/results/waits/wait.ts'
import { groupBy } from '../../../../base/core/groupBy.ts'
import { memoize } from '../../../../base/core/memoize.ts'
import { FAULT, HEALED } from '../../../../base/core/trace/eventKinds.ts'
import {
  type EventIndex,
  eventsOfKind,
  fieldOf,
  firstEventFrom,
  hasFieldNamed,
  hasKind,
  hasRule,
  NO_EVENT,
  ruleOf,
  subjectAt,
  type Trace,
  timeOf,
  wordAt,
} from '../../../../base/core/trace/trace.ts'
import { consumerKey } from '../../../../base/kafka/settings/consumerKeys.ts'
import { REQUEST_KEY, SETUP_KEY } from '../../../../simulation/cluster/input/settingKeys.ts'
import {
  COORDINATOR_FOUND,
  COORDINATOR_LOST,
  type ConsumerState,
  LEADER_FOUND,
  READS,
  type ReadState,
  WAIT_EXPIRED,
} from '../../../../simulation/cluster/trace/consumerEvents.ts'
import { JOIN_TIMEOUT } from '../../../../simulation/cluster/trace/consumerRules.ts'
import { PARTITION, QUORUM, ROLE } from '../../../../simulation/cluster/trace/events.ts'
import { keyInForce, settingKeys } from '../../../../simulation/group/input/settingKeys.ts'
import {
  ASSIGNED,
  BATCH_DONE,
  COMMIT_FAILED,
  POLL_TIMEOUT,
  REMOVED,
  STATE,
} from '../../../../simulation/group/trace/events.ts'
import type { OutagePart } from '../../results/outages.ts'
import type { ReadRun } from './readRun.ts'

/** A time in which a partition waits for the group itself. It has `from` and `to`, and the events `startEvent` and `endEvent`. */
export type ConsumerPart = Omit<OutagePart, 'kind' | 'wait'> & {
  readonly kind: ConsumerState
  /** The index of the consumer that has the partition, or `NO_CONSUMER`. */
  readonly consumer: number
  /** The timeout that limits this wait. */
  readonly timer: WaitTimer | undefined
}

/** An `OutagePart` is a time in which the partition waits for the cluster or the producer instead. */
export type ReadPart = ConsumerPart | OutagePart

const NO_CONSUMER = -1

/** For each state of the group, the kinds of events that can end it, the most telling first. */
const END_KINDS_BY_STATE: { readonly [state in ConsumerState]: readonly number[] } = {
  reading: [],
  session: [REMOVED, HEALED],
  rebalance: [ASSIGNED],
  'no consumer': [HEALED, FAULT],
  'no coordinator': [WAIT_EXPIRED, COORDINATOR_LOST, STATE],
  processing: [POLL_TIMEOUT, BATCH_DONE],
  committing: [WAIT_EXPIRED, COMMIT_FAILED, COORDINATOR_LOST, COORDINATOR_FOUND],
  response: [WAIT_EXPIRED, LEADER_FOUND, HEALED],
  setup: [WAIT_EXPIRED, LEADER_FOUND, HEALED],
  metadata: [LEADER_FOUND],
}

/** A change in the cluster can end any state. */
const CLUSTER_END_KINDS = [PARTITION, QUORUM, ROLE]

export const isConsumerState = (state: string): state is ConsumerState => state in END_KINDS_BY_STATE

/** Returns the periods of each partition, in order of time. */
export const listReadPeriods = memoize((run: ReadRun): ReadPart[][] => {
  const { trace, input } = run
  const eventsByPartition = groupBy(eventsOfKind(trace, READS), (event) => fieldOf(trace, event, 'partition'))
  const hasOneConsumer = input.group.world.consumers.length === 1
  // `assignments` has one entry for each partition, of which only the index is needed.
  return input.assignments.map((_replicas, partition) => {
    const startEvents = eventsByPartition.get(partition) ?? []
    const periods = startEvents
      .map((startEvent, index) => readPeriod(run, startEvent, startEvents[index + 1] ?? NO_EVENT))
      .flatMap((period) => splitOffPendingAttempt(trace, period))
    return hasOneConsumer ? extendOverlongBatches(trace, periods) : periods
  })
})

/** Returns the period from one READS event to the next one of its partition, or else to the end of the run. */
function readPeriod(run: ReadRun, startEvent: EventIndex, nextEvent: EventIndex): ReadPart {
  const { trace } = run
  // The cast is safe, because the simulation writes only a `ReadState` into this field.
  const kind = wordAt(trace, startEvent, 'state') as ReadState
  const isLast = nextEvent === NO_EVENT
  const extent = {
    broker: fieldOf(trace, startEvent, 'broker'),
    from: timeOf(trace, startEvent),
    to: isLast ? trace.until : timeOf(trace, nextEvent),
    startEvent,
    endEvent: isLast ? NO_EVENT : findEndEvent(trace, kind, startEvent, nextEvent),
  }
  if (!isConsumerState(kind)) return { kind, ...extent }
  const consumer = fieldOf(trace, startEvent, 'consumer')
  return { kind, consumer, timer: readTimer(run, kind, startEvent, extent.to), ...extent }
}

/** Returns the timeout that limits a period, with the key of its setting, or undefined if it has none to show. */
function readTimer(run: ReadRun, state: ConsumerState, startEvent: EventIndex, endAt: number): WaitTimer | undefined {
  const { trace, input } = run
  const deadline = fieldOf(trace, startEvent, 'deadline')
  // No single setting is the timeout of a JoinGroup or SyncGroup.
  const hasTimer = deadline < Infinity && !hasRule(trace, startEvent, JOIN_TIMEOUT)
  if (!hasTimer) return undefined

  const timer = { armedAt: fieldOf(trace, startEvent, 'armedAt'), deadline, to: endAt }
  // `keyInForce` returns the setting that does this job in the run, which can be the broker’s own session timeout.
  if (state === 'session') return { key: keyInForce(settingKeys.sessionTimeout, input.group.world), ...timer }
  // `consumerKey` adds the prefix that tells a consumer’s setting from the producer’s: `consumer.request.timeout.ms`.
  const usualKey = state === 'setup' ? SETUP_KEY : REQUEST_KEY
  return { key: consumerKey(ruleOf(trace, startEvent).setting ?? usualKey), ...timer }
}

/** Returns the event that explains why a period ends. It is at the same instant as `nextEvent`, which is the fallback. */
function findEndEvent(trace: Trace, state: ReadState, startEvent: EventIndex, nextEvent: EventIndex): EventIndex {
  const partition = fieldOf(trace, nextEvent, 'partition')
  let consumer = fieldOf(trace, startEvent, 'consumer')
  // If nobody has the partition in this period, the event that ends it is about the consumer that gets it.
  if (consumer === NO_CONSUMER) consumer = fieldOf(trace, nextEvent, 'consumer')

  // The READS event only reports the change. Its reason is among the events just before it, in the same millisecond.
  const firstEventOfInstant = firstEventFrom(trace, timeOf(trace, nextEvent))
  const groupEndKinds = isConsumerState(state) ? END_KINDS_BY_STATE[state] : []
  for (const kind of [...groupEndKinds, ...CLUSTER_END_KINDS]) {
    for (let event = nextEvent - 1; event >= firstEventOfInstant; event--) {
      if (hasKind(trace, event, kind) && isRelated(trace, event, partition, consumer)) return event
    }
  }
  return nextEvent
}

/** Returns false for an event about another partition or another consumer. */
function isRelated(trace: Trace, event: EventIndex, partition: number, consumer: number): boolean {
  if (hasFieldNamed(trace, event, 'partition')) return fieldOf(trace, event, 'partition') === partition
  const consumerOfEvent = findConsumer(trace, event)
  return consumerOfEvent === NO_CONSUMER || consumerOfEvent === consumer
}

/** Returns the index of the consumer that an event is about, or `NO_CONSUMER` if it is about something else. */
function findConsumer(trace: Trace, event: EventIndex): number {
  // The nodes of a trace are the coordinator and then the consumers.
  const [_coordinator, ...consumers] = trace.subjects.filter(({ kind }) => kind === 'node')
  return consumers.indexOf(subjectAt(trace, event))
}

/**
 * A request or a connection attempt can outlast the fault that has dropped its packets. The trace then only shows a wait
 * for metadata. If that attempt times out in the second half of the wait, the time until the timeout becomes a period of
 * its own. Any other period is returned as it is.
 */
function splitOffPendingAttempt(trace: Trace, period: ReadPart): ReadPart[] {
  if (period.kind !== 'metadata' || period.endEvent === NO_EVENT) return [period]
  const firstEventOfSecondHalf = firstEventFrom(trace, (period.from + period.to) / 2)
  for (let event = period.endEvent; event >= firstEventOfSecondHalf; event--) {
    if (!hasKind(trace, event, WAIT_EXPIRED) || findConsumer(trace, event) !== period.consumer) continue
    const expiredAt = timeOf(trace, event)
    const armedAt = expiredAt - fieldOf(trace, event, 'waited')
    // An attempt that has started during this wait is not a leftover of the fault.
    if (armedAt > period.from) continue

    const kind = wordAt(trace, event, 'api') === 'setup' ? 'setup' : 'response'
    const key = consumerKey(kind === 'setup' ? SETUP_KEY : REQUEST_KEY)
    const timer = { key, armedAt, deadline: expiredAt, to: expiredAt }
    return [
      { ...period, kind, broker: fieldOf(trace, event, 'broker'), timer, to: expiredAt, endEvent: event },
      { ...period, from: expiredAt },
    ]
  }
  return [period]
}

/**
 * After max.poll.interval.ms, a consumer leaves the group (AbstractCoordinator.handlePollTimeoutExpiry), and the trace
 * shows a rebalance. Nobody takes over from the only consumer, so that time is still a wait for its batch. This extends
 * such a period to the end of the batch, and shortens or drops the periods that it then overlaps.
 */
function extendOverlongBatches(trace: Trace, periods: readonly ReadPart[]): ReadPart[] {
  const result: ReadPart[] = []
  for (const period of periods) {
    const coveredUntil = result.at(-1)?.to ?? 0
    // A period is dropped if an extended one before it reaches to its end.
    const isCovered = coveredUntil > period.from && coveredUntil >= period.to
    if (isCovered) continue

    const remainder = { ...period, from: Math.max(period.from, coveredUntil) }
    const leavesGroup = period.kind === 'processing' && hasKind(trace, period.endEvent, POLL_TIMEOUT)
    if (leavesGroup) result.push({ ...remainder, ...findEndOfBatch(trace, periods, period.endEvent) })
    else result.push(remainder)
  }
  return result
}

/** Returns the end of the batch that runs at `pollTimeoutEvent`. It ends when it is done, or when its consumer fails. */
function findEndOfBatch(
  trace: Trace,
  periods: readonly ReadPart[],
  pollTimeoutEvent: EventIndex,
): Pick<ReadPart, 'to' | 'endEvent'> {
  const doneEvent = eventsOfKind(trace, BATCH_DONE).find((event) => event > pollTimeoutEvent)
  const failure = periods.find(({ kind, startEvent }) => kind === 'no consumer' && startEvent > pollTimeoutEvent)
  const endEvent = Math.min(doneEvent ?? Infinity, failure?.startEvent ?? Infinity)
  if (endEvent === Infinity) return { to: trace.until, endEvent: NO_EVENT }
  return { to: timeOf(trace, endEvent), endEvent }
}
