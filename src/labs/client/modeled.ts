// Describes how each user input is modeled and what the model leaves out, for the page "What is modeled". The types
// require an entry for every sysctl and fault.

import type { ModeledFact } from '../../analysis/results/modeled.ts'
import type { Sysctl } from '../../base/kafka/kernel/sysctls.ts'

/** How the client's simulated kernel uses each sysctl or socket option. */
export const modeledSysctls: { readonly [sysctl in Sysctl]: string } = {
  synRetries:
    'The number of SYN retransmissions, in addition to the linear ones. The time that this many doublings take also limits an attempt.',
  linearTimeouts:
    'The number of initial SYN retransmissions whose interval does not double. It exists since Linux 6.5.',
  rtoMax: 'The longest retransmission interval for SYNs and data. Before Linux 6.15, it is always 120 s.',
  dataRetries:
    'A connection with unacknowledged data times out after the time that this many doublings of 200 ms take.',
  userTimeout: 'Replaces the time limit for SYNs and data, and the number of keepalive probes.',
  keepaliveIdle: 'The time from the last byte received to the first keepalive probe.',
  keepaliveInterval: 'The interval between probes that get no response.',
  keepaliveProbes: 'The number of probes without a response after which the kernel closes the connection.',
}

/** The TCP model of the client's kernel (Linux only). */
export const modeledTcp: readonly ModeledFact[] = [
  {
    title: 'Connection setup',
    models:
      'The kernel sends the first SYN immediately. It retransmits after 1 s (3 s before Linux 3.1), first at a constant interval and then at doubling intervals. When the limit on SYNs or on time is reached, the next timer ends the attempt with ETIMEDOUT instead of sending a SYN. An attempt can succeed only when a SYN arrives.',
    leavesOut: 'Windows, macOS and other systems. TCP Fast Open. An initial timeout that is set with BPF.',
    held: 'measured attempts',
  },
  {
    title: 'Late timers',
    models:
      'This is off by default. If it is on, each kernel timer expires as the timer wheel schedules it, which can be late but never early. Longer timers have a coarser resolution. The delay depends on HZ (100, 250, 300 or 1000) and on the phase of the clock at 0 s.',
    leavesOut: 'How long the kernel takes to wake the process.',
    held: 'measured attempts',
  },
  {
    title: 'Refused and unreachable',
    models:
      'A closed port responds with RST. ARP sends 3 requests, 1 s apart, which concurrent attempts share. A cached address is used for another 8 s. ICMP net, host and port errors are fatal during connection setup. They are limited to a burst of 6, then 1 per second.',
    leavesOut:
      'Failures on the client’s host (no route, link down, no free port). A router that cannot find the server. Other neighbor sysctls.',
    held: 'tables',
  },
  {
    title: 'Data on an established connection',
    models:
      'Unacknowledged data is retransmitted as a loss probe after 200 ms plus the round trip. The next interval is the same, and later ones double. Data is delivered in order. tcp_retries2 or TCP_USER_TIMEOUT decides when the kernel times out. It checks that only when the timer fires. Real timers are slightly late, so an exact timer that misses the limit by less than their usual delay fires at the limit. tcp_retries2=5 thus takes 13 s. A host that does not have the connection responds with RST. The broker’s kernel treats responses in the same way.',
    leavesOut:
      'Sizes, windows, congestion and bandwidth. Smoothed round-trip times (that of the handshake is used). Separate sysctls for the broker’s kernel, and how it handles a client that is gone.',
    held: 'tables',
  },
  {
    title: 'Idle connections',
    models:
      'Kafka sets SO_KEEPALIVE, so the kernel probes a connection that has received nothing for tcp_keepalive_time. It closes the connection if the last probe gets no response. Since 0.9, each poll closes at most 1 connection that has been idle for longer than connections.max.idle.ms.',
    leavesOut: 'The broker’s own connections.max.idle.ms, unless a fault adds it.',
    held: 'tables',
  },
]

