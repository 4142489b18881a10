// Computes without a run whether a consumer's batches fit into its timeouts, and which batch size or timeout is enough.
// A batch is the records of one poll(). The application processes them before it polls again. Times are in ms.
//
// It is not enough that a batch is shorter than max.poll.interval.ms, because that is also the rebalance timeout. For
// example, 500 records of 400 ms each take 200 s, which fits into 300 s. But in a rebalance, a member may need 3 s to
// hear of it, and then two batches to do its part. That takes 403 s, so the coordinator removes the member.

import { ceilToSeconds } from '../../../../base/core/time.ts'
import { toWrittenValue, type WrapperId } from '../../../../base/kafka/librdkafka/wrappers.ts'
import { INT_MAX } from '../../../../base/kafka/settings/numberLimits.ts'
import { keyInForce, settingKeys } from '../../../../simulation/group/input/settingKeys.ts'
import type { GroupWorld } from '../../../../simulation/group/input/world.ts'

/** The parts of a group that decide whether its batches fit. */
export type BatchWorld = Pick<
  GroupWorld,
  'config' | 'behavior' | 'consumers' | 'timePerRecord' | 'latency' | 'hasListener' | 'faults' | 'until'
> & {
  /** The wrapper around librdkafka, which is not simulated. It keeps a part of the poll interval for its cache. */
  readonly wrapper?: WrapperId | undefined
}

export type BatchCheck = {
  /**
   * From good to bad: `enough` fits with the margin. `tight` fits a rebalance, but without the margin. `rebalance` fits
   * only until a rebalance starts. `too long` does not even fit between two polls. `unbounded` means that no answer is
   * possible, because nothing limits the records of a poll.
   */
  readonly verdict: 'enough' | 'tight' | 'rebalance' | 'too long' | 'unbounded'
  /** The setting that limits the time between polls. */
  readonly limitKey: string
  /** The time for max.poll.records records. 0 without a limit. */
  readonly fullBatch: number
  /** The length of the longest `slow batch` fault that ends, or 0. */
  readonly slowBatch: number
  /** The longer of those two times. */
  readonly longest: number
  /** The most batches that a member processes before it has done its part of a rebalance. */
  readonly batches: number
  /** How long a consumer can take to learn of a rebalance: a late heartbeat and a round trip. */
  readonly heartbeat: number
  /** The value of `limitKey` that is enough. */
  readonly needed: number
  /** The session timeout that is enough. A cooperative consumer processes a batch without heartbeats while it joins. */
  readonly neededSession: number
}

/**
 * Compares the batches with the limit on the time between polls. As the rebalance timeout, that limit must cover the
 * heartbeat that reports a rebalance, and the batches until the member has responded. One more batch is the margin,
 * which a rebalance needs if it follows another one.
 */
export function checkBatches(world: BatchWorld): BatchCheck {
  const { config, behavior, timePerRecord } = world
  const fullBatch = hasRecordLimit(world) ? config.maxPollRecords * timePerRecord : 0
  const slowBatch = findLongestSlowBatchMs(world)
  const longest = Math.max(fullBatch, slowBatch)
  const batches = countPollsPerRebalance(world)
  const heartbeat = findRebalanceNoticeMs(world)

  // A fault slows down only one batch of the rebalance, so the others have the usual length.
  const rebalanceMs = longest + (batches - 1) * fullBatch + heartbeat
  const needed = rebalanceMs + longest
  // Only librdkafka has a `serveInterval`. Its own thread handles the group, so a batch does not endanger its session.
  const isLibrdkafka = Boolean(behavior.serveInterval)
  const neededSession = readsWhileJoining(world) && !isLibrdkafka ? longest + heartbeat : 0

  const limitKey = keyInForce(settingKeys.maxPollInterval, world)
  const figures = { limitKey, fullBatch, slowBatch, longest, batches, heartbeat, needed, neededSession }
  return { ...figures, verdict: chooseVerdict(world, figures, rebalanceMs) }
}

