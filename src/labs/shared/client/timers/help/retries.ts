// The texts of the timers that decide when a client tries again: its backoffs, and the updates of its metadata.

import type { TimerHelp, TimerHelps } from '../../../../../base/core/timerHelp.ts'
import { type DescribedClient, firstReleaseOf } from './describedClient.ts'

type Id = 'retry-backoff' | 'reconnect-backoff' | 'metadata-age' | 'rebootstrap'

export const retryHelp = (client: DescribedClient): TimerHelps<Id> => ({
  'retry-backoff': client.kind === 'producer' ? batchBackoff(client) : callBackoff(client),
  'reconnect-backoff': reconnectBackoff(client),
  'metadata-age': {
    starts: 'when the client gets metadata.',
    stops: 'when an error or a lost connection makes the client ask for metadata earlier.',
    expiry: 'The client asks a broker for metadata. It uses the old metadata until the response arrives.',
    relation:
      'It limits how late a client learns of a change that causes no error, such as a new partition. After a request timeout, the client asks for metadata without waiting for this timer.',
    since: firstReleaseOf(client, '0.8.2'),
    source: client.kind === 'admin' ? 'AdminMetadataManager.metadataFetchDelayMs' : 'Metadata.timeToNextUpdate',
  },
  rebootstrap: {
    starts: 'when the client starts to try to update its metadata.',
    stops: 'when it gets metadata.',
    expiry: 'The client closes its connections, forgets the brokers, and starts again from bootstrap.servers.',
    relation: 'It runs only with metadata.recovery.strategy=rebootstrap.',
    since: 'Kafka 4.0',
    kip: 'KIP-1102',
    source: 'NetworkClient.handleRebootstrap',
  },
})

const RUNS_OUT = 'only when its time is over.'

function batchBackoff({ producer }: DescribedClient): TimerHelp {
  const limit =
    producer.batchExpiry === 'delivery timeout'
      ? 'By default, retries is 2147483647, so the producer keeps retrying until the delivery timeout expires. With a lower value, the record also fails when it has no retries left.'
      : 'Only the setting retries limits the number of attempts. It is 0 by default, so a record fails at its first error.'
  const growth = producer.retryBackoff === 'exponential' ? ' The backoff doubles up to retry.backoff.max.ms.' : ''
  return {
    starts: 'when a batch fails with a retriable error, such as a request timeout, or a metadata update fails.',
    stops: producer.leaderChangeEndsBackoff ? 'early for a batch if its partition gets a new leader.' : RUNS_OUT,
    expiry:
      'The client sends again as soon as it has a connection. A failed connection attempt does not count as a retry.',
    relation: limit + growth,
    since: 'Kafka 0.8.2',
    source: 'Sender.canRetry, RecordAccumulator.ready, Metadata.timeToNextUpdate',
  }
}

const callBackoff = (client: DescribedClient): TimerHelp => ({
  starts: 'when an attempt of a call or a metadata update fails.',
  stops: 'when the call times out.',
  expiry: 'The client tries again.',
  relation: 'It counts toward the timeout of the call.',
  since: firstReleaseOf(client, '0.8.2'),
  source: client.kind === 'admin' ? 'KafkaAdminClient.Call.fail' : 'Metadata.timeToNextUpdate',
})

const reconnectBackoff = (client: DescribedClient): TimerHelp => ({
  starts:
    client.network.backoffFrom === 'connect start'
      ? 'when a connection attempt starts. If the attempt takes long to fail, the backoff is already over.'
      : 'when a connection attempt fails, or a connection is lost.',
  stops: RUNS_OUT,
  expiry: 'The client may connect to that broker again. It connects when it has a request for that broker.',
  relation:
    client.network.reconnectBackoff === 'exponential'
      ? 'The client has a separate backoff for each broker. It doubles after each failure, up to reconnect.backoff.max.ms. If you set only reconnect.backoff.ms, it does not grow.'
      : 'The client has a separate backoff for each broker. The backoff does not grow.',
  since: firstReleaseOf(client, '0.8.2'),
  source: 'ClusterConnectionStates.canConnect',
})
