// The title, rule and source of each check for librdkafka. A check that the Java clients have too keeps its ID.

import type { CheckTexts } from '../check.ts'
import { INVALID_VALUE_CHECK } from '../names.ts'

export const texts = {
  unknown: {
    id: 'M22',
    title: 'Names of settings',
    problem: 'librdkafka rejects a name that it does not know',
    rule: 'librdkafka rejects a name that it does not know. Names are case-sensitive.',
    source: 'librdkafka, rd_kafka_conf_set',
  },
  value: {
    id: 'invalid-value',
    title: 'Allowed values',
    problem: 'librdkafka rejects a value that its setting does not allow',
    rule: 'Each value must have the type of its setting, and be in its range or list.',
    source: 'librdkafka, rd_kafka_conf_set',
  },
  wrapper: {
    id: 'invalid-value',
    title: 'Settings that the client sets itself',
    problem: 'The client rejects a setting that it sets itself',
    rule: 'The promise API of Confluent’s JavaScript client stores each offset after your handler has finished. It rejects enable.auto.offset.store with any value.',
    source: '@confluentinc/kafka-javascript, lib/kafkajs/_consumer.js',
  },
  conflict: {
    id: 'ordering',
    title: 'Settings that limit each other',
    problem: 'librdkafka rejects settings that contradict each other',
    rule: 'librdkafka compares some settings when it creates a client. If you leave one of them out, it uses the default in the comparison.',
    source: 'librdkafka, rd_kafka_new',
  },
  idempotence: {
    id: 'M5',
    title: 'Requirements of idempotence',
    problem: 'librdkafka rejects settings that conflict with idempotence',
    rule: 'Idempotence requires acks=all, at least one retry, and at most 5 in-flight requests. Transactions turn idempotence on.',
    source: 'librdkafka, rd_kafka_new',
  },
  number: {
    id: INVALID_VALUE_CHECK,
    title: 'Number format',
    problem: 'librdkafka reads a different number than the file shows',
    rule: 'librdkafka stops reading a number at the first character that does not belong to it, such as a unit or a comma. An integer with a leading 0 is octal.',
    source: 'librdkafka, rd_kafka_conf_set',
  },
  unit: {
    id: INVALID_VALUE_CHECK,
    title: 'Units of timeouts',
    problem: 'A timeout looks like seconds, but librdkafka reads milliseconds',
    rule: 'A setting that ends in .ms is in milliseconds. A timeout below 100 ms was probably meant in seconds.',
    source: 'librdkafka, CONFIGURATION.md',
  },
  warning: {
    id: 'startup',
    title: 'Warnings at startup',
    problem: 'librdkafka logs a warning when it starts',
    rule: 'librdkafka warns about deprecated settings, a consumer’s settings in a producer and the reverse, and some combinations of settings.',
    source: 'librdkafka, rd_kafka_new',
  },
  heartbeat: {
    id: 'M15',
    title: 'Heartbeat interval and session timeout',
    problem: 'The session can expire between two heartbeats',
    rule: 'heartbeat.interval.ms must be less than session.timeout.ms. librdkafka does not compare them.',
    source: 'librdkafka, CONFIGURATION.md',
  },
  autoCommit: {
    id: 'auto-commit',
    title: 'Periodic commits',
    problem: 'The consumer does not commit periodically',
    rule: 'auto.commit.interval.ms=0 turns periodic commits off. The Java consumer commits in each poll() with that value.',
    source: 'librdkafka, rd_kafka_cgrp_new',
  },
  acks: {
    id: 'M14',
    title: 'Values of acks',
    problem: 'Brokers reject this value of acks',
    rule: 'A broker accepts only all, 0 and 1.',
    source: 'ReplicaManager.isValidRequiredAcks',
  },
} satisfies { readonly [check: string]: CheckTexts }
