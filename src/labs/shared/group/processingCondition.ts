// Says how long a consumer may take for a record, and what to change if it takes longer. The configuration check and the
// review assume different times, so both state this threshold.
//
// With max.poll.interval.ms=30000 and max.poll.records=500, a full batch fits only if a record takes less than 60 ms.

import { formatDuration } from '../../../base/core/text/duration.ts'
import { type WrapperId, wrappers } from '../../../base/kafka/librdkafka/wrappers.ts'
import { settingKeys as keys } from '../../../simulation/group/input/settingKeys.ts'
import { LEAST_POLL_INTERVAL_MS, LEAST_SESSION_MS } from './remedies.ts'
import {
  type BatchFix,
  type BatchWorld,
  checkBatches,
  fixesFor,
  hasRecordLimit,
  readsWhileJoining,
  skipsPolls,
  usablePollIntervalOf,
} from './scenario/batches.ts'

/** Returns the condition as a sentence without its period, or undefined if the world's time per record meets it. */
export function describeProcessingCondition(world: BatchWorld): string | undefined {
  if (!hasRecordLimit(world)) return undefined
  const { verdict, limitKey, heartbeat, batches } = checkBatches(world)
  const { maxPollRecords, maxPollInterval, sessionTimeout } = world.config
  const formatPerRecord = (batchMs: number): string => formatDuration(Math.max(0, Math.floor(batchMs / maxPollRecords)))

  if (verdict === 'too long' && world.wrapper)
    return `${describeReserve(world, world.wrapper)} So the consumers are safe only if a record takes less than ${formatPerRecord(usablePollIntervalOf(world))}`
  if (verdict === 'too long') {
    const batchMs = skipsPolls(world) ? maxPollInterval / 2 : maxPollInterval
    return `With ${limitKey}=${maxPollInterval}, the consumers are safe only if a record takes less than ${formatPerRecord(batchMs)}`
  }
  if (verdict !== 'rebalance') return undefined
  const byPollIntervalMs = (maxPollInterval - heartbeat) / batches
  const bySessionMs = readsWhileJoining(world) ? sessionTimeout - heartbeat : Infinity
  if (bySessionMs < byPollIntervalMs)
    return `With ${keys.sessionTimeout}=${sessionTimeout}, the consumers are safe in a rebalance only if a record takes less than ${formatPerRecord(bySessionMs)}`
  return `With ${limitKey}=${maxPollInterval}, the consumers are safe in a rebalance only if a record takes less than ${formatPerRecord(byPollIntervalMs)}`
}

export const describeReserve = ({ config }: BatchWorld, wrapper: WrapperId): string =>
  `${wrappers[wrapper].name} doubles ${keys.maxPollInterval} to ${config.maxPollInterval}, but needs half of that time for the earlier records in its cache.`

/** Returns the changes that make room for the world's time per record, in round numbers. Each is enough by itself. */
export function listProcessingFixes(world: BatchWorld): BatchFix[] {
  return fixesFor(world).map((fix) => fix.map(({ key, value }) => ({ key, value: toProposedValue(key, value) })))
}

function toProposedValue(key: string, value: number): number {
  if (key === keys.maxPollRecords) return roundedDown(value)
  return Math.max(value, key === keys.maxPollInterval ? LEAST_POLL_INTERVAL_MS : LEAST_SESSION_MS)
}

const DEFAULT_HEARTBEAT_MS = 3000

/** Returns the heartbeat interval to propose for a session timeout: the default, or a third of a short session. */
export const safeHeartbeatMsFor = (sessionMs: number): number =>
  Math.min(DEFAULT_HEARTBEAT_MS, roundedDown(sessionMs / 3))

/** Returns a default.api.timeout.ms with which a blocked call ends before the next poll is due. */
export const safeCallMsFor = (pollIntervalMs: number): number => roundedDown(0.8 * pollIntervalMs)

/** Keeps 2 significant digits. The result is at least 1. */
export const roundedDown = (n: number): number => (n < 100 ? Math.max(1, Math.floor(n)) : 10 * roundedDown(n / 10))
