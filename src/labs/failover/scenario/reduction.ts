// Decides how much of a large system a run simulates, so that its cost does not grow with the record rate.
//
// A reduced run has all brokers and the same code for each rule. It saves work in 3 ways:
//
// - Of the partitions that are alike (foldedPartitions.ts), only a few are simulated. With 30 brokers and 300
//   partitions, each of 30 simulated partitions stands for 10. Only the producer keeps up to 10 of them apart, as
//   queues with their own batches and sequence numbers. After a timeout, those without a batch in flight have no
//   backoff, and fill the new connection at once.
// - The consumers are folded by the same factor, so that each has about as many partitions and connections as a real
//   one. 60 consumers become 6, each of which works 10 times as fast.
// - One send() stands for the records of a step of time. Near a fault or an election, a step is as short as the real
//   time between records. There, single requests decide what is lost or duplicated, and which broker is asked for
//   metadata. Further away, the steps grow. simulation/cluster/sends.ts chooses them, within the limits from
//   this file.
//
// Scaling up a slow run would be wrong. For example, a producer has at most 5 requests in flight at any rate, so its
// duplicates do not grow with the rate. A step also must not be so long that its records cause a problem which the real
// ones would not: fill the buffer, keep a consumer busy for long, or leave a connection idle.
//
// Both kinds of run simulate 1 of several equal producers. The brokers store each of its records once per producer.

import { arrayOf } from '../../../base/core/arrays.ts'
import { findFaultsEnd, type Reduction } from '../../../base/runs/plan.ts'
import { recordIntervalOf, recordRateOf } from '../../../base/scenario/declared/recordRate.ts'
import { withDetail } from '../../../base/scenario/detail.ts'
import type { Fault } from '../../../base/scenario/faults.ts'
import { limits } from '../../../base/scenario/limits.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import type { ProducerWorld } from '../../../simulation/client/input/world.ts'
import type { Scale, SendSteps } from '../../../simulation/cluster/input/scale.ts'
import { foldPartitions } from './foldedPartitions.ts'
import type { Assignments } from './placement.ts'
import { type CompleteFailover, failoverOf } from './types.ts'

/** Up to this many partitions are simulated as they are. The consumers can need more, up to the second number. */
const USUAL_PARTITIONS = 36
const MOST_PARTITIONS = 90

/** Twice the requests that an idempotent producer can have in flight. */
const MAX_QUEUES = 10

/** A group keeps at least this many consumers, so that one that fails is a small part of it. */
const LEAST_CONSUMERS = 6

/** The time between the sends of all partitions together, in ms: while nothing changes, and at least. */
const USUAL_SPACING_MS = 80
const LEAST_SPACING_MS = 5
const SHORTEST_USUAL_STEP_MS = 200
const LONGEST_STEP_MS = 10_000

/** The records of a step take at most this long on a connection and in a consumer, and this share of the buffer. */
const MAX_SENDING_MS = 250
const MAX_PROCESSING_MS = 100
const MAX_BUFFER_SHARE = 1 / 16

/** While the buffer fills up, the steps of all partitions together take at most this share of it. */
const FILLING_SHARE = 1 / 24

/** `named` are the indexes of the consumers that have a fault of their own. `faults` are by broker. */
export function scaleOf(
  workload: CompleteFailover,
  brokers: number,
  named: readonly number[],
  assignments: Assignments,
  faults: readonly Fault[],
): Scale {
  const { partitions, consumers, zones, detail } = workload
  const isReduced = detail === 'reduced'
  const simulated = isReduced ? partitionsToKeep(workload, brokers) : partitions
  const groups = foldPartitions(workload, assignments, faults, simulated)
  const weights = groups.map(({ length }) => length)
  // The zones keep their shares of the consumers. A few idle consumers stand for all idle ones.
  const inProportion = zones * Math.ceil((consumers * simulated) / partitions / zones)
  const most = Math.max(LEAST_CONSUMERS, Math.min(inProportion, simulated + 2 * LEAST_CONSUMERS))
  const members = membersWith(named, consumers, isReduced ? Math.min(consumers, most) : consumers, zones)
  // The busiest simulated consumer has the load of the busiest real one.
  const isEven = workload.placement === 'in order'
  const share = Math.ceil(weights.length / members.length)
  const loadFrom = (first: number): number => weights.slice(first, first + share).reduce((sum, each) => sum + each)
  const busiest = isEven ? share * (partitions / simulated) : Math.max(...weights.map((_, first) => loadFrom(first)))
  // The records of 1 ms share a request, so their partitions need no queues of their own.
  const folded = Math.floor(partitions / simulated)
  const perMs = folded / (recordIntervalOf(workload) * workload.producers)
  return {
    isReduced,
    partitions: weights,
    firstPartitions: groups.map(([first]) => first),
    queues: Math.max(1, Math.min(MAX_QUEUES, Math.floor(folded / Math.max(1, perMs)))),
    consumers: members,
    realConsumers: consumers,
    consumerSpeed:
      members.length < consumers || (consumers > 0 && !isEven)
        ? Math.max(1, busiest / Math.ceil(partitions / consumers))
        : 1,
    recordInterval: recordIntervalOf(workload),
  }
}

