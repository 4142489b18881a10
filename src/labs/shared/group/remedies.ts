// Lists what an operator can change for a consumer group, in any lab. For example, if a consumer crashes and the session
// timeout is 45 s, a timeout of 20 s lets the others take over its partitions sooner. A remedy is only a candidate: the
// analysis runs it, and offers it if it helps. Times are in ms.

import {
  adjustable,
  atMost,
  MARGIN,
  only,
  type Present,
  type Remedy,
  ROUND_COUNTS,
  roundTimeUpTo,
} from '../../../analysis/results/remedy.ts'
import { OFFSET_STORE_KEY } from '../../../base/kafka/settings/librdkafkaKeys.ts'
import { settingKeys as keys } from '../../../simulation/group/input/settingKeys.ts'
import { endsProcess, type GroupFault, type GroupWorld } from '../../../simulation/group/input/world.ts'
import { BLOCKING_CALL } from './events/suspects.ts'
import { type BatchCheck, checkBatches, recordsThatFit } from './scenario/batches.ts'

/** The ids of the measures, which differ by lab. */
export type GroupNames = {
  readonly removals: readonly string[]
  readonly unread: readonly string[]
  readonly processedTwice: string
}

/** A rebalance waits for the batches in progress, so long ones are tried shorter. */
const LONG_BATCH_MS = 5000
const SHORT_BATCH_MS = 2000
/** The default before Kafka 3.0. It outlasts a pause of a few seconds. */
export const LEAST_SESSION_MS = 10_000
const LONGEST_SESSION_MS = 180_000
export const LEAST_POLL_INTERVAL_MS = 20_000
/** The poll interval to try if a consumer is stuck in a batch. */
const SHORTER_POLL_INTERVAL_MS = 120_000
/** A poll interval is at least this many full batches, because a real batch can be much slower than usual. */
export const BATCHES_PER_INTERVAL = 4
/** Kafka's documentation asks for at least this many heartbeats in a session. */
const HEARTBEATS_PER_SESSION = 3

/**
 * Returns the remedies for a group, in the order in which they are tried.
 *
 * @param world the group, with the batches of a real consumer
 * @param current returns the present value of a setting
 * @param isDisturbed whether something other than the group's own faults can delay a heartbeat
 */
export function consumerRemedies(
  world: GroupWorld,
  current: Present,
  names: GroupNames,
  isDisturbed = false,
): Remedy[] {
  const { config } = world
  const { removals, unread, processedTwice } = names
  const batches = checkBatches(world)
  const problems = findProblems(world, batches, isDisturbed)
  const group = { world, current, names, batches, problems }

  const fewerRecords = adjustMaxPollRecords(group)
  const fewestRecords = (fewerRecords.range ?? []).slice(-1)
  const usesEagerRebalance = config.protocol === 'eager'
  const neverCommits = config.autoCommitInterval === Infinity
  return [
    fewerRecords,
    ...adjustPollInterval(group),
    // Since 0.10.1, a thread sends heartbeats during a batch. `isDesign` marks a change that is not configuration.
    { options: problems.isSlow ? [{ kafka: '0.10.1' }] : [], avoids: removals, isDesign: true },
    ...adjustable(current, keys.heartbeatInterval, {
      safe: [1000, 3000],
      lower: { usual: only(3000), avoids: removals, reduces: unread },
    }),
    addInstanceId(group),
    removeInstanceId(group),
    ...adjustSessionTimeout(group),
    // Even batches that fit make a rebalance slow if they are long, so the smallest safe batch size is tried too.
    { options: batches.fullBatch >= LONG_BATCH_MS ? fewestRecords : [], range: [], reduces: unread },
    // A cooperative rebalance does not stop the partitions that stay with their consumer.
    { options: usesEagerRebalance ? [{ [keys.assignor]: 'CooperativeStickyAssignor' }] : [], reduces: ['stopped'] },
    ...adjustable(current, keys.autoCommitInterval, {
      safe: [500, 5000],
      lower: { usual: problems.losesConsumer && only(1000), reduces: [processedTwice] },
    }),
    { options: neverCommits ? [{ [keys.autoCommitInterval]: 5000 }] : [], reduces: [processedTwice] },
    // librdkafka can commit a record that is still being processed, which a crash then skips.
    { options: config.commitsUnfinished ? [{ [OFFSET_STORE_KEY]: 'false' }] : [], avoids: ['skipped'] },
  ]
}

