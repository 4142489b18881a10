// Reads the measures of a failover, and whether its outcome is known.

import { countReading, type Progress, type Reading, type Readings } from '../../../base/core/measure.ts'
import { lengthOf, type Range } from '../../../base/core/range.ts'
import { formatNumber } from '../../../base/core/text/number.ts'
import { kindOf, rowsOfKind, subjectOf, type Trace, timeOfRow, wordAt } from '../../../base/core/trace/trace.ts'
import { termsOf } from '../../../base/kafka/vocabulary.ts'
import { type FailoverInput, requestTimeOf, SHUTDOWN_TIMEOUT_MS } from '../../../simulation/cluster/input/world.ts'
import { PARTITION, PROCESS, QUORUM, SESSION, TRUNCATED } from '../../../simulation/cluster/trace/events.ts'
import { longestTimerOf } from '../../shared/client/results/longestTimer.ts'
import type { failoverMeasures } from '../measures.ts'
import { isSessionExpiry } from '../trace/rows.ts'
import type { FailoverWordingId } from '../wordings.ts'
import type { FailoverRun } from './failoverRun.ts'

/** A controlled shutdown stops writes for less than this. */
export const NOTABLE_MS = 1000

export function readingsOf(run: FailoverRun): Readings<typeof failoverMeasures, FailoverWordingId> {
  const { lost, lossRow, failed, duplicates, failedButWritten, counts, input } = run
  const lostNoun = input.producer.config.acknowledged ? 'acknowledged record' : 'record'
  const failedWording = failedButWritten.length > 0 ? 'records reported as failed' : 'records not sent'
  // A request of a reduced run can hold the records of many real ones, of which only the first few would be written.
  const ofRequestsInFlight = run.trace.reduction && { isRough: true }
  return {
    lost: {
      ...countReading(lost, 'failure', lost.length > 0 ? 'records lost' : 'no record lost', lostNoun),
      value: counts.lost,
      row: lossRow,
    },
    outage: outageReading(run),
    failed: {
      ...countReading(failed, 'failure', failedWording, 'record'),
      value: counts.failed,
      ...(isRoughRun(run) && { isRough: true }),
    },
    duplicates: {
      ...countReading(duplicates, 'problem', 'duplicates', 'duplicate'),
      value: counts.duplicates,
      ...ofRequestsInFlight,
    },
    failedButWritten: {
      ...countReading(failedButWritten, 'problem', 'failed but written', 'record'),
      value: counts.failedButWritten,
      ...ofRequestsInFlight,
    },
    leaderless: leaderlessReading(run),
    expired: countReading(
      expiredSessionsOf(run.trace),
      shouldKeepSessions(run) ? 'problem' : 'ordinary',
      'cluster count',
      'expired broker session',
    ),
    blocked: blockedReading(run),
  }
}

export const isSaturated = ({ trace, input }: FailoverRun): boolean =>
  trace.reduction !== undefined && saturatesLink(input)

/** Whether the input of a reduced run has a slow link on which the producer cannot send its records as fast as they come. */
export function saturatesLink(input: FailoverInput): boolean {
  const batchInterval = input.scale.recordInterval * input.workload.producers * input.producer.recordsPerBatch
  const conditions = input.world.hosts.flatMap((host) => host.conditions[0])
  return conditions.some(
    ({ latencyOut, latencyBack, service }) => requestTimeOf(input, latencyOut + latencyBack, service) > batchInterval,
  )
}

/** Without keys, it depends on single records how many go to a partition that fails. */
const isRoughRun = (run: FailoverRun): boolean =>
  isSaturated(run) || (run.trace.reduction !== undefined && !run.input.workload.keys)

/** After a crash, a session is meant to expire. It should outlast a pause that is shorter than its timeout. */
const shouldKeepSessions = ({ input: { faults, config } }: FailoverRun): boolean =>
  faults.every(({ kind, at, until }) => kind === 'pause' && until - at < config.sessionTimeout)

const expiredSessionsOf = (trace: Trace): number[] =>
  rowsOfKind(trace, SESSION).filter((row) => isSessionExpiry(trace, row))

/** With fewer partitions, the lanes show which of them wait. */
const MANY_PARTITIONS = 6

/** The partitions that wait at least three quarters as long as the worst one. Undefined for a small topic. */
export function scopeOf(
  { scale }: FailoverInput,
  waits: readonly (Range & { readonly partition: number })[],
): string | undefined {
  const longest = waits.reduce((most, wait) => Math.max(most, lengthOf(wait)), 0)
  const affected = new Set(waits.flatMap((wait) => (lengthOf(wait) >= 0.75 * longest ? wait.partition : [])))
  const [count, all] = [scale.partitions.filter((_, n) => affected.has(n)), scale.partitions].map((weights) =>
    weights.reduce((sum, each) => sum + each, 0),
  )
  if (all < MANY_PARTITIONS || count === 0) return undefined
  return `${count < all ? `${formatNumber(count)} of` : 'all'} ${formatNumber(all)} partitions`
}

