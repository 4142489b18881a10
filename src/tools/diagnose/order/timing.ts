// What follows from the numbers of a log: a stated limit, the age of the client, regular gaps, and timers that expire together.
//
// For example, NETWORK_EXCEPTION usually comes from an idle connection that a load balancer has dropped. That does not fit
// a producer that is 1 s old. Times are in ms.

import { formatPreciseDuration, formatResultDuration } from '../../../base/core/text/duration.ts'
import { compareVersions } from '../../../base/kafka/versions.ts'
import type { CauseId } from '../causes.ts'
import { isSameWriter, type Log, type Occurrence } from '../log/log.ts'
import { msBetween } from '../log/times.ts'
import { logEventOf } from '../logEvents.ts'
import { signs } from '../signs.ts'
import type { Inference } from './inference.ts'

/** A healthy broker in another region, or one in a short garbage collection, can take this long. */
const SHORT_LIMIT = 200
/** This is a twelfth of librdkafka's socket timeout, and less than people set. */
const SHORT_FLIGHT = 5000
/** The idle limits of load balancers and proxies begin at about 1 min. */
const LEAST_IDLE_LIMIT = 50_000
/** Lines within this time are about one moment. */
const SAME_MOMENT = 1000
const MINUTE = 60_000

const NOT_IDLE = { supports: [], excludes: ['idle-dropped', 'idle-closed'], excluded: 'An idle connection' } as const
const supporting = (sentence: string, ...supports: CauseId[]): Inference => ({
  sentence,
  supports,
  excludes: [],
  excluded: '',
})

/** On a dropped connection, the records can have used up their time in an earlier request. */
const hasSignOfDrop = ({ occurrences }: Log): boolean =>
  occurrences.some((each) => each.signs.some((n) => signs[n].supports?.includes('idle-dropped')))

function* ofStatedTimes(log: Log, { message, settings, stated, line }: Occurrence): Generator<Inference> {
  const [key] = message.settings
  const limit = Number(settings[key])
  if (limit > 0 && limit < SHORT_LIMIT && message.causes.includes('broker-paused'))
    yield supporting(`The client has ${key}=${limit}, and a healthy broker can take longer than that.`, 'too-short')
  const { elapsed = Infinity, isSinceSend } = stated
  if (isSinceSend && elapsed < SHORT_FLIGHT && !hasSignOfDrop(log))
    yield supporting(
      `The request in line ${line} timed out only ${formatPreciseDuration(elapsed)} after it was sent. So its records had used up their time in the queue, or a timeout is very short.`,
      'too-fast',
      'too-short',
    )
}

/** It needs the last line of each such message, because a later one can well be about an idle connection. */
function* ofYoungClient({ occurrences }: Log): Generator<Inference> {
  const ages = occurrences
    .filter(({ message }) => NOT_IDLE.excludes.some((id) => message.causes.includes(id)))
    .map(({ createdAt, lastAt }) => msBetween(createdAt, lastAt))
  if (ages.length > 0 && ages.every((age) => age >= 0 && age < LEAST_IDLE_LIMIT))
    yield {
      sentence: `The errors come within ${formatResultDuration(Math.round(Math.max(...ages)))} of the client’s start.`,
      ...NOT_IDLE,
    }
}

/**
 * The times between the lines of a message that have the same node and client as its first. Each client has its own
 * connections and timers (NetworkClient.handleTimedOutRequests). Empty if the log is too long to keep each line.
 */
function gapsOf({ entries }: Log, { message, stated }: Occurrence): number[] {
  const ofNode = entries.filter(({ id, node }) => id === message.id && node === stated.node)
  const own = ofNode.filter(({ instance }) => instance === ofNode[0].instance)
  const times = ofNode.every(({ count }) => count === 1) ? own.map(({ at }) => at).sort((a, b) => a - b) : []
  return times
    .slice(1)
    .map((at, n) => at - times[n])
    .filter((gap) => gap > SAME_MOMENT)
}

