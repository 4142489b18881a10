// The simulated settings of librdkafka 2.16, as rows of the settings table. The first screen needs them, so they repeat
// a few lines of librdkafka/recorded.ts. A test compares the two.

import type { ClientRole } from '../clients.ts'
import {
  ACK_TIMEOUT_KEY,
  API_VERSION_TIMEOUT_KEY,
  KEEPALIVE_KEY,
  OFFSET_STORE_KEY,
  QUEUE_KBYTES_KEY,
  QUEUE_RECORDS_KEY,
  RECEIVE_BUFFER_KEY,
  SEND_BUFFER_KEY,
} from './librdkafkaKeys.ts'
import { INT_MAX } from './numberLimits.ts'
import type { RecordedRange } from './recorded.ts'

type Definition = Pick<RecordedRange, 'type' | 'default' | 'min' | 'words'> & {
  readonly max?: number
  readonly anyCase: boolean
  readonly orInteger?: true
  readonly allowsFraction?: true
}

type Definitions = { readonly [key: string]: Definition }

const number = (usual: number, min: number, max = INT_MAX) =>
  ({ type: 'int', default: usual, min, max, anyCase: false }) as const

/** The first word is the default. */
const word = (...words: string[]) => ({ type: 'string', default: words[0], words, anyCase: true }) as const
const flag = (usual: boolean) => ({ ...word('true', 'false'), type: 'boolean', default: String(usual) }) as const

const HOUR = 3_600_000

const ofConnections: Definitions = {
  'socket.timeout.ms': number(60_000, 10, 300_000),
  'socket.connection.setup.timeout.ms': number(30_000, 1000),
  [API_VERSION_TIMEOUT_KEY]: number(10_000, 1, 300_000),
  [KEEPALIVE_KEY]: flag(false),
  'reconnect.backoff.ms': number(100, 0, HOUR),
  'reconnect.backoff.max.ms': number(10_000, 0, HOUR),
  'retry.backoff.ms': number(100, 1, 300_000),
  'retry.backoff.max.ms': number(1000, 1, 300_000),
  'topic.metadata.refresh.interval.ms': number(300_000, -1, HOUR),
  'connections.max.idle.ms': number(0, 0),
  'metadata.recovery.strategy': word('rebootstrap', 'none'),
  'metadata.recovery.rebootstrap.trigger.ms': number(300_000, 0),
  'client.dns.lookup': word('use_all_dns_ips', 'resolve_canonical_bootstrap_servers_only'),
}

/** By the stored key. */
export const librdkafkaDefinitions: { readonly [role in ClientRole]: Definitions } = {
  producer: {
    ...ofConnections,
    'message.timeout.ms': number(300_000, 0),
    [ACK_TIMEOUT_KEY]: number(30_000, 1, 900_000),
    'max.in.flight.requests.per.connection': number(1_000_000, 1, 1_000_000),
    retries: number(INT_MAX, 0),
    'linger.ms': { ...number(5, 0, 900_000), allowsFraction: true },
    acks: { ...word('all', '-1', '0', '1'), orInteger: true },
    'enable.idempotence': flag(false),
    'batch.size': number(1_000_000, 1),
    [QUEUE_KBYTES_KEY]: number(1_048_576, 1),
    [QUEUE_RECORDS_KEY]: number(100_000, 0),
    [SEND_BUFFER_KEY]: number(0, 0, 100_000_000),
  },
  consumers: {
    ...ofConnections,
    'session.timeout.ms': number(45_000, 1, HOUR),
    'heartbeat.interval.ms': number(3000, 1, HOUR),
    'max.poll.interval.ms': number(300_000, 1, 24 * HOUR),
    'fetch.wait.max.ms': number(500, 0, 300_000),
    'enable.auto.commit': flag(true),
    [OFFSET_STORE_KEY]: flag(true),
    'auto.commit.interval.ms': number(5000, 0, 24 * HOUR),
    'partition.assignment.strategy': word('range,roundrobin', 'cooperative-sticky'),
    [RECEIVE_BUFFER_KEY]: number(0, 0, 100_000_000),
  },
}
