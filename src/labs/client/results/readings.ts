// Reads the measures of a run in the Connections lab, and decides whether the run is long enough to know its outcome.
//
// A client has a goal: its first metadata, or a connection to its leader. For example, its first attempt times out after
// 10 s, and the second one gets metadata. Then `metadata` and `blocked` are about 10 s, and `attempts` is 1.
//
// For example, the first attempt times out at 10 s, and a later one succeeds at 25 s. Then `leader` is 10 s, and
// `connected` is 25 s. `leader` is marked `isPartial`, because it covers only the start of that wait.

import { countReading, type Progress, type Reading, type Readings, type Severity } from '../../../base/core/measure.ts'
import { type EventIndex, NO_EVENT, ruleOf, type Trace, timeOf } from '../../../base/core/trace/trace.ts'
import { usesLibrdkafka } from '../../../base/kafka/clients.ts'
import { attemptSchedule } from '../../../base/kafka/kernel/synSchedule.ts'
import { limits } from '../../../base/scenario/limits.ts'
import type { ClientWorld, Host, HostCondition } from '../../../simulation/client/input/world.ts'
import { type ConnectionAttempt, connectionAttemptsIn } from '../../shared/client/results/connectionAttempts.ts'
import { finiteTimeout, longestTimerOf } from '../../shared/client/results/longestTimer.ts'
import { readRequestTimeouts } from '../../shared/client/results/timeoutReadings.ts'
import type { connectionMeasures } from '../measures.ts'
import type { ConnectionWordingId } from '../wordings.ts'
import {
  countEventsThrough,
  findGoalEvent,
  producerIdOutcomeOf,
  type SendOutcome,
  sendOutcomeOf,
} from './connections.ts'
import { type ConnectionGoal, findLeaderRetry, goalOf } from './goal.ts'

type ConnectionReading = Reading<ConnectionWordingId>
type ConnectionReadings = Readings<typeof connectionMeasures, ConnectionWordingId>

/** What happens until the client reaches its goal. */
type GoalWait = {
  /** `detect`: the first attempt to the leader fails, and the wait ends when the client notices that. */
  readonly goal: ConnectionGoal
  readonly goalEvent: EventIndex
  /** Undefined if the client does not reach its goal within the run. */
  readonly goalAt: number | undefined
  readonly failedAttempts: readonly ConnectionAttempt[]
  readonly send: SendOutcome | undefined
}

/** Returns the readings of a run. `leader` is the broker that the caller needs. Without it, the caller waits for metadata. */
export function readingsOf(trace: Trace, leader: Host | undefined): ConnectionReadings {
  const wait = readGoalWait(trace, leader)
  const connected = leader && readTimeUntilConnected(trace, leader, wait.goalEvent)
  // If the client connects later, then the detection of the first failure is only the start of its wait.
  const isPartial = connected !== undefined && wait.goal === 'detect'
  // produce() of librdkafka never blocks. Its record waits for the metadata instead.
  const queuesRecord = usesLibrdkafka(trace, 'producer')
  const producerId = readProducerIdWait(trace, wait)
  // librdkafka goes on connecting to other brokers. Their timeouts would make the count depend on the length of the run.
  const waitEnds = [wait.goalEvent, ...[connected, producerId].flatMap((each) => each?.event ?? [])]
  const lastEvent = queuesRecord && !waitEnds.includes(NO_EVENT) ? Math.max(...waitEnds) : Infinity
  return {
    metadata: leader ? undefined : readMetadataWait(trace, wait),
    leader: leader && readLeaderWait(trace, wait, isPartial),
    blocked: queuesRecord ? undefined : readBlockedSend(wait),
    producerId,
    attempts: countFailedAttempts(wait, isPartial),
    attempt: readLongestFailedAttempt(trace, wait),
    connected,
    queued: queuesRecord ? readQueuedRecord(wait) : undefined,
    requestTimeouts: readRequestTimeouts(trace, lastEvent),
  }
}

