// Parses the value of a Kafka setting, and says what is wrong with it. A value has to pass three checks:
//
// 1. Kafka accepts it by itself. For example, it rejects linger.ms=-1.
// 2. The simulator can run it. Kafka accepts request.timeout.ms=0, but each request would time out as it is sent.
// 3. Kafka accepts it next to the other settings. For example, delivery.timeout.ms must cover request.timeout.ms.

import type { Problem } from '../../core/problem.ts'
import { formatList } from '../../core/text/grammar.ts'
import { MAX_TYPED_LENGTH, parseTypedNumber, unitOfSetting } from '../../core/text/typedNumber.ts'
import { type ClientChoice, usesLibrdkafka } from '../../kafka/clients.ts'
import { releaseName } from '../../kafka/releases.ts'
import type { Properties } from '../../kafka/settings/crossValidation.ts'
import { describeAvailability, settingInAnyRelease } from '../../kafka/settings/form.ts'
import { settingIdOf } from '../../kafka/settings/librdkafkaKeys.ts'
import { type ExplainedField, validateValueWithMessage, validateWithMessages } from '../../kafka/settings/messages.ts'
import {
  ASSIGNOR_KEY,
  FETCH_WAIT_MAX,
  librdkafkaSettingIn,
  roleOfSetting,
  type SettingRow,
  settingOf,
  simulatedChoices,
} from '../../kafka/settings/settings.ts'
import type { Component, Value } from '../../kafka/settings/types.ts'
import { propertiesOf } from '../../kafka/settings/validation.ts'
import type { Variant } from '../scenario.ts'
import type { Parsed } from './bounds.ts'

/**
 * Parses the text of a setting's field, and applies all three checks. It accepts the unusual values that Kafka accepts.
 * `id` names the setting for any client. The variant's client can have another `key` for it.
 */
export function parseSetting(
  variant: Pick<Variant, 'kafka' | 'clients' | 'config'>,
  id: string,
  text: string,
  path: string = id,
  component: Component = 'producer',
): Parsed<Value> {
  const setting = settingOf(variant, id, component)
  if (!setting) return { problem: notInRelease(variant, id, path, component) }
  const { key } = setting
  const parsed = setting.words
    ? { value: normalizeWord(setting, text) }
    : parseSettingNumber(text, key, key, path, setting.allowsFraction)
  // Kafka also rejects text that is not a number (ConfigDef.parseType).
  if ('problem' in parsed) return { problem: { ...parsed.problem, kafka: 'refuses' } }

  const { value } = parsed
  const properties = { ...propertiesOf(variant.config, component), [key]: value }
  const problem = settingProblem(setting, value, path) ?? conflictProblem(variant, component, properties, key, path)
  return problem ? { problem } : { value }
}

/** Returns the matching allowed value as Kafka's documentation spells it, or the trimmed text if none matches. */
function normalizeWord(setting: SettingRow, text: string): string {
  // A pasted text can have a typographic minus sign.
  const trimmed = text.slice(0, MAX_TYPED_LENGTH).trim().replace('−', '-')
  const isMatch = (word: string): boolean => word === trimmed || (setting.anyCase && word === trimmed.toLowerCase())
  return setting.words?.find(isMatch) ?? trimmed
}

/**
 * Reads the number of the setting `key`. A problem calls it `name`. A number that a double cannot hold exactly, such as
 * Long.MAX_VALUE, stays text.
 */
export function parseSettingNumber(
  text: string,
  name: string,
  key: string,
  path: string,
  allowsFraction = false,
): Parsed<Value> {
  const quantity = { name, unit: unitOfSetting(key) }
  const parsed = parseTypedNumber(text, allowsFraction ? { ...quantity, allowsFraction } : quantity, path)
  if ('problem' in parsed || Math.abs(parsed.value) <= Number.MAX_SAFE_INTEGER) return parsed

  // The typed digits are exact, unless a unit or an exponent has scaled them.
  const digits = text.replace(/[^\d-]/g, '')
  return { value: Number(digits) === parsed.value ? digits : String(BigInt(parsed.value)) }
}

/** Returns whether a value is a huge number that is kept as text, such as `9223372036854775807`. */
export const isLongText = (value: Value): boolean =>
  typeof value === 'string' && /^\d+$/.test(value) && !Number.isSafeInteger(Number(value))

/** Returns the problem with a value by itself, or undefined if both Kafka and the simulator accept it. */
export function settingProblem(setting: SettingRow, value: Value, path: string): Problem | undefined {
  const { says: what, verdict } = validateValueWithMessage(setting, value)
  if (verdict !== 'rejected') return findSimulatorProblem(setting, value, path)

  // For the assignor and the instance ID, Kafka accepts any name. It is the simulator that has only a few choices.
  if (setting.key in simulatedChoices) {
    const isJavaAssignor = setting.key === ASSIGNOR_KEY && !setting.client
    return { path, what, hint: isJavaAssignor ? 'Use RangeAssignor for any eager assignor.' : rangeHint(setting) }
  }
  return { path, what, hint: rangeHint(setting), kafka: 'refuses', statesRejection: true }
}

