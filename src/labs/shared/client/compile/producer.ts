// Compiles what a scenario says about a producer into the input of the simulation. The scenario is short: "send 3
// records, one every 100 ms" and "the second broker takes over at 5 s". The simulation needs it spelled out: calls of
// send() at 0, 100 and 200 ms, each with its partition, and the leader of each partition from 0 s and from 5 s on.
//
// A scenario refers to a broker by its index, from 0. The simulation uses its id, which is the index plus 1.

import { FOREVER, type Instant, instant, ms, NEVER } from '../../../../base/core/time.ts'
import { type EffectiveSettings, settingDuration } from '../../../../base/kafka/settings/effective.ts'
import type { Fault } from '../../../../base/scenario/faults.ts'
import { limits } from '../../../../base/scenario/limits.ts'
import type { World } from '../../../../base/scenario/scenario.ts'
import type { ProducerBehavior } from '../../../../simulation/client/input/producerBehavior.ts'
import type {
  Leaders,
  MemoryConfig,
  ProduceError,
  ProducerCall,
  ProducerConfig,
  ProducerWorld,
} from '../../../../simulation/client/input/world.ts'
import { errorCodes } from '../../../../simulation/network/brokers.ts'
import { withCallTimes } from '../scenario/callTimes.ts'
import { isIdempotent, isTrue } from '../scenario/settings.ts'
import type { ProduceCall, ProduceWorkload } from '../scenario/types.ts'
import { maxBlock } from './client.ts'
import { recordQueueOf, requestCapacityOf } from './producerQueue.ts'

/** The header of a batch takes this many bytes (DefaultRecordBatch.RECORD_BATCH_OVERHEAD). */
const BATCH_HEADER_BYTES = 61
const FIRST_LEADER_EPOCH = 1

/** Compiles the producer's part of the simulation's input, for a run that ends at `untilMs`. */
export function compileProducer(
  world: World,
  scenarioWorkload: ProduceWorkload,
  behavior: ProducerBehavior,
  setting: EffectiveSettings,
  untilMs: number,
): ProducerWorld {
  // The time of a call can count from the end of an idle limit, which a fault sets.
  const workload = { ...scenarioWorkload, calls: withCallTimes(scenarioWorkload.calls, world.faults) }
  const { partitions, metadataLag = 0, topicKnown } = workload
  // librdkafka keeps single records in a queue, and the Java producer keeps batches in a buffer.
  const memory = behavior.queuesRecords ? recordQueueOf(workload, setting) : compileBuffer(workload, behavior, setting)
  const capacity = behavior.queuesRecords ? requestCapacityOf(workload, setting) : findBatchCapacity(workload, memory)
  return {
    behavior,
    config: compileConfig(setting),
    partitions,
    ...capacity,
    memory,
    leaders: leadersOf(world, partitions, untilMs),
    // After a change, metadata responses still name the old leader for this long.
    metadataLag: ms(metadataLag),
    errors: compileErrors(world),
    topicKnown,
    // A new producer has no producer ID yet. With one thread, a call starts only when the previous one has returned.
    ...(workload.newProducer && { isNew: true }),
    ...(workload.oneThread && { oneThread: true }),
    calls: adaptCallsToRelease(expandCalls(workload, untilMs), behavior),
    lastCallAt: Math.max(0, ...workload.calls.map((call) => timeOfRepeat(call, countRepeats(call) - 1))),
  }
}

function compileConfig(setting: EffectiveSettings): ProducerConfig {
  return {
    acknowledged: String(setting('acks')).trim() !== '0',
    idempotent: isIdempotent(setting),
    retries: Number(setting('retries')),
    linger: settingDuration(setting('linger.ms')),
    deliveryTimeout: settingDuration(setting('delivery.timeout.ms')),
    maxBlock: maxBlock(setting),
  }
}

// Memory.

/** Returns the limits of the Java producer's buffer. Returns undefined if records have no size, and so never fill it. */
function compileBuffer(
  { recordSize }: ProduceWorkload,
  { batchHeader }: ProducerBehavior,
  setting: EffectiveSettings,
): MemoryConfig | undefined {
  if (recordSize === undefined) return undefined
  // Only old releases can turn the blocking off. Those with max.block.ms always block.
  const blocksWhenFull = isTrue(setting('block.on.buffer.full') ?? true) || setting('max.block.ms') !== undefined
  return {
    total: Number(setting('buffer.memory')),
    batchSize: Number(setting('batch.size')),
    recordSize,
    header: batchHeader === 'none' ? 0 : BATCH_HEADER_BYTES,
    blocks: blocksWhenFull,
  }
}