function readGoalWait(trace: Trace, leader: Host | undefined): GoalWait {
  const goalEvent = findGoalEvent(trace, leader?.name)
  const attempts = connectionAttemptsIn(trace, countEventsThrough(trace, goalEvent))
  return {
    goal: goalOf(trace, attempts, leader?.name).goal,
    goalEvent,
    goalAt: goalEvent === NO_EVENT ? undefined : timeOf(trace, goalEvent),
    // An attempt has failed if it has ended without ever being ready.
    failedAttempts: attempts.filter(({ end, readyAt }) => end !== 'open' && readyAt === undefined),
    send: sendOutcomeOf(trace),
  }
}

/**
 * Returns the fields that the measures `metadata` and `leader` have in common. If the application gives up before the
 * client reaches its goal, that is a failure of `blocked` or `queued`, and not of this wait.
 */
function measureGoalWait(trace: Trace, wait: GoalWait): Omit<ConnectionReading, 'wording'> {
  const { goal, goalEvent, goalAt, send } = wait
  return {
    value: goalAt ?? trace.until,
    atLeast: goalAt === undefined,
    event: goalEvent,
    severity: goalAt === undefined ? 'failure' : rateSuccess(wait),
    outlastsCaller: send?.state === 'failed',
    outcome: goal,
  }
}

/** Returns the severity of a wait that ends well. It is a problem if attempts have failed on the way. */
function rateSuccess({ failedAttempts }: GoalWait): Severity {
  return failedAttempts.length > 0 ? 'problem' : 'ordinary'
}

function readMetadataWait(trace: Trace, wait: GoalWait): ConnectionReading {
  return { wording: 'waits for metadata', endlessWording: 'never gets metadata', ...measureGoalWait(trace, wait) }
}

/** The wording for each goal, if the client has reached it and if the run ends first. */
const LEADER_WORDINGS: { readonly [goal: string]: Record<'reached' | 'missed', ConnectionWordingId> } = {
  connect: { reached: 'stays connected', missed: 'not connected' },
  detect: { reached: 'detects', missed: 'not connected' },
  reconnect: { reached: 'reconnects', missed: 'not reconnected' },
}

function readLeaderWait(trace: Trace, wait: GoalWait, isPartial: boolean): ConnectionReading {
  const { reached, missed } = LEADER_WORDINGS[wait.goal]
  const reading: ConnectionReading = {
    wording: wait.goalAt === undefined ? missed : reached,
    endlessWording: wait.goal === 'reconnect' ? 'never reconnects' : 'never connects',
    ...measureGoalWait(trace, wait),
  }
  return isPartial ? { ...reading, isPartial, severity: 'ordinary', wording: 'detects first failure' } : reading
}

const SEND_WORDINGS = { continued: 'send succeeds', failed: 'future fails', blocked: 'send blocks' } as const

function readBlockedSend(wait: GoalWait): ConnectionReading | undefined {
  if (!wait.send) return undefined
  const { state, waited: waitedMs, event } = wait.send
  const fails = state === 'failed'
  return {
    value: waitedMs,
    atLeast: state === 'blocked',
    fails,
    // send() itself returns normally, and its future has the error.
    ...(fails && { isInFuture: true }),
    event,
    severity: state === 'continued' ? rateSuccess(wait) : 'failure',
    wording: SEND_WORDINGS[state],
    endlessWording: 'call never returns',
    name: 'send()',
  }
}

/** Returns the time until librdkafka fails its record. The wait of any other record is just the wait for metadata. */
function readQueuedRecord({ send }: GoalWait): ConnectionReading | undefined {
  if (send?.state !== 'failed') return undefined
  return { value: send.waited, fails: true, event: send.event, severity: 'failure', wording: 'queued record fails' }
}

/**
 * Returns the time until a new producer gets its ID, or undefined if it requests none. It is late if it comes clearly
 * after the metadata.
 */