/** Each broker leads the same number. A consumer needs no more partitions than there are brokers. */
function partitionsToKeep({ partitions, consumers }: CompleteFailover, brokers: number): number {
  if (partitions <= USUAL_PARTITIONS) return partitions
  const forConsumers = Math.min(consumers, LEAST_CONSUMERS) * Math.min(partitions / consumers, brokers)
  const wanted = Math.min(Math.ceil(forConsumers / brokers), Math.floor(MOST_PARTITIONS / brokers))
  return Math.min(partitions, brokers * Math.max(1, wanted, Math.floor(USUAL_PARTITIONS / brokers)))
}

/** The first `count` consumers. A named one takes the place of the last other one of its zone, or is added. */
function membersWith(named: readonly number[], all: number, count: number, zones: number): number[] {
  const members = arrayOf(count, (n) => n)
  for (const consumer of named.filter((each) => each >= count && each < all)) {
    const place = members.findLastIndex((each) => each % zones === consumer % zones && !named.includes(each))
    members[place < 0 ? members.length : place] = consumer
  }
  return members
}

/** What limits the steps, other than the scale. */
type Load = {
  readonly workload: CompleteFailover
  readonly producer: ProducerWorld
  readonly assignments: readonly (readonly number[])[]
  /** By broker, as `faultsByBroker` returns them. */
  readonly faults: readonly Fault[]
  /** The faults that affect all partitions, such as a consumer's. */
  readonly otherFaults: readonly Fault[]
  /** The time in ms that a connection needs for each request, and after which it is closed if it has none. */
  readonly requestTime: number
  readonly idleLimit: number
}

export function stepsOf(scale: Scale, load: Load): SendSteps {
  const { workload, producer, assignments, faults, otherFaults, requestTime, idleLimit } = load
  const count = scale.partitions.length
  // What 1 ms of a real partition's records needs.
  const batches = 1 / (scale.recordInterval * workload.producers * producer.recordsPerBatch)
  const { total = Infinity, batchSize = 0, recordSize = 0, isQueue } = producer.memory ?? {}
  const bytes = isQueue
    ? recordSize / (scale.recordInterval * workload.producers)
    : batches * Math.max(batchSize, recordSize)
  const processing = workload.consumers > 0 ? workload.timePerRecord / scale.consumerSpeed / scale.recordInterval : 0
  const folded = Math.max(...scale.partitions)
  const harmless = Math.min(
    MAX_SENDING_MS / (batches * requestTime),
    MAX_PROCESSING_MS / (processing * folded),
    (MAX_BUFFER_SHARE * total) / (bytes * folded),
    idleLimit / 4,
    LONGEST_STEP_MS,
  )
  const longest = Math.max(harmless, LEAST_SPACING_MS * count)
  const timesOf = (replicas: readonly number[]): number[] =>
    [...faults.filter(({ node }) => !workload.keys || replicas.includes(node)), ...otherFaults]
      .flatMap(({ on, at, until }) => (on ? [at, until ?? []].flat() : []))
      .sort((a, b) => a - b)
  return {
    usual: Math.min(longest, Math.max(SHORTEST_USUAL_STEP_MS, USUAL_SPACING_MS * count)),
    longest,
    whileFilling: Math.max((FILLING_SHARE * total) / (bytes * folded * count), LEAST_SPACING_MS * count),
    faultTimes: assignments.map(timesOf),
  }
}

/** What version 1.1.0 accepted. Such a scenario keeps its digest if it fits into the page's event limit. */
const FORMER_LIMITS = { brokers: 9, partitions: 12, consumers: 12 }

/** Any other scenario is exact if it has at most this many events. */
const SMALL_RUN_EVENTS = 200_000

/** The events of a record that fails at once, and of one that is acknowledged. */
const LEAST_EVENTS_PER_RECORD = 2
const USUAL_EVENTS_PER_RECORD = 15

/** A run that is as slow and as short as this is never reduced. */
const SLOW_RECORDS_PER_SECOND = 25
const SHORT_RUN_MS = 600_000

/** Undefined if the scenario chooses its detail, or is too small to gain anything. */
export function reductionOf(scenario: Scenario): Reduction | undefined {
  const workload = failoverOf(scenario)
  const { detail, partitions, consumers, rate, producers, oneThread, timePerRecord } = workload
  const perSecond = recordRateOf(workload) / producers
  const length = scenario.until === 'auto' ? findFaultsEnd(scenario) : scenario.until
  const isNarrow = partitions <= FORMER_LIMITS.partitions && consumers <= FORMER_LIMITS.consumers
  if (detail !== 'automatic' || (isNarrow && perSecond <= SLOW_RECORDS_PER_SECOND && length <= SHORT_RUN_MS))
    return undefined
  const usesNewFields = rate !== undefined || producers > 1 || oneThread || !Number.isInteger(timePerRecord)
  const isFormer = isNarrow && scenario.world.nodes.length <= FORMER_LIMITS.brokers && !usesNewFields
  const records = (perSecond * length) / 1000
  const fits = isFormer
    ? records * LEAST_EVENTS_PER_RECORD <= limits.events
    : partitions <= USUAL_PARTITIONS && records * USUAL_EVENTS_PER_RECORD <= SMALL_RUN_EVENTS
  const exactEvents = isFormer ? limits.events : SMALL_RUN_EVENTS
  return { scenario: withDetail(scenario, 'reduced'), exactEvents: fits ? exactEvents : 0 }
}