/** What the remedies are chosen from. */
type Group = {
  readonly world: GroupWorld
  readonly current: Present
  readonly names: GroupNames
  readonly batches: BatchCheck
  readonly problems: Problems
}

/** What goes wrong in the scenario. */
type Problems = {
  /** The batches do not safely fit into the timeouts. */
  readonly isSlow: boolean
  /** A consumer's process ends, and starts again. */
  readonly restarts: boolean
  /** A consumer ends its own session. It then waits for its old member to expire, like one that has restarted. */
  readonly leavesOldMember: boolean
  /** A consumer restarts, never returns, or is away for longer than its session. */
  readonly losesConsumer: boolean
  /** A longer session might keep a consumer in the group. */
  readonly mayNeedLongerSession: boolean
}

function findProblems(world: GroupWorld, batches: BatchCheck, isDisturbed: boolean): Problems {
  const { faults, config, behavior } = world
  const temporaryFaults = faults.filter(({ until }) => Number.isFinite(until))
  const permanentFaults = faults.filter(({ until }) => !Number.isFinite(until))
  const silencesConsumer = ({ kind }: GroupFault): boolean => kind === 'pause' || kind === 'cut link'

  // `checkBatches` has compared the time for a batch with the timeouts. `enough` means that it fits with a margin.
  const isSlow = batches.verdict !== 'enough'
  const restarts = temporaryFaults.some(({ kind }) => endsProcess(kind))
  const missesHeartbeats = isDisturbed || temporaryFaults.some(silencesConsumer)
  const hasLateHeartbeats = temporaryFaults.some(({ kind }) => kind === 'move coordinator' || kind === 'slow link')
  const neverReturns = permanentFaults.some((fault) => endsProcess(fault.kind) || silencesConsumer(fault))
  const outlastsSession = faults.some((fault) => silencesConsumer(fault) && lengthOf(fault) > config.sessionTimeout)
  const restartsAsStaticMember = restarts && hasStaticMembers(world)
  return {
    isSlow,
    restarts,
    // Only librdkafka ends its own session when its heartbeats get no response.
    leavesOldMember: behavior.endsOwnSession === true && missesHeartbeats,
    losesConsumer: restarts || neverReturns || outlastsSession,
    mayNeedLongerSession:
      isSlow || missesHeartbeats || hasLateHeartbeats || restartsAsStaticMember || faults.length === 0,
  }
}

/** Returns the remedy with a lower max.poll.records, so that a batch fits into the timeouts. */
function adjustMaxPollRecords({ world, current, names, problems }: Group): Remedy {
  const { removals, unread } = names
  const fittingRecords = Math.max(1, recordsThatFit(world))
  const [fewerRecords] = adjustable(current, keys.maxPollRecords, {
    safe: [Math.min(findRoundRecordCount(world, SHORT_BATCH_MS), fittingRecords), fittingRecords],
    steps: ROUND_COUNTS,
    lower: {
      usual: problems.isSlow && [fittingRecords / 4, fittingRecords],
      avoids: removals,
      reduces: [...removals, ...unread],
    },
  })
  return fewerRecords
}

/**
 * Returns two remedies for max.poll.interval.ms. A shorter interval removes a stuck consumer sooner, and a longer one
 * gives slow batches the time that they need.
 */
