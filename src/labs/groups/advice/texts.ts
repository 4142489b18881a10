// The sentences that explain the formulas for slow batches.

import {
  formatDuration,
  formatFractionalDuration,
  formatPreciseDuration as time,
} from '../../../base/core/text/duration.ts'
import { formatCount } from '../../../base/core/text/grammar.ts'
import { code, type RichText } from '../../../base/core/text/richText.ts'
import { keyInForce, settingKeys as keys } from '../../../simulation/group/input/settingKeys.ts'
import type { GroupWorld } from '../../../simulation/group/input/world.ts'
import {
  type BatchCheck,
  batchesAfterCrash,
  batchesRepeated,
  checkBatches,
  hasRecordLimit,
  readsWhileJoining,
  recordsThatFit,
  skipsPolls,
  unreadAfterCrash,
} from '../../shared/group/scenario/batches.ts'

export const verdictTexts: { readonly [verdict in BatchCheck['verdict']]: string } = {
  enough: 'The timeouts are long enough.',
  tight: 'The margin is small.',
  rebalance: 'A consumer can time out during a rebalance.',
  'too long': 'A batch can take too long.',
  unbounded: 'A batch can have any size.',
}

export const SKIPPED_POLLS =
  'With a backlog, only every second poll restarts the poll timer, which may be a bug in Kafka.'

/** Why a rebalance takes more than 1 batch. */
export function describePolls(world: GroupWorld): string {
  const batches = `up to ${checkBatches(world).batches} batches`
  if (world.config.protocol !== 'consumer')
    return `A consumer commits in one poll and joins in the next, so a rebalance waits for ${batches}.`
  return `${world.hasListener ? 'With' : 'Without'} a rebalance listener, a consumer needs ${batches} to give up a partition.`
}

/** How long a batch takes, and how long it may take. */
export function describeBatches(world: GroupWorld): RichText {
  const { config, timePerRecord } = world
  const { fullBatch, slowBatch, limitKey, batches } = checkBatches(world)
  const fit = recordsThatFit(world)
  return [
    hasRecordLimit(world)
      ? `A full batch takes ${formatCount(config.maxPollRecords, 'record')} × ${formatFractionalDuration(timePerRecord)} = ${time(fullBatch)}. `
      : 'A poll returns all available records. ',
    slowBatch > 0 ? `A fault makes one batch take ${time(slowBatch)}. ` : '',
    code(limitKey),
    ` allows ${time(config.maxPollInterval)}.`,
    skipsPolls(world) ? ` ${SKIPPED_POLLS}` : '',
    batches > 1 ? ` ${describePolls(world)}` : '',
    readsWhileJoining(world)
      ? ` A cooperative consumer does not send heartbeats while it joins, so a batch must also fit into the session timeout of ${time(config.sessionTimeout)}.`
      : '',
    !world.behavior.fetchesInBackground && slowBatch === 0 && fit >= 1 && Number.isFinite(fit)
      ? ` With the margin, that is enough for ${formatCount(fit, 'record')}.`
      : '',
  ]
}

/** What the settings cost when a consumer crashes or hangs. */
export function describeCosts(world: GroupWorld): string {
  const { maxPollRecords, maxPollInterval, autoCommitInterval } = world.config
  const hang = `A hang is detected after ${time(maxPollInterval)}.`
  // The backlog of a crash fills the batches of the others, which are then removed too.
  if ((skipsPolls(world) ? 2 : 1) * checkBatches(world).fullBatch > maxPollInterval)
    return `After a crash, more consumers can time out. ${hang}`
  const batches = batchesRepeated(world)
  const batch = hasRecordLimit(world)
    ? formatCount(batches * maxPollRecords, 'record')
    : formatCount(batches, 'batch', 'batches')
  const work =
    autoCommitInterval < Infinity ? `${time(autoCommitInterval)} of work` : 'all work since the last rebalance'
  const uncommitted = world.consumers[0].commitsSync ? '' : ` + ${work}`
  const skip = world.config.commitsUnfinished ? ' The record that was in progress can also be skipped.' : ''
  const unread = formatDuration(Math.ceil(unreadAfterCrash(world) / 100) * 100)
  return `In total, that takes up to about ${unread}${hasRecordLimit(world) ? '' : ' + 2 batches'}. The new owner repeats up to ${batch}${uncommitted}.${skip} ${hang}`
}

/** What the time after a crash consists of. */
export const describeCrash = (world: GroupWorld): RichText => [
  'The coordinator detects a crash after ',
  code(keyInForce(keys.sessionTimeout, world)),
  `, which is ${time(world.config.sessionTimeout)}. The other consumers take over after a heartbeat and up to ${formatCount(batchesAfterCrash(world), 'batch', 'batches')}.`,
]

/** A warning if records arrive faster than the busiest consumer processes them. Otherwise undefined. */
export function describeOverload({
  partitions,
  consumers,
  timePerRecord,
  recordEvery,
}: GroupWorld): string | undefined {
  const share = Math.ceil(partitions / consumers.length)
  if (share * timePerRecord <= recordEvery) return undefined
  const most = Math.floor(recordEvery / timePerRecord)
  const remedy =
    most > 0
      ? `The group needs ${Math.ceil(partitions / most)} consumers.`
      : 'Process records faster, or spread them over more partitions and consumers.'
  return `The lag keeps growing, whatever the timeouts are. A consumer with ${formatCount(share, 'partition')} gets ${formatFractionalDuration(share * timePerRecord)} of work every ${formatFractionalDuration(recordEvery)}. ${remedy}`
}
