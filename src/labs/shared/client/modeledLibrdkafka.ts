// What the simulation of librdkafka covers and what it leaves out, for the page "What is modeled".

import type { ModeledFact } from '../../../analysis/results/modeled.ts'

const held = 'recordings of librdkafka'

export const modeledLibrdkafka: readonly ModeledFact[] = [
  {
    title: 'Connections of librdkafka',
    models:
      'While no connection is ready, the client starts more attempts to random brokers, without waiting for its earlier attempts. The ApiVersions request has its own timeout. The setup timeout covers that request too, and never grows. When all brokers have failed, the client starts again from its bootstrap servers. The client shuffles the addresses that a DNS lookup returns, and uses them for 1 s. It checks its timeouts once a second.',
    leavesOut:
      'Versions other than 2.16, and other values of broker.address.ttl. The simulation uses one loop instead of the client’s threads. It also does not know which other connections a running client has, so it gives the client a second connection to a random broker. If that broker is the leader and freezes, the client waits 10 s longer. That happened less often in the recordings.',
    held,
  },
  {
    title: 'Metadata of librdkafka',
    models:
      'The client sends a metadata request on the ready connection on which it last sent a request, even if that broker has stopped responding. The client asks each second while a leader is unknown, in backoff or connecting. After a lost connection, it asks once, but only if another connection is ready. It forgets a broker that the metadata no longer lists.',
    leavesOut: 'Retries of a metadata request on the same broker, and the expiry of the metadata cache.',
    held,
  },
  {
    title: 'Producer of librdkafka',
    models:
      'produce() never blocks, and fails if the queue is full. Queued records expire after message.timeout.ms. A request times out after socket.timeout.ms, or sooner if its oldest record expires. A retry after NOT_LEADER_OR_FOLLOWER does not count toward the limit on retries. In the simulation, close() means that the application calls flush() and then purges the queue.',
    leavesOut:
      'The real client sends one request for each partition, but a simulated request has all partitions of its broker. If a broker has rejected a long queue of records, the simulation sends them again one round trip later than the real client. Fatal errors of idempotence are not simulated. partitionsFor() and calls after close() behave as in the Java client.',
    held,
  },
]