/** The client model, by section. */
export const modeledClient: readonly ModeledFact[] = [
  {
    title: 'Connections',
    models:
      'All states of ClusterConnectionStates, the reconnect backoff, the setup timeout, the addresses of a host name and the JVM’s cache of them. Since 0.10.2, the client requests API versions before READY. A TLS or SASL handshake takes no time unless a fault stalls it.',
    leavesOut: 'The duration of TLS and SASL. Failed authentication is modeled and recorded, but no fault causes it.',
    held: 'recordings of NetworkClient',
  },
  {
    title: 'Poll loop',
    models:
      'NetworkClient.poll runs its steps in Kafka’s order, with 1 select at a time. The shortest timeout decides how long a select waits. It returns on time or 1 ms late. Releases before 0.10.2 have a separate procedure.',
    leavesOut: 'CPU time. Telemetry (KIP-714).',
    held: 'recordings of NetworkClient',
  },
  {
    title: 'Metadata',
    models:
      'When an update is due, which node leastLoadedNode chooses in each release, the effect of a lost connection, and rebootstrapping. Every response lists all brokers except those that have left the cluster.',
    leavesOut: 'The metadata updater of the admin client.',
    held: 'recordings of NetworkClient',
  },
  {
    title: 'Caller',
    models:
      'A send() that waits up to max.block.ms for metadata, or a producer that checks the connection to its leader in each iteration (Sender.runOnce). A new idempotent producer also requests its producer ID, as in Requests.',
    leavesOut: 'Records, consumers and admin clients. They are modeled in Requests.',
    held: 'tables',
  },
]

/** The producer model, by section. */
export const modeledProducer: readonly ModeledFact[] = [
  {
    title: 'Producer calls',
    models:
      'The application calls send(), partitionsFor(), flush() and close() at given times, each on its own thread or all on one. Results, their timing and exception classes follow the release. Before a record joins a batch, max.block.ms covers the wait for metadata and then for memory.',
    leavesOut: 'max.request.size, interceptors, serializers and partitioners.',
    held: 'recordings of the Sender',
  },
  {
    title: 'Memory',
    models:
      'If records have a size, batches allocate from buffer.memory. The order of waiting calls and the result of a failed wait follow the release. A batch frees its memory when it completes. Since 3.9.2, 4.0.2, 4.1.2 and 4.2, a batch that expires in flight frees it only when its request ends.',
    leavesOut: 'Records of different sizes. The few bytes by which Kafka overestimates a record. Compression.',
    held: 'tables',
  },
  {
    title: 'Batches',
    models:
      'The record accumulator assigns records to batches, and releases a batch when it is full or linger.ms expires. It applies the retry backoff, and holds back a partition if only 1 in-flight request is allowed. Batches never expire in 0.8.2. They expire after request.timeout.ms in 0.9 to 2.0. Since 2.1, they expire after delivery.timeout.ms, even in flight.',
    leavesOut: 'Compression and splitting.',
    held: 'recordings of the Sender',
  },
  {
    title: 'Sender',
    models:
      'Each iteration runs in Kafka’s order: find ready nodes, drain, expire, send and poll. The model covers the poll timeout, the handling of responses, errors, timeouts and lost connections, and the order in which batches are requeued.',
    leavesOut: 'Transactions.',
    held: 'recordings of the Sender',
  },
  {
    title: 'Idempotence',
    models:
      'A new producer requests its producer ID from the least loaded node, and retries without a limit. Until it has the ID, no batch is sent or expires. A producer that has been running already has it. A partition has only 1 retry in flight. After a sent batch fails, new batches wait for those in flight. Taken from the source only: the Sender’s busy loop during these waits, the rejection of out-of-order batches, and the epoch bump.',
    leavesOut:
      'UNKNOWN_PRODUCER_ID, and errors in InitProducerId responses. With idempotence, producers of 0.11 to 2.4 follow the rules of 3.0. From 2.5, a partition accepts any first sequence number, but a running producer that knows its topic is assumed to have written to each partition.',
    held: 'recordings of the Sender',
  },
  {
    title: 'Requests at the broker',
    models:
      'A broker serves 1 request per connection at a time, even with acks=0. The others wait, and the wait counts toward request.timeout.ms. After the client closes the connection, the broker continues until the RST makes a send fail. A broker that stops loses the requests that wait. So does one that rejects a record with acks=0, because it closes the connection.',
    leavesOut: 'The limits of handler threads, the request queue and socket buffers.',
    held: 'real incidents',
  },
  {
    title: 'Leaders and logs',
    models:
      'Each partition has a leader and a leader epoch. Metadata reports changes after a configurable delay. A broker appends the records that it accepts, even if the producer no longer waits for them.',
    leavesOut: 'Replication (acks=1 and acks=all get the same response). Elections (leadership changes instantly).',
    held: 'recordings of the Sender',
  },
]

