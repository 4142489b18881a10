// Reads the measures of a run in the Connections lab, and whether its outcome is known.

import { countReading, type Progress, type Reading, type Readings } from '../../../base/core/measure.ts'
import { ruleOf, type Trace, timeOfRow } from '../../../base/core/trace/trace.ts'
import { usesLibrdkafka } from '../../../base/kafka/clients.ts'
import { attemptSchedule } from '../../../base/kafka/kernel/synSchedule.ts'
import { limits } from '../../../base/scenario/limits.ts'
import type { ClientWorld, Host } from '../../../simulation/client/input/world.ts'
import { connectionAttemptsIn } from '../../shared/client/results/connectionAttempts.ts'
import { firstMetadataRow, leaderHeadlineRow } from '../../shared/client/results/headlineEvent.ts'
import { finiteTimeout, longestTimerOf } from '../../shared/client/results/longestTimer.ts'
import type { connectionMeasures } from '../measures.ts'
import type { ConnectionWordingId } from '../wordings.ts'
import { producerIdOutcomeOf, sendOutcomeOf } from './connections.ts'
import { goalOf, retryOf } from './goal.ts'

type ConnectionReading = Reading<ConnectionWordingId>

const NOT_CONNECTED = 'the client has no connection to its leader'

/** By the client's goal. */
const leaderWordings: { readonly [goal: string]: { readonly [when in 'reached' | 'missed']: ConnectionWordingId } } = {
  connect: { reached: 'stays connected', missed: 'not connected' },
  detect: { reached: 'detects', missed: 'not connected' },
  reconnect: { reached: 'reconnects', missed: 'not reconnected' },
}

const sendWordings = { continued: 'send succeeds', failed: 'future fails', blocked: 'send blocks' } as const

/** `host` is the broker that the caller needs. Without it, the caller waits for metadata. */
export function readingsOf(
  trace: Trace,
  host: Host | undefined,
): Readings<typeof connectionMeasures, ConnectionWordingId> {
  const leader = host?.name
  const row = leader === undefined ? firstMetadataRow(trace) : leaderHeadlineRow(trace, leader)
  const at = row < 0 ? undefined : timeOfRow(trace, row)
  const all = connectionAttemptsIn(trace, row < 0 ? trace.rows : row + 1)
  const failed = all.filter(({ end, readyAt }) => end !== 'open' && readyAt === undefined)
  const send = sendOutcomeOf(trace)
  const id = producerIdOutcomeOf(trace, at)
  const timeOf = (owner: string): number =>
    failed.reduce((sum, each) => sum + (ruleOf(trace, each.endRow).owner === owner ? each.endAt - each.at : 0), 0)
  const decider = timeOf('kernel') > timeOf('setting') ? 'kernel' : timeOf('setting') > 0 ? 'setting' : undefined
  const longest = failed.toSorted((a, b) => b.endAt - b.at - (a.endAt - a.at)).at(0)
  const { goal } = goalOf(trace, all, leader)
  const wait: Omit<ConnectionReading, 'wording'> = {
    value: at ?? trace.until,
    atLeast: at === undefined,
    row,
    severity: at === undefined || send?.state === 'failed' ? 'failure' : failed.length > 0 ? 'problem' : 'ordinary',
    outcome: goal,
  }
  const connected = host && connectedReading(trace, host, row)
  const queuesRecord = usesLibrdkafka(trace, 'producer')
  const isPartial = connected !== undefined && goal === 'detect'
  return {
    metadata:
      leader === undefined
        ? { wording: 'waits for metadata', endlessWording: 'never gets metadata', ...wait }
        : undefined,
    leader:
      leader === undefined
        ? undefined
        : {
            wording: leaderWordings[goal][at === undefined ? 'missed' : 'reached'],
            endlessWording: goal === 'reconnect' ? 'never reconnects' : 'never connects',
            ...wait,
            ...(isPartial && { isPartial, severity: 'ordinary', wording: 'detects first failure' }),
          },
    blocked: queuesRecord
      ? undefined
      : send && {
          value: send.waited,
          atLeast: send.state === 'blocked',
          fails: send.state === 'failed',
          ...(send.state === 'failed' && { isInFuture: true }),
          row: send.row,
          severity: send.state === 'continued' ? (failed.length > 0 ? 'problem' : 'ordinary') : 'failure',
          wording: sendWordings[send.state],
          endlessWording: 'call never returns',
          name: 'send()',
        },
    producerId: id && {
      value: id.at ?? trace.until,
      atLeast: id.at === undefined,
      row: id.row,
      severity: id.at === undefined ? 'failure' : id.isLate ? 'problem' : 'ordinary',
      wording: id.at === undefined ? 'waits for producer ID' : 'gets producer ID',
      endlessWording: 'never gets producer ID',
    },
    attempts: {
      ...countReading(
        failed.map(({ endRow }) => endRow),
        // The wait says what they mean for the caller.
        'ordinary',
        'client count',
        'failed attempt',
      ),
      ...(isPartial && { isPartial, wording: 'first attempts' }),
    },
    attempt: longest
      ? {
          value: longest.endAt - longest.at,
          row: longest.endRow,
          severity: 'ordinary',
          wording: 'attempt lasts',
          tone: decider ?? 'plain',
        }
      : row < 0
        ? undefined
        : noFailedAttempt,
    connected,
    queued: queuesRecord ? queuedRecordReading(send) : undefined,
  }
}

