// The settings that only librdkafka has. Its other settings share the declaration of their id (librdkafkaKeys.ts).

import { consumerKey } from '../consumerKeys.ts'
import {
  ACK_TIMEOUT_KEY,
  API_VERSION_TIMEOUT_KEY,
  KEEPALIVE_KEY,
  OFFSET_STORE_KEY,
  QUEUE_KBYTES_KEY,
  QUEUE_RECORDS_KEY,
} from '../librdkafkaKeys.ts'
import { type DeclaredSettings, MINUTE } from './setting.ts'

export const librdkafkaSettings: DeclaredSettings = {
  [API_VERSION_TIMEOUT_KEY]: {
    label: 'ApiVersions timeout',
    labs: { client: 'main', requests: 'advanced', failover: 'advanced' },
    unit: 'ms',
    slider: [100, MINUTE],
  },
  [consumerKey(API_VERSION_TIMEOUT_KEY)]: {
    label: 'Consumer ApiVersions timeout',
    labs: { failover: 'advanced' },
    isOfGroup: true,
    unit: 'ms',
    slider: [100, MINUTE],
  },
  [ACK_TIMEOUT_KEY]: {
    label: 'Acknowledgment timeout',
    labs: { requests: 'advanced', failover: 'advanced' },
    unit: 'ms',
    slider: [100, 5 * MINUTE],
  },
  [QUEUE_RECORDS_KEY]: {
    label: 'Records in the queue',
    labs: { requests: 'main', failover: 'advanced' },
    unit: 'records',
    slider: [1, 1_000_000],
  },
  [OFFSET_STORE_KEY]: {
    weakens: (_, to) => to === 'true',
    label: 'Auto offset store',
    labs: { groups: 'main', failover: 'main' },
    isOfGroup: true,
    optionalIn: 'cluster',
    unit: 'word',
  },
  [KEEPALIVE_KEY]: {
    label: 'TCP keepalive',
    labs: { client: 'advanced', requests: 'advanced', failover: 'advanced' },
    optionalIn: 'any',
    unit: 'word',
  },
  [consumerKey(KEEPALIVE_KEY)]: {
    label: 'Consumer TCP keepalive',
    labs: { failover: 'advanced' },
    isOfGroup: true,
    optionalIn: 'any',
    unit: 'word',
  },
}

/** The labels of the settings that librdkafka has under another name, by their stored keys. */
export const librdkafkaLabels: { readonly [key: string]: string | undefined } = {
  'socket.timeout.ms': 'Socket timeout',
  'consumer.socket.timeout.ms': 'Consumer socket timeout',
  'topic.metadata.refresh.interval.ms': 'Metadata refresh',
  'consumer.topic.metadata.refresh.interval.ms': 'Consumer metadata refresh',
  'message.timeout.ms': 'Message timeout',
  [QUEUE_KBYTES_KEY]: 'Queue size',
}