function chooseVerdict(
  world: BatchWorld,
  { longest, fullBatch, needed, neededSession }: Omit<BatchCheck, 'verdict'>,
  rebalanceMs: number,
): BatchCheck['verdict'] {
  const { maxPollInterval, sessionTimeout } = world.config
  // If only every second poll restarts the timer, it has to cover two batches.
  const longestPollTimerMs = skipsPolls(world) ? longest + fullBatch : longest
  if (longestPollTimerMs > usablePollIntervalOf(world)) return 'too long'
  if (rebalanceMs > maxPollInterval || neededSession > sessionTimeout) return 'rebalance'
  if (needed > maxPollInterval) return 'tight'
  if (hasRecordLimit(world) || world.timePerRecord === 0) return 'enough'
  return 'unbounded'
}

/** Returns the part of the poll interval that the application can count on, which is the value that the user writes. */
export function usablePollIntervalOf({ config, wrapper }: BatchWorld): number {
  return Number(toWrittenValue(wrapper, settingKeys.maxPollInterval, String(config.maxPollInterval)))
}

/** Returns whether a poll has a limit of records. It has none in 0.9, and the default of 0.10.0 is the largest int. */
export function hasRecordLimit({ config }: BatchWorld): boolean {
  return config.maxPollRecords < INT_MAX
}

/** Returns whether the poll timer restarts only in every second poll of a backlog. */
export function skipsPolls({ config, behavior }: BatchWorld): boolean {
  return config.protocol === 'consumer' && behavior.skipsPollEvent
}

/**
 * Returns whether a consumer gets records while its JoinGroup is pending. It sends no heartbeats then.
 * `nonBlockingPoll` means that poll() returns records during a cooperative rebalance.
 */
export function readsWhileJoining({ config, behavior }: BatchWorld): boolean {
  return config.protocol === 'cooperative' && behavior.nonBlockingPoll
}

function findLongestSlowBatchMs(world: BatchWorld): number {
  let longestMs = 0
  for (const { kind, at, until } of world.faults) {
    const startsInRunAndEnds = at < world.until && Number.isFinite(until)
    if (kind === 'slow batch' && startsInRunAndEnds) longestMs = Math.max(longestMs, until - at)
  }
  return longestMs
}

/** Returns how long a consumer can take to learn of a rebalance. */
function findRebalanceNoticeMs({ config, behavior, latency }: BatchWorld): number {
  // The classic heartbeat thread sleeps for retry.backoff.ms between its checks.
  const hasClassicThread = config.protocol !== 'consumer' && behavior.heartbeatThread
  const heartbeatDelayMs = hasClassicThread ? config.retryBackoff : 0
  return config.heartbeatInterval + heartbeatDelayMs + 2 * latency
}

/** Returns the most polls that a member needs for its JoinGroup, or to acknowledge a revocation. A batch precedes each. */
function countPollsPerRebalance({ config, behavior, hasListener, consumers }: BatchWorld): number {
  const autoCommits = !consumers[0].commitsSync
  if (config.protocol !== 'consumer') {
    // With `asyncJoinCommit`, poll() does not wait for the auto-commit before a join. If it returns records meanwhile,
    // the application processes another batch, and the JoinGroup needs a second poll.
    const readsDuringCommit =
      config.protocol === 'cooperative' ? behavior.nonBlockingPoll : behavior.eagerReadsDuringCommit
    return autoCommits && behavior.asyncJoinCommit && readsDuringCommit ? 2 : 1
  }

  // In the consumer protocol, each step that only poll() can do costs one. The first starts the revocation, if it needs
  // an auto-commit or the release always does that in a poll. If every second poll is skipped, that can take two.
  let polls = 0
  const startsInPoll = autoCommits || behavior.revokesInPoll
  if (startsInPoll) polls += behavior.skipsPollEvent ? 2 : 1
  // A rebalance listener is called in one poll for the revocation, and in another for the assignment. Some releases
  // apply the assignment in a poll even without a listener.
  if (hasListener) polls += 2
  else if (behavior.assignsInPoll) polls += 1
  return Math.max(1, polls)
}

// What to change.

/** Settings to change together. */
export type BatchFix = readonly { readonly key: string; readonly value: number }[]

