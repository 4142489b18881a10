// The rules that involve several settings: Kafka rejects the combination, adjusts a value or logs a warning.

import { isAtLeastVersion, releaseById } from '../releases.ts'
import { FETCH_WAIT_MAX, INT_MAX, settingOf, successorKeys } from './settings.ts'
import type { Component, Value } from './types.ts'
import { type FieldValidation, LONG_MAX, type Note, type NoteId, rejectedField } from './valueValidation.ts'

/** Values by Kafka key, either typed or as text from a properties file. */
export type Properties = { readonly [key: string]: Value }

export type Warning = 'X1' | 'X2-raised' | 'X5-raised' | 'X6-off' | 'X7' | 'deprecated'

const SETUP = 'socket.connection.setup.timeout.ms'
const SETUP_MAX = 'socket.connection.setup.timeout.max.ms'
const RECONNECT = 'reconnect.backoff.ms'
const RECONNECT_MAX = 'reconnect.backoff.max.ms'
const RETRY = 'retry.backoff.ms'
const RETRY_MAX = 'retry.backoff.max.ms'
const REQUEST = 'request.timeout.ms'
const IN_FLIGHT = 'max.in.flight.requests.per.connection'
const DRAFT_SETUP = 'connections.setup.timeout.ms'
const DNS = 'client.dns.lookup'
const DELIVERY = 'delivery.timeout.ms'
const LINGER = 'linger.ms'
const RETRIES = 'retries'
const ACKS = 'acks'
const IDEMPOTENCE = 'enable.idempotence'
const API = 'default.api.timeout.ms'
const SESSION = 'session.timeout.ms'
const HEARTBEAT = 'heartbeat.interval.ms'
const FETCH_WAIT = 'fetch.max.wait.ms'
const BLOCK = 'block.on.buffer.full'
const FETCH = 'metadata.fetch.timeout.ms'
const LAG_TIME = 'replica.lag.time.max.ms'
const MIN_ISR = 'min.insync.replicas'
const UNCLEAN = 'unclean.leader.election.enable'

/** The input and the accumulated output of the cross-setting rules. */
export type ValidationContext = {
  readonly kafka: string
  readonly component: Component
  readonly given: Properties
  readonly fields: FieldValidation[]
  readonly effective: { [key: string]: Value }
  readonly constant: { reconnect?: number; setup?: number; retry?: number }
  readonly warns: Warning[]
}

const isSet = (bench: ValidationContext, key: string): boolean => Object.hasOwn(bench.given, key)
const releaseHasSetting = (bench: ValidationContext, key: string): boolean =>
  settingOf(bench.kafka, key, bench.component) !== undefined
const isReleaseAtLeast = (bench: ValidationContext, first: string): boolean => {
  const release = releaseById(bench.kafka)
  return release !== undefined && isAtLeastVersion(release, first)
}

/** The effective value so far: adjusted, configured or default. */
function effectiveNumber(bench: ValidationContext, key: string): number {
  if (Object.hasOwn(bench.effective, key)) return Number(bench.effective[key])
  return Number(isSet(bench, key) ? bench.given[key] : settingOf(bench.kafka, key, bench.component)?.default)
}

/** X1: if only reconnect.backoff.ms is set, reconnect.backoff.max.ms gets the same value. */
function adjustReconnectBackoffMax(bench: ValidationContext): void {
  if (!isSet(bench, RECONNECT) || isSet(bench, RECONNECT_MAX) || !releaseHasSetting(bench, RECONNECT_MAX)) return
  const value = effectiveNumber(bench, RECONNECT)
  if (value !== effectiveNumber(bench, RECONNECT_MAX)) bench.effective[RECONNECT_MAX] = value
  if (isReleaseAtLeast(bench, '3.7.0')) bench.warns.push('X1')
  const note: Note = ['maximum follows', RECONNECT, value]
  bench.fields.push({ key: RECONNECT_MAX, verdict: 'adjusted', value, note, rule: 'X1' })
}

/** KIP-19: in 0.9, deprecated settings that are set override their successors. */
function applyDeprecatedSettings(bench: ValidationContext): void {
  const set = Object.keys(successorKeys).filter(
    (key) => isSet(bench, key) && settingOf(bench.kafka, key, bench.component)?.deprecated,
  )
  for (const key of set) {
    if (!overridesSuccessor(bench, key)) continue
    const successor = successorKeys[key] ?? key
    const value = key === BLOCK ? String(LONG_MAX) : effectiveNumber(bench, key)
    bench.effective[successor] = value
    bench.fields.push({
      key: successor,
      verdict: 'adjusted',
      value,
      note: ['replaced', key, value],
      rule: 'KIP-19',
    })
  }
  if (set.length > 0) bench.warns.push('deprecated')
}