/** Returns how many records a batch takes: the workload's limit, or as many as fit if that is less. One always fits. */
function findBatchCapacity(
  { recordsPerBatch = Infinity }: ProduceWorkload,
  memory: MemoryConfig | undefined,
): Pick<ProducerWorld, 'recordsPerBatch' | 'fullAt'> {
  if (memory === undefined) return { recordsPerBatch }
  const { batchSize, recordSize, header } = memory
  const fittingRecords = Math.max(Math.floor((batchSize - header) / recordSize), 1)
  if (recordsPerBatch < fittingRecords) return { recordsPerBatch }

  const usesAllBytes = header + fittingRecords * recordSize >= batchSize
  if (usesAllBytes) return { recordsPerBatch: fittingRecords }
  // `fullAt` is the number of records with which a batch counts as full, by default `recordsPerBatch`. Here, some bytes
  // always stay free, so that never happens.
  return { recordsPerBatch: fittingRecords, fullAt: Infinity }
}

// Leaders and errors.

/** Returns the ids of all partitions' leaders over time, with one entry for the start and one for each change. */
export function leadersOf(world: World, partitions: number, untilMs: number): Leaders[] {
  const faults = listEnabledFaults(world, ['take over', 'no leader', 'no topic'])
  const startsAndEnds = new Set([0, ...faults.flatMap((fault) => [fault.at, endOfFault(fault)])])
  const changeTimes = [...startsAndEnds].filter((at) => at <= untilMs).sort((a, b) => a - b)

  const history: Leaders[] = []
  for (const at of changeTimes) {
    const activeFaults = faults.filter((fault) => fault.at <= at && at < endOfFault(fault))
    const isTopicMissing = activeFaults.some((fault) => fault.kind === 'no topic')
    const leaders = Array.from({ length: partitions }, (_, partition) =>
      isTopicMissing ? undefined : findLeaderId(partition, activeFaults, world.nodes.length),
    )
    const previous = history.at(-1)
    if (previous && isUnchanged(previous, leaders, isTopicMissing)) continue

    const epochs = leaders.map((leader, partition) => findLeaderEpoch(previous, partition, leader))
    const entry = { at: instant(at), leaders, epochs }
    history.push(isTopicMissing ? { ...entry, isMissing: true } : entry)
  }
  return history
}

/**
 * Returns the id of the broker that took over the partition last. Without such a fault, the brokers lead the partitions
 * in turn. Returns undefined if that broker has a `no leader` fault.
 */
function findLeaderId(partition: number, activeFaults: readonly Fault[], brokerCount: number): number | undefined {
  const affectsPartition = (fault: Fault): boolean => fault.partition === undefined || fault.partition === partition
  const takeover = activeFaults.findLast((fault) => fault.kind === 'take over' && affectsPartition(fault))
  const brokerIndex = takeover?.node ?? partition % brokerCount
  const isLeaderless = activeFaults.some((fault) => fault.kind === 'no leader' && fault.node === brokerIndex)
  return isLeaderless ? undefined : brokerIndex + 1
}

function isUnchanged(previous: Leaders, leaders: Leaders['leaders'], isTopicMissing: boolean): boolean {
  const wasTopicMissing = previous.isMissing === true
  if (wasTopicMissing !== isTopicMissing) return false
  return leaders.every((leader, partition) => leader === previous.leaders[partition])
}

/** Returns a partition's leader epoch. Each change of its leader increments it, even a change to no leader. */
function findLeaderEpoch(previous: Leaders | undefined, partition: number, leader: number | undefined): number {
  if (!previous) return FIRST_LEADER_EPOCH
  const previousEpoch = previous.epochs[partition]
  return leader === previous.leaders[partition] ? previousEpoch : previousEpoch + 1
}

/** Returns when brokers reject Produce requests. If two of these faults overlap, the one that started earlier applies. */
function compileErrors(world: World): ProduceError[] {
  return listEnabledFaults(world, ['answer error']).map((fault) => ({
    from: instant(fault.at),
    to: endOfFault(fault),
    broker: fault.node + 1,
    code: errorCodes[fault.error ?? 'NOT_ENOUGH_REPLICAS'],
  }))
}

