// Shows the timeouts of a producer, a consumer or an admin client as nested bars. For example, a delivery timeout of
// 120 s contains a request timeout of 30 s. If the inner bar does not fit, it has a conflict. A group has the bars of
// one call or timer, and a sentence about its worst case.
//
// Each builder returns a list, because a bar is left out if its time is NaN: the release lacks the setting, or its
// value is invalid.

import { formatCount } from '../../../base/core/text/grammar.ts'
import { type BatchExpiry, longestWaitsOfBatch } from '../../../base/kafka/batchExpiry.ts'
import { INT_MAX } from '../../../base/kafka/settings/numberLimits.ts'
import { valueIn, verdictOf } from '../../../base/kafka/verdicts/verdict.ts'
import type { Configuration } from '../check.ts'
import { brokerFor, failoverTime, hasSecondServer } from '../cluster.ts'
import type { Bar, BarGroup } from '../report.ts'
import { derivedBar, formatLimit, groupBars, hasSetting, isReleaseBefore, settingBar, usedNumber } from './parts.ts'

const REQUEST = 'request.timeout.ms'
const DELIVERY = 'delivery.timeout.ms'
const API = 'default.api.timeout.ms'
const SETUP = 'socket.connection.setup.timeout.ms'
const POLL = 'max.poll.interval.ms'
const FETCH_WAIT = 'fetch.max.wait.ms'

/** When Linux 6.5 and later stop sending SYNs by default. */
const KERNEL_TIMEOUT_MS = 131_000
/** As a count, Integer.MAX_VALUE means no limit. */
const UNLIMITED = INT_MAX
/** Jitter adds up to 20% (ClusterConnectionStates). */
const MAX_JITTER_FACTOR = 1.2

export function producerGroups(config: Configuration): readonly BarGroup[] {
  return [...buildSendGroup(config), ...buildDeliveryGroup(config)]
}

export function consumerGroups(config: Configuration): readonly BarGroup[] {
  const groups = [...buildSessionGroup(config), ...buildPollGroup(config), ...buildCallGroup(config, 'partitionsFor()')]
  const setsTimeOfFetch = FETCH_WAIT in config.given || REQUEST in config.given
  if (setsTimeOfFetch) groups.push(...buildFetchGroup(config, REQUEST, FETCH_WAIT))
  return groups
}

export function adminGroups(config: Configuration): readonly BarGroup[] {
  return buildCallGroup(config, 'listTopics()')
}

/** Returns the group of the old Scala producer. */
export function oldProducerGroups(config: Configuration): readonly BarGroup[] {
  return groupBars('send()', 'Each request takes', usedNumber(config, REQUEST), settingBar(config, 'Request', REQUEST))
}

/** Returns the group of the old Scala consumer. */
export function oldConsumerGroups(config: Configuration): readonly BarGroup[] {
  return buildFetchGroup(config, 'socket.timeout.ms', 'fetch.wait.max.ms')
}

function buildSendGroup(config: Configuration): readonly BarGroup[] {
  const key = hasSetting(config, 'max.block.ms') ? 'max.block.ms' : 'metadata.fetch.timeout.ms'
  const blockMs = usedNumber(config, key)
  const blockBar = settingBar(config, 'Block', key, { inside: buildConnectBar(config, blockMs) })
  return groupBars('send()', 'send() blocks for', blockMs, blockBar)
}

function buildDeliveryGroup(config: Configuration): readonly BarGroup[] {
  const lingerMs = usedNumber(config, 'linger.ms')
  const requestMs = usedNumber(config, REQUEST)
  const excessMs = lingerMs + requestMs - usedNumber(config, DELIVERY)
  const conflict =
    excessMs > 0 ? `The delivery timeout is ${formatLimit(excessMs)} too short for one attempt` : undefined
  // The longer of the two gets the conflict.
  const isLingerLonger = lingerMs > requestMs
  const totalMs = findLongestDeliveryMs(config)
  const inside = [
    ...settingBar(config, 'Linger', 'linger.ms', { conflict: isLingerLonger ? conflict : undefined }),
    ...settingBar(config, 'Request', REQUEST, { conflict: isLingerLonger ? undefined : conflict }),
    ...buildRetriesBar(config, totalMs),
  ]

  if (hasSetting(config, DELIVERY)) {
    const deliveryBar = settingBar(config, 'Delivery', DELIVERY, { inside })
    return groupBars('Delivery', 'After send(), delivering a record takes', totalMs, deliveryBar)
  }
  const attemptsBar = derivedBar('All attempts', totalMs, { inside })
  return groupBars('Delivery', 'After send(), delivering a single record takes', totalMs, attemptsBar)
}

