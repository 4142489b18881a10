// The rules that involve several settings: Kafka rejects the combination, adjusts a value or logs a warning.

import { compareVersions } from '../versions.ts'
import { keyUnderProtocol, PROTOCOL_KEY } from './groupProtocol.ts'
import { INT_MAX } from './numberLimits.ts'
import { FETCH_WAIT_MAX, successorKeys } from './settings.ts'
import type { Component, Value } from './types.ts'
import { type FieldValidation, LONG_MAX, type NoteId, rejectedField, type ValidationNote } from './valueValidation.ts'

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
const REPLICA_WAIT = 'replica.fetch.wait.max.ms'
const MIN_ISR = 'min.insync.replicas'
const UNCLEAN = 'unclean.leader.election.enable'

/** The input and the accumulated output of the cross-setting rules. */
export type ValidationContext = {
  /** The exact release. */
  readonly version: string
  readonly definitionOf: (key: string) => { readonly default?: Value; readonly deprecated?: boolean } | undefined
  readonly component: Component
  readonly given: Properties
  readonly fields: FieldValidation[]
  readonly effective: { [key: string]: Value }
  readonly constant: { reconnect?: number; setup?: number; retry?: number }
  readonly warns: Warning[]
}

const isSet = (context: ValidationContext, key: string): boolean => Object.hasOwn(context.given, key)
const releaseHasSetting = (context: ValidationContext, key: string): boolean => context.definitionOf(key) !== undefined
const isReleaseAtLeast = (context: ValidationContext, first: string): boolean =>
  compareVersions(context.version, first) >= 0

/** The effective value so far: adjusted, configured or default. */
function effectiveNumber(context: ValidationContext, key: string): number {
  if (Object.hasOwn(context.effective, key)) return Number(context.effective[key])
  return Number(isSet(context, key) ? context.given[key] : context.definitionOf(key)?.default)
}

/** X1: if only reconnect.backoff.ms is set, reconnect.backoff.max.ms gets the same value. */
function adjustReconnectBackoffMax(context: ValidationContext): void {
  if (!isSet(context, RECONNECT) || isSet(context, RECONNECT_MAX) || !releaseHasSetting(context, RECONNECT_MAX)) return
  const value = effectiveNumber(context, RECONNECT)
  if (value !== effectiveNumber(context, RECONNECT_MAX)) context.effective[RECONNECT_MAX] = value
  if (isReleaseAtLeast(context, '3.7.0')) context.warns.push('X1')
  const note: ValidationNote = ['maximum follows', RECONNECT, value]
  context.fields.push({ key: RECONNECT_MAX, verdict: 'adjusted', value, note, rule: 'X1' })
}

/** KIP-19: in 0.9, deprecated settings that are set override their successors. */
function applyDeprecatedSettings(context: ValidationContext): void {
  const set = Object.keys(successorKeys).filter((key) => isSet(context, key) && context.definitionOf(key)?.deprecated)
  for (const key of set) {
    if (!overridesSuccessor(context, key)) continue
    const successor = successorKeys[key] ?? key
    const value = key === BLOCK ? String(LONG_MAX) : effectiveNumber(context, key)
    context.effective[successor] = value
    context.fields.push({
      key: successor,
      verdict: 'adjusted',
      value,
      note: ['replaced', key, value],
      rule: 'KIP-19',
    })
  }
  if (set.length > 0) context.warns.push('deprecated')
}

/**
 * block.on.buffer.full=true takes precedence over metadata.fetch.timeout.ms. False has no effect (KafkaProducer's
 * constructor).
 */
function overridesSuccessor(context: ValidationContext, key: string): boolean {
  const blocks = isSet(context, BLOCK) && normalizedValue(context, BLOCK) === 'true'
  return key === BLOCK ? blocks : key !== FETCH || !blocks
}

/**
 * X2: a delivery.timeout.ms below linger.ms + request.timeout.ms is rejected if set explicitly, and otherwise raised to
 * the sum.
 */
function checkDeliveryTimeout(context: ValidationContext): void {
  if (!releaseHasSetting(context, DELIVERY)) return
  capLinger(context)
  const sum = minDeliveryTimeout(context)
  if (effectiveNumber(context, DELIVERY) >= sum) return
  if (isSet(context, DELIVERY)) {
    context.fields.push({ ...rejectedField(DELIVERY, 'X2', 'delivery too short', sum), rule: 'X2' })
    return
  }
  context.effective[DELIVERY] = sum
  context.warns.push('X2-raised')
  context.fields.push({ key: DELIVERY, verdict: 'adjusted', value: sum, note: ['delivery raised', sum], rule: 'X2' })
  for (const key of [REQUEST, LINGER])
    if (isSet(context, key))
      context.fields.push({ key, verdict: 'accepted', note: ['raises delivery', sum], rule: 'X2' })
}

