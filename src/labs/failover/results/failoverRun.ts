// A run together with its input and its measurements. It has no texts, because the worker uses it too.

import { groupBy } from '../../../base/core/groupBy.ts'
import { memoize } from '../../../base/core/memoize.ts'
import { lengthOf } from '../../../base/core/range.ts'
import {
  causeOf,
  type EventIndex,
  eventsOfKind,
  fieldOf,
  hasRule,
  type Trace,
  timeOf,
} from '../../../base/core/trace/trace.ts'
import { type FailoverInput, usualWaitOf } from '../../../simulation/cluster/input/world.ts'
import { PARTITION } from '../../../simulation/cluster/trace/events.ts'
import { CONTROLLED_SHUTDOWN } from '../../../simulation/cluster/trace/rules.ts'
import { findAcknowledgmentWaits, type Outage, type OutagePart, splitOutage } from './outages.ts'
import { leaderlessOf, longestOf, type Period, periodsOf } from './periods.ts'
import { type ProducerWait, type ProducerWaits, producerWaitsOf, timerOf } from './producerWaits.ts'
import { type ProducedRecord, type RecordOutcomes, recordOutcomesOf } from './records.ts'

export type FailoverRun = RecordOutcomes & {
  readonly trace: Trace
  readonly input: FailoverInput
  /** The longest wait for an acknowledgment in a healthy cluster, in ms. */
  readonly usualWait: number
  /** By partition. */
  readonly periods: readonly (readonly Period[])[]
  /** The times without an acknowledgment that are longer than in a healthy cluster. */
  readonly outages: readonly Outage[]
  /** The longest wait for an acknowledgment, even if it is usual. */
  readonly longest: Outage | undefined
  readonly leaderless: Period | undefined
  /** The longest time from when a record is due until its send() returns. Undefined if no send() waits. */
  readonly blocked: { readonly from: number; readonly to: number; readonly record: ProducedRecord } | undefined
  /** The partition that shows this run best: the first that loses a record, or else that of the longest outage. */
  readonly partition: number
  producer(): ProducerWaits
  partsOf(outage: Outage): OutagePart[]
}

/** Cached by trace. */
export const failoverRun = memoize(measure)

function measure(trace: Trace, input: FailoverInput): FailoverRun {
  const outcomes = recordOutcomesOf(trace, input)
  const byPartition = groupBy(outcomes.records, ({ partition }) => partition)
  const periods = periodsOf(trace, input.workload.partitions)
  const usualWait = usualWaitOf(input)
  const waits = [...groupBy(outcomes.records, ({ queue }) => queue).values()].flatMap((records) =>
    findAcknowledgmentWaits(trace, records),
  )
  const outages = waits.filter((wait) => lengthOf(wait) > usualWait)
  const longest = longestOf(outages) ?? longestOf(waits.filter(({ next }) => next)) ?? waits.at(0)
  let producerWaits: ProducerWaits | undefined
  const producer = (): ProducerWaits => {
    producerWaits ??= producerWaitsOf(trace, usualWait, input.producer.config.acknowledged)
    return producerWaits
  }
  const firstLost = outcomes.records.find(({ ended }) => ended === outcomes.lost[0])
  return {
    trace,
    input,
    usualWait,
    periods,
    outages,
    longest,
    blocked: longestBlockOf(trace, outcomes.records),
    leaderless: longestOf(periods.flatMap(leaderlessOf)),
    partition: firstLost?.partition ?? (outages.length > 0 ? longest?.partition : undefined) ?? 0,
    producer,
    partsOf: (outage) =>
      splitOutage(trace, outage, {
        ...producer(),
        usualWait,
        periods: periods[outage.partition],
        records: byPartition.get(outage.partition) ?? [],
      }),
    ...outcomes,
  }
}

function longestBlockOf(trace: Trace, records: readonly ProducedRecord[]): FailoverRun['blocked'] {
  const delays = trace.series?.delays ?? []
  let longest: FailoverRun['blocked']
  records.forEach((record, n) => {
    if (record.blocked < 0) return
    const from = timeOf(trace, record.sent) - (delays[n] ?? 0)
    const to = record.returned < 0 ? trace.until : timeOf(trace, record.returned)
    if (!longest || to - from > lengthOf(longest)) longest = { from, to, record }
  })
  return longest
}

/** The waits for a response to records that last until the request timeout. */
export const expiredRequestsOf = ({ trace, producer }: FailoverRun): ProducerWait[] =>
  producer().waits.filter((wait) => wait.batches.length > 0 && wait.to >= timerOf(trace, wait).deadline - 1)

/** With 1 replica, no controller can move a leader. So a missing controller does not explain why writes stop. */
export const hasOneReplica = ({ input }: Pick<FailoverRun, 'input'>): boolean => input.assignments[0].length === 1

/** Returns the longest outage that overlaps the longest time without a leader. */
export function outageWithoutLeader({ leaderless, outages }: FailoverRun): Outage | undefined {
  return leaderless && longestOf(outages.filter(({ from, to }) => from < leaderless.to && leaderless.from < to))
}

/** Returns the events at which a controlled shutdown changes the leader or the ISR of a partition of the topic. */
export function handoversOf({ trace, input }: FailoverRun): number[] {
  const isOfTopic = (event: EventIndex): boolean => fieldOf(trace, event, 'partition') < input.assignments.length
  return eventsOfKind(trace, PARTITION).filter(
    (event) => isOfTopic(event) && hasRule(trace, causeOf(trace, event), CONTROLLED_SHUTDOWN),
  )
}