/** Returns how long a batch can take with all its retries, or Infinity if nothing limits that. */
function findLongestDeliveryMs(config: Configuration): number {
  // Each entry is a setting, and how many times a batch can wait for it, such as `['request.timeout.ms', 2]`.
  const waits = Object.entries(longestWaitsOfBatch(findBatchExpiry(config), usedNumber(config, 'retries')))
  if (waits.length === 0) return Infinity
  let totalMs = 0
  for (const [key, times] of waits) totalMs += times * usedNumber(config, key)
  return totalMs
}

/**
 * Returns the rule by which the release expires a batch. Before the delivery timeout existed, the request timeout did
 * that.
 */
function findBatchExpiry(config: Configuration): BatchExpiry {
  if (hasSetting(config, DELIVERY)) return 'delivery timeout'
  if (!hasSetting(config, REQUEST)) return 'none'
  return isReleaseBefore(config, '0.10.0') ? 'from last attempt' : 'from last append'
}

/** Returns the group of a blocking call such as `listTopics()`. */
function buildCallGroup(config: Configuration, exampleCall: string): readonly BarGroup[] {
  // Before KIP-266 and KIP-533, the request timeout bounds the whole call.
  const key = hasSetting(config, API) ? API : REQUEST
  const limitMs = usedNumber(config, key)
  const inside = [...buildConnectBar(config, limitMs)]
  if (key === API) {
    // A consumer may have a longer request timeout: its call just ends first.
    const isRequestTooLong = config.component === 'admin' && usedNumber(config, REQUEST) > limitMs
    const conflict = isRequestTooLong ? 'Longer than the whole call' : undefined
    inside.push(...settingBar(config, 'Request', REQUEST, { conflict }))
  }
  inside.push(...buildRetriesBar(config, limitMs))
  return groupBars('Calls', `A call such as ${exampleCall} takes`, limitMs, settingBar(config, 'Call', key, { inside }))
}

/** Returns the bar of the first connection attempt within a call. */
function buildConnectBar(config: Configuration, callLimitMs: number): readonly Bar[] {
  if (!hasSetting(config, SETUP)) {
    const conflict = findConnectConflict(config, KERNEL_TIMEOUT_MS, callLimitMs)
    return derivedBar('Connect (only Linux limits it)', KERNEL_TIMEOUT_MS, { conflict })
  }
  // If the setup timeout does not grow from one attempt to the next, `constant.setup` has its value. It then has no
  // jitter either.
  const constantValue = verdictOf(config).constant.setup
  const ms = Number(constantValue ?? usedNumber(config, SETUP))
  const longestAttemptMs = constantValue ? ms : ms * MAX_JITTER_FACTOR
  const conflict = findConnectConflict(config, longestAttemptMs, callLimitMs)
  return settingBar(config, 'Connect', SETUP, { ms, conflict })
}

/**
 * Returns a conflict if one connection attempt can outlast the call, so that the client never tries its other servers.
 */
function findConnectConflict(config: Configuration, attemptMs: number, callLimitMs: number): string | undefined {
  // Until KAFKA-4024, clients since 0.9 connect to other servers in the meantime.
  const triesOthersMeanwhile = !isReleaseBefore(config, '0.9') && isReleaseBefore(config, '0.10.2')
  if (triesOthersMeanwhile || !hasSecondServer(config)) return undefined
  return attemptMs > callLimitMs ? 'The call can fail if one broker is offline' : undefined
}

/** Returns the bar of all backoffs, but only if the retries can run out before the limit. */
function buildRetriesBar(config: Configuration, limitMs: number): readonly Bar[] {
  const retries = usedNumber(config, 'retries')
  if (retries === UNLIMITED) return []
  const backoffMs = sumBackoffsMs(config, retries)
  const canRunOut = backoffMs > 0 && backoffMs < limitMs
  if (!canRunOut) return []
  const endsBeforeFailover = hasSetting(config, DELIVERY) && backoffMs < failoverTime(config)
  const conflict = endsBeforeFailover ? 'Retries can run out during a failover' : undefined
  return derivedBar(`Backoff of ${formatCount(retries, 'retry', 'retries')}`, backoffMs, { conflict })
}