function readProducerIdWait(trace: Trace, { goalAt }: GoalWait): ConnectionReading | undefined {
  const outcome = producerIdOutcomeOf(trace, goalAt)
  if (!outcome) return undefined
  const isMissing = outcome.at === undefined
  const severityWithId = outcome.isLate ? 'problem' : 'ordinary'
  return {
    value: outcome.at ?? trace.until,
    atLeast: isMissing,
    event: outcome.event,
    severity: isMissing ? 'failure' : severityWithId,
    wording: isMissing ? 'waits for producer ID' : 'gets producer ID',
    endlessWording: 'never gets producer ID',
  }
}

function countFailedAttempts({ failedAttempts }: GoalWait, isPartial: boolean): ConnectionReading {
  const failureEvents = failedAttempts.map(({ endEvent }) => endEvent)
  // They are `ordinary`, because the wait already says what they mean for the caller.
  const reading = countReading(failureEvents, 'ordinary', 'client count', 'failed attempt')
  return isPartial ? { ...reading, isPartial, wording: 'first attempts' } : reading
}

const NO_FAILED_ATTEMPT: ConnectionReading = {
  value: 0,
  event: NO_EVENT,
  severity: 'none',
  wording: 'no failed attempt',
}

const attemptLengthMs = ({ at, endAt }: ConnectionAttempt): number => endAt - at

function readLongestFailedAttempt(trace: Trace, { failedAttempts, goalAt }: GoalWait): ConnectionReading | undefined {
  // If the client has not reached its goal, the open attempt can still fail. So there is no reading then, instead of a
  // 0.
  if (failedAttempts.length === 0) return goalAt === undefined ? undefined : NO_FAILED_ATTEMPT
  const [longest] = failedAttempts.toSorted((a, b) => attemptLengthMs(b) - attemptLengthMs(a))
  return {
    value: attemptLengthMs(longest),
    event: longest.endEvent,
    severity: 'ordinary',
    wording: 'attempt lasts',
    tone: chooseAttemptColor(trace, failedAttempts),
  }
}

/** Returns the color of the kernel or that of Kafka's settings, whichever decides more of the time in failed attempts. */
function chooseAttemptColor(
  trace: Trace,
  failedAttempts: readonly ConnectionAttempt[],
): 'kernel' | 'setting' | 'plain' {
  let kernelMs = 0
  let settingMs = 0
  for (const attempt of failedAttempts) {
    const endedBy = ruleOf(trace, attempt.endEvent).owner
    if (endedBy === 'kernel') kernelMs += attemptLengthMs(attempt)
    if (endedBy === 'setting') settingMs += attemptLengthMs(attempt)
  }
  if (kernelMs > settingMs) return 'kernel'
  return settingMs > 0 ? 'setting' : 'plain'
}

/**
 * Returns the time until an attempt to the leader succeeds. The measure `leader` can end earlier, at the first failed
 * attempt. This one does not apply to a leader that stays down, where only the detection can be measured.
 */
function readTimeUntilConnected(trace: Trace, leader: Host, goalEvent: EventIndex): ConnectionReading | undefined {
  const retry = findLeaderRetry(trace, leader.name)
  const connectedEvent = retry?.event ?? goalEvent
  const stillWaits = connectedEvent === NO_EVENT
  if (stillWaits && !worksAfterFaults(leader)) return undefined
  const severityOfRetry = stillWaits ? 'failure' : 'problem'
  return {
    value: stillWaits ? trace.until : timeOf(trace, connectedEvent),
    atLeast: stillWaits,
    event: connectedEvent,
    // Without a retry, the measure `leader` is the same wait, and already reports how serious it is.
    severity: retry ? severityOfRetry : 'ordinary',
    wording: stillWaits ? 'not connected' : 'connects',
    endlessWording: 'never connects',
  }
}