/** Returns the enabled faults of these kinds on existing brokers, by start time. Ties keep their order in the list. */
function listEnabledFaults({ faults, nodes }: World, kinds: readonly Fault['kind'][]): readonly Fault[] {
  return faults
    .filter(({ on, node, kind }) => on && node < nodes.length && kinds.includes(kind))
    .toSorted((a, b) => a.at - b.at)
}

const endOfFault = ({ until }: Fault): Instant => (until === undefined ? NEVER : instant(until))

// Calls.

/** A call of the scenario, and how many of its repeats have been expanded so far. */
type CallCursor = { readonly call: ProduceCall; repeatsDone: number }

/**
 * Expands the scenario's calls into single calls, sorted by time and then by their order in the list. Records without a
 * partition go to the partitions in turn. It leaves out calls after the end of the run, records over the limit of a
 * run, and records for a partition that does not exist.
 */
function expandCalls({ calls, partitions }: ProduceWorkload, untilMs: number): ProducerCall[] {
  const cursors: CallCursor[] = calls.map((call) => ({ call, repeatsDone: 0 }))
  const expanded: ProducerCall[] = []
  let recordCount = 0
  let recordsSentInTurn = 0
  for (let cursor = findNextCall(cursors, untilMs); cursor; cursor = findNextCall(cursors, untilMs)) {
    const { call } = cursor
    const at = instant(timeOfRepeat(call, cursor.repeatsDone))
    cursor.repeatsDone += 1
    if (call.what === 'flush' || call.what === 'partitionsFor') {
      expanded.push({ at, what: call.what })
    } else if (call.what === 'close') {
      expanded.push({ at, what: 'close', timeout: call.timeout === undefined ? FOREVER : ms(call.timeout) })
    } else if (recordCount === limits.records || (call.partition ?? 0) >= partitions) {
      // The other repeats of this call cannot be sent either.
      cursor.repeatsDone = countRepeats(call)
    } else {
      recordCount += 1
      expanded.push({ at, what: 'send', partition: call.partition ?? recordsSentInTurn % partitions })
      if (call.partition === undefined) recordsSentInTurn += 1
    }
  }
  return expanded
}

/** Returns the call whose next repeat is due first, or undefined if none is left within the run. */
function findNextCall(cursors: readonly CallCursor[], untilMs: number): CallCursor | undefined {
  let earliest: CallCursor | undefined
  let earliestAt = Infinity
  for (const cursor of cursors) {
    if (cursor.repeatsDone >= countRepeats(cursor.call)) continue
    const dueAt = timeOfRepeat(cursor.call, cursor.repeatsDone)
    if (dueAt > untilMs) continue
    if (earliest === undefined || dueAt < earliestAt) {
      earliest = cursor
      earliestAt = dueAt
    }
  }
  return earliest
}

/**
 * Returns how many single calls a call of the scenario stands for. Only a send has a `count`, and an interval `every`.
 */
function countRepeats(call: ProduceCall): number {
  if (call.what !== 'send') return 1
  return call.count ?? 1
}

/** Returns when a repeat of a call is due, in ms. The first one has the index 0. */
function timeOfRepeat(call: ProduceCall, repeatIndex: number): number {
  if (call.what !== 'send') return call.at
  const intervalMs = Math.max(call.every ?? 0, 0)
  return call.at + Math.floor(repeatIndex * intervalMs)
}

/** Removes what a producer before 0.9 does not have: flush() (KIP-8), and the timeout of close() (KIP-15). */
function adaptCallsToRelease(calls: ProducerCall[], { boundedClose }: ProducerBehavior): ProducerCall[] {
  if (boundedClose) return calls
  return calls
    .filter((call) => call.what !== 'flush')
    .map((call) => (call.what === 'close' ? { at: call.at, what: 'close', timeout: FOREVER } : call))
}

/** Returns the partitions that get records. Records without a partition go to the partitions in turn, from 0. */
export function usedPartitionsOf({ calls, partitions }: ProduceWorkload): number[] {
  const sends = calls.filter((call) => call.what === 'send')
  let recordsSentInTurn = 0
  for (const send of sends) {
    if (send.partition === undefined) recordsSentInTurn += countRepeats(send)
  }
  const allPartitions = Array.from({ length: partitions }, (_, partition) => partition)
  return allPartitions.filter(
    (partition) => partition < recordsSentInTurn || sends.some((send) => send.partition === partition),
  )
}
