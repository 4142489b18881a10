// What changed in each release, and why some releases are not supported.

import type { ClientReleaseId } from '../../kafka/releases.ts'
import type { LabForm } from '../lab.ts'

/** How each release differs from the previous one in the list. The type requires an entry for every release. */
export const releaseNotes: { readonly [id in ClientReleaseId]: string } = {
  '0.8.2':
    'Requests never time out. Only the kernel times out a connection attempt. The reconnect backoff counts from the start of an attempt. The node scan always starts at the same node, so the client can retry an unreachable node forever. TLS and SASL are not supported.',
  'kip-19-draft':
    'This unreleased draft adds request.timeout.ms to 0.8.2. Each request times out separately, and its connection stays open. A late response is discarded. After the last retry, the request fails with a TimeoutException. The wait in the accumulator has no limit.',
  '0.9':
    'A connection closes when its oldest request times out, and max.block.ms limits send() (KIP-19). The backoff counts from the end of an attempt (KAFKA-2459). The client can connect to several nodes at once for metadata.',
  '1.1':
    'The client requests API versions before a connection is READY (0.10.2). It connects to 1 node at a time for metadata (KAFKA-4024). It prefers an untried node to a busy connected one. The reconnect backoff grows (KIP-144). Batch expiry counts from the last append. Only the producer is recorded.',
  '2.0':
    'A connection closes when any of its requests times out. Its batches are requeued oldest first. Only the producer is recorded.',
  '2.1':
    'delivery.timeout.ms limits all attempts to send a record, and retries are unlimited by default (KIP-91). Only the producer is recorded.',
  '2.4.0':
    'The node scan chooses the last available node that it visits. The first metadata request waits for retry.backoff.ms. A disconnect clears a pending metadata request to another node (KAFKA-9261).',
  '2.5':
    'The first poll requests metadata. A connection that is lost while an update is due counts as a failed update. The recordings are from 2.6.0, which has the same behavior.',
  '2.6': 'Only the kernel times out a connection attempt. The client uses all addresses of a host name.',
  'kip-601-draft':
    'This unreleased draft has a fixed setup timeout, which is checked only when a node is chosen. The client prefers the node with the fewest failures.',
  '2.7':
    'Each poll closes the attempts that exceed their setup timeout (KIP-601). The client prefers the node whose last attempt is oldest.',
  '2.8':
    'The setup timeout grows to 30 s instead of 127 s. The client resolves a host name again after it loses a connection (KAFKA-12193).',
  '3.1':
    'A caller that waits for a connecting node wakes up after the setup timeout (KAFKA-12762). That timeout also covers TLS and SASL (KAFKA-13388).',
  '3.2': 'The client behaves as in 3.1.',
  '3.4': 'Only a READY connection resets the reconnect backoff (KAFKA-13879). Only the producer is recorded.',
  '3.6':
    'A request timeout is reported to the caller as a timeout (KAFKA-14317). A batch skips its backoff if the leader has changed (KAFKA-15415).',
  '3.7': 'retry.backoff.ms grows to retry.backoff.max.ms (KIP-580). Jitter no longer makes a wait exceed its maximum.',
  '3.8': 'A client with no available broker can return to its bootstrap servers (KIP-899). This is off by default.',
  '3.9': 'The client behaves as in 3.8.',
  '4.0':
    'Rebootstrapping is on by default. It also starts after metadata.recovery.rebootstrap.trigger.ms without metadata (KIP-1102).',
  '4.1': 'The client behaves as in 4.0.',
  '4.2': 'The client behaves as in 4.0.',
  '4.3': 'The client behaves as in 4.0.',
  '4.4': 'The client behaves as in 4.0. Deferred resolution of bootstrap servers is off by default and is not modeled.',
}

const oldScan = 'This release is not recorded. Like all before 2.3, it prefers an untried node to a busy connected one.'
const between = (older: string, newer: string, what: string): string =>
  `This release, between ${older} and ${newer}, is not recorded. ${what}.`

/** Releases that are listed but cannot be selected, oldest first. */
export const notOffered: LabForm['notOffered'] = [
  {
    label: '0.10',
    reason:
      'This release is not recorded. Up to 0.10.1, it connects to several nodes at once for metadata. Since 0.10.2, it chooses nodes as 0.11 does.',
  },
  { label: '0.11', reason: oldScan },
  { label: '1.0', reason: oldScan },
  { label: '2.2', reason: oldScan },
  {
    label: '2.3',
    reason:
      'This release is not recorded. It chooses nodes as 2.4.0 does, but does not lose metadata requests (KAFKA-9261).',
  },
  {
    label: '3.0',
    reason: between('2.8', '3.1', 'Kafka 3.0.0 and 3.0.1 behave differently (KAFKA-12762, KAFKA-13388)'),
  },
  { label: '3.3', reason: between('3.2', '3.4', 'It introduces KAFKA-13879') },
  {
    label: '3.5',
    reason: between('3.4', '3.6', 'It is the first to report request timeouts as timeouts (KAFKA-14317)'),
  },
]