/**
 * block.on.buffer.full=true takes precedence over metadata.fetch.timeout.ms. False has no effect (KafkaProducer's
 * constructor).
 */
function overridesSuccessor(bench: ValidationContext, key: string): boolean {
  const blocks = isSet(bench, BLOCK) && normalizedValue(bench, BLOCK) === 'true'
  return key === BLOCK ? blocks : key !== FETCH || !blocks
}

/**
 * X2: a delivery.timeout.ms below linger.ms + request.timeout.ms is rejected if set explicitly, and otherwise raised to
 * the sum.
 */
function checkDeliveryTimeout(bench: ValidationContext): void {
  if (!releaseHasSetting(bench, DELIVERY)) return
  capLinger(bench)
  const sum = minDeliveryTimeout(bench)
  if (effectiveNumber(bench, DELIVERY) >= sum) return
  if (isSet(bench, DELIVERY)) {
    bench.fields.push({ ...rejectedField(DELIVERY, 'X2', 'delivery too short', sum), rule: 'X2' })
    return
  }
  bench.effective[DELIVERY] = sum
  bench.warns.push('X2-raised')
  bench.fields.push({ key: DELIVERY, verdict: 'adjusted', value: sum, note: ['delivery raised', sum], rule: 'X2' })
  for (const key of [REQUEST, LINGER])
    if (isSet(bench, key)) bench.fields.push({ key, verdict: 'accepted', note: ['raises delivery', sum], rule: 'X2' })
}

/** Caps linger.ms at the largest int (KafkaProducer.lingerMs). */
function capLinger(bench: ValidationContext): void {
  if (effectiveNumber(bench, LINGER) <= INT_MAX) return
  bench.effective[LINGER] = INT_MAX
  const note: Note = ['linger capped', INT_MAX]
  bench.fields.push({ key: LINGER, verdict: 'adjusted', value: INT_MAX, note, rule: 'X2' })
}

/** linger.ms + request.timeout.ms. Up to 2.2.0, Kafka adds them as ints, which can overflow. */
function minDeliveryTimeout(bench: ValidationContext): number {
  const sum = effectiveNumber(bench, LINGER) + effectiveNumber(bench, REQUEST)
  if (sum <= INT_MAX) return sum
  return isReleaseAtLeast(bench, '2.2.1') ? INT_MAX : sum - 2 * (INT_MAX + 1)
}

/** The configured or default value as trimmed, lowercase text. */
const normalizedValue = (bench: ValidationContext, key: string): string =>
  String(bench.given[key] ?? settingOf(bench.kafka, key, bench.component)?.default)
    .trim()
    .toLowerCase()

/** Whether enable.idempotence is true, explicitly or by default. */
const isIdempotent = (bench: ValidationContext): boolean => normalizedValue(bench, IDEMPOTENCE) === 'true'

const isAcksAllOrUnset = (bench: ValidationContext): boolean =>
  ['all', '-1'].includes(String(bench.given[ACKS] ?? 'all').trim())

/**
 * X6: idempotence requires retries, acks=all and at most 5 in-flight requests. A conflict is rejected if idempotence is
 * set explicitly, and otherwise disables it.
 */
function checkIdempotence(bench: ValidationContext): void {
  if (!releaseHasSetting(bench, IDEMPOTENCE) || !isIdempotent(bench)) return
  const broken = idempotenceConflicts(bench)
  if (isSet(bench, IDEMPOTENCE)) checkExplicitIdempotence(bench, broken[0])
  else checkDefaultIdempotence(bench, broken)
}

/** The settings that conflict with idempotence, in the order in which the release checks them. */
function idempotenceConflicts(bench: ValidationContext): readonly string[] {
  const broken: { readonly [key: string]: boolean } = {
    [RETRIES]: isSet(bench, RETRIES) && effectiveNumber(bench, RETRIES) === 0,
    [ACKS]: !isAcksAllOrUnset(bench),
    [IN_FLIGHT]: effectiveNumber(bench, IN_FLIGHT) > 5,
  }
  const order = isReleaseAtLeast(bench, '2.5.0')
    ? [RETRIES, ACKS, IN_FLIGHT]
    : isReleaseAtLeast(bench, '2.1.0')
      ? [IN_FLIGHT, RETRIES, ACKS]
      : [RETRIES, IN_FLIGHT, ACKS]
  return order.filter((key) => broken[key])
}

