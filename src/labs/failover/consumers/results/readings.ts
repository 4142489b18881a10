// Reads the measures of the consumers, and whether their outcome is known.

import { countReading, type Progress, type Reading, type Readings } from '../../../../base/core/measure.ts'
import { fieldOf, rowsOfKind, timeOfRow } from '../../../../base/core/trace/trace.ts'
import {
  ASSIGNED,
  COMMIT_FAILED,
  REPEATED,
  STATE,
  startsRebalance,
  TARGET,
} from '../../../../models/group/trace/events.ts'
import type { failoverMeasures } from '../../measures.ts'
import { lengthOf } from '../../results/periods.ts'
import { NOTABLE_MS, progressOf, TAIL_MS } from '../../results/readings.ts'
import { COORDINATOR_FOUND } from '../events.ts'
import type { ReadGap, ReadRun } from './readRun.ts'

export function groupReadingsOf({
  trace,
  input,
  longestGap,
  longestUnread,
  usualDelay,
}: ReadRun): Readings<typeof failoverMeasures> {
  const subject = 'the group'
  const usualGap = input.workload.recordEvery + usualDelay
  const unread = gapReading(longestUnread, usualDelay, 'are read at once', {
    subject: 'acknowledged records',
    predicate: 'stay unread for #',
    figure: '# unread',
    never: 'are never read',
  })
  const repeats = rowsOfKind(trace, REPEATED)
  const rebalances = rowsOfKind(trace, STATE, TARGET).filter((row) => startsRebalance(trace, row))
  // Only an earlier fault of a consumer is a reason to rebalance.
  const isMeantToRebalance = input.group.world.faults.some(({ at }) =>
    rebalances.every((row) => at <= timeOfRow(trace, row)),
  )
  return {
    readGap: gapReading(longestGap, usualGap, 'do not stop', {
      subject: 'reads',
      predicate: 'stop for #',
      figure: 'no reads for #',
      never: 'never resume',
    }),
    // If the writes continue, it would only repeat the gap.
    unread:
      unread.severity !== 'none' && lengthOf(longestGap) - unread.value <= usualGap
        ? { ...unread, severity: 'ordinary' }
        : unread,
    processedTwice: {
      ...countReading(repeats, 'problem', {
        subject,
        predicate: 'processes # twice',
        noun: 'record',
        figure: '# processed twice',
      }),
      value: repeats.reduce((sum, row) => sum + fieldOf(trace, row, 'records'), 0),
    },
    rebalances: countReading(rebalances, isMeantToRebalance ? 'ordinary' : 'problem', {
      subject,
      predicate: 'has #',
      noun: 'rebalance',
    }),
    failedCommits: countReading(
      rowsOfKind(trace, COMMIT_FAILED),
      input.group.world.consumers[0].commitsSync ? 'problem' : 'ordinary',
      { subject, predicate: 'has #', noun: 'failed commit' },
    ),
  }
}

function gapReading(
  gap: ReadGap | undefined,
  usual: number,
  healthy: string,
  words: Required<Pick<Reading, 'subject' | 'predicate' | 'figure' | 'never'>>,
): Reading {
  const { subject } = words
  const [value, row] = gap ? [lengthOf(gap), gap.row] : [0, -1]
  if (value <= usual)
    return { value, row, severity: 'none', subject, predicate: healthy, figure: `${subject} ${healthy}` }
  return {
    value,
    row,
    atLeast: row < 0,
    severity: value < usual + NOTABLE_MS ? 'ordinary' : row < 0 ? 'failure' : 'problem',
    ...words,
  }
}

/** A run has settled when the cluster has, the group no longer changes, and it has read a record of each partition sent since. */
export function groupProgressOf(run: ReadRun, brokerFaultsEndAt: number): Progress {
  const { trace, input, stored, gaps } = run
  const {
    world: { config, faults },
    clients,
  } = input.group
  const faultsEndAt = Math.max(brokerFaultsEndAt, ...faults.map(({ at, until }) => (until < Infinity ? until : at)))
  const ofCluster = progressOf(run, faultsEndAt)
  const changes = [rowsOfKind(trace, STATE, ASSIGNED, REPEATED), rowsOfKind(trace, COORDINATOR_FOUND, COMMIT_FAILED)]
  const changedAt = Math.max(faultsEndAt, ...changes.map((rows) => timeOfRow(trace, rows.at(-1) ?? 0)))
  const readAt = stored.map((records) => {
    const { row = -1 } = records.find(({ record }) => timeOfRow(trace, record.sent) > changedAt) ?? {}
    return row < 0 ? Infinity : timeOfRow(trace, row)
  })
  const settledAt =
    gaps.reduce((at, { to }) => Math.max(at, to), Math.max(...readAt, changedAt + config.heartbeatInterval)) + TAIL_MS
  const isChanging = trace.totals?.isGroupChanging === 1
  if ('settledAt' in ofCluster && !isChanging && settledAt <= trace.until)
    return { settledAt: Math.max(settledAt, ofCluster.settledAt) }
  const hangs = faults.some(({ kind }) => kind === 'slow batch')
  const timers =
    input.config.sessionTimeout +
    input.workload.loadTime +
    2 * config.sessionTimeout +
    4 * clients[0].config.requestTimeout +
    (hangs ? config.maxPollInterval : 0)
  const { ongoing, tryUntil } = 'tryUntil' in ofCluster ? ofCluster : { ongoing: undefined, tryUntil: 0 }
  const own = gaps.some(({ row }) => row < 0)
    ? 'a partition is not read'
    : isChanging
      ? 'the group is still changing'
      : undefined
  return {
    ongoing: ongoing ?? own,
    tryUntil: Math.max(tryUntil, faultsEndAt + timers + input.workload.recordEvery + 5 * TAIL_MS),
  }
}