function outageReading({ longest, outages, usualWait, input }: FailoverRun): Reading<FailoverWordingId> {
  const value = longest ? lengthOf(longest) : 0
  const row = longest?.next?.ended ?? -1
  if (outages.length === 0) return { value, row, severity: 'none', wording: 'writes go on' }
  const isNotable = value >= usualWait + NOTABLE_MS
  return {
    value,
    row,
    atLeast: row < 0,
    severity: !isNotable ? 'ordinary' : row < 0 ? 'failure' : 'problem',
    wording: 'writes stop',
    endlessWording: 'writes never resume',
    scope: scopeOf(input, outages),
  }
}

function blockedReading({ trace, blocked, usualWait, input }: FailoverRun): Reading<FailoverWordingId> {
  const name = termsOf(trace).send
  const { oneThread } = input.workload
  const value = blocked ? lengthOf(blocked) : 0
  if (!blocked || value <= usualWait)
    return {
      value,
      row: -1,
      severity: 'none',
      name,
      wording: oneThread ? 'application does not block' : 'send does not block',
    }
  return {
    value,
    row: blocked.record.returned < 0 ? blocked.record.blocked : blocked.record.returned,
    atLeast: blocked.record.returned < 0,
    severity: value < NOTABLE_MS ? 'ordinary' : 'problem',
    wording: oneThread ? 'application falls behind' : 'send blocks',
    name,
  }
}

function leaderlessReading({ leaderless, input }: FailoverRun): Reading<FailoverWordingId> {
  if (!leaderless) return { value: 0, row: -1, severity: 'none', wording: 'always a leader' }
  return {
    value: lengthOf(leaderless),
    row: leaderless.endRow < 0 ? leaderless.startRow : leaderless.endRow,
    atLeast: leaderless.endRow < 0,
    // The outage says what this means for the producer.
    severity: 'ordinary',
    wording: 'no leader',
    endlessWording: 'never a leader',
    name: input.workload.partitions > 1 ? 'a partition' : 'the partition',
  }
}

/** A run shows this much of the recovered cluster. */
export const TAIL_MS = 2000
const changes = [PROCESS, SESSION, PARTITION, TRUNCATED, QUORUM]

/** A run has settled when the cluster no longer changes, and each partition has acknowledged and kept a record sent since. */
export function progressOf({ trace, input, records, outages, lost }: FailoverRun, faultsEndAt: number): Progress {
  const { config, workload, producer, world } = input
  let last = trace.rows - 1
  while (last > 0 && !changes.includes(kindOf(trace, last))) last--
  const changedAt = Math.max(faultsEndAt, timeOfRow(trace, last))
  const recoveredAt = input.assignments.map(() => Infinity)
  // One thread that is still behind has not recovered.
  const delays = trace.series?.delays ?? []
  const lostRows = new Set(lost)
  records.forEach(({ partition, isAcknowledged, sent, ended }, n) => {
    const isKept = isAcknowledged && !lostRows.has(ended)
    if (isKept && recoveredAt[partition] === Infinity && timeOfRow(trace, sent) - (delays[n] ?? 0) > changedAt)
      recoveredAt[partition] = timeOfRow(trace, ended)
  })
  const settledAt =
    Math.max(
      ...recoveredAt,
      outages.reduce((last, { to }) => Math.max(last, to), 0),
    ) + TAIL_MS
  const isChanging = trace.totals?.isChanging === 1
  if (!isChanging && settledAt <= trace.until) return { settledAt }

  const election = input.controllers ? input.election.least + input.election.spread : 0
  const detection = election + Math.max(2 * config.sessionTimeout, 1.5 * config.lagTime)
  const restarts = config.sessionTimeout * 2 + workload.startupTime + workload.catchUpTime
  const isRolling = input.faults.some(({ kind }) => kind === 'rolling restart')
  const recovery = (isRolling ? world.hosts.length : 1) * restarts
  const awaited = trace.totals?.awaitedBroker ?? -1
  const isBlocked = outages.some(({ next }) => !next)
  return {
    ongoing:
      (awaited >= 0 &&
        `the rolling restart waits until broker ${awaited + 1} is back${workload.restartWaitsFor === 'ISR' ? ' in all its ISRs' : ''}`) ||
      (isBlocked && 'writes are still blocked') ||
      (isChanging && 'the cluster is still changing') ||
      (lost.some((row) => timeOfRow(trace, row) > Math.max(changedAt, trace.until - workload.recordEvery - TAIL_MS)) &&
        'records are still being lost') ||
      undefined,
    tryUntil:
      Math.max(faultsEndAt, input.controllers ? shutdownsEndAt(trace) : 0) +
      Math.max(detection, recovery, producer.config.deliveryTimeout) +
      Math.ceil(workload.recordEvery) +
      5 * TAIL_MS,
    longestTimer: Math.max(longestTimerOf(world), SHUTDOWN_TIMEOUT_MS),
  }
}

/** When the last controlled shutdown times out, of those that no controller has approved. 0 without one. */
function shutdownsEndAt(trace: Trace): number {
  const ends = new Map<number, number>()
  for (const row of rowsOfKind(trace, PROCESS)) {
    const broker = subjectOf(trace, row)
    if (wordAt(trace, row, 'state') === 'stopping') ends.set(broker, timeOfRow(trace, row) + SHUTDOWN_TIMEOUT_MS)
    else if (timeOfRow(trace, row) < (ends.get(broker) ?? 0)) ends.delete(broker)
  }
  return Math.max(0, ...ends.values())
}