function adjustPollInterval({ world, current, names, batches, problems }: Group): Remedy[] {
  const { faults, config, timePerRecord } = world
  const { needed: neededMs, fullBatch: fullBatchMs } = batches
  const currentMs = current(keys.maxPollInterval)
  const leastSafeMs = Math.max(LEAST_POLL_INTERVAL_MS, 2 * BATCHES_PER_INTERVAL * timePerRecord)
  const mostSafeMs = problems.isSlow ? Math.max(2 * neededMs, currentMs) : currentMs

  const isStuck = faults.some((fault) => fault.kind === 'slow batch' && lengthOf(fault) > config.maxPollInterval)
  // The shorter interval must have room for 2 batches. A rebalance of the consumer protocol can take 4, so there it is
  // not among the usual options, and only a search tries it.
  const canBeShorter = config.protocol !== 'consumer' && 2 * fullBatchMs < SHORTER_POLL_INTERVAL_MS

  return adjustable(current, keys.maxPollInterval, {
    safe: [leastSafeMs, mostSafeMs],
    needs(intervalMs) {
      const needsSmallerBatches = intervalMs < currentMs && BATCHES_PER_INTERVAL * fullBatchMs > intervalMs
      if (!needsSmallerBatches) return {}
      return atMost(current, keys.maxPollRecords, findRoundRecordCount(world, intervalMs / BATCHES_PER_INTERVAL))
    },
    lower: {
      usual: isStuck && canBeShorter && only(SHORTER_POLL_INTERVAL_MS),
      reduces: names.unread,
      noteFor: () => BLOCKING_CALL,
    },
    higher: { usual: problems.isSlow && [neededMs, 2.5 * neededMs], avoids: names.removals },
  })
}

/** Makes the consumers static members, which take their old place in the group after a restart. */
function addInstanceId({ names, problems }: Group): Remedy {
  return {
    options: problems.restarts || problems.leavesOldMember ? [{ [keys.instanceId]: 'per-consumer' }] : [],
    range: [{ [keys.instanceId]: 'per-consumer' }],
    avoids: ['rebalances'],
    // Rebalances after a restart are normal and not a problem, but this remedy is still offered for them.
    avoidsOrdinary: true,
    reduces: names.unread,
  }
}

/** Undoes static membership. A static member that is down for longer than its session only delays the rebalance. */
function removeInstanceId({ world, names }: Group): Remedy {
  const { faults, config } = world
  const staysClosedTooLong = faults.some((fault) => fault.kind === 'close' && lengthOf(fault) > config.sessionTimeout)
  return {
    options: hasStaticMembers(world) && staysClosedTooLong ? [{ [keys.instanceId]: 'none' }] : [],
    range: [],
    avoids: names.removals,
    reduces: names.unread,
    noteFor: () =>
      'A consumer without a group.instance.id leaves the group when it closes, so even a short restart causes rebalances.',
  }
}

/**
 * Returns two remedies for the session timeout. A shorter one lets the others take over from a lost consumer sooner,
 * and a longer one keeps a consumer whose heartbeats are only late.
 */
function adjustSessionTimeout({ world, current, names, batches, problems }: Group): Remedy[] {
  const currentMs = current(keys.sessionTimeout)
  const waitsForSession = problems.losesConsumer || problems.leavesOldMember
  // A shorter session may need a shorter heartbeat interval. That starts from the protocol's default, which for the
  // consumer protocol is also the least that brokers allow.
  const usualHeartbeatMs = world.config.protocol === 'consumer' ? 5000 : 3000
  const leastForHeartbeatsMs = HEARTBEATS_PER_SESSION * current(keys.heartbeatInterval)

  return adjustable(current, keys.sessionTimeout, {
    safe: [Math.max(LEAST_SESSION_MS, MARGIN * batches.neededSession), LONGEST_SESSION_MS],
    needs(sessionMs) {
      const heartbeatMs = Math.min(usualHeartbeatMs, roundTimeUpTo(sessionMs / HEARTBEATS_PER_SESSION))
      return sessionMs < currentMs ? atMost(current, keys.heartbeatInterval, heartbeatMs) : {}
    },
    lower: {
      usual: waitsForSession && only(chooseShorterSession(currentMs)),
      reduces: names.unread,
    },
    higher: {
      usual: problems.mayNeedLongerSession && [leastForHeartbeatsMs, LONGEST_SESSION_MS],
      avoids: names.removals,
    },
  })
}

function chooseShorterSession(currentMs: number): number {
  if (currentMs > 60_000) return 45_000
  if (currentMs > 30_000) return 20_000
  return LEAST_SESSION_MS
}

/** Returns the largest round number of records that a consumer processes within this time, but at least 1. */
function findRoundRecordCount({ timePerRecord }: GroupWorld, batchMs: number): number {
  return ROUND_COUNTS.findLast((count) => count * timePerRecord <= batchMs) ?? 1
}

const hasStaticMembers = ({ consumers }: GroupWorld): boolean => consumers[0].instance !== undefined

const lengthOf = ({ at, until }: GroupFault): number => until - at