/** Returns the problem with a value that is within the range of its definition, if the simulator cannot run it. */
function findSimulatorProblem(setting: SettingRow, value: Value, path: string): Problem | undefined {
  // Only the replication lab, whose component is `topic`, models acks=2. In the requests lab, all numbers would behave the same.
  const isReplicaCount = setting.orInteger && !setting.words?.includes(String(value).trim())
  if (isReplicaCount && setting.component !== 'topic') {
    const what = setting.client
      ? 'librdkafka accepts a number of replicas here, but a broker rejects each such request.'
      : 'Kafka accepts a number of replicas here, but only the Replication lab simulates it.'
    return { path, what, hint: rangeHint(setting), kafka: 'accepts' }
  }

  const isInexact = typeof value === 'number' && !setting.allowsFraction && !Number.isSafeInteger(value)
  if (isInexact)
    return { path, what: 'This number is too large to be read exactly.', hint: 'Write it in quotes.', kafka: 'accepts' }

  const minimum = findSimulatorMinimum(setting)
  if (minimum === undefined || Number(value) >= minimum.value) return undefined
  const hint = `Use a whole number of at least ${minimum.value}.`
  const isRefused = minimum.refusal !== undefined && Number(value) < minimum.refusal.below
  if (isRefused) return { path, what: minimum.refusal.says, hint, kafka: 'refuses', statesRejection: true }
  return {
    path,
    what: `Kafka accepts this value, but the simulator does not. ${minimum.because}.`,
    hint,
    kafka: 'accepts',
  }
}

/** Says which values both Kafka and the simulator accept: `Use a whole number of at least 0.` */
export function rangeHint(setting: SettingRow): string {
  if (setting.words) {
    const takesReplicaCount = setting.orInteger && setting.component === 'topic'
    const choices = takesReplicaCount ? [...setting.words, 'a number of replicas'] : setting.words
    return `Use ${formatList(choices, 'or')}.`
  }
  const min = smallestValueOf(setting)
  const { max } = setting
  if (max === undefined) return min === undefined ? 'Use a whole number.' : `Use a whole number of at least ${min}.`

  // Without a minimum, the range is that of Java's type, such as -32768 to 32767.
  const lowest = min ?? -max - 1
  if (setting.allowsFraction) return `Use a number from ${lowest} to ${max}.`
  return `Use a whole number from ${lowest} to ${max}.`
}

/** Returns the smallest number that both Kafka and the simulator accept, or undefined if only the type limits it. */
export function smallestValueOf(setting: SettingRow): number | undefined {
  return findSimulatorMinimum(setting)?.value ?? setting.min
}

/** The smallest value that the simulator can run, and the reason that the user gets. */
type SimulatorMinimum = {
  readonly value: number
  readonly because: string
  /** The definition of the setting allows the values `below` this one, but Kafka does not start with them. */
  readonly refusal?: { readonly below: number; readonly says: string }
}

/** The simulator's minimums for client settings that have none in Kafka. */
const clientMinimums: { readonly [key: string]: SimulatorMinimum } = {
  // A request expires when now >= its deadline. With 0, it expires in the poll that sends it.
  'request.timeout.ms': { value: 1, because: 'With 0, each request would time out in the poll that sends it' },
  // Object.wait waits forever with 0, and throws for a negative value (fixed by KAFKA-1836).
  'metadata.fetch.timeout.ms': {
    value: 1,
    because: 'With 0, send() would wait forever. With a negative value, it would throw immediately (KAFKA-1836)',
  },
}

/** Up to 4.0, the quorum timeouts have no validator (KAFKA-18837). */
const quorumMinimum: SimulatorMinimum = {
  value: 0,
  because: 'A negative timeout throws an IllegalArgumentException when its timer is created, which ends the thread',
}

/** The simulator's minimums for replication settings that have none in Kafka. */
const partitionMinimums: { readonly [key: string]: SimulatorMinimum } = {
  // KafkaApis.handleProduceRequest of 0.8.
  'request.required.acks': { value: -1, because: 'Every negative value means the same as -1' },
  'replica.lag.max.messages': {
    value: 0,
    because: 'With a negative value, every check would remove even a caught-up follower from the ISR',
  },
}

const sessionMinimum: SimulatorMinimum = { value: 1, because: 'Each session would expire immediately' }

/** The simulator's minimums for the settings of a consumer group. The refusals are those of Heartbeat's constructor. */
const groupMinimums: { readonly [key: string]: SimulatorMinimum } = {
  'session.timeout.ms': {
    ...sessionMinimum,
    refusal: {
      below: 1,
      says: 'Kafka rejects this value, because heartbeat.interval.ms must be less than session.timeout.ms.',
    },
  },
  'heartbeat.interval.ms': {
    value: 1,
    because: 'A consumer would send heartbeats without a pause',
    refusal: { below: 0, says: 'Since Kafka 2.1, a consumer does not start with a negative heartbeat interval.' },
  },
  'group.initial.rebalance.delay.ms': { value: 0, because: 'A delay cannot be negative' },
}