/** Returns the times between the request timeouts of one node. It is empty unless each is too short for an idle connection. */
function listRetryGaps(log: Log, occurrence: Occurrence): number[] {
  const { message, stated } = occurrence
  if (message.settings.join() !== 'request.timeout.ms' || message.isTimerOptional || stated.node === undefined)
    return []
  const gaps = gapsOf(log, occurrence)
  return gaps.every((gap) => gap < LEAST_IDLE_LIMIT) ? gaps : []
}

/** The time between at least 3 request timeouts of one node, if each follows the last at once. It is the timeout and a backoff. */
export function retryGapOf(log: Log, occurrence: Occurrence): number | undefined {
  const gaps = listRetryGaps(log, occurrence)
  const [least, most] = [Math.min(...gaps), Math.max(...gaps)]
  return gaps.length > 1 && most - least < SAME_MOMENT ? least : undefined
}

function* ofRegularGaps(log: Log, occurrence: Occurrence): Generator<Inference> {
  const { line, message } = occurrence
  const retryGaps = listRetryGaps(log, occurrence)
  if (retryGaps.length > 0)
    yield {
      sentence: `Starting at line ${line}, requests to one node time out again within ${formatResultDuration(Math.max(...retryGaps))}, although the client has opened a new connection.`,
      ...NOT_IDLE,
    }
  const gaps = message.causes.includes('idle-closed') ? gapsOf(log, occurrence) : []
  const isWholeMinutes = (gap: number): boolean =>
    gap > 2 * MINUTE && Math.abs(gap - MINUTE * Math.round(gap / MINUTE)) < SAME_MOMENT
  if (gaps.length > 2 && gaps.every(isWholeMinutes))
    yield supporting(
      `Starting at line ${line}, the disconnects are whole minutes apart, as if a timer closed the connection.`,
      'idle-closed',
    )
}

/** The default of broker.session.timeout.ms. */
const BROKER_SESSION = 9000

/** Only a heartbeat unfences a broker, and it starts a new session. So a whole session fits between two fencings. */
function* ofRepeatedFencing(log: Log, occurrence: Occurrence): Generator<Inference> {
  const { message, stated, line } = occurrence
  if (message.event !== 'fencing-broker' || stated.node === undefined) return
  const shortestGap = Math.min(...gapsOf(log, occurrence))
  if (shortestGap < BROKER_SESSION)
    yield {
      sentence: `Starting at line ${line}, broker ${stated.node} is fenced twice within ${formatResultDuration(shortestGap)}. It must have sent a heartbeat in between, so its session is even shorter than that.`,
      supports: ['too-short'],
      excludes: ['broker-down'],
      excluded: 'A stopped broker',
    }
}

/** This many lines about elections show a pattern, and not a single incident. */
const REPEATED_ELECTIONS = 3

/**
 * Only an elected leader can be deposed, and only the follower of one has a fetch timer. So if either message keeps
 * coming, a majority keeps voting. A leader that says that it misses the majority has resigned by itself.
 */
function* ofRepeatedElections({ occurrences, kafka }: Log, occurrence: Occurrence): Generator<Inference> {
  const { message, count, firstAt, lastAt, line } = occurrence
  const hasPreVote = kafka !== undefined && compareVersions(kafka, '4.0') >= 0
  const isDeposed = message.id === 'controller-renounces' && !hasPreVote
  if (count < REPEATED_ELECTIONS || !(isDeposed || message.id === 'raft-fetch-timeout')) return
  if (occurrences.some((other) => other.message.id === 'raft-check-quorum')) return
  const meanGapMs = msBetween(firstAt, lastAt) / (count - 1)
  if (meanGapMs > SAME_MOMENT && meanGapMs < MINUTE)
    yield {
      sentence: `Starting at line ${line}, a new election begins about every ${formatResultDuration(Math.round(meanGapMs))}, although the controllers have a leader in between.`,
      supports: ['voter-cannot-fetch'],
      excludes: ['no-majority'],
      excluded: 'A missing majority',
    }
}

