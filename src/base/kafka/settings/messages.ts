// User-facing messages for Kafka's validation of a set of properties.

import type { ClientChoice } from '../clients.ts'
import { releaseName } from '../releases.ts'
import type { Properties } from './crossValidation.ts'
import { describeAvailability, settingInAnyRelease } from './form.ts'
import type { Component, Value } from './types.ts'
import { type ConfigValidation, validateProperties } from './validation.ts'
import { type FieldValidation, type NoteId, type ValueRule, validateValue } from './valueValidation.ts'

export type ExplainedField = FieldValidation & {
  /** The message for the user. Empty if there is none. */
  readonly says: string
}

export type ExplainedValidation = Omit<ConfigValidation, 'fields'> & { readonly fields: readonly ExplainedField[] }

const idempotenceRejectedMessages: { readonly [key: string]: string } = {
  retries: 'Kafka rejects 0, because enable.idempotence=true requires retries.',
  acks: 'Kafka rejects this value, because enable.idempotence=true requires acks=all.',
  'max.in.flight.requests.per.connection': 'Kafka rejects values above 5 with enable.idempotence=true.',
}

const idempotenceDisabledMessages: { readonly [key: string]: string } = {
  retries: 'With 0, Kafka disables idempotence without a warning.',
  acks: 'Without acks=all, Kafka disables idempotence without a warning.',
  'max.in.flight.requests.per.connection': 'With more than 5, Kafka disables idempotence and logs a warning.',
}

const attempt = 'linger.ms + request.timeout.ms'

/** The type ensures that every note has a message. */
const sentences: { readonly [id in Exclude<NoteId, 'unknown'>]: (...of: readonly Value[]) => string } = {
  'not simulated': (words) => `In this release, the simulator supports only ${words}.`,
  'not in list': (words) => `Kafka accepts only these values: ${words}.`,
  'not a number': () => 'Kafka cannot parse this value as a number.',
  'too large': (type, end) => `This value is out of range for Kafka’s type ${type}. The maximum is ${end}.`,
  'below minimum': (min) => `Kafka rejects values below ${min}.`,
  'maximum follows': (base, value) =>
    `Only ${base} is set, so reconnect.backoff.max.ms is also ${value}. The backoff does not grow and has no jitter.`,
  replaced: (key, value) => `The deprecated ${key} overrides this setting with ${value}. Kafka logs a warning.`,
  'delivery too short': (sum) => `Kafka rejects values below ${attempt} (${sum}), which is the time for one attempt.`,
  'delivery raised': (sum) => `Kafka raises this setting to ${attempt} (${sum}) and logs a warning.`,
  'raises delivery': (sum) => `Kafka raises delivery.timeout.ms to ${sum} to allow time for one attempt.`,
  'linger capped': (max) => `Kafka uses ${max}, the largest int.`,
  'idempotence needs': (key) => idempotenceRejectedMessages[String(key)] ?? '',
  'idempotence is on': () => 'Kafka rejects values above 5, because idempotence is enabled by default.',
  'follows idempotence': (value) => `Kafka uses ${value}, because enable.idempotence is set.`,
  'idempotence needs 1': () => 'Kafka rejects values above 1 with enable.idempotence=true in this release.',
  'default ignored': () =>
    'This release ignores the default because of a bug (KAFKA-13598). Set enable.idempotence=true to use idempotence.',
  'switched off': (warned, ...by) =>
    `Kafka disables idempotence because of ${by.join(' and ')}. ${warned ? 'It logs a warning.' : 'It does not log a warning.'}`,
  'switches off': (key) => idempotenceDisabledMessages[String(key)] ?? '',
  // The metadata loop still polls every reconnect.backoff.ms, even if the backoff itself is capped.
  'constant wait': (max, base, value, winner, tick) =>
    `Kafka accepts ${max} below ${base}. The wait is always ${value} ms (${winner}), without jitter.${tick === undefined ? '' : ` While the client needs metadata, it still checks its connections every ${tick} ms.`}`,
  'setup unchecked': () =>
    'Kafka accepts this value, but it does not turn the timeout off. The client gives up on each attempt at its next network poll, which can be before the broker’s answer arrives.',
  'request too short': (longest) =>
    `Up to Kafka 1.1, a consumer rejects ${longest} or less. The value must exceed session.timeout.ms and fetch.max.wait.ms.`,
  'heartbeat too long': (heartbeat, session) =>
    `Kafka rejects this value, because ${heartbeat} must be less than ${session}.`,
  'call too short': (request) =>
    `Kafka rejects values below request.timeout.ms (${request}), which is the time for one attempt.`,
  'call raised': (request) => `Kafka raises this setting to request.timeout.ms (${request}) and logs a warning.`,
  'lag below wait': (wait) => `A broker does not start with a value below replica.fetch.wait.max.ms (${wait}).`,
  'more than replicas': (replicas) =>
    `Kafka does not validate this value against the replication factor. With ${replicas} replicas, every write with acks=all fails with NOT_ENOUGH_REPLICAS.`,
  'counts as replicas': (replicas) =>
    `Kafka accepts this value but uses ${replicas}, the number of replicas (KAFKA-15583).`,
  'only with all': (acks) => `The leader checks this setting only for writes with acks=all, and not with acks=${acks}.`,
  'not with KRaft': () =>
    'This setting applies with ZooKeeper. A KRaft controller before 3.9 accepts it but never holds an unclean election.',
  'native range': (numbers, min, max) => `librdkafka accepts only ${numbers} from ${min} to ${max}.`,
  'native words': (words) => `librdkafka accepts only these values: ${words}.`,
  'native order': (larger, large, smaller, small) =>
    `librdkafka does not start, because ${larger} (${large}) must be at least ${smaller} (${small}).`,
  'native idempotence': (need) => `librdkafka does not start, because enable.idempotence=true requires ${need}.`,
  'native linger': (linger, timeout) =>
    `librdkafka does not start, because linger.ms (${linger}) must be less than message.timeout.ms (${timeout}).`,
  'native follows': (value, key) => `librdkafka uses ${value}, because of ${key}.`,
  'raises call': (request) => `Kafka raises default.api.timeout.ms to ${request} to allow time for one attempt.`,
}