/** With explicit idempotence, Kafka rejects a conflicting setting and adjusts those that are not set. */
function checkExplicitIdempotence(bench: ValidationContext, broken: string | undefined): void {
  if (broken !== undefined) {
    bench.fields.push({ ...rejectedField(broken, 'X6', 'idempotence needs', broken), rule: 'X6' })
    return
  }
  const follows = (key: string, value: Value) => {
    if (isSet(bench, key) || settingOf(bench.kafka, key, bench.component)?.default === value) return
    bench.effective[key] = value
    bench.fields.push({ key, verdict: 'adjusted', value, note: ['follows idempotence', value], rule: 'X6' })
  }
  follows(ACKS, 'all')
  follows(RETRIES, INT_MAX)
}

/**
 * A conflict disables idempotence that is on by default. Since 4.0, more than 5 in-flight requests are rejected
 * instead.
 */
function checkDefaultIdempotence(bench: ValidationContext, broken: readonly string[]): void {
  if (broken.length === 0) return
  const tooMany = broken.includes(IN_FLIGHT)
  if (tooMany && isReleaseAtLeast(bench, '4.0.0')) {
    bench.fields.push({ ...rejectedField(IN_FLIGHT, 'X6', 'idempotence is on'), rule: 'X6' })
    return
  }
  bench.effective[IDEMPOTENCE] = 'false'
  if (tooMany) bench.warns.push('X6-off')
  const note: Note = ['switched off', broken.join(' and '), tooMany]
  bench.fields.push({ key: IDEMPOTENCE, verdict: 'adjusted', value: 'false', note, rule: 'X6' })
  for (const key of broken) bench.fields.push({ key, verdict: 'accepted', note: ['switches off', key], rule: 'X6' })
}

type Wait = 'reconnect' | 'setup' | 'retry'

/**
 * X7: if the maximum is <= the base, the wait is constant. It equals the base or, since 3.7, the smaller of the two.
 */
function checkConstantWait(bench: ValidationContext, wait: Wait, key: string, maxKey: string): void {
  const base = effectiveNumber(bench, key)
  const max = effectiveNumber(bench, maxKey)
  if (max > base) return
  const capped = isReleaseAtLeast(bench, '3.7.0')
  const value = capped ? max : base
  bench.constant[wait] = value
  if (max === base) return
  if (capped && wait !== 'reconnect') bench.warns.push('X7')
  const [winner, loser] = capped ? [maxKey, key] : [key, maxKey]
  // The metadata loop still polls every reconnect.backoff.ms, even if the backoff itself is capped.
  const ticks = capped && wait === 'reconnect'
  const note: Note = ['constant wait', maxKey, key, value, winner, ...(ticks ? [base] : [])]
  bench.fields.push({
    key: loser,
    verdict: ticks ? 'accepted' : 'adjusted',
    ...(!ticks && { value }),
    note,
    rule: 'X7',
  })
}

/** X8: Kafka does not validate the setup timeout. */
function noteNonPositiveSetupTimeout(bench: ValidationContext, key: string): void {
  if (!isSet(bench, key) || effectiveNumber(bench, key) > 0) return
  bench.fields.push({ key, verdict: 'accepted', note: ['setup unchecked'], rule: 'X8' })
}

/** X3: up to 1.1, a consumer's request.timeout.ms must be greater than session.timeout.ms and fetch.max.wait.ms. */
function checkConsumerRequestTimeout(bench: ValidationContext): void {
  if (bench.component !== 'consumer' || isReleaseAtLeast(bench, '2.0.0')) return
  const longest = Math.max(effectiveNumber(bench, SESSION), effectiveNumber(bench, FETCH_WAIT))
  if (effectiveNumber(bench, REQUEST) > longest) return
  bench.fields.push({ ...rejectedField(REQUEST, 'X3', 'request too short', longest), rule: 'X3' })
}

/** X4: a consumer's heartbeat.interval.ms must be less than session.timeout.ms. */
function checkHeartbeatInterval(bench: ValidationContext): void {
  if (bench.component !== 'consumer' || effectiveNumber(bench, HEARTBEAT) < effectiveNumber(bench, SESSION)) return
  const key = isSet(bench, HEARTBEAT) ? HEARTBEAT : SESSION
  bench.fields.push({ ...rejectedField(key, 'X4', 'heartbeat too long', HEARTBEAT, SESSION), rule: 'X4' })
}

/**
 * X5: an admin client's default.api.timeout.ms below request.timeout.ms is rejected if set explicitly, and otherwise
 * raised.
 */