/** Caps linger.ms at the largest int (KafkaProducer.lingerMs). */
function capLinger(context: ValidationContext): void {
  if (effectiveNumber(context, LINGER) <= INT_MAX) return
  context.effective[LINGER] = INT_MAX
  const note: ValidationNote = ['linger capped', INT_MAX]
  context.fields.push({ key: LINGER, verdict: 'adjusted', value: INT_MAX, note, rule: 'X2' })
}

/** linger.ms + request.timeout.ms. Up to 2.2.0, Kafka adds them as ints, which can overflow. */
function minDeliveryTimeout(context: ValidationContext): number {
  const sum = effectiveNumber(context, LINGER) + effectiveNumber(context, REQUEST)
  if (sum <= INT_MAX) return sum
  return isReleaseAtLeast(context, '2.2.1') ? INT_MAX : sum - 2 * (INT_MAX + 1)
}

/** The configured or default value as trimmed, lowercase text. */
const normalizedValue = (context: ValidationContext, key: string): string =>
  String(context.given[key] ?? context.definitionOf(key)?.default)
    .trim()
    .toLowerCase()

/** Whether enable.idempotence is true, explicitly or by default. */
const isIdempotent = (context: ValidationContext): boolean => normalizedValue(context, IDEMPOTENCE) === 'true'

const isAcksAllOrUnset = (context: ValidationContext): boolean =>
  ['all', '-1'].includes(String(context.given[ACKS] ?? 'all').trim())

/**
 * X6: idempotence requires retries, acks=all and at most 5 in-flight requests. A conflict is rejected if idempotence is
 * set explicitly, and otherwise disables it.
 */
function checkIdempotence(context: ValidationContext): void {
  if (!releaseHasSetting(context, IDEMPOTENCE) || !isIdempotent(context)) return
  const broken = idempotenceConflicts(context)
  if (isSet(context, IDEMPOTENCE)) checkExplicitIdempotence(context, broken)
  else if (IGNORE_IDEMPOTENCE_DEFAULT.includes(context.version)) disableIdempotence(context, ['default ignored'])
  else checkDefaultIdempotence(context, broken)
}

/** These releases declare enable.idempotence=true, but use it only if it is set (KAFKA-13598). */
const IGNORE_IDEMPOTENCE_DEFAULT = ['3.0.0', '3.1.0']

function disableIdempotence(context: ValidationContext, note: ValidationNote): void {
  context.effective[IDEMPOTENCE] = 'false'
  context.fields.push({ key: IDEMPOTENCE, verdict: 'adjusted', value: 'false', note, rule: 'X6' })
}

/** The most in-flight requests that idempotence allows. */
const inFlightLimit = (context: ValidationContext): number => (isReleaseAtLeast(context, '1.0.0') ? 5 : 1)

/** The settings that conflict with idempotence, in the order in which the release checks them. */
function idempotenceConflicts(context: ValidationContext): readonly string[] {
  const broken: { readonly [key: string]: boolean } = {
    [RETRIES]: isSet(context, RETRIES) && effectiveNumber(context, RETRIES) === 0,
    [ACKS]: !isAcksAllOrUnset(context),
    [IN_FLIGHT]: isSet(context, IN_FLIGHT) && effectiveNumber(context, IN_FLIGHT) > inFlightLimit(context),
  }
  return idempotenceCheckOrder(context).filter((key) => broken[key])
}

function idempotenceCheckOrder(context: ValidationContext): readonly string[] {
  if (isReleaseAtLeast(context, '2.5.0')) return [RETRIES, ACKS, IN_FLIGHT]
  if (isReleaseAtLeast(context, '2.1.0')) return [IN_FLIGHT, RETRIES, ACKS]
  return [RETRIES, IN_FLIGHT, ACKS]
}

/** With explicit idempotence, Kafka rejects a conflicting setting and adjusts those that are not set. */
function checkExplicitIdempotence(context: ValidationContext, broken: readonly string[]): void {
  for (const key of broken) {
    const note = key === IN_FLIGHT && inFlightLimit(context) === 1 ? 'idempotence needs 1' : 'idempotence needs'
    context.fields.push({ ...rejectedField(key, 'X6', note, key), rule: 'X6' })
  }
  if (broken.length > 0) return
  const follows = (key: string, value: Value) => {
    if (isSet(context, key) || normalizedValue(context, key) === String(value)) return
    context.effective[key] = value
    context.fields.push({ key, verdict: 'adjusted', value, note: ['follows idempotence', value], rule: 'X6' })
  }
  follows(ACKS, 'all')
  follows(RETRIES, INT_MAX)
  follows(IN_FLIGHT, inFlightLimit(context))
}