const IDEMPOTENCE = 'enable.idempotence'
const REQUEST = 'request.timeout.ms'

/** The other settings that each of those messages names. The page shows the message beside them too. */
const namedSettings: { readonly [id in NoteId]?: (...of: readonly Value[]) => readonly Value[] } = {
  'maximum follows': (base) => [base],
  replaced: (key) => [key],
  'delivery too short': () => ['linger.ms', REQUEST],
  'delivery raised': () => ['linger.ms', REQUEST],
  'raises delivery': () => ['delivery.timeout.ms'],
  'idempotence needs': () => [IDEMPOTENCE],
  'follows idempotence': () => [IDEMPOTENCE],
  'idempotence needs 1': () => [IDEMPOTENCE],
  'default ignored': () => [IDEMPOTENCE],
  'switched off': (_, ...by) => by,
  'constant wait': (max, base) => [max, base],
  'request too short': () => ['session.timeout.ms', 'fetch.max.wait.ms'],
  'heartbeat too long': (heartbeat, session) => [heartbeat, session],
  'call too short': () => [REQUEST],
  'call raised': () => [REQUEST],
  'lag below wait': () => ['replica.fetch.wait.max.ms'],
  'more than replicas': () => ['acks'],
  'only with all': () => ['acks'],
  'native order': (larger, _, smaller) => [larger, smaller],
  'native idempotence': () => [IDEMPOTENCE],
  'native linger': () => ['message.timeout.ms'],
  'native follows': (_, key) => [key],
  'raises call': () => ['default.api.timeout.ms'],
}

/** The key of a field, and those of the other settings that its message names. */
export function namedKeysOf({ key, note }: FieldValidation): string[] {
  const [id, ...of] = note ?? []
  const others = id && namedSettings[id]?.(...of)
  return [key, ...(others ?? []).map(String)]
}

function unknownSettingMessage(kafka: string, key: string, component: Component): string {
  const found = settingInAnyRelease(key, component)
    ? describeAvailability(key, component)
    : 'not in any supported release'
  return `${releaseName(kafka)} does not have this setting (${found}). It logs a warning and ignores the setting.`
}

/** The message for a field. Empty if it has no note. */
function fieldMessage(kafka: string, { note, key }: FieldValidation, component: Component = 'producer'): string {
  const [id, ...of] = note ?? []
  if (id === undefined) return ''
  return id === 'unknown' ? unknownSettingMessage(kafka, key, component) : sentences[id](...of)
}

export const withMessage = (kafka: string, field: FieldValidation, component?: Component): ExplainedField => ({
  ...field,
  says: fieldMessage(kafka, field, component),
})

/** Validates a single value, ignoring other settings, and adds the message. */
export const validateValueWithMessage = (row: ValueRule, value: Value): ExplainedField =>
  withMessage('', validateValue(row, value))

/**
 * Validates properties for a release or draft and adds messages. Reports the first error of each key, then the
 * cross-setting rules.
 */
export function validateWithMessages(
  of: string | ClientChoice,
  properties: Properties,
  component: Component = 'producer',
): ExplainedValidation {
  const kafka = typeof of === 'string' ? of : of.kafka
  const rules = validateProperties(of, properties, component)
  return { ...rules, fields: rules.fields.map((field) => withMessage(kafka, field, component)) }
}
