// The bars of producers, consumers and admin clients.

import { formatCount } from '../../../base/core/text/grammar.ts'
import { type BatchExpiry, longestWaitsOfBatch } from '../../../base/kafka/batchExpiry.ts'
import { INT_MAX } from '../../../base/kafka/settings/numberLimits.ts'
import { valueIn, verdictOf } from '../../../base/kafka/verdicts/verdict.ts'
import type { Configuration } from '../check.ts'
import { brokerFor, failoverTime, hasSecondServer } from '../cluster.ts'
import type { Bar, BarGroup } from '../report.ts'
import { derivedBar, formatLimit, group, hasSetting, isBefore, settingBar, usedNumber } from './parts.ts'

const REQUEST = 'request.timeout.ms'
const DELIVERY = 'delivery.timeout.ms'
const API = 'default.api.timeout.ms'
const SETUP = 'socket.connection.setup.timeout.ms'
const POLL = 'max.poll.interval.ms'

/** When Linux 6.5 and later stop sending SYNs by default, in ms. */
const KERNEL_TIMEOUT = 131_000
/** As a count, Integer.MAX_VALUE means no limit. */
const UNLIMITED = INT_MAX
/** Jitter adds up to 20% (ClusterConnectionStates). */
const MAX_JITTER = 1.2

/** The first connection attempt within a call of `limit` ms. */
function connectBar(config: Configuration, limit: number): readonly Bar[] {
  // Until KAFKA-4024, clients since 0.9 connect to other servers in the meantime.
  const triesOthers = !isBefore(config, '0.9') && isBefore(config, '0.10.2')
  const couldMoveOn = !triesOthers && hasSecondServer(config)
  const conflictAt = (ms: number) => couldMoveOn && ms > limit && '1 unreachable server can fail the call'
  if (!hasSetting(config, SETUP))
    return derivedBar('Connect (only Linux limits it)', KERNEL_TIMEOUT, { conflict: conflictAt(KERNEL_TIMEOUT) })
  const constant = verdictOf(config).constant.setup
  const ms = Number(constant ?? usedNumber(config, SETUP))
  return settingBar(config, 'Connect', SETUP, { ms, conflict: conflictAt(constant ? ms : ms * MAX_JITTER) })
}

/** The sum of the backoffs before `retries` retries, without jitter. They double up to their maximum (KIP-580). */
function totalBackoff(config: Configuration, retries: number): number {
  let next = usedNumber(config, 'retry.backoff.ms')
  const max = hasSetting(config, 'retry.backoff.max.ms') ? usedNumber(config, 'retry.backoff.max.ms') : next
  let total = 0
  let left = retries
  for (; left > 0 && next > 0 && next < max; left--, next *= 2) total += next
  return total + left * Math.min(next, max)
}

/** Only if the retries can run out before `limit` ms. */
function retriesBar(config: Configuration, limit: number): readonly Bar[] {
  const retries = usedNumber(config, 'retries')
  if (retries === UNLIMITED) return []
  const ms = totalBackoff(config, retries)
  const conflict = hasSetting(config, DELIVERY) && ms < failoverTime(config) && 'Retries can run out during a failover'
  return ms > 0 && ms < limit
    ? derivedBar(`Backoff of ${formatCount(retries, 'retry', 'retries')}`, ms, { conflict })
    : []
}

function batchExpiryOf(config: Configuration): BatchExpiry {
  if (hasSetting(config, DELIVERY)) return 'delivery timeout'
  if (!hasSetting(config, REQUEST)) return 'none'
  return isBefore(config, '0.10.0') ? 'from last attempt' : 'from last append'
}

function deliveryGroup(config: Configuration): readonly BarGroup[] {
  const [delivery, request, linger, retries] = [DELIVERY, REQUEST, 'linger.ms', 'retries'].map((key) =>
    usedNumber(config, key),
  )
  const waits = Object.entries(longestWaitsOfBatch(batchExpiryOf(config), retries))
  const total =
    waits.length > 0 ? waits.reduce((sum, [key, times]) => sum + times * usedNumber(config, key), 0) : Infinity
  const isBounded = hasSetting(config, DELIVERY)
  const excess = linger + request - delivery
  const conflict = excess > 0 && `Linger + request is ${formatLimit(excess)} longer than delivery`
  const inside = [
    ...settingBar(config, 'Linger', 'linger.ms', { conflict: linger > request && conflict }),
    ...settingBar(config, 'Request', REQUEST, { conflict: linger <= request && conflict }),
    ...retriesBar(config, total),
  ]
  return isBounded
    ? group('Delivery', 'After send(), a record takes', total, settingBar(config, 'Delivery', DELIVERY, { inside }))
    : group('Delivery', 'After send(), a single record takes', total, derivedBar('All attempts', total, { inside }))
}

