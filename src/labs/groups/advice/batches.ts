// Computes which batch size or timeout is enough, without a run. Times are in ms.

import { ceilToSeconds } from '../../../core/time.ts'
import { INT_MAX } from '../../../kafka/settings/settings.ts'
import { setSetting } from '../../../scenario/edit/edit.ts'
import type { Scenario } from '../../../scenario/scenario.ts'
import { keyInForce, settingKeys } from '../scenario/settingKeys.ts'
import type { GroupWorld } from '../scenario/world.ts'

export type BatchCheck = {
  /** `tight`: the longest batch fits without the margin. `unbounded`: nothing limits the records of a poll. */
  readonly verdict: 'enough' | 'tight' | 'too long' | 'unbounded'
  /** The setting that limits the time between polls. */
  readonly limitKey: string
  /** The time for max.poll.records records. 0 without a limit. */
  readonly fullBatch: number
  /** The longest `slow batch` fault that ends, or 0. */
  readonly slowBatch: number
  readonly longest: number
  /** How long a consumer can take to learn of a rebalance: a heartbeat interval and a round trip. */
  readonly heartbeat: number
  /** The limit that is enough. */
  readonly needed: number
  /** The session timeout that is enough. A cooperative consumer processes a batch without heartbeats while it joins. */
  readonly neededSession: number
}

/** False in 0.9, and with the default of 0.10.0, which is the largest int. */
export const hasRecordLimit = ({ config }: GroupWorld): boolean => config.maxPollRecords < INT_MAX

/** Settings to change together. */
export type Fix = readonly { readonly key: string; readonly value: number }[]

/**
 * Compares the longest batch with the limit. The limit is also the rebalance timeout, so it must cover the heartbeat
 * that reports a rebalance, and the batch that has just started by then. A second batch is the margin.
 */
export function checkBatches(world: GroupWorld): BatchCheck {
  const { config, faults, timePerRecord, latency } = world
  const isBounded = hasRecordLimit(world)
  const fullBatch = isBounded ? config.maxPollRecords * timePerRecord : 0
  const slow = faults.filter(
    ({ kind, at, until }) => kind === 'slow batch' && at < world.until && Number.isFinite(until),
  )
  const slowBatch = Math.max(0, ...slow.map(({ at, until }) => until - at))
  const longest = Math.max(fullBatch, slowBatch)
  const heartbeat = config.heartbeatInterval + 2 * latency
  const needed = 2 * longest + heartbeat
  const neededSession = config.protocol === 'cooperative' ? longest + heartbeat : 0
  const limitKey = keyInForce(settingKeys.maxPollInterval, world)
  const figures = { limitKey, fullBatch, slowBatch, longest, heartbeat, needed, neededSession }
  if (longest > config.maxPollInterval) return { ...figures, verdict: 'too long' }
  if (needed > config.maxPollInterval || neededSession > config.sessionTimeout) return { ...figures, verdict: 'tight' }
  return { ...figures, verdict: isBounded || timePerRecord === 0 ? 'enough' : 'unbounded' }
}

/** The longest batch for which the current timeouts are enough. */
export function timeThatFits(world: GroupWorld): number {
  const { maxPollInterval, sessionTimeout, protocol } = world.config
  const { heartbeat } = checkBatches(world)
  return Math.min((maxPollInterval - heartbeat) / 2, protocol === 'cooperative' ? sessionTimeout - heartbeat : Infinity)
}

/** The same in records. Less than 1 if no batch fits. */
export const recordsThatFit = (world: GroupWorld): number => Math.floor(timeThatFits(world) / world.timePerRecord)

/** Smaller batches and longer timeouts, of which each is enough by itself. Empty if none is needed or possible. */
export function fixesFor(world: GroupWorld): readonly Fix[] {
  const { verdict, needed, neededSession, slowBatch, limitKey } = checkBatches(world)
  const { maxPollRecords, maxPollInterval, sessionTimeout } = world.config
  if (verdict === 'enough') return []
  // A fault's batch takes its time regardless of its size.
  const canShrink = Number.isFinite(maxPollRecords) && slowBatch <= timeThatFits(world)
  const raise = (key: string, from: number, to: number): Fix => (to > from ? [{ key, value: ceilToSeconds(to) }] : [])
  return [
    canShrink ? [{ key: settingKeys.maxPollRecords, value: recordsThatFit(world) }] : [],
    [...raise(limitKey, maxPollInterval, needed), ...raise(settingKeys.sessionTimeout, sessionTimeout, neededSession)],
  ].filter((fix) => fix.length > 0 && fix.every(({ value }) => value >= 1 && value <= INT_MAX))
}

export const applyFix = (scenario: Scenario, variant: number, fix: Fix): Scenario =>
  fix.reduce((before, { key, value }) => setSetting(before, variant, key, value), scenario)

/**
 * About the longest time in which a crashed consumer's partitions are unread: its session expires, the others learn
 * of it, and they finish a full batch. Without a heartbeat thread, the heartbeat also waits for a batch.
 * A cooperative consumer starts another batch after its JoinGroup and after its SyncGroup.
 */
export function unreadAfterCrash(world: GroupWorld): number {
  const { fullBatch, heartbeat } = checkBatches(world)
  const batches = world.config.protocol === 'cooperative' ? 3 : world.behavior.heartbeatThread ? 1 : 2
  return world.config.sessionTimeout + heartbeat + batches * fullBatch
}
