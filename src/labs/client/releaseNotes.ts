// What changed for clients in each release. A release that changed nothing needs no entry.

import {
  type Condition,
  notesOf,
  noUpgrade,
  producers,
  producersWithDefaultAcks,
  type ReleaseNotes,
} from '../../base/kafka/releaseNotes.ts'
import { clientReleases } from '../../base/kafka/releases.ts'

const adminClients: Condition = ({ component }) => component === 'admin'
const consumers: Condition = ({ component }) => component === 'consumer'

const onlyProducerRecorded = {
  text: 'For this release, only the producer is compared with recordings of real Kafka.',
  appliesTo: noUpgrade,
}

const changes: ReleaseNotes = {
  '0.8.2': [
    {
      text: 'Requests never time out. Only the kernel times out a connection attempt. The reconnect backoff counts from the start of an attempt. The search for a broker always starts at the same one, so the client can retry an offline broker forever. TLS and SASL are not supported.',
    },
  ],
  'kip-19-draft': [
    {
      text: 'This unreleased draft adds request.timeout.ms to 0.8.2. Each request times out separately, and its connection stays open. A late response is discarded. After the last retry, the request fails with a TimeoutException. A batch that has not been sent can wait without a limit.',
    },
  ],
  '0.9': [
    {
      text: 'A connection closes when its oldest request times out, and max.block.ms limits send() (KIP-19).',
      appliesTo: producers,
    },
    {
      text: 'The reconnect backoff counts from the end of an attempt (KAFKA-2459). The client can connect to several brokers at once to get metadata.',
    },
  ],
  '0.10.0': [
    {
      text: 'The time until a batch expires counts from its last added record. If only one request may be in flight, batches keep their order. send() no longer throws while a batch waits for a retry (KAFKA-3594).',
      appliesTo: producers,
    },
    onlyProducerRecorded,
  ],
  '0.10.1': [
    {
      text: 'A partition without a leader triggers a metadata update only if a batch waits for that partition.',
      appliesTo: producers,
    },
    { text: 'The default request.timeout.ms of the consumer is 305 s instead of 40 s (KIP-62).', appliesTo: consumers },
    onlyProducerRecorded,
  ],
  '0.10.2': [
    {
      text: 'The client requests API versions before a connection is READY. To get metadata, it connects to one broker at a time (KAFKA-4024).',
    },
    onlyProducerRecorded,
  ],
  '0.11': [
    {
      text: 'This release adds the admin client, enable.idempotence and reconnect.backoff.max.ms (KIP-144). The backoff does not grow yet, because each attempt resets it.',
    },
    onlyProducerRecorded,
  ],
  '1.0': [{ text: 'The reconnect backoff grows with each failed attempt (KAFKA-6101).' }, onlyProducerRecorded],
  '1.1': [onlyProducerRecorded],
  '2.0': [
    { text: 'A connection closes when any of its requests times out.' },
    { text: 'The batches of a closed connection return to the queue, the oldest first.', appliesTo: producers },
    onlyProducerRecorded,
  ],
  '2.1': [
    {
      text: 'delivery.timeout.ms limits all attempts to send a record, and retries are unlimited by default (KIP-91).',
      appliesTo: producers,
    },
    onlyProducerRecorded,
  ],
  '2.2': [{ text: 'The client requests its first metadata even if no caller needs it.' }, onlyProducerRecorded],
  '2.3': [
    {
      text: 'The client prefers a broker that it is connected to, then one that it is connecting to, and then the last available broker in its search (KAFKA-8275, KAFKA-8376).',
    },
  ],
  '2.4.0': [
    {
      text: 'If the broker does not support the client’s version of the ApiVersions request, the client uses the version that the broker names (KIP-511).',
    },
  ],
  '2.4.1': [
    {
      text: 'The first poll requests metadata. A connection that is lost while an update is due counts as a failed update.',
    },
    { text: 'After close(), send() stops waiting for buffer memory (KAFKA-9449).', appliesTo: producers },
  ],
  '2.5': [
    { text: 'The producer requests metadata for a new topic separately (KIP-526).', appliesTo: producers },
    { text: 'The admin client has default.api.timeout.ms.', appliesTo: adminClients },
  ],
  '2.6': [{ text: 'Only the kernel times out a connection attempt. The client uses all addresses of a host name.' }],
  'kip-601-draft': [
    {
      text: 'This unreleased draft has a fixed setup timeout, which is checked only when the client picks a broker. The client prefers the broker with the fewest failed attempts.',
    },
  ],
  '2.7': [
    {
      text: 'After each wait for the network, the client closes the attempts that exceed their setup timeout (KIP-601). It prefers the broker that it has not tried for the longest time.',
    },
  ],
  '2.8': [
    {
      text: 'By default, the setup timeout grows to at most 30 s instead of 127 s. The client resolves a host name again after it loses a connection (KAFKA-12193).',
    },
  ],
  '3.0': [
    { text: 'The default is acks=all (KIP-679).', appliesTo: producersWithDefaultAcks },
    {
      text: 'Since 3.0.1, the producer is idempotent by default. Since then, a client that waits for a connection also wakes up when the setup timeout expires (KAFKA-12762), and that timeout covers TLS and SASL (KAFKA-13388).',
      appliesTo: producers,
    },
  ],
  '3.1': [
    {
      text: 'In 3.1.0, the producer is not idempotent by default, and the setup timeout does not cover TLS and SASL.',
      appliesTo: noUpgrade,
    },
  ],
  '3.3': [{ text: 'The client resets the reconnect backoff only when a connection is READY (KAFKA-13879).' }],
  '3.4': [onlyProducerRecorded],
  '3.5': [{ text: 'A request timeout is reported to the caller as a timeout (KAFKA-14317).' }],
  '3.6': [
    { text: 'Since 3.6.1, a batch skips its backoff if the leader has changed (KAFKA-15415).', appliesTo: producers },
    { text: 'Since 3.6.2, the client skips the address that it tried last (KAFKA-15817).' },
  ],
  '3.7': [
    {
      text: 'retry.backoff.ms grows to retry.backoff.max.ms (KIP-580). The random variation (jitter) no longer makes a wait exceed its maximum.',
    },
  ],
  '3.8': [
    {
      text: 'A client with no available broker can return to its bootstrap servers (KIP-899). This is off by default.',
    },
  ],
  '3.9': [
    { text: 'Connections behave as in 3.8.', appliesTo: noUpgrade },
    {
      text: 'Since 3.9.2, a batch that expires in flight keeps its memory until its request completes (KAFKA-19012).',
      appliesTo: producers,
    },
  ],
  '4.0': [
    {
      text: 'By default, a client with no available broker returns to its bootstrap servers. It also returns to them after metadata.recovery.rebootstrap.trigger.ms without metadata (KIP-1102).',
    },
  ],
  '4.4': [
    {
      text: 'The client can look up the names of its bootstrap servers in the background. That is off by default, and is not modeled.',
      appliesTo: noUpgrade,
    },
  ],
}

export const releaseNotes: ReleaseNotes = notesOf(clientReleases, changes, 'client')