export function producerGroups(config: Configuration): readonly BarGroup[] {
  const key = hasSetting(config, 'max.block.ms') ? 'max.block.ms' : 'metadata.fetch.timeout.ms'
  const block = usedNumber(config, key)
  const bars = settingBar(config, 'Block', key, { inside: connectBar(config, block) })
  return [...group('send()', 'It blocks for', block, bars), ...deliveryGroup(config)]
}

/** Before KIP-266 and KIP-533, the request timeout bounds the whole call. */
function callGroup(config: Configuration, call: string): readonly BarGroup[] {
  const key = hasSetting(config, API) ? API : REQUEST
  const limit = usedNumber(config, key)
  // A consumer may have a longer request timeout: its call just ends first.
  const conflict = config.component === 'admin' && usedNumber(config, REQUEST) > limit && 'Longer than the whole call'
  const inside = [
    ...connectBar(config, limit),
    ...(key === API ? settingBar(config, 'Request', REQUEST, { conflict }) : []),
    ...retriesBar(config, limit),
  ]
  return group('Calls', `A call such as ${call} takes`, limit, settingBar(config, 'Call', key, { inside }))
}

export const adminGroups = (config: Configuration): readonly BarGroup[] => callGroup(config, 'listTopics()')

function processingBar(config: Configuration, limit: number): readonly Bar[] {
  const records = usedNumber(config, 'max.poll.records')
  if (records === UNLIMITED) return []
  const { timePerRecord } = config.assumed
  const ms = records * timePerRecord
  return derivedBar(`${formatCount(records, 'record')} at an assumed ${formatLimit(timePerRecord)}`, ms, {
    conflict: ms > limit && 'The next poll() comes too late',
  })
}

function sessionGroup(config: Configuration): readonly BarGroup[] {
  // With KIP-848, the broker's settings apply.
  const isOnBroker = hasSetting(config, 'group.protocol') && /consumer/i.test(valueIn(config, 'group.protocol') ?? '')
  const owner = isOnBroker ? brokerFor(config) : config
  const keys = ['session.timeout.ms', 'heartbeat.interval.ms'].map((key) =>
    isOnBroker ? `group.consumer.${key}` : key,
  )
  const [session, heartbeat] = keys.map((key) => usedNumber(owner, key))
  const conflict =
    heartbeat >= session
      ? 'Not shorter than the session'
      : 3 * heartbeat > session && 'More than a third of the session'
  const inside = [
    ...settingBar(owner, 'Heartbeat', keys[1], { conflict }),
    // Before KIP-62, only poll() sends heartbeats.
    ...(hasSetting(config, POLL) ? [] : processingBar(config, session)),
  ]
  const bars = settingBar(owner, 'Session', keys[0], { inside })
  return group(isOnBroker ? 'Session (set by the broker)' : 'Session', 'Detecting a crash takes', session, bars)
}

function pollGroup(config: Configuration): readonly BarGroup[] {
  if (!hasSetting(config, POLL)) return []
  const poll = usedNumber(config, POLL)
  const call = settingBar(config, 'Call', API, { conflict: '1 blocked call makes the next poll() late' })
  const inside = config.keepsPolling
    ? []
    : [...processingBar(config, poll), ...(usedNumber(config, API) > poll ? call : [])]
  return group('poll()', 'Processing may take', poll, settingBar(config, 'Interval', POLL, { inside }))
}

/** A request of `timeoutKey`, which the broker holds for `waitKey` if it has no records. */
function fetchGroup(config: Configuration, timeoutKey: string, waitKey: string): readonly BarGroup[] {
  const timeout = usedNumber(config, timeoutKey)
  const conflict = usedNumber(config, waitKey) >= timeout && 'A Fetch without new records times out'
  const inside = settingBar(config, 'Wait for records', waitKey, { conflict })
  return group('Fetch', 'A request takes', timeout, settingBar(config, 'Request', timeoutKey, { inside }))
}

export const consumerGroups = (config: Configuration): readonly BarGroup[] => [
  ...sessionGroup(config),
  ...pollGroup(config),
  ...callGroup(config, 'partitionsFor()'),
  ...('fetch.max.wait.ms' in config.given || REQUEST in config.given
    ? fetchGroup(config, REQUEST, 'fetch.max.wait.ms')
    : []),
]

export const oldProducerGroups = (config: Configuration): readonly BarGroup[] =>
  group('send()', 'Each request takes', usedNumber(config, REQUEST), settingBar(config, 'Request', REQUEST))

export const oldConsumerGroups = (config: Configuration): readonly BarGroup[] =>
  fetchGroup(config, 'socket.timeout.ms', 'fetch.wait.max.ms')
