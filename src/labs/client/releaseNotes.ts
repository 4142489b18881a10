// What changed in each release.

import type { ClientReleaseId } from '../../base/kafka/releases.ts'

/** How each release differs from the previous one in the list. The type requires an entry for every release. */
export const releaseNotes: { readonly [id in ClientReleaseId]: string } = {
  '0.8.2':
    'Requests never time out. Only the kernel times out a connection attempt. The reconnect backoff counts from the start of an attempt. The node scan always starts at the same node, so the client can retry an unreachable node forever. TLS and SASL are not supported.',
  'kip-19-draft':
    'This unreleased draft adds request.timeout.ms to 0.8.2. Each request times out separately, and its connection stays open. A late response is discarded. After the last retry, the request fails with a TimeoutException. The wait in the accumulator has no limit.',
  '0.9':
    'A connection closes when its oldest request times out, and max.block.ms limits send() (KIP-19). The backoff counts from the end of an attempt (KAFKA-2459). The client can connect to several nodes at once for metadata.',
  '0.10.0':
    'Batch expiry counts from the last append. A limit of 1 in-flight request preserves the order of batches. send() no longer throws while a batch waits for a retry (KAFKA-3594). Only the producer is recorded.',
  '0.10.1':
    'A partition without a leader triggers a metadata update only if it has a batch. The default request.timeout.ms of the consumer is 305 s instead of 40 s (KIP-62). Only the producer is recorded.',
  '0.10.2':
    'The client requests API versions before a connection is READY. It connects to 1 node at a time for metadata (KAFKA-4024). Only the producer is recorded.',
  '0.11':
    'This release adds the admin client, enable.idempotence and reconnect.backoff.max.ms (KIP-144). The backoff does not grow yet, because each attempt resets it. Only the producer is recorded.',
  '1.0': 'The reconnect backoff grows with each failed attempt (KAFKA-6101). Only the producer is recorded.',
  '1.1': 'The client behaves as in 1.0. Only the producer is recorded.',
  '2.0':
    'A connection closes when any of its requests times out. Its batches are requeued oldest first. Only the producer is recorded.',
  '2.1':
    'delivery.timeout.ms limits all attempts to send a record, and retries are unlimited by default (KIP-91). Only the producer is recorded.',
  '2.2': 'The client requests its first metadata even if no caller needs it. Only the producer is recorded.',
  '2.3':
    'The client prefers a ready node, then a connecting one, then the last available node that it visits (KAFKA-8275, KAFKA-8376).',
  '2.4.0': 'The client falls back to the version of API_VERSIONS that the broker names (KIP-511).',
  '2.4.1':
    'The first poll requests metadata. A connection that is lost while an update is due counts as a failed update. close() ends the wait for buffer memory (KAFKA-9449).',
  '2.5':
    'The producer requests metadata for a new topic separately (KIP-526). The admin client has default.api.timeout.ms.',
  '2.6': 'Only the kernel times out a connection attempt. The client uses all addresses of a host name.',
  'kip-601-draft':
    'This unreleased draft has a fixed setup timeout, which is checked only when a node is chosen. The client prefers the node with the fewest failures.',
  '2.7':
    'Each poll closes the attempts that exceed their setup timeout (KIP-601). The client prefers the node whose last attempt is oldest.',
  '2.8':
    'The setup timeout grows to 30 s instead of 127 s. The client resolves a host name again after it loses a connection (KAFKA-12193).',
  '3.0':
    'The default is acks=all (KIP-679). Since 3.0.1, the producer is idempotent by default, a caller that waits for a connecting node wakes up after the setup timeout (KAFKA-12762), and that timeout covers TLS and SASL (KAFKA-13388).',
  '3.1':
    'The client behaves as in 3.0.1. In 3.1.0, the producer is not idempotent by default, and the setup timeout does not cover TLS and SASL.',
  '3.2': 'The client behaves as in 3.1.',
  '3.3': 'Only a READY connection resets the reconnect backoff (KAFKA-13879).',
  '3.4': 'The client behaves as in 3.3. Only the producer is recorded.',
  '3.5': 'A request timeout is reported to the caller as a timeout (KAFKA-14317).',
  '3.6':
    'Since 3.6.1, a batch skips its backoff if the leader has changed (KAFKA-15415). Since 3.6.2, the client skips the address that it tried last (KAFKA-15817).',
  '3.7': 'retry.backoff.ms grows to retry.backoff.max.ms (KIP-580). Jitter no longer makes a wait exceed its maximum.',
  '3.8': 'A client with no available broker can return to its bootstrap servers (KIP-899). This is off by default.',
  '3.9':
    'Connections behave as in 3.8. Since 3.9.2, a batch that expires in flight keeps its memory until its request completes (KAFKA-19012).',
  '4.0':
    'Rebootstrapping is on by default. It also starts after metadata.recovery.rebootstrap.trigger.ms without metadata (KIP-1102).',
  '4.1': 'The client behaves as in 4.0.',
  '4.2': 'The client behaves as in 4.0.',
  '4.3': 'The client behaves as in 4.0.',
  '4.4': 'The client behaves as in 4.0. Deferred resolution of bootstrap servers is off by default and is not modeled.',
}