/** produce() never blocks, and its record waits for the metadata instead. Only a record that fails adds to that wait. */
const queuedRecordReading = (record: ReturnType<typeof sendOutcomeOf>): ConnectionReading | undefined =>
  record?.state === 'failed'
    ? {
        value: record.waited,
        fails: true,
        row: record.row,
        severity: 'failure',
        wording: 'queued record fails',
      }
    : undefined

/**
 * The measure `leader` ends at `leaderRow`, which can be the first failed attempt. This one goes on until an attempt
 * succeeds. It does not apply to a leader that stays down, where only the detection can be measured.
 */
function connectedReading(trace: Trace, host: Host, leaderRow: number): ConnectionReading | undefined {
  const retry = retryOf(trace, host.name)
  const row = retry?.row ?? leaderRow
  if (row < 0 && !worksAfterFaults(host)) return undefined
  return {
    value: row < 0 ? trace.until : timeOfRow(trace, row),
    atLeast: row < 0,
    row,
    // Without a retry, `leader` has the same wait and its severity.
    severity: !retry ? 'ordinary' : row < 0 ? 'failure' : 'problem',
    wording: row < 0 ? 'not connected' : 'connects',
    endlessWording: 'never connects',
  }
}

const worksAfterFaults = ({ conditions, advertised = conditions }: Host): boolean =>
  advertised.some((ofAddress) => {
    const { reaches, returns, unreachable, listener, channel, answers, pausedUntil } = ofAddress[ofAddress.length - 1]
    const responds = channel === 'ready' && answers !== 'none' && pausedUntil <= limits.untilMs
    return reaches && returns && !unreachable && listener === 'accepts' && responds
  })

/** About the time in ms in which a default kernel gives up an attempt. */
const KERNEL_ATTEMPT_MS = 135_000

/** How long to follow a client that keeps trying: until the kernel could have given up on each address, and 1 more. */
export function connectionTimeOf({ hosts, config, kernel }: ClientWorld): number {
  const attempt = Math.max(KERNEL_ATTEMPT_MS, finiteTimeout(attemptSchedule(kernel).givesUpAfter))
  const addresses = hosts.flatMap(({ conditions }) => conditions)
  // Without a setup timeout, only the idle timeout ends a stalled handshake.
  const stalling = addresses.filter((conditions) => conditions.some(({ channel }) => channel === 'stalls'))
  return attempt * (1 + addresses.length) + stalling.length * finiteTimeout(config.maxIdle)
}

/** The client has settled when it has reached its goal, and send() has returned. */
export function progressOf(trace: Trace, world: ClientWorld, readings: Readings, faultsEndAt: number): Progress {
  const { metadata, leader, blocked, queued, producerId, connected } = readings
  const ongoing =
    (metadata?.atLeast && 'the client has no metadata') ||
    (leader?.atLeast && NOT_CONNECTED) ||
    (blocked?.atLeast && 'send() is blocked') ||
    (producerId?.atLeast && 'the producer has no ID') ||
    undefined
  const patience = Math.max(connectionTimeOf(world), 1.1 * finiteTimeout(world.caller.maxBlock))
  const tryUntil = trace.ended === 'thrown' ? 0 : faultsEndAt + patience
  const longestTimer = longestTimerOf(world)
  if (ongoing) return { ongoing, tryUntil, longestTimer }
  const settledAt = Math.max(...[metadata, leader, blocked, queued, producerId].map((reading) => reading?.value ?? 0))
  if (!connected || !leader?.isPartial) return { settledAt }
  return connected.atLeast
    ? { autoEndsAt: settledAt, ongoing: NOT_CONNECTED, tryUntil, longestTimer }
    : { autoEndsAt: settledAt, settledAt: Math.max(settledAt, connected.value) }
}

/** The longest failed attempt of a client that has reached its goal without any. Before that, one can still fail. */
const noFailedAttempt: ConnectionReading = { value: 0, row: -1, severity: 'none', wording: 'no failed attempt' }
