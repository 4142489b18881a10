// The title, rule and source of each kind of rejection.

import type { Rejection } from '../../base/kafka/verdicts/types.ts'
import type { CheckTexts } from './check.ts'
import { INVALID_VALUE_CHECK } from './names.ts'

export const deliveryTimeoutTexts: CheckTexts = {
  id: 'M1',
  title: 'Delivery timeout and request timeout',
  problem: 'Kafka rejects a delivery timeout that is shorter than one attempt',
  rule: 'delivery.timeout.ms must be at least linger.ms + request.timeout.ms. The default of linger.ms is 0 up to Kafka 3.9, and 5 from 4.0.',
  source: 'KafkaProducer.configureDeliveryTimeout, KIP-91',
}

export const apiTimeoutTexts: CheckTexts = {
  id: 'M17',
  title: 'API timeout and request timeout',
  problem: 'Kafka rejects an API timeout below the request timeout',
  rule: 'If default.api.timeout.ms is set for an admin client, it must be at least request.timeout.ms.',
  source: 'KafkaAdminClient, KIP-533',
}

const byShape: { readonly [shape: string]: CheckTexts } = {
  X2: deliveryTimeoutTexts,
  X3: {
    id: 'consumer-request-timeout',
    title: 'Request timeout of the consumer',
    problem: 'Kafka rejects a request timeout that is too short for the consumer’s waits',
    rule: 'Up to Kafka 1.1, request.timeout.ms must be greater than session.timeout.ms and fetch.max.wait.ms.',
    source: 'KafkaConsumer',
  },
  X4: {
    id: 'M15',
    title: 'Heartbeat interval and session timeout',
    problem: 'Kafka rejects a heartbeat interval that is not below the session timeout',
    rule: 'heartbeat.interval.ms must be less than session.timeout.ms.',
    source: 'Heartbeat',
  },
  X5: apiTimeoutTexts,
  X6: {
    id: 'M5',
    title: 'Requirements of idempotence',
    problem: 'Kafka rejects settings that conflict with idempotence',
    rule: 'Idempotence requires acks=all, retries above 0, and at most 5 in-flight requests. Transactions require idempotence.',
    source: 'ProducerConfig, KIP-98',
  },
  'not-a-number': {
    id: INVALID_VALUE_CHECK,
    title: 'Number format',
    problem: 'Kafka cannot read a value as a number',
    rule: 'A number consists of digits and an optional sign, and must fit its type. Units, separators, quotes and trailing comments are not allowed.',
    source: 'ConfigDef.parseType',
  },
  'wrong-class': {
    id: 'invalid-value',
    title: 'Type of a value',
    problem: 'Kafka rejects a number of the wrong Java type',
    rule: 'Each setting takes a String. An Integer fits only the types int and long, and a Long only the type long.',
    source: 'ConfigDef.parseType',
  },
  'class-not-found': {
    id: 'assignor-class',
    title: 'Class name of an assignor',
    problem: 'Kafka cannot find the class of an assignor',
    rule: 'Each item of partition.assignment.strategy is the full name of a class, with its package.',
    source: 'ConsumerPartitionAssignor.getAssignorInstances',
  },
  'name-unknown': {
    id: 'M22',
    title: 'Unknown topic setting',
    problem: 'Kafka rejects a topic setting that it does not know',
    rule: 'Kafka rejects a topic configuration that has an unknown name.',
    source: 'LogConfig',
  },
  ordering: {
    id: 'ordering',
    title: 'Settings that limit each other',
    problem: 'Kafka rejects settings that contradict each other',
    rule: 'Some settings are the lower or upper bound of another. Kafka compares them after it has parsed all values.',
    source: 'KafkaConfig.validateValues, LogConfig',
  },
}

const invalidValue: CheckTexts = {
  id: 'invalid-value',
  title: 'Allowed values',
  problem: 'Kafka rejects a value that its setting does not allow',
  rule: 'Each value must have the type of its setting, and be in its range or list.',
  source: 'ConfigDef.parse',
}

const failsLater: CheckTexts = {
  id: 'fails-later',
  title: 'Negative timeout',
  problem: 'A negative timeout fails when its timer starts',
  rule: 'This release does not validate the value, but a timer cannot start with a negative timeout.',
  source: 'Timer',
}

const startup: CheckTexts = {
  id: 'startup',
  title: 'Checks at startup',
  problem: 'Kafka does not start with these settings',
  rule: 'Kafka checks addresses, IDs, roles and settings that exclude each other when a client or server starts.',
  source: 'Recorded from the configuration classes and constructors of each release',
}

const valueShapes = ['not-a-number', 'not-a-boolean', 'below-minimum', 'above-maximum', 'out-of-range', 'not-in-list']

/** Whether a value is invalid regardless of other settings. */
export const isAboutOneValue = ({ shape }: Rejection): boolean => valueShapes.includes(shape)

export function rejectionTexts(rejection: Rejection): CheckTexts {
  if (rejection.stage === 'timer') return failsLater
  return byShape[rejection.shape] ?? (isAboutOneValue(rejection) ? invalidValue : startup)
}

/** Why a rejection has no run. */
export const NO_RUN_OF_REJECTION = 'We cannot simulate a value that Kafka rejects.'

/** The shapes that are always about the same settings, which their titles describe. */
const fixedShapes = ['X2', 'X3', 'X4', 'X5']

/** The title of a finding. A title that fits many settings names the rejected one. */
export function problemOf(rejection: Rejection, key: string | undefined): string {
  const { problem } = rejectionTexts(rejection)
  return key === undefined || fixedShapes.includes(rejection.shape) ? problem : `${problem}: ${key}`
}

/** All texts that `rejectionTexts` can return, for docs/reference.md. */
export const allRejectionTexts: readonly CheckTexts[] = [...Object.values(byShape), invalidValue, failsLater, startup]