/** The model of consumer and admin client calls, by section. */
export const modeledCalls: readonly ModeledFact[] = [
  {
    title: 'Call timeout',
    models:
      'A call has 1 overall timeout. It is set by the application, or by default.api.timeout.ms if the release has that setting. All attempts and the retry.backoff.ms between them count toward it.',
    leavesOut: 'Concurrent calls. The content of a response.',
    held: 'real calls',
  },
  {
    title: 'Consumer call',
    models:
      'A new consumer calls partitionsFor(). It sends a request to any node, and retries until it gets a response or the call times out.',
    leavesOut: 'Other topics.',
    held: 'real calls',
  },
  {
    title: 'List of consumer calls',
    models:
      'One thread calls poll(), position(), committed(), commitSync(), endOffsets() and partitionsFor() on a consumer with a group.id. Its only partition always has records. The first broker leads it, and the last is the coordinator. A call finds the coordinator or the leader, sends its request and retries until its timeout. poll() then returns no records, and the others throw. Before 2.0, only endOffsets() and partitionsFor() have a limit for this. Before 3.0.1, and in 3.1.0, the limit of endOffsets() is request.timeout.ms. The recordings cover 2.8, 3.9 and 4.4.',
    leavesOut:
      'Heartbeats, rebalances and automatic commits. Joining the group takes 1 request. Prefetching, long polls and the validation of positions. The separate connection to the coordinator. The background thread of group.protocol=consumer. All releases use the retry loops of 4.3.',
    held: 'real incidents',
  },
  {
    title: 'Admin client call',
    models:
      'listTopics() first waits for metadata. Each attempt then lasts up to request.timeout.ms, and retries limits their number. KafkaAdminClient has its own loop, which differs from the producer’s. If no node is available, it rebootstraps (KIP-899, the default since 4.0) and starts an additional metadata request. It disconnects from a node that is not ready within request.timeout.ms (KAFKA-12432). That rule is recorded for 3.9 and 4.4. Its start in 3.0, and all attempts after the client has metadata, are taken from Kafka’s source code only.',
    leavesOut:
      'metadata.recovery.rebootstrap.trigger.ms (KIP-1102). Calls to the controller or to a specific broker. Shutdown. A race in the first metadata request: its deadline falls on the same ms as that of its node. If select() returns late, the client stays with a bootstrap server that does not respond. Here that happens always or never. A real client does both.',
    held: 'real calls',
  },
]

/** Limitations of the lab as a whole. */
export const knownGaps: readonly string[] = [
  'Name resolution takes no time, never fails, and always returns the same addresses. Background resolution of bootstrap servers (4.4, off by default) is not modeled.',
  'Brokers have no quotas, so they never throttle a client. The client’s reaction to throttling is modeled and recorded.',
  'A broker takes the same time for every request. It has no limit on handler threads, so connections do not delay each other.',
  'No address leads to another node or cluster than the client expects. Since 4.4, a real client then rebootstraps (metadata.cluster.check.enable, KIP-1242).',
  'Telemetry (KIP-714) opens no connection and sends no request.',
  'The KIP-19 draft was never released, so it has no recording. It is modeled as 0.8.2 with a timeout for each request, and with 3 assumptions. A request times out exactly at its deadline. It then no longer counts for max.in.flight.requests.per.connection or the choice of a node. A metadata request is retried after retry.backoff.ms.',
  'The KIP-601 draft was never released, so it has no recording. It is modeled as 2.6 with the 2 changes that the draft describes.',
]