function checkAdminApiTimeout(bench: ValidationContext): void {
  if (bench.component !== 'admin' || !releaseHasSetting(bench, API)) return
  const request = effectiveNumber(bench, REQUEST)
  if (effectiveNumber(bench, API) >= request) return
  if (isSet(bench, API)) {
    bench.fields.push({ ...rejectedField(API, 'X5', 'call too short', request), rule: 'X5' })
    return
  }
  bench.effective[API] = request
  bench.warns.push('X5-raised')
  bench.fields.push({ key: API, verdict: 'adjusted', value: request, note: ['call raised', request], rule: 'X5' })
  bench.fields.push({ key: REQUEST, verdict: 'accepted', note: ['raises call', request], rule: 'X5' })
}

/**
 * A broker does not start if replica.lag.time.max.ms is less than replica.fetch.wait.max.ms
 * (KafkaConfig.validateValues).
 */
function checkReplicaLagTime(bench: ValidationContext): void {
  if (!isSet(bench, LAG_TIME) || effectiveNumber(bench, LAG_TIME) >= FETCH_WAIT_MAX) return
  bench.fields.push(rejectedField(LAG_TIME, 'ordering', 'lag below wait', FETCH_WAIT_MAX))
}

const REPLICAS = 3

/** Adds notes for values that Kafka accepts but that may not have the expected effect. */
function noteReplicationPitfalls(bench: ValidationContext): void {
  const note = (key: string, id: NoteId, ...of: readonly Value[]) =>
    bench.fields.push({ key, verdict: 'accepted', note: [id, ...of] })
  if (isSet(bench, MIN_ISR) && effectiveNumber(bench, MIN_ISR) > REPLICAS)
    note(MIN_ISR, isReleaseAtLeast(bench, '3.7.0') ? 'counts as replicas' : 'more than replicas', REPLICAS)
  if (isSet(bench, MIN_ISR) && effectiveNumber(bench, MIN_ISR) > 1 && !['all', '-1'].includes(acksIn(bench)))
    note(MIN_ISR, 'only with all', acksIn(bench))
  const isUnclean = isSet(bench, UNCLEAN) && normalizedValue(bench, UNCLEAN) === 'true'
  if (isUnclean && isReleaseAtLeast(bench, '3.0.0') && !isReleaseAtLeast(bench, '3.9.0'))
    note(UNCLEAN, 'not with KRaft')
}

/** The effective acks. */
const acksIn = (bench: ValidationContext): string => normalizedValue(bench, ACKS)

export function applyRules(bench: ValidationContext): void {
  if (bench.component === 'topic') {
    checkReplicaLagTime(bench)
    noteReplicationPitfalls(bench)
    return
  }
  applyDeprecatedSettings(bench)
  adjustReconnectBackoffMax(bench)
  if (releaseHasSetting(bench, RECONNECT_MAX)) checkConstantWait(bench, 'reconnect', RECONNECT, RECONNECT_MAX)
  if (releaseHasSetting(bench, SETUP)) checkConstantWait(bench, 'setup', SETUP, SETUP_MAX)
  if (releaseHasSetting(bench, RETRY_MAX)) checkConstantWait(bench, 'retry', RETRY, RETRY_MAX)
  checkDeliveryTimeout(bench)
  checkIdempotence(bench)
  checkAdminApiTimeout(bench)
  checkConsumerRequestTimeout(bench)
  checkHeartbeatInterval(bench)
  if (releaseHasSetting(bench, SETUP)) noteNonPositiveSetupTimeout(bench, SETUP)
  if (releaseHasSetting(bench, DRAFT_SETUP)) noteNonPositiveSetupTimeout(bench, DRAFT_SETUP)
  if (isSet(bench, DNS) && bench.given[DNS] === 'default' && isReleaseAtLeast(bench, '2.6.0'))
    bench.warns.push('deprecated')
}

/** The setting that overrides `key` under a rule. */
export function overridingSetting(key: string, rule: Exclude<FieldValidation['rule'], 'KIP-19' | undefined>): string {
  if (rule === 'X1') return RECONNECT
  if (rule === 'X5') return REQUEST
  if (rule === 'X2') return key === LINGER ? 'the largest int' : `${LINGER} + ${REQUEST}`
  if (rule === 'X6') return key === IDEMPOTENCE ? [RETRIES, ACKS, IN_FLIGHT].join(', ') : IDEMPOTENCE
  const pairs = [
    [RECONNECT, RECONNECT_MAX],
    [SETUP, SETUP_MAX],
    [RETRY, RETRY_MAX],
  ]
  return pairs.flatMap(([base, max]) => (key === base ? [max] : key === max ? [base] : []))[0] ?? key
}