/** The simulator's minimums for the sessions of brokers. */
const brokerMinimums: { readonly [key: string]: SimulatorMinimum } = {
  'broker.session.timeout.ms': sessionMinimum,
  'zookeeper.session.timeout.ms': sessionMinimum,
  'broker.heartbeat.interval.ms': { value: 1, because: 'A broker would send heartbeats without a pause' },
  'leader.imbalance.check.interval.seconds': { value: 1, because: 'The controller would check without a pause' },
  'num.replica.fetchers': { value: 1, because: 'No follower would fetch' },
}

/** Returns the simulator's own minimum for a setting, or undefined if it can run each value that Kafka accepts. */
function findSimulatorMinimum({ key, component, min, client }: SettingRow): SimulatorMinimum | undefined {
  if (client === 'librdkafka') return undefined
  // The minimums of a group apply even if Kafka has one of its own, so they come before the check of `min`.
  if (component === 'group') return groupMinimums[key]
  if (component === 'cluster' && key in groupMinimums) return groupMinimums[key]
  // For the other settings, Kafka's own minimum is enough.
  if (min !== undefined) return undefined
  if (component === 'topic') return partitionMinimums[key]
  if (component === 'controller') return quorumMinimum
  return clientMinimums[key] ?? brokerMinimums[key]
}

/** Returns the problem with a setting that a release, such as `'2.7'`, or the client of a variant does not have. */
export function notInRelease(
  releaseOrVariant: string | ClientChoice,
  key: string,
  path: string,
  component: Component = 'producer',
): Problem {
  const variant = typeof releaseOrVariant === 'string' ? { kafka: releaseOrVariant } : releaseOrVariant
  const isJavaSetting = settingInAnyRelease(key, component) !== undefined
  if (!isJavaSetting) {
    if (librdkafkaSettingIn(key, component))
      return { path, what: `Only librdkafka has ${key}.`, hint: 'Remove it, or choose that client.' }
    const hint = 'Check that its name is spelled exactly as in Kafka.'
    return { path, what: 'This setting is not supported in this lab.', hint }
  }

  const role = roleOfSetting(settingIdOf(key), component)
  if (role && usesLibrdkafka(variant, role))
    return { path, what: `librdkafka does not have ${key}.`, hint: 'Remove it, or choose the Java client.' }
  const what = `${key} is not in ${releaseName(variant.kafka)} (${describeAvailability(key, component)}).`
  return { path, what, hint: 'Remove it, or choose a release that has it.' }
}

/** Returns the problem with the value of `key`, if Kafka rejects it because of the other `properties`. */
export function conflictProblem(
  releaseOrVariant: string | ClientChoice,
  component: Component,
  properties: Properties,
  key: string,
  path: string,
): Problem | undefined {
  const { fields } = validateWithMessages(releaseOrVariant, properties, component)
  const rejected = fields.find((field) => field.key === key && field.verdict === 'rejected')
  if (!rejected) return undefined
  return {
    path,
    what: rejected.says,
    hint: suggestFixForConflict(rejected),
    kafka: 'refuses',
    statesRejection: true,
    otherKeys: smallerKeysByRule[rejected.refusal ?? ''],
  }
}

/** For each rule between settings, by its id in crossValidation.ts: the settings that the rejected value must exceed. */
const smallerKeysByRule: { readonly [refusal: string]: readonly string[] | undefined } = {
  // delivery.timeout.ms is too short.
  X2: ['linger.ms', 'request.timeout.ms'],
  // A consumer's request.timeout.ms is too short.
  X3: ['session.timeout.ms', 'fetch.max.wait.ms'],
  // The session timeout is too short for the heartbeat interval.
  X4: ['heartbeat.interval.ms'],
  // default.api.timeout.ms is too short.
  X5: ['request.timeout.ms'],
}

/** Returns the hint for a value that conflicts with another setting. `refusal` is the id of the rule that it breaks. */
function suggestFixForConflict({ refusal, key }: ExplainedField): string {
  const isLibrdkafkaConflict = refusal === 'native conflict'
  if (isLibrdkafkaConflict) return 'Change one of the two settings.'

  const isLagTimeBelowFetchWait = refusal === 'ordering'
  if (isLagTimeBelowFetchWait) return `Use a whole number of at least ${FETCH_WAIT_MAX}.`

  const isHeartbeatTooRare = refusal === 'X4'
  if (isHeartbeatTooRare && key.startsWith('group.'))
    return 'Set the heartbeat interval lower than the session timeout.'
  if (isHeartbeatTooRare) return 'Set heartbeat.interval.ms lower than session.timeout.ms.'

  const smallerKeys = smallerKeysByRule[refusal ?? '']
  if (smallerKeys) return `Choose a larger value, or lower ${smallerKeys.join(' or ')}.`

  // Idempotence needs acks=all, retries above 0, and at most 5 requests in flight. Only the last is fixed by a smaller value.
  const breaksIdempotence = refusal === 'X6'
  if (breaksIdempotence && key !== 'max.in.flight.requests.per.connection')
    return 'Choose another value, or set enable.idempotence=false.'
  return 'Choose a smaller value.'
}