/** Returns the sum of the backoffs before all retries, without jitter. They double up to their maximum (KIP-580). */
function sumBackoffsMs(config: Configuration, retries: number): number {
  let backoffMs = usedNumber(config, 'retry.backoff.ms')
  const maxMs = hasSetting(config, 'retry.backoff.max.ms') ? usedNumber(config, 'retry.backoff.max.ms') : backoffMs
  let totalMs = 0
  let retriesLeft = retries
  while (retriesLeft > 0 && backoffMs > 0 && backoffMs < maxMs) {
    totalMs += backoffMs
    backoffMs *= 2
    retriesLeft--
  }
  return totalMs + retriesLeft * Math.min(backoffMs, maxMs)
}

function buildSessionGroup(config: Configuration): readonly BarGroup[] {
  // With the consumer protocol of KIP-848, the broker's settings apply.
  const protocol = hasSetting(config, 'group.protocol') ? valueIn(config, 'group.protocol') : undefined
  const isSetByBroker = /consumer/i.test(protocol ?? '')
  const owner = isSetByBroker ? brokerFor(config) : config
  const sessionKey = isSetByBroker ? 'group.consumer.session.timeout.ms' : 'session.timeout.ms'
  const heartbeatKey = isSetByBroker ? 'group.consumer.heartbeat.interval.ms' : 'heartbeat.interval.ms'

  const sessionMs = usedNumber(owner, sessionKey)
  const conflict = findHeartbeatConflict(usedNumber(owner, heartbeatKey), sessionMs)
  const inside = [...settingBar(owner, 'Heartbeat', heartbeatKey, { conflict })]
  // Before KIP-62, only poll() sends heartbeats.
  if (!hasSetting(config, POLL)) inside.push(...buildProcessingBar(config, sessionMs))

  const title = isSetByBroker ? 'Session (set by the broker)' : 'Session'
  return groupBars(title, 'Detecting a crash takes', sessionMs, settingBar(owner, 'Session', sessionKey, { inside }))
}

function findHeartbeatConflict(heartbeatMs: number, sessionMs: number): string | undefined {
  if (heartbeatMs >= sessionMs) return 'Not shorter than the session timeout'
  if (3 * heartbeatMs > sessionMs) return 'More than a third of the session timeout'
  return undefined
}

function buildPollGroup(config: Configuration): readonly BarGroup[] {
  if (!hasSetting(config, POLL)) return []
  const intervalMs = usedNumber(config, POLL)
  const inside: Bar[] = []
  // Some frameworks go on polling while the application processes records.
  if (!config.keepsPolling) {
    inside.push(...buildProcessingBar(config, intervalMs))
    if (usedNumber(config, API) > intervalMs) {
      inside.push(...settingBar(config, 'Call', API, { conflict: 'One blocked call makes the next poll() late' }))
    }
  }
  return groupBars('poll()', 'Processing may take', intervalMs, settingBar(config, 'Interval', POLL, { inside }))
}

/** Returns the bar of the time that the application needs for the records of one poll(). */
function buildProcessingBar(config: Configuration, limitMs: number): readonly Bar[] {
  const records = usedNumber(config, 'max.poll.records')
  if (records === UNLIMITED) return []
  const msPerRecord = config.assumed.timePerRecord
  const processingMs = records * msPerRecord
  const conflict = processingMs > limitMs ? 'The next poll() comes too late' : undefined
  const label = `${formatCount(records, 'record')} at an assumed ${formatLimit(msPerRecord)}`
  return derivedBar(label, processingMs, { conflict })
}

/** Returns the group of a Fetch. `timeoutKey` limits it, and the broker holds it for `waitKey` if there are no records. */
function buildFetchGroup(config: Configuration, timeoutKey: string, waitKey: string): readonly BarGroup[] {
  const timeoutMs = usedNumber(config, timeoutKey)
  const conflict = usedNumber(config, waitKey) >= timeoutMs ? 'A Fetch without new records times out' : undefined
  const waitBar = settingBar(config, 'Wait for records', waitKey, { conflict })
  return groupBars(
    'Fetch',
    'A request takes',
    timeoutMs,
    settingBar(config, 'Request', timeoutKey, { inside: waitBar }),
  )
}