/** Returns smaller batches and longer timeouts, of which each is enough by itself. Empty if none is needed or possible. */
export function fixesFor(world: BatchWorld): readonly BatchFix[] {
  const { verdict, needed, neededSession, slowBatch, limitKey } = checkBatches(world)
  const { maxPollRecords, maxPollInterval, sessionTimeout } = world.config
  if (verdict === 'enough') return []

  const fixes: BatchFix[] = []
  // Fewer records do not help if a fault's batch is too long, because that takes its time regardless of its size.
  const canShrink = Number.isFinite(maxPollRecords) && slowBatch <= findLongestFittingBatchMs(world)
  if (canShrink) fixes.push([{ key: settingKeys.maxPollRecords, value: recordsThatFit(world) }])

  const longerTimeouts: BatchFix[number][] = []
  if (needed > maxPollInterval) longerTimeouts.push({ key: limitKey, value: ceilToSeconds(needed) })
  if (neededSession > sessionTimeout) {
    longerTimeouts.push({ key: settingKeys.sessionTimeout, value: ceilToSeconds(neededSession) })
  }
  if (longerTimeouts.length > 0) fixes.push(longerTimeouts)

  return fixes.filter((fix) => fix.every(({ value }) => value >= 1 && value <= INT_MAX))
}

/** Returns the most records of a batch that is processed in time. It is less than 1 if no batch fits. */
export function recordsThatFit(world: BatchWorld): number {
  return Math.floor(findLongestFittingBatchMs(world) / world.timePerRecord)
}

/** Returns the longest batch for which the current timeouts are enough. */
function findLongestFittingBatchMs(world: BatchWorld): number {
  const { maxPollInterval, sessionTimeout } = world.config
  const { heartbeat, batches } = checkBatches(world)
  const batchesWithMargin = batches + 1
  const byPollIntervalMs = (maxPollInterval - heartbeat) / batchesWithMargin
  const bySessionMs = readsWhileJoining(world) ? sessionTimeout - heartbeat : Infinity
  return Math.min(byPollIntervalMs, bySessionMs)
}

/** Returns a sentence if `key` limits the batches or their time, and they fit only without the margin. */
export function describeMissingMargin(world: BatchWorld, key: string): string | undefined {
  const { verdict, needed, limitKey } = checkBatches(world)
  if (key !== limitKey && key !== settingKeys.maxPollRecords) return undefined
  const lacksMargin = (verdict === 'tight' || verdict === 'rebalance') && needed > world.config.maxPollInterval
  if (!lacksMargin) return undefined
  return `To be safe in a rebalance too, these batches need ${limitKey}=${ceilToSeconds(needed)}.`
}

// What a crash costs.

/**
 * Returns about the longest time in which a crashed consumer's partitions are unread: its session expires, the others
 * learn of it, and they process full batches until they have taken over.
 */
export function unreadAfterCrash(world: BatchWorld): number {
  const { fullBatch, heartbeat } = checkBatches(world)
  return world.config.sessionTimeout + heartbeat + batchesAfterCrash(world) * fullBatch
}

/** Returns the most batches that the other consumers process until they have taken over from a crashed one. */
export function batchesAfterCrash(world: BatchWorld): number {
  const { config, behavior, consumers } = world
  if (config.protocol === 'consumer') {
    if (consumers[0].commitsSync) return 1
    // With auto-commit, a poll starts the reconciliation. Another one takes over the partitions.
    return behavior.skipsPollEvent ? 3 : 2
  }
  const batchesUntilJoin = countPollsPerRebalance(world)
  // Another batch follows the JoinGroup, and one the SyncGroup.
  if (readsWhileJoining(world)) return batchesUntilJoin + 2
  // Without its thread, the heartbeat waits for a batch.
  return behavior.heartbeatThread ? batchesUntilJoin : batchesUntilJoin + 1
}

/** Returns the most batches that are processed twice after a crash, besides the work of an auto-commit interval. */
export function batchesRepeated(world: BatchWorld): number {
  const { config, behavior, consumers } = world
  if (consumers[0].commitsSync) return 1
  // In these releases, each consumer reads one more batch after its commit, and the next owner processes that again.
  if (config.protocol === 'eager' && behavior.eagerReadsDuringCommit) return consumers.length
  // A poll that leaves the poll timer running does not commit either.
  return skipsPolls(world) ? 2 : 1
}
