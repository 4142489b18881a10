// User-facing messages for Kafka's validation of a set of properties.

import { releaseName } from '../releases.ts'
import type { Properties } from './crossValidation.ts'
import { describeAvailability, settingInAnyRelease } from './form.ts'
import type { SettingRow } from './settings.ts'
import type { Component, Value } from './types.ts'
import { type ConfigValidation, validateProperties } from './validation.ts'
import { type FieldValidation, type NoteId, validateValue } from './valueValidation.ts'

export type ExplainedField = FieldValidation & {
  /** The message for the user. Empty if there is none. */
  readonly says: string
}

export type ExplainedValidation = Omit<ConfigValidation, 'fields'> & { readonly fields: readonly ExplainedField[] }

const idempotenceRejectedMessages: { readonly [key: string]: string } = {
  retries: 'Kafka refuses 0 with enable.idempotence=true: idempotence needs retries.',
  acks: 'Kafka refuses all but acks=all with enable.idempotence=true.',
  'max.in.flight.requests.per.connection': 'Kafka refuses more than 5 with enable.idempotence=true.',
}

const idempotenceDisabledMessages: { readonly [key: string]: string } = {
  retries: 'With 0, Kafka switches idempotence off without a word.',
  acks: 'With less than all, Kafka switches idempotence off without a word.',
  'max.in.flight.requests.per.connection': 'With more than 5, Kafka switches idempotence off and logs a warning.',
}

const attempt = 'linger.ms + request.timeout.ms'

/** The type ensures that every note has a message. */
const sentences: { readonly [id in Exclude<NoteId, 'unknown'>]: (...of: readonly Value[]) => string } = {
  'not in list': (words) => `Kafka takes only ${words} here.`,
  'not a number': () => 'To Kafka this is not a number.',
  'too large': (type, end) => `To Kafka this is not a number of type ${type}: it ends at ${end}.`,
  'below minimum': (min) => `Kafka refuses less than ${min}.`,
  'maximum follows': (base, value) =>
    `Follows ${base}, which is set: ${value}, so the backoff neither grows nor varies.`,
  replaced: (key, value) => `Replaced by ${key}, which is set: ${value}. Kafka logs that it is deprecated.`,
  'delivery too short': (sum) => `Kafka refuses less than ${attempt}, which is ${sum}: one attempt must fit in.`,
  'delivery raised': (sum) => `Raised to ${attempt}, ${sum}, and Kafka logs a warning.`,
  'raises delivery': (sum) => `Kafka raises delivery.timeout.ms to ${sum} with it, so that one attempt fits in.`,
  'linger capped': (max) => `Kafka works with ${max}, the largest int.`,
  'idempotence needs': (key) => idempotenceRejectedMessages[String(key)] ?? '',
  'idempotence is on': () => 'Kafka refuses more than 5: idempotence, which is on by default, needs no more.',
  'follows idempotence': (value) => `Follows enable.idempotence, which is set: ${value}.`,
  'switched off': (by, warned) => `Switched off by ${by}${warned ? ', and Kafka logs a warning' : ', without a word'}.`,
  'switches off': (key) => idempotenceDisabledMessages[String(key)] ?? '',
  // The metadata loop still polls every reconnect.backoff.ms, even if the backoff itself is capped.
  'constant wait': (max, base, value, winner, tick) =>
    `Kafka takes ${max} below ${base}: the wait is always ${value} ms, as ${winner} says, without jitter.${tick === undefined ? '' : ` The metadata loop still looks every ${tick} ms.`}`,
  'setup unchecked': () =>
    'Kafka takes it as it is: each attempt is closed at the first look that finds it older than that, before an answer may come.',
  'request too short': (longest) =>
    `A consumer to 1.1 refuses ${longest} and less: it must be longer than session.timeout.ms and fetch.max.wait.ms.`,
  'heartbeat too long': (heartbeat, session) => `Kafka refuses it: ${heartbeat} must be lower than ${session}.`,
  'call too short': (request) =>
    `Kafka refuses less than request.timeout.ms, which is ${request}: one attempt must fit in.`,
  'call raised': (request) => `Raised to request.timeout.ms, ${request}, and Kafka logs a warning.`,
  'lag below wait': (wait) => `A broker does not start with less than replica.fetch.wait.max.ms, which is ${wait}.`,
  'more than replicas': (replicas) =>
    `Kafka takes it, and checks it against no replication factor: with ${replicas} replicas every write with acks=all is refused, NOT_ENOUGH_REPLICAS.`,
  'counts as replicas': (replicas) =>
    `Kafka takes it, and works with ${replicas}, as many as there are replicas (KAFKA-15583).`,
  'only with all': (acks) => `It counts only with acks=all: with acks=${acks} nothing is refused for it.`,
  'not with KRaft': () =>
    'With ZooKeeper it counts; a KRaft controller before 3.9 takes it and never elects uncleanly.',
  'raises call': (request) => `Kafka raises default.api.timeout.ms to ${request} with it, so that one attempt fits in.`,
}

function unknownSettingMessage(kafka: string, key: string, component: Component): string {
  const found = settingInAnyRelease(key, component)
    ? describeAvailability(key, component)
    : 'this lab knows no release that has it'
  return `${releaseName(kafka)} does not know this setting (${found}): it logs a warning and goes on without it.`
}

/** The message for a field. Empty if it has no note. */
function fieldMessage(kafka: string, { note, key }: FieldValidation, component: Component = 'producer'): string {
  const [id, ...of] = note ?? []
  if (id === undefined) return ''
  return id === 'unknown' ? unknownSettingMessage(kafka, key, component) : sentences[id](...of)
}

const withMessage = (kafka: string, field: FieldValidation, component?: Component): ExplainedField => ({
  ...field,
  says: fieldMessage(kafka, field, component),
})

/** Validates a single value, ignoring other settings, and adds the message. */
export const validateValueWithMessage = (row: SettingRow, value: Value): ExplainedField =>
  withMessage('', validateValue(row, value))

/**
 * Validates properties for a release or draft and adds messages. Reports the first error of each key, then the
 * cross-setting rules.
 */
export function validateWithMessages(
  kafka: string,
  properties: Properties,
  component: Component = 'producer',
): ExplainedValidation {
  const rules = validateProperties(kafka, properties, component)
  return { ...rules, fields: rules.fields.map((field) => withMessage(kafka, field, component)) }
}