/** Whether the first line of `b` comes at once after that of `a`. Without times, it must be the next line. */
function followsAtOnce(a: Occurrence, b: Occurrence): boolean {
  const gap = msBetween(a.stated.at, b.stated.at)
  return Number.isNaN(gap) ? b.line === a.line + 1 : gap >= 0 && gap <= SAME_MOMENT
}

/** At its connection timeout, KafkaJS ends the socket, and Node.js then reports the unfinished handshake (Connection.connect). */
function* ofAbortedHandshake({ occurrences }: Log): Generator<Inference> {
  const ofTimer = occurrences.filter(({ message }) => message.settings[0] === 'connectionTimeout')
  const timeout = ofTimer.find(({ message }) => message.event === 'connect-timeout')
  const close = ofTimer.find(({ message }) => message.event === 'handshake-closed')
  if (timeout && close && followsAtOnce(timeout, close))
    yield {
      sentence: `The handshake in line ${close.line} ends right after the timeout in line ${timeout.line}. At that timeout, the client closes the connection itself.`,
      supports: ['slow-connect'],
      excludes: ['tls', 'credentials'],
      excluded: 'A mistake in TLS or SASL',
    }
}

const withSetting = ({ occurrences }: Log, key: string): Occurrence | undefined =>
  occurrences.find(({ message }) => message.settings[0] === key && !message.isTimerOptional)

const areWithin = (a: Occurrence, b: Occurrence, ms: number): boolean =>
  Math.abs(Number(a.stated.at) - Number(b.stated.at)) <= ms

const provesExpiry = ({ message }: Occurrence): boolean => logEventOf(message).proves?.textBeforeTimer !== undefined

/** A consumer's heartbeats have their own thread, which goes on during a slow batch. */
function* ofBothConsumerTimers(log: Log): Generator<Inference> {
  const [session, poll] = ['session.timeout.ms', 'max.poll.interval.ms'].map((key) => withSetting(log, key))
  if (
    session?.role === 'consumer' &&
    poll?.role === 'consumer' &&
    isSameWriter(session, poll) &&
    [session, poll].every(provesExpiry) &&
    areWithin(session, poll, SAME_MOMENT)
  )
    yield {
      sentence: `The session and the poll interval expire together, in lines ${session.line} and ${poll.line}. A slow batch would not stop the heartbeats.`,
      supports: ['client-paused', 'consumer-paused'],
      excludes: ['slow-batch', 'application-hangs'],
      excluded: 'Slow processing',
    }
}

/** A running process notices an expiry within this time. Timeouts are whole seconds. */
const ON_TIME = 50

/** The pause of another broker does not silence ZooKeeper, and a paused process notices its own timeout late. */
function* ofTwoSilentPeers(log: Log): Generator<Inference> {
  const [zookeeper, broker] = ['zookeeper.session.timeout.ms', 'replica.socket.timeout.ms'].map((key) =>
    withSetting(log, key),
  )
  if (
    zookeeper &&
    broker &&
    Number(zookeeper.stated.elapsed) % 1000 < ON_TIME &&
    areWithin(zookeeper, broker, 2 * MINUTE)
  )
    yield supporting(
      `Both ZooKeeper and a broker are silent, in lines ${zookeeper.line} and ${broker.line}. This process notices its timeout on time, so it was probably not paused itself.`,
      'firewall',
    )
}

export const timingInferencesOf = (log: Log): Inference[] => [
  ...log.occurrences.flatMap((occurrence) => [
    ...ofStatedTimes(log, occurrence),
    ...ofRegularGaps(log, occurrence),
    ...ofRepeatedFencing(log, occurrence),
    ...ofRepeatedElections(log, occurrence),
  ]),
  ...ofAbortedHandshake(log),
  ...ofYoungClient(log),
  ...ofBothConsumerTimers(log),
  ...ofTwoSilentPeers(log),
]