/**
 * A conflict disables idempotence that is on by default. Since 4.0, more than 5 in-flight requests are rejected
 * instead.
 */
function checkDefaultIdempotence(context: ValidationContext, broken: readonly string[]): void {
  if (broken.length === 0) return
  const tooMany = broken.includes(IN_FLIGHT)
  if (tooMany && isReleaseAtLeast(context, '4.0.0')) {
    context.fields.push({ ...rejectedField(IN_FLIGHT, 'X6', 'idempotence is on'), rule: 'X6' })
    return
  }
  if (tooMany) context.warns.push('X6-off')
  disableIdempotence(context, ['switched off', tooMany, ...broken])
  for (const key of broken) context.fields.push({ key, verdict: 'accepted', note: ['switches off', key], rule: 'X6' })
}

type Wait = 'reconnect' | 'setup' | 'retry'

/**
 * X7: if the maximum is <= the base, the wait is constant. It equals the base or, since 3.7, the smaller of the two.
 */
function checkConstantWait(context: ValidationContext, wait: Wait, key: string, maxKey: string): void {
  const base = effectiveNumber(context, key)
  const max = effectiveNumber(context, maxKey)
  if (max > base) return
  const capped = isReleaseAtLeast(context, '3.7.0')
  const value = capped ? max : base
  context.constant[wait] = value
  if (max === base) return
  if (capped && wait !== 'reconnect') context.warns.push('X7')
  const [winner, loser] = capped ? [maxKey, key] : [key, maxKey]
  // The metadata loop still polls every reconnect.backoff.ms, even if the backoff itself is capped.
  const stillPolls = capped && wait === 'reconnect'
  const note: ValidationNote = ['constant wait', maxKey, key, value, winner, ...(stillPolls ? [base] : [])]
  context.fields.push({
    key: loser,
    verdict: stillPolls ? 'accepted' : 'adjusted',
    ...(!stillPolls && { value }),
    note,
    rule: 'X7',
  })
}

/** X8: Kafka does not validate the setup timeout. */
function noteNonPositiveSetupTimeout(context: ValidationContext, key: string): void {
  if (!isSet(context, key) || effectiveNumber(context, key) > 0) return
  context.fields.push({ key, verdict: 'accepted', note: ['setup unchecked'], rule: 'X8' })
}

/** X3: up to 1.1, a consumer's request.timeout.ms must be greater than session.timeout.ms and fetch.max.wait.ms. */
function checkConsumerRequestTimeout(context: ValidationContext): void {
  if (context.component !== 'consumer' || isReleaseAtLeast(context, '2.0.0')) return
  const longest = Math.max(effectiveNumber(context, SESSION), effectiveNumber(context, FETCH_WAIT))
  if (effectiveNumber(context, REQUEST) > longest) return
  context.fields.push({ ...rejectedField(REQUEST, 'X3', 'request too short', longest), rule: 'X3' })
}

/** X4: a consumer's heartbeat.interval.ms must be less than session.timeout.ms. The broker's pair has the same rule. */
function checkHeartbeatInterval(context: ValidationContext, group: Properties): void {
  const [heartbeat, session] = [HEARTBEAT, SESSION].map((key) => keyUnderProtocol(key, group))
  if (!releaseHasSetting(context, heartbeat)) return
  if (effectiveNumber(context, heartbeat) < effectiveNumber(context, session)) return
  const key = isSet(context, heartbeat) ? heartbeat : session
  context.fields.push({ ...rejectedField(key, 'X4', 'heartbeat too long', heartbeat, session), rule: 'X4' })
}

/**
 * X5: an admin client's default.api.timeout.ms below request.timeout.ms is rejected if set explicitly, and otherwise
 * raised.
 */
function checkAdminApiTimeout(context: ValidationContext): void {
  if (context.component !== 'admin' || !releaseHasSetting(context, API)) return
  const request = effectiveNumber(context, REQUEST)
  if (effectiveNumber(context, API) >= request) return
  if (isSet(context, API)) {
    context.fields.push({ ...rejectedField(API, 'X5', 'call too short', request), rule: 'X5' })
    return
  }
  context.effective[API] = request
  context.warns.push('X5-raised')
  context.fields.push({ key: API, verdict: 'adjusted', value: request, note: ['call raised', request], rule: 'X5' })
  context.fields.push({ key: REQUEST, verdict: 'accepted', note: ['raises call', request], rule: 'X5' })
}