/** Returns whether one of the addresses that the broker advertises is healthy in the end. */
function worksAfterFaults(broker: Host): boolean {
  // Each address has a list of conditions, one for each change during the run. `advertised` replaces them if a fault
  // makes the broker advertise a wrong address.
  const conditionsByAddress = broker.advertised ?? broker.conditions
  return conditionsByAddress.some((conditions) => isHealthy(conditions[conditions.length - 1]))
}

/**
 * Returns whether a broker works in this condition: packets get there (`reaches`) and back (`returns`), its port
 * accepts them, TLS or SASL succeeds (`channel`), and it answers requests. A pause that ends within the longest
 * possible run does not count.
 */
function isHealthy({ reaches, returns, unreachable, listener, channel, answers, pausedUntil }: HostCondition): boolean {
  const hasNetworkPath = reaches && returns && !unreachable
  const responds = channel === 'ready' && answers !== 'none' && pausedUntil <= limits.untilMs
  return hasNetworkPath && listener === 'accepts' && responds
}

// Whether the run is long enough.

const NOT_CONNECTED = 'the client has no connection to its leader'

/** A run is tried for a little longer than max.block.ms, so that it includes the failure of send(). */
const MAX_BLOCK_MARGIN_FACTOR = 1.1

/**
 * Returns when the run has settled, or else what is still going on and how long a run is worth trying. The client has
 * settled when it has reached its goal, and send() has returned.
 */
export function progressOf(trace: Trace, world: ClientWorld, readings: Readings, faultsEndAt: number): Progress {
  const maxBlockMs = finiteTimeout(world.caller.maxBlock)
  const longestUsefulWaitMs = Math.max(findConnectingLimitMs(world), MAX_BLOCK_MARGIN_FACTOR * maxBlockMs)
  // No run longer than this is tried. If the simulated client has thrown, a longer run would stop at the same time.
  const tryUntil = trace.ended === 'thrown' ? 0 : faultsEndAt + longestUsefulWaitMs
  // A wait is only called endless if the run outlasts this timer.
  const longestTimer = longestTimerOf(world)
  const ongoing = describeOngoingWait(readings)
  if (ongoing) return { ongoing, tryUntil, longestTimer }

  const { metadata, leader, blocked, queued, producerId, connected } = readings
  const waitsMs = [metadata, leader, blocked, queued, producerId].map((reading) => reading?.value ?? 0)
  const settledAt = Math.max(...waitsMs)
  if (!connected || !leader?.isPartial) return { settledAt }
  // The first attempt to the leader has failed, so the run goes on until a retry succeeds.
  if (connected.atLeast) return { ongoing: NOT_CONNECTED, tryUntil, longestTimer }
  return { settledAt: Math.max(settledAt, connected.value) }
}

function describeOngoingWait({ metadata, leader, blocked, producerId }: Readings): string | undefined {
  if (metadata?.atLeast) return 'the client has no metadata'
  if (leader?.atLeast) return NOT_CONNECTED
  if (blocked?.atLeast) return 'send() is blocked'
  if (producerId?.atLeast) return 'the producer has no ID'
  return undefined
}

/** About the time in which a default kernel gives up an attempt. */
const DEFAULT_KERNEL_ATTEMPT_MS = 135_000

/** Returns how many ms to follow a client that keeps trying: until the kernel could have given up on each address, and once more. */
export function findConnectingLimitMs({ hosts, config, kernel }: ClientWorld): number {
  // `finiteTimeout` returns 0 for a timeout that is too long for any run.
  const attemptMs = Math.max(DEFAULT_KERNEL_ATTEMPT_MS, finiteTimeout(attemptSchedule(kernel).givesUpAfter))
  const addresses = hosts.flatMap(({ conditions }) => conditions)
  // Without a setup timeout, only the idle timeout ends a stalled handshake.
  const stallingAddresses = addresses.filter((conditions) => conditions.some(({ channel }) => channel === 'stalls'))
  return attemptMs * (1 + addresses.length) + stallingAddresses.length * finiteTimeout(config.maxIdle)
}