/**
 * A broker does not start if replica.lag.time.max.ms is less than replica.fetch.wait.max.ms
 * (KafkaConfig.validateValues).
 */
function checkReplicaLagTime(context: ValidationContext): void {
  const wait = releaseHasSetting(context, REPLICA_WAIT) ? effectiveNumber(context, REPLICA_WAIT) : FETCH_WAIT_MAX
  if (effectiveNumber(context, LAG_TIME) < wait)
    context.fields.push(rejectedField(LAG_TIME, 'ordering', 'lag below wait', wait))
}

const REPLICAS = 3

/** Adds notes for values that Kafka accepts but that may not have the expected effect. */
function noteReplicationPitfalls(context: ValidationContext): void {
  const note = (key: string, id: NoteId, ...of: readonly Value[]) =>
    context.fields.push({ key, verdict: 'accepted', note: [id, ...of] })
  if (isSet(context, MIN_ISR) && effectiveNumber(context, MIN_ISR) > REPLICAS)
    note(MIN_ISR, isReleaseAtLeast(context, '3.7.0') ? 'counts as replicas' : 'more than replicas', REPLICAS)
  if (isSet(context, MIN_ISR) && effectiveNumber(context, MIN_ISR) > 1 && !['all', '-1'].includes(acksIn(context)))
    note(MIN_ISR, 'only with all', acksIn(context))
  const isUnclean = isSet(context, UNCLEAN) && normalizedValue(context, UNCLEAN) === 'true'
  if (isUnclean && isReleaseAtLeast(context, '3.0.0') && !isReleaseAtLeast(context, '3.9.0'))
    note(UNCLEAN, 'not with KRaft')
}

/** The effective acks. */
const acksIn = (context: ValidationContext): string => normalizedValue(context, ACKS)

export function applyRules(context: ValidationContext): void {
  if (context.component === 'topic') {
    checkReplicaLagTime(context)
    if (isReleaseAtLeast(context, '4.0.0')) checkHeartbeatInterval(context, { [PROTOCOL_KEY]: 'consumer' })
    noteReplicationPitfalls(context)
    return
  }
  if (context.component === 'cluster') checkReplicaLagTime(context)
  applyDeprecatedSettings(context)
  adjustReconnectBackoffMax(context)
  if (releaseHasSetting(context, RECONNECT_MAX)) checkConstantWait(context, 'reconnect', RECONNECT, RECONNECT_MAX)
  if (releaseHasSetting(context, SETUP)) checkConstantWait(context, 'setup', SETUP, SETUP_MAX)
  if (releaseHasSetting(context, RETRY_MAX)) checkConstantWait(context, 'retry', RETRY, RETRY_MAX)
  checkDeliveryTimeout(context)
  checkIdempotence(context)
  checkAdminApiTimeout(context)
  checkConsumerRequestTimeout(context)
  const hasProtocol = ['group', 'cluster'].includes(context.component) && releaseHasSetting(context, PROTOCOL_KEY)
  checkHeartbeatInterval(context, hasProtocol ? context.given : {})
  if (releaseHasSetting(context, SETUP)) noteNonPositiveSetupTimeout(context, SETUP)
  // Since 3.7, the maximum also caps the first attempt.
  if (isReleaseAtLeast(context, '3.7.0') && releaseHasSetting(context, SETUP_MAX))
    noteNonPositiveSetupTimeout(context, SETUP_MAX)
  if (releaseHasSetting(context, DRAFT_SETUP)) noteNonPositiveSetupTimeout(context, DRAFT_SETUP)
  if (isSet(context, DNS) && context.given[DNS] === 'default' && isReleaseAtLeast(context, '2.6.0'))
    context.warns.push('deprecated')
}

/** The setting that overrides `key` under a rule. */
export function overridingSetting(key: string, rule: Exclude<FieldValidation['rule'], 'KIP-19' | undefined>): string {
  if (rule === 'librdkafka') return key === LINGER ? 'message.timeout.ms' : IDEMPOTENCE
  if (rule === 'X1') return RECONNECT
  if (rule === 'X5') return REQUEST
  if (rule === 'X2') return key === LINGER ? 'the largest int' : `${LINGER} + ${REQUEST}`
  if (rule === 'X6') return key === IDEMPOTENCE ? `${RETRIES}, ${ACKS} or ${IN_FLIGHT}` : IDEMPOTENCE
  const pairs = [
    [RECONNECT, RECONNECT_MAX],
    [SETUP, SETUP_MAX],
    [RETRY, RETRY_MAX],
  ]
  for (const [base, max] of pairs) {
    if (key === base) return max
    if (key === max) return base
  }
  return key
}
